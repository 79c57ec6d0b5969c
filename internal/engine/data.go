package engine

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"runtime"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/energy/correction"
	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/internal/energy/regularise"
	"github.com/kelvin-ebm/kelvin/internal/energy/whiten"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/learn"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/couplings"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// DataConfig has everything that a [DataTrainer] needs except for its backend.
type DataConfig struct {
	Network   models.Network // an Energy or a Field, depending on the loss
	Base      models.Density // E = f − log Base; nil for E = f
	Loss      losses.Loss
	Optimizer learn.OptimizerConfig
	Batch     int
	// Whitening and Regularisation are those of [learn.Config], and Frame is that of a [whiten.Loss].
	Whitening      *whiten.Preconditioner
	Regularisation *regularise.Terms
	Frame          *whiten.Frame
	// Temperature divides the results of Energies: the energy of the loss has the distribution exp(−E/Temperature). 0 means 1.
	Temperature float64

	// Rows writes the batch of a step, [batch·dim], and the labels of its rows, which are nil unless Classes > 0 or the loss needs
	// them. It must depend only on the step. Several goroutines call it at the same time.
	Rows func(step int, x []float32, labels []int32)
	// SomeRows replaces Rows if it is set, as [TrainerConfig.SomePositives] does.
	SomeRows func(step, from, to int, x []float32, labels []int32) error
	// Correction is that of [learn.Config].
	Correction *correction.Model
	// Contexts writes the contexts of the batch of a step, [batch·numbers], if Network is a [models.Contextual] one.
	Contexts func(step int, into []float32) error
	// Classes is the number of labels that the field is trained with; 0 trains it without.
	Classes int
	// LabelDropout is the share of rows that a step uses without their label.
	LabelDropout float64
	// DataNoise is the standard deviation of Gaussian noise on the rows.
	DataNoise float64
	// SourceRows, [n·dim], are drawn in place of the noise of [losses.Needs.Source]; nil for standard normal noise.
	SourceRows []float32
	// Coupling pairs the noise rows of a step with its data rows; nil pairs them in the given order. Several goroutines call it at the same time.
	Coupling couplings.Coupling
	// WithinClasses couples only rows with the same label.
	WithinClasses bool

	// Layout divides a step's batch into Layout.Split shards, each with a part of the rows; the zero value is one shard. Group is the
	// number of the trained group in the layout; the groups use the batches in turn. Local are the ids of the group's shards that are held
	// here, nil for all, and Mesh reaches the others: every process that holds some makes the same calls, in the same order, of its own
	// trainer.
	Layout Layout
	Group  int
	Local  []uint32
	Mesh   Mesh
	// Programs are shared by the trainers of this experiment on one backend; nil: this one compiles its own.
	Programs *Programs
	// Sync averages the gradients of all groups of the layout at every step.
	Sync bool
	// Averaging says how these gradients travel; only its Format, RoundGradients and Delay are read.
	Averaging averaging.Config
	// Facts are those of [TrainerConfig].
	Facts func() ([]checkpoint.Tensor, error)

	Seed uint64
}

// WithEnergyOf returns the configuration with the network, the base, the whitening and the regularisation that chains have.
func (c DataConfig) WithEnergyOf(chains Spec) DataConfig {
	c.Network, c.Base = chains.Network, chains.onDomain(chains.Base)
	c.Whitening, c.Regularisation = chains.Whitening, chains.Regularisation
	return c
}

// DataTrainer trains a network by a loss over rows of data. Batches are drawn and coupled on the host, a few steps ahead while the device
// is working. This changes no bit, since all random numbers are counter-based.
type DataTrainer struct {
	*learning
	cfg   DataConfig
	needs losses.Needs // of a shard
	field models.Field // nil for an energy

	ahead []chan prepared // the batches of this step and the next ones, which are being prepared
}

// NewDataTrainer checks that the loss and the network fit together; programs are compiled at their first call.
func NewDataTrainer(b *backend.Backend, cfg DataConfig) (*DataTrainer, error) {
	t := &DataTrainer{cfg: cfg}
	t.field, _ = cfg.Network.(models.Field)
	_, energy := cfg.Network.(models.Energy)
	_, shows := cfg.Network.(models.Hidden)
	if cfg.Batch < 1 {
		return nil, fmt.Errorf("engine: train: batch %d, want at least 1", cfg.Batch)
	}
	if err := t.place(); err != nil {
		return nil, err
	}
	shards := newShardGroup(t.cfg.Layout, cfg.Group, cfg.Local, cfg.Mesh)
	c := learn.Config{Network: cfg.Network, Base: cfg.Base, Correction: cfg.Correction, Loss: cfg.Loss, Optimizer: cfg.Optimizer, Seed: cfg.Seed,
		Whitening: cfg.Whitening, Regularisation: cfg.Regularisation, Frame: cfg.Frame}
	t.needs = cfg.Loss.Needs(cfg.Batch/len(shards.places), cfg.Network.Dim())
	switch {
	case t.needs.Negatives:
		return nil, errors.New("engine: the loss needs samples of the model, but is trained without chains")
	case t.needs.BaseDraws > 0 != (cfg.Correction != nil):
		return nil, errors.New("engine: want a Correction exactly if the loss needs draws of the base")
	case t.needs.Energy && !energy:
		return nil, errors.New("engine: the loss needs an energy, and the network is a vector field")
	case t.needs.Field && t.field == nil:
		return nil, errors.New("engine: the loss needs a vector field, and the network is an energy")
	case t.needs.Hidden && !shows:
		return nil, errors.New("engine: loss.dispersion needs a field that shows its last hidden layer (models.Hidden)")
	case t.contextDim() > 0 && (cfg.Contexts == nil || cfg.Coupling != nil || t.needs.Chains != nil):
		return nil, errors.New("engine: a conditional network needs Contexts, and neither a coupling nor chains of the loss, which would mix the rows")
	case cfg.Classes > 0 && (t.field == nil || t.field.Classes() < cfg.Classes):
		return nil, fmt.Errorf("engine: %d labels, want a field that knows as many", cfg.Classes)
	}
	var err error
	t.learning, err = newLearning(newParameters(b, c, cfg.Programs, shards, cfg.Batch), cfg.Sync, cfg.Averaging)
	return t, err
}

// Close frees the device memory and waits for the batches in preparation.
func (t *DataTrainer) Close() {
	t.forget()
	t.learning.close()
}

// Start draws the initial weights.
func (t *DataTrainer) Start() error {
	return t.StartAt(backend.To32(models.InitParams(t.cfg.Network, t.cfg.Seed)))
}

// StartAt is Start with given weights, in the flat order of the network's parameters.
func (t *DataTrainer) StartAt(theta []float32) error {
	t.step = 0
	return t.load(t.theta.Begin(theta))
}

func (t *DataTrainer) load(st learn.State) error {
	if err := t.theta.Load(st, t.Lead()); err != nil {
		return err
	}
	t.forget()
	return nil
}

// prepared is the part of a step that the host prepares, or a shard's part of it.
type prepared struct {
	step     int
	shard    uint32    // the shard that it belongs to; part of every device key
	rows     []float32 // in the order given
	x        []float32 // in the order of the coupling
	labels   []int32
	contexts []float32
	source   []float32
	weights  []float32
	starts   []float32          // of the chains
	ofBase   [][]programs.Input // of the Correction for each shard, of which a part has only its own; nil for a shard that is held elsewhere
	err      error
}

// prepare makes the batch of a step. It returns a panic of the caller's functions as an error, since nothing else would catch it.
func (t *DataTrainer) prepare(step int) (p prepared) {
	defer func() {
		if r := recover(); r != nil {
			p.err = fmt.Errorf("engine: step %d: batch: %v", step+1, r)
		}
	}()
	dim, n := t.cfg.Network.Dim(), t.cfg.Batch
	p = prepared{step: step, x: make([]float32, n*dim)}
	if t.cfg.Classes > 0 || t.needs.Labels {
		p.labels = make([]int32, n)
	}
	from, to := 0, n
	if t.cfg.Coupling == nil { // a coupling moves rows between the shards
		from, to = heldRows(t.held, n)
	}
	number := step*max(1, t.cfg.Layout.Groups) + t.cfg.Group
	if t.cfg.SomeRows == nil {
		t.cfg.Rows(number, p.x, p.labels)
	} else if err := t.cfg.SomeRows(number, from, to, p.x, p.labels); err != nil {
		return prepared{err: fmt.Errorf("step %d: %w", step+1, err)}
	}
	if width := t.contextDim(); width > 0 {
		p.contexts = make([]float32, n*width)
		if err := t.cfg.Contexts(number, p.contexts); err != nil {
			return prepared{err: fmt.Errorf("step %d: %w", step+1, err)}
		}
	}
	addNoise(p.x, from*dim, to*dim, t.cfg.DataNoise, rng.New(t.cfg.Seed, rng.DataNoise, uint64(step), uint32(t.cfg.Group)))
	p.rows = p.x
	if t.needs.Source {
		p.source = t.drawSource(step, from, to)
		if p.err = t.pair(&p); p.err != nil {
			return p
		}
	}
	if t.needs.BaseDraws > 0 {
		p.ofBase = t.prepareBase(step, p.x)
	}
	if t.cfg.Classes > 0 && t.cfg.LabelDropout > 0 {
		u := rng.New(t.cfg.Seed, rng.LabelDrop, uint64(step), uint32(t.cfg.Group))
		for i := range p.labels {
			if u.Float64() < t.cfg.LabelDropout {
				p.labels[i] = int32(t.field.Classes())
			}
		}
	}
	return p
}

// drawSource returns the source of a step, [batch·dim], with at least its rows from to to.
func (t *DataTrainer) drawSource(step, from, to int) []float32 {
	dim, z := t.cfg.Network.Dim(), rng.New(t.cfg.Seed, rng.Source, uint64(step), uint32(t.cfg.Group))
	source := make([]float32, t.cfg.Batch*dim)
	if n := len(t.cfg.SourceRows) / dim; n > 0 {
		for i := range to {
			copy(source[i*dim:], t.cfg.SourceRows[int(z.Float64()*float64(n))%n*dim:][:dim])
		}
		return source
	}
	skipNormals(z, from*dim)
	for i := from * dim; i < to*dim; i++ {
		source[i] = float32(z.Normal())
	}
	return source
}

// prepareBase returns [prepared.ofBase] for the rows of a step, [batch·dim].
func (t *DataTrainer) prepareBase(step int, x []float32) [][]programs.Input {
	inputs, dim := make([][]programs.Input, len(t.places)), t.cfg.Network.Dim()
	for i, place := range t.places {
		if t.held[i] {
			starts := x[i*t.rows()*dim:][:t.needs.BaseChains*dim]
			inputs[i] = t.cfg.Correction.Prepare(rng.New(t.cfg.Seed, rng.BaseDraws, uint64(step), place.ID), starts, t.needs.BaseDraws)
		}
	}
	return inputs
}

// part returns the data of shard i, with the starts of its chains.
func (t *DataTrainer) part(p prepared, i int) prepared {
	dim, n := t.cfg.Network.Dim(), t.rows()
	p.shard = t.places[i].ID
	cut := func(v []float32, width int) []float32 {
		if v == nil {
			return nil
		}
		return v[i*n*width : (i+1)*n*width]
	}
	p.rows, p.x, p.source, p.weights = cut(p.rows, dim), cut(p.x, dim), cut(p.source, dim), cut(p.weights, 1)
	p.contexts = cut(p.contexts, t.contextDim())
	if p.ofBase != nil {
		p.ofBase = p.ofBase[i : i+1]
	}
	if p.labels != nil {
		p.labels = p.labels[i*n : (i+1)*n]
	}
	if c := t.needs.Chains; c != nil {
		s := rng.New(t.cfg.Seed, rng.LossChains, uint64(p.step), p.shard)
		take := func(from []float32, rows int) {
			order := s.Perm(n)
			for i := range rows {
				at := order[i%n] * dim
				p.starts = append(p.starts, from[at:at+dim]...)
			}
		}
		take(p.source, c.FromSource)
		take(backend.To32(t.cfg.Frame.Whiten(backend.To64(p.rows))), c.Rows-c.FromSource)
	}
	return p
}

// pair reorders the data rows and their labels so that they match their noise rows.
func (t *DataTrainer) pair(p *prepared) error {
	if t.cfg.Coupling == nil {
		return nil
	}
	dim := t.cfg.Network.Dim()
	u := rng.New(t.cfg.Seed, rng.Coupling, uint64(p.step), uint32(t.cfg.Group))
	source, rows := backend.To64(p.source), t.cfg.Frame.Whiten(backend.To64(p.x))
	var pairing couplings.Pairing
	var err error
	if t.cfg.WithinClasses {
		labels := make([]int, len(p.labels))
		for i, y := range p.labels {
			labels[i] = int(y)
		}
		pairing, err = couplings.PairWithinClasses(t.cfg.Coupling, source, rows, dim, labels, u.Float64)
	} else {
		pairing, err = t.cfg.Coupling.Pair(source, rows, dim, u.Float64)
	}
	if err != nil {
		return fmt.Errorf("engine: step %d: %w", p.step+1, err)
	}
	switch {
	case pairing.Data != nil && p.labels != nil:
		return fmt.Errorf("engine: step %d: coupling: it creates new rows, whose labels are unknown: use another one for a conditional field", p.step+1)
	case pairing.Data != nil:
		p.x = backend.To32(t.cfg.Frame.Restore(pairing.Data))
	default:
		p.x = couplings.Take(p.x, dim, pairing.Index)
		if p.labels != nil {
			p.labels = couplings.Take(p.labels, 1, pairing.Index)
		}
	}
	if pairing.Weights != nil {
		p.weights = backend.To32(pairing.Weights)
	}
	return nil
}

// lookAhead is the number of batches that are prepared during a step: an optimal coupling can take longer than the work of the device, and
// then needs all free cores.
func lookAhead() int { return min(4, runtime.GOMAXPROCS(0)) }

// next returns the batch of the step and begins the next ones.
func (t *DataTrainer) next() prepared {
	for len(t.ahead) <= lookAhead() {
		ready, step := make(chan prepared, 1), t.step+len(t.ahead)
		t.ahead = append(t.ahead, ready)
		go func() { ready <- t.prepare(step) }()
	}
	p := <-t.ahead[0]
	t.ahead = slices.Delete(t.ahead, 0, 1)
	return p
}

// forget waits for the batches in preparation and drops them.
func (t *DataTrainer) forget() {
	for _, ready := range t.ahead {
		<-ready
	}
	t.ahead = nil
}

// TrainStep makes one optimizer step: batch → chains, if the loss has some → loss → gradient → clip → optimizer.
func (t *DataTrainer) TrainStep() (report Report, err error) {
	defer func() {
		if err != nil { // the batch of the step was already used
			t.forget()
		}
	}()
	if t.theta.Theta == nil {
		return Report{}, ErrNotStarted
	}
	batch := t.next()
	if batch.err != nil {
		return Report{}, batch.err
	}
	rate := t.rate.At(t.step)
	t.call++
	_, packed, err := t.learn(rate, t.step, true, true, func(i int, run func([]programs.Input) ([]float32, error)) ([]float32, error) {
		return t.runProgram(t.part(batch, i), run)
	}, nil)
	if err != nil {
		return Report{}, err
	}
	// A shard that has sent its part of this step's gradient needs nothing more from earlier steps.
	t.release(t.call)
	t.step++
	var r Result
	r.score(packed, t.theta.Parts())
	if fault := r.notFinite(t.step); fault != nil {
		return Report{}, fault
	}
	return Report{Step: t.step, Loss: r.Scores.Loss, GradNorm: r.Scores.GradNorm, Parts: r.Parts, Rate: rate}, nil
}

// runProgram runs a program on the input of a shard: its rows and, if the loss has some, the ends of its chains.
func (t *DataTrainer) runProgram(p prepared, run func([]programs.Input) ([]float32, error)) ([]float32, error) {
	n, dim := t.rows(), t.cfg.Network.Dim()
	in := []programs.Input{programs.Brought("rows", p.x, n, dim)}
	if p.labels != nil {
		in = append(in, programs.Brought("labels", p.labels, n))
	}
	if p.contexts != nil {
		in = append(in, programs.Brought(learn.RowContexts, p.contexts, n, t.contextDim()))
	}
	if t.needs.Source {
		in = append(in, programs.Brought("source", p.source, n, dim))
		if t.cfg.Coupling != nil {
			if p.weights == nil {
				p.weights = slices.Repeat([]float32{1}, n)
			}
			in = append(in, programs.Brought("uncoupled", p.rows, n, dim), programs.Brought("weights", p.weights, n))
		}
	}
	if p.ofBase != nil {
		in = append(in, p.ofBase[0]...)
	}
	if c := t.needs.Chains; c != nil {
		ends, err := t.theta.Negatives(c, p.starts, p.step, p.shard)
		defer backend.Release(ends)
		if err != nil {
			return nil, err
		}
		in = append(in, programs.Kept("negatives", &ends))
	}
	return run(append(in, t.theta.Wanted(n, p.step, p.shard)...))
}

// Energies evaluates E divided by the temperature of the loss at points x [n·dim], in float32, with the averaged parameters if the
// optimizer keeps them: minus the logarithm of the learnt density, up to a constant.
func (t *DataTrainer) Energies(x []float32) ([]float64, error) {
	if _, ok := t.cfg.Network.(models.Energy); !ok {
		return nil, ErrNoEnergy
	}
	if err := t.answers(); err != nil {
		return nil, err
	}
	if t.contextDim() > 0 {
		return nil, errNeedsContexts
	}
	return t.theta.Energies(x, cmp.Or(t.cfg.Temperature, 1))
}

// Shards of a loss over data are equal parts of a step's batch. A batch depends only on the step. Every process draws the rows of its
// shards, or the whole batch if that is coupled. The loss is a mean over the rows, so that the mean of the shards' gradients is the gradient; it is
// sent to the lead as in shardGroup.add, and θ comes back. Random numbers for the rows depend on the shard's number, so with another number
// of shards they are different draws from the same distribution.

// place checks how the layout divides the batch.
func (t *DataTrainer) place() error {
	l := &t.cfg.Layout
	if *l == (Layout{}) {
		*l = Layout{Placement: "ladder", Split: 1, Rungs: 1, Chains: 1, Groups: 1}
	}
	if err := l.Validate(); err != nil {
		return fmt.Errorf("engine: layout: %w", err)
	}
	if n := l.Split; t.cfg.Batch%n != 0 {
		return fmt.Errorf("engine: train.split: %d, want a divisor of the batch, %d", n, t.cfg.Batch)
	}
	if l.PerGroup() > 1 {
		if c, ok := t.cfg.Loss.(losses.Coupled); ok && c.Coupled() != "" {
			return fmt.Errorf("engine: train.split: %d parts of the batch, and loss.%s: use split 1", l.Split, c.Coupled())
		}
		if e, ok := t.cfg.Network.(models.Energy); ok && models.IsCoupled(e) {
			return fmt.Errorf("engine: train.split: %d parts of a batch whose rows the model couples: use split 1", l.Split)
		}
	}
	return nil
}

// contextDim is the number of values in the context of a row; 0 for none.
func (t *DataTrainer) contextDim() int { return models.ContextDim(t.cfg.Network) }

// rows is the number of rows of a shard.
func (t *DataTrainer) rows() int { return t.cfg.Batch / len(t.places) }

// dataMeta has the content of a cut apart from arrays.
type dataMeta struct {
	Seed  uint64 `json:"seed"`
	Step  int    `json:"step"`
	Batch int    `json:"batch"`
	Dim   int    `json:"dim"`
}

func (t *DataTrainer) meta() dataMeta {
	return dataMeta{Seed: t.cfg.Seed, Step: t.step, Batch: t.cfg.Batch, Dim: t.cfg.Network.Dim()}
}

// Cut takes a consistent snapshot of the training: parameters, optimizer and step.
func (t *DataTrainer) Cut() (checkpoint.Cut, error) {
	if err := t.answers(); err != nil {
		return checkpoint.Cut{}, err
	}
	st, err := t.theta.State()
	if err != nil {
		return checkpoint.Cut{}, err
	}
	if i := slices.IndexFunc(st.Theta, stats.IsNotFinite); i >= 0 {
		return checkpoint.Cut{}, &NonFiniteError{t.step, fmt.Sprintf("parameter (number %d)", i), float64(st.Theta[i])}
	}
	raw, err := json.Marshal(t.meta())
	if err != nil {
		return checkpoint.Cut{}, err
	}
	files := t.theta.Files(st)
	if err := t.addDelayed(files); err != nil {
		return checkpoint.Cut{}, err
	}
	if err := addFacts(files, t.cfg.Facts, t.cfg.Group); err != nil {
		return checkpoint.Cut{}, err
	}
	return checkpoint.Cut{Step: t.step, Files: files, Meta: raw}, nil
}

// Restore sets the trainer to the state of a cut.
func (t *DataTrainer) Restore(cut *checkpoint.Cut) error {
	fail := func(err error) error { return fmt.Errorf("engine: restore the cut of step %d: %w", cut.Step, err) }
	var got dataMeta
	if err := json.Unmarshal(cut.Meta, &got); err != nil {
		return fail(err)
	}
	want := t.meta()
	if want.Step = got.Step; got != want {
		return fail(fmt.Errorf("seed %d, batch %d, dimension %d, the experiment has %d, %d, %d", got.Seed, got.Batch, got.Dim, want.Seed, want.Batch, want.Dim))
	}
	st, err := t.theta.ReadFilesFor(cut, t.Lead())
	if err != nil {
		return fail(err)
	}
	if err := t.load(st); err != nil {
		return fail(err)
	}
	if err := t.restoreDelayed(cut); err != nil {
		return fail(err)
	}
	t.step = got.Step
	return nil
}
