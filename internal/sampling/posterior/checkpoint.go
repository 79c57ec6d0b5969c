package posterior

import (
	"bytes"
	"crypto/sha256"
	"encoding/gob"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/sampling/curved"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// A checkpoint is checkpointMagic, a stream of package gob with the values that [codec.run] lists, and the SHA-256 of both. A change to that
// list needs a new version in the magic.
const (
	checkpointMagic = "kelvin sampler checkpoint 3\n"
	secondMagic     = "kelvin sampler checkpoint 2\n" // of checkpoints that have the ends of descents only for a black box
	firstMagic      = "kelvin sampler checkpoint 1\n" // of checkpoints without [additions]
	// SaveInterval is the time after which the next step ends with a checkpoint.
	SaveInterval = 30 * time.Second
)

// ErrCheckpoint says that Options.Resume is damaged, or belongs to another energy or other options.
var ErrCheckpoint = errors.New("cannot resume")

// snapshot keeps the state between two steps for [run.flush]. A search that the time has cut short is not worth continuing from.
func (r *run) snapshot() error {
	if r.Save == nil || r.cutShort || r.refused {
		return nil
	}
	if err := r.awaitWide(); err != nil {
		return err
	}
	buffer := bytes.NewBufferString(checkpointMagic)
	if w := r.measured; w != nil { // its states are nearly all of the size
		const bytesPerNumber, otherNumbers = 9, 24
		buffer.Grow(len(w.draws.Kept) * r.Ladders * (r.dim() + otherNumbers) * bytesPerNumber)
	}
	c := &codec{encoder: gob.NewEncoder(buffer)}
	c.values(new(r.settings()))
	c.values(&r.firstVersion, &r.additions)
	c.run(r, true)
	if c.err != nil {
		return c.err
	}
	sum := sha256.Sum256(buffer.Bytes())
	r.unsaved = append(buffer.Bytes(), sum[:]...)
	return nil
}

// flush passes the last snapshot to Options.Save.
func (r *run) flush() error {
	data := r.unsaved
	r.unsaved = nil
	defer func() { r.saved = runclock.Now() }() // after the write, which may take longer than the interval
	if data == nil {
		return nil
	}
	return r.Save(data)
}

// settings returns the options that a resumed run must share with the first, as pairs of key and value.
func (o Options) settings() [][2]string {
	digest := func(v any) string {
		return fmt.Sprintf("values with the digest %.4x", sha256.Sum256(fmt.Append(nil, v)))
	}
	all := [][2]string{
		{"dim", fmt.Sprint(len(o.Names))},
		{"seed", fmt.Sprint(o.Seed)},
		{"chains", fmt.Sprint(o.Ladders)},
		{"rungs", fmt.Sprint(o.Rungs)},
		{"burn", fmt.Sprint(o.Burn)},
		{"scale", fmt.Sprint(o.Scale)},
		{"bounds", digest(o.intervals())},
		{"prior", digest(o.Prior)},
		{"starts", digest(o.Starts)},
	}
	if o.NoGradients {
		all = append(all, blackBoxSetting)
	}
	return all
}

var blackBoxSetting = [2]string{"gradients", "none"}

// storedSetting returns the value of a key in a checkpoint; "" if it has none or is damaged, which [run.restore] reports.
func storedSetting(data []byte, key string) string {
	var stored [][2]string
	_, stream, _ := bytes.Cut(data, []byte("\n"))
	err := gob.NewDecoder(bytes.NewReader(stream)).Decode(&stored)
	if i := slices.IndexFunc(stored, func(s [2]string) bool { return s[0] == key }); err == nil && i >= 0 {
		return stored[i][1]
	}
	return ""
}

// restore sets the state to that of a checkpoint.
func (r *run) restore(data []byte) error {
	end := len(data) - sha256.Size
	first, second := bytes.HasPrefix(data, []byte(firstMagic)), bytes.HasPrefix(data, []byte(secondMagic))
	if end < len(checkpointMagic) || !first && !second && !bytes.HasPrefix(data, []byte(checkpointMagic)) {
		return fmt.Errorf("%w: this is no checkpoint of this version of the sampler", ErrCheckpoint)
	}
	if sha256.Sum256(data[:end]) != [sha256.Size]byte(data[end:]) {
		return fmt.Errorf("%w: the checkpoint is damaged, its checksum does not match", ErrCheckpoint)
	}
	c := &codec{decoder: gob.NewDecoder(bytes.NewReader(data[len(checkpointMagic):end]))}
	var stored [][2]string
	c.values(&stored)
	if slices.Contains(stored, blackBoxSetting) != r.blackBox {
		return fmt.Errorf("%w: only one of this run and the checkpoint is without gradients (--no-gradients)", ErrCheckpoint)
	}
	for i, now := range r.settings() {
		if i < len(stored) && stored[i] != now {
			return fmt.Errorf("%w: %s: %s, and the checkpoint has %s", ErrCheckpoint, now[0], now[1], stored[i][1])
		}
	}
	if r.firstVersion = first; !first {
		c.values(&r.firstVersion, &r.additions)
	}
	c.run(r, !first && !second)
	if r.firstVersion { // its search has scanned no groups, so the next pass or review scans again
		r.scanned = nil
	}
	if c.err != nil {
		return fmt.Errorf("%w: %w", ErrCheckpoint, c.err)
	}
	if err := r.checkPeriods(); err != nil {
		return err
	}
	return r.checkEnergy()
}

// checkEnergy returns an error unless the energy still has the stored values. This identifies a model in whatever form it comes.
func (r *run) checkEnergy() error {
	const tolerance = 1e-9 // relative; processors differ in the last digits
	stored := lowestPoints(r.feasibleStarts, blockRows)
	if r.fitted != nil {
		stored = pointsOf(r.fitted.targets())
	}
	var ys [][]float64
	stored = slices.DeleteFunc(stored, func(p point) bool { return r.atEdges([]point{p}) != nil }) // the first version did not extrapolate there
	for _, p := range stored {
		ys = append(ys, p.y)
	}
	own := r.fork()
	own.limits = limits{}
	for i, p := range own.uncheckedEnergies(ys) {
		was := stored[i].energy
		if own.err == nil && math.Abs(p.energy-was) > tolerance*(1+math.Abs(was)) {
			return fmt.Errorf("%w: the energy is %.12g where the checkpoint has %.12g, so the model, its data, β or the backend have changed", ErrCheckpoint, p.energy, was)
		}
	}
	return own.err
}

// codec writes or reads values, so that one list of fields serves both directions. After an error it does nothing.
type codec struct {
	encoder *gob.Encoder // nil while reading
	decoder *gob.Decoder // nil while writing
	err     error
}

// reading reports whether values have been read without an error, so that what depends on them must be built.
func (c *codec) reading() bool { return c.decoder != nil && c.err == nil }

func (c *codec) values(pointers ...any) {
	for _, p := range pointers {
		switch {
		case c.err != nil:
		case c.decoder != nil:
			c.err = c.decoder.Decode(p)
		default:
			c.err = c.encoder.Encode(p)
		}
	}
}

// codeSlice writes or reads a slice, with a function for an element.
func codeSlice[S ~[]T, T any](c *codec, s *S, element func(*T)) {
	n := len(*s)
	c.values(&n)
	if c.reading() {
		*s = nil
	}
	for i := 0; i < n && c.err == nil; i++ {
		if c.reading() {
			*s = append(*s, *new(T))
		}
		element(&(*s)[i])
	}
}

// codePointer writes or reads a pointer that may be nil, with a function for its value.
func codePointer[T any](c *codec, p **T, value func(*T)) {
	present := *p != nil
	c.values(&present)
	if !present || c.err != nil {
		return
	}
	if c.reading() {
		*p = new(T)
	}
	value(*p)
}

func codePointers[T any](c *codec, s *[]*T, value func(*T)) {
	codeSlice(c, s, func(p **T) { codePointer(c, p, value) })
}

// additions has the state of a run that the first version of checkpoints lacks. Package gob finds fields by their names, so more need no new
// version.
type additions struct {
	Groups           []scannedGroup
	RegionProbes     int                    // of the last [run.findsSmallBasin]
	WithoutGradients bool                   // see [run.gradientsDoNotPay]
	Curved           *curved.Autoregressive // see [run.fitCurved]
	Tails            []curved.Normal        // see [run.followRidge]
}

// run lists the state between two steps. Without allEnds, only a run without trajectories has the ends of its descents.
func (c *codec) run(r *run, allEnds bool) {
	c.values(&r.phase, &r.steps, &r.gradients, &r.lowest, &r.logZ, &r.made, &r.expectedScans)
	var unused []int // the format has a place for the state of an earlier search
	c.values(&r.widest, &r.passes, &r.idlePasses, &unused, &r.minima, &r.scanned, &r.rugged, &r.unresolved, &r.dwindling, &r.tooManyModes)
	c.values(&r.noIntegral, &r.plateau, &r.lateModes, &r.heavyTailedReference, &r.attempts, &r.fits, &r.bestBarrier, &r.nextReview)
	codeSlice(c, &r.bounds, func(b *interval) { c.values(&b.lo, &b.hi) })
	codeSlice(c, &r.feasibleStarts, c.point)
	codeSlice(c, &r.arrivals, c.arrival)
	codePointers(c, &r.places, c.place)
	codePointers(c, &r.rounds, func(round *tempering.Round) { c.values(round) })
	codePointer(c, &r.prior, c.mixture)
	codePointer(c, &r.fit, c.mixture)
	codePointer(c, &r.wideRef, c.mixture)
	codePointer(c, &r.fitted, c.leg)
	codePointer(c, &r.wide, func(l *wideLeg) {
		if c.reading() {
			l.target = r.fork()
		}
		c.values(&l.due, &l.target.gradients, &l.target.lowest)
		codePointer(c, &l.leg, c.leg)
		codeSlice(c, &l.arrivals, c.arrival)
	})
	codePointer(c, &r.measured, func(w *openRound) {
		if c.reading() {
			*w = *r.newRound(false)
		}
		c.openRound(w)
	})
	if allEnds || r.movesByValues() {
		codeSlice(c, &r.ends, c.point)
	}
	if r.movesByValues() {
		c.byValues(r)
	}
}

// byValues lists what only a run without trajectories has.
func (c *codec) byValues(r *run) {
	codeSlice(c, &r.fitStates, c.point)
	if l := r.fitted; l != nil {
		c.values(&l.localMoves)
		codeSlice(c, &l.drawn, c.point)
		if c.reading() {
			l.q.curved = r.Curved
		}
		for _, k := range l.kernels {
			k.proposal = l.q
		}
	}
}

func (c *codec) point(p *point) { c.values(&p.y, &p.gradient, &p.energy) }

func (c *codec) arrival(a *ranked) {
	c.point(&a.point)
	c.values(&a.score)
}

func (c *codec) place(p *place) {
	c.point(&p.point)
	codePointer(c, &p.shape, c.component)
	c.values(&p.isolated, &p.logMass, &p.effective, &p.hits, &p.explored)
}

func (c *codec) component(p *component) {
	c.values(&p.mean, &p.factor, &p.degrees, &p.logPeak, &p.proven)
}

func (c *codec) mixture(m *mixture) {
	codePointers(c, &m.parts, c.component)
	c.values(&m.weights)
	if c.reading() {
		m.prepare()
	}
}

func (c *codec) leg(l *leg) {
	c.values(&l.seed, &l.scans, &l.restarts)
	codePointer(c, &l.q, c.mixture)
	codePointers(c, &l.kernels, func(k *kernel) {
		k.q = l.q
		c.values(&k.beta, &k.metric, &k.step, &k.path, &k.maxSteps, &k.stretch, &k.learns, &k.patient, &k.logZ, &k.moves, &k.stayed, &k.accepted)
	})
	codePointers(c, &l.chains, func(ch *chain) { c.point(&ch.point) })
	codePointer(c, &l.jumps, func(j *jumps) {
		codePointers(c, &j.marginals, c.mixture)
		c.values(&j.tried, &j.accepted)
	})
	var walkers tempering.State
	if l.ensemble != nil {
		walkers = l.ensemble.Snapshot()
	}
	c.values(&walkers)
	if c.reading() {
		c.err = l.connect()
	}
	if c.reading() {
		c.err = l.ensemble.Restore(walkers)
	}
}

func (c *codec) openRound(w *openRound) {
	elapsed, recorder := runclock.Since(w.began), w.recorder
	var v [][]float64
	for scan := range recorder.V.Scans() {
		v = append(v, recorder.V.At(scan))
	}
	c.values(&elapsed, &w.gradientsBefore, &w.arrivalsBefore, &recorder.Scans, &w.accept, &w.outside, &w.divergences)
	c.values(&w.draws.Stride, &recorder.Walkers.Kept, &v, &recorder.V.Stride)
	if c.reading() {
		w.began = runclock.Now().Add(-elapsed)
		for i, values := range v {
			recorder.V.Add(i*recorder.V.Stride, slices.Collect(slices.Chunk(values, recorder.Ladders())))
		}
		recorder.Restarts = w.fitted.ensemble.Snapshot().Restarts
	}
	codeSlice(c, &w.draws.Kept, func(row *[]draw) {
		codeSlice(c, row, func(d *draw) { c.values(&d.y, &d.energy, &d.v, &d.move) })
	})
}
