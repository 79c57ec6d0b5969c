package engine

import (
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
)

// warmUp runs Buffer.Warmup chain steps on every column, as many columns at a time as a scan has.
func (t *TemperedChains) warmUp() error {
	sp := t.cfg.Spec
	scans := (t.cfg.Buffer.Warmup + sp.Sampler.Steps - 1) / sp.Sampler.Steps
	// Each part of the buffer has its own rows.
	each, slots := sp.Chains/t.parts(), sp.Pool/t.parts()
	for first := 0; first < slots; first += each {
		plan := buffer.Plan{Draw: make([]int32, sp.Chains), Fresh: make([]bool, sp.Chains), Jitter: make([]bool, sp.Chains)}
		for j := range plan.Draw {
			plan.Draw[j] = int32(j/each*slots + (first+j%each)%slots)
		}
		plan.Write = plan.Draw
		for range scans {
			if _, err := t.scanOnce(&plan); err != nil {
				return err
			}
		}
	}
	return nil
}

// parts returns the number of separate ranges of columns, each with the rows that start from it.
func (t *TemperedChains) parts() int { return max(t.cfg.Layout.Split, 1) }

// draw prepares the next scan: where the finished rows go, and which rows start. given has their columns; nil leaves them to the buffer.
func (t *TemperedChains) draw(given *buffer.Plan) (Draw, buffer.Plan, error) {
	sp := t.cfg.Spec
	d := Draw{Perm: t.perm}
	var next buffer.Plan
	if given != nil {
		next = *given
	} else {
		next = t.buffer.Plan(t.scan)
	}
	if !sp.pooled() {
		return d, next, nil
	}
	k, b, m, dim := sp.Rungs, sp.Chains, sp.Pool, sp.dim()
	d.Source, d.Slots = identityPerm(k*m), make([]int32, k*b)
	for rung := range k {
		for j := range b {
			if w := t.plan.Write[j]; w >= 0 {
				d.Source[rung*m+int(w)] = int32(k*m + rung*b + j)
			}
			d.Slots[rung*b+j] = int32(rung*m) + next.Draw[j]
		}
	}
	if !sp.Mix {
		return d, next, nil
	}
	d.Keep, d.Add = make([]float32, k*b), make([]float32, k*b*dim)
	for i := range d.Keep {
		d.Keep[i] = 1
	}
	var fresh []int32
	for j := range b {
		switch {
		case next.Fresh != nil && next.Fresh[j]:
			fresh = append(fresh, next.Draw[j])
			for rung := range k {
				d.Keep[rung*b+j] = 0
			}
		case next.Jitter != nil && next.Jitter[j]:
			z := rng.New(sp.Seed, rng.Refill, t.scan, uint32(sp.firstColumn()+j))
			for i := range dim { // TorchEBM has one rung
				d.Add[j*dim+i] = float32(jitter * z.Normal())
			}
		}
	}
	t.fillColumns(rng.Refill, t.scan, d.Add, b, next.Fresh)
	if t.ensemble != nil && len(fresh) > 0 {
		return d, next, t.ensemble.Refill(fresh)
	}
	return d, next, nil
}

// jitter is the standard deviation of the noise that TorchEBM adds to some starts, and of its initial buffer.
const jitter = 0.01

// fillColumns draws new states for the marked columns of m, on all rungs, into rows [rungs·m·dim]; nil marks all.
func (t *TemperedChains) fillColumns(purpose rng.Purpose, at uint64, rows []float32, m int, marked []bool) {
	sp := t.cfg.Spec
	dim, usual := sp.dim(), t.startDistribution()
	for j := range m {
		if marked != nil && !marked[j] {
			continue
		}
		z, draw := rng.New(sp.Seed, purpose, at, uint32(sp.firstColumn()+j)), t.columnStart(j, usual)
		for k := range sp.Rungs {
			draw(z, k, rows[(k*m+j)*dim:(k*m+j+1)*dim])
		}
	}
}

// dataRow returns a random row of the data; pick draws a number below n.
func (c *ChainsConfig) dataRow(pick func(n int) int, dim int) []float64 {
	if c.Data != nil {
		from := pick(len(c.Data) / dim)
		return c.Data[from*dim : (from+1)*dim]
	}
	out := make([]float64, dim)
	c.ReadData(out, pick(c.NumData))
	return out
}

// ring reports whether the replay buffer is TorchEBM's: a ring, first filled near the origin.
func (t *TemperedChains) ring() bool {
	return t.cfg.Spec.Loss.Compat == "torchebm" && t.cfg.Spec.pooled()
}
