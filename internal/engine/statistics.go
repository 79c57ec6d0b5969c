package engine

import (
	"fmt"
	"hash/crc32"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// correlations computes the correlation of V before and after exploration, for each rung, over the ladders of each scan. So differences
// between scans do not count, for example while θ changes.
type correlations struct {
	ladders    int
	aa, bb, ab []float64 // [K]
}

func newCorrelations(rungs, ladders int) correlations {
	return correlations{ladders, make([]float64, rungs), make([]float64, rungs), make([]float64, rungs)}
}

func (c *correlations) reset() { clear(c.aa); clear(c.bb); clear(c.ab) }

// add records V before and after a scan. Pairs with a number that is not finite are left out.
func (c *correlations) add(before, after []float64) {
	n := c.ladders
	for k := range len(before) / n {
		a, b := before[k*n:(k+1)*n], after[k*n:(k+1)*n]
		meanA, meanB, pairs := 0.0, 0.0, 0
		for i := range a {
			if stats.IsFinite(a[i]) && stats.IsFinite(b[i]) {
				meanA, meanB, pairs = meanA+a[i], meanB+b[i], pairs+1
			}
		}
		meanA, meanB = meanA/float64(pairs), meanB/float64(pairs)
		for i := range a {
			if !stats.IsFinite(a[i]) || !stats.IsFinite(b[i]) {
				continue
			}
			da, db := a[i]-meanA, b[i]-meanB
			c.aa[k] += float64(da * da)
			c.bb[k] += float64(db * db)
			c.ab[k] += float64(da * db)
		}
	}
}

// rates returns the correlations, [K]: 0 on the first rungs, which are drawn again, NaN if V does not vary, or with one ladder.
func (c *correlations) rates(drawn int) []float64 {
	out := make([]float64, len(c.aa))
	for k := drawn; k < len(out); k++ {
		out[k] = c.ab[k] / math.Sqrt(c.aa[k]*c.bb[k])
	}
	return out
}

// driftMeter measures how much a training step changes the distribution of every rung: by the effective share of the chains after
// reweighting them to the new distribution.
type driftMeter struct {
	before []float64 // V of the last scan, with the earlier parameters; nil if not known
	ess    []float64 // [K] of the last training step; nil if it was not measured
}

// measure compares V of the states at the beginning of a training step, [rows], with V for its new parameters.
func (d *driftMeter) measure(perm []int32, now, betas []float64) {
	d.ess = nil
	if d.before == nil || len(now) == 0 {
		return
	}
	ladders := len(now) / len(betas)
	logw := make([]float64, ladders)
	for k, beta := range betas {
		if beta == 0 { // the reference does not change
			d.ess = append(d.ess, 1)
			continue
		}
		for j := range logw {
			row := k*ladders + j
			logw[j] = beta * (now[row] - d.before[perm[row]])
		}
		d.ess = append(d.ess, tempering.DriftESS(logw))
	}
}

// moments are sums over states, from which a Gaussian is fitted.
type moments struct {
	n            float64
	sum, squares []float64 // [dim]
}

func (m *moments) add(rows []float32, dim int) {
	if len(m.sum) == 0 {
		m.sum, m.squares = make([]float64, dim), make([]float64, dim)
	}
	for at := 0; at < len(rows); at += dim {
		m.n++
		for i, v := range rows[at : at+dim] {
			m.sum[i] += float64(v)
			m.squares[i] += float64(float64(v) * float64(v))
		}
	}
}

// gaussian returns the Gaussian with these moments; a constant coordinate keeps the standard deviation of q.
func (m *moments) gaussian(q models.Gaussian) models.Gaussian {
	out := models.Gaussian{Mean: make([]float64, len(m.sum)), Std: make([]float64, len(m.sum))}
	for i := range m.sum {
		out.Mean[i] = m.sum[i] / m.n
		if out.Std[i] = math.Sqrt(max(0, m.squares[i]/m.n-float64(out.Mean[i]*out.Mean[i]))); !(out.Std[i] > 0) {
			out.Std[i] = q.Std[i]
		}
	}
	return out
}

// agreement has hashes of everything that must be the same in all processes of a group. Each process computes everything itself from the
// same energies; if two results ever differed, the run would continue with meaningless numbers. So the energies of every shard have a hash
// of everything from which they were computed, and the lead compares it with its own.
type agreement struct{ theta, ladder, tables, reference, past, swaps fnv }

// fnv is a running 64-bit FNV-1a hash over words.
type fnv uint64

const fnvStart fnv = 0xcbf29ce484222325

func (h fnv) add(words ...uint64) fnv {
	for _, w := range words {
		h = (h ^ fnv(w)) * 0x100000001b3
	}
	return h
}

func (h fnv) doubles(v []float64) fnv {
	h = h.add(uint64(len(v)))
	for _, x := range v {
		h = h.add(math.Float64bits(x))
	}
	return h
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// setTheta uses the CRC-32C of the parameters, which is fast because processors have an instruction for it: every process does this at
// every step.
func (a *agreement) setTheta(theta []float32) {
	a.theta = fnvStart.add(uint64(len(theta)), uint64(crc32.Checksum(Bytes(theta), castagnoli)))
}

func (a *agreement) setLadder(betas, stepSizes []float64) {
	a.ladder = fnvStart.doubles(betas).doubles(stepSizes)
}

func (a *agreement) setTables(steps, noise []float64) {
	a.tables = fnvStart.doubles(steps).doubles(noise)
}

func (a *agreement) setReference(q models.Gaussian) {
	a.reference = fnvStart.doubles(q.Mean).doubles(q.Std)
}

// hash covers everything on which a scan depends, except for the states: parameters, ladder, step sizes, reference, the scan's
// number and the permutation before it.
func (a *agreement) hash(scan uint64, perm []int32) uint64 {
	h := fnvStart.add(uint64(a.theta), uint64(a.ladder), uint64(a.tables), uint64(a.reference), scan, uint64(len(perm)))
	if a.past != 0 {
		h = h.add(uint64(a.past))
	}
	if a.swaps != 0 {
		h = h.add(uint64(a.swaps))
	}
	for _, from := range perm {
		h = h.add(uint64(from))
	}
	return uint64(h)
}

// hashWords is the number of float32 whose bits have a hash at the end of a blob, the low half first.
const hashWords = 2

func appendHash(v []float32, hash uint64) []float32 {
	return append(v, math.Float32frombits(uint32(hash)), math.Float32frombits(uint32(hash>>32)))
}

// cutHash returns v without the hash at its end, and the hash.
func cutHash(v []float32) ([]float32, uint64) {
	n := len(v) - hashWords
	return v[:n], uint64(math.Float32bits(v[n])) | uint64(math.Float32bits(v[n+1]))<<32
}

// disagreement returns the error for a shard whose energies were computed from other values than those of the lead. This is a bug in the
// program or a hardware fault: trying again would not help.
func disagreement(scan uint64, shard uint32, hash uint64, lead uint32, want uint64) error {
	return fmt.Errorf("engine: scan %d: shard %d used parameters, ladder, step sizes and swaps with hash %016x, want %016x, that of the lead, shard %d: their processes no longer agree",
		scan, shard, hash, want, lead)
}
