package buffer

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// uniformPlan draws live different columns of slots, with equal probability, and writes them back to the same slots. Rows are sorted by
// slot; if slots == live, row j is slot j. Each row restarts independently with probability reinit, so that the share is right on average
// even for few columns.
func uniformPlan(slots, live int, reinit float64, draws *rng.Stream) Plan {
	drawn := make([]bool, slots)
	if live < slots {
		// Floyd's algorithm needs one random number for each column, and no permutation of all slots.
		for top := slots - live; top < slots; top++ {
			slot := draws.IntN(top + 1)
			if drawn[slot] {
				slot = top
			}
			drawn[slot] = true
		}
	}
	plan := Plan{Draw: make([]int32, 0, live), Fresh: make([]bool, live), Jitter: make([]bool, live)}
	for slot := range slots {
		if live == slots || drawn[slot] {
			plan.Draw = append(plan.Draw, int32(slot))
		}
	}
	plan.Write = append([]int32(nil), plan.Draw...)
	if reinit > 0 {
		for j := range plan.Fresh {
			plan.Fresh[j] = draws.Float64() < reinit
		}
	}
	return plan
}

// add appends a plan whose slots are counted from first on.
func (p *Plan) add(o Plan, first int) {
	for i := range o.Draw {
		o.Draw[i] += int32(first)
		o.Write[i] += int32(first)
	}
	p.Draw, p.Write = append(p.Draw, o.Draw...), append(p.Write, o.Write...)
	p.Fresh, p.Jitter = append(p.Fresh, o.Fresh...), append(p.Jitter, o.Jitter...)
}

// ringOffsets draws the offsets that RingPlan needs for live rows; draw(n) is a uniform number in [0, n).
func ringOffsets(slots, live int, draw func(n int) int) []int {
	n := slots // more rows than slots: any slot for each row
	if live <= slots {
		n = slots / live
	}
	offsets := make([]int, live)
	for j := range offsets {
		offsets[j] = draw(n)
	}
	return offsets
}

// RingPlan is the replay buffer of TorchEBM 0.8.9, B = len(offsets) rows over the slots: row j starts from a copy of slot
// j·⌊slots/B⌋ + offsets[j], one of each stratum, so that slots beyond B·⌊slots/B⌋ are never drawn; with more rows than
// slots the offsets are the slots. The rows that the first max(1, ⌊share·B⌋) entries of perm, a permutation of the rows,
// name get jitter; share 0 means none, and perm is not read. Row j is written to slot pointer + j, wrapping around; B ≥
// slots keeps the last rows, in order, and drops the others.
func RingPlan(slots, pointer int, offsets, perm []int, share float64) Plan {
	live := len(offsets)
	plan := Plan{Draw: make([]int32, live), Fresh: make([]bool, live), Jitter: make([]bool, live), Write: make([]int32, live)}
	stride := 0
	if live <= slots {
		stride = slots / live
	}
	for j, offset := range offsets {
		plan.Draw[j] = int32(j*stride + offset)
		if live >= slots {
			plan.Write[j] = int32(max(j-(live-slots), -1))
		} else {
			plan.Write[j] = int32((pointer + j) % slots)
		}
	}
	if share > 0 {
		for _, j := range perm[:max(1, int(share*float64(live)))] {
			plan.Jitter[j] = true
		}
	}
	return plan
}

// ringNext returns the pointer after a scan of live rows.
func ringNext(slots, live int, pointer uint64) uint64 {
	if live >= slots {
		return 0
	}
	return (pointer + uint64(live)) % uint64(slots)
}

// Config is the `buffer` section of an experiment.
type Config struct {
	Size   int     `yaml:"size"`   // M, columns kept; at least tempering.chains
	Reinit float64 `yaml:"reinit"` // share of the drawn columns that start afresh, in [0, 1]
	Init   string  `yaml:"init"`   // first states: one of Inits
	// Point [dim] is where every chain starts with init: point. Chains that all start in one mode show whether a sampler reaches the others.
	Point []float64 `yaml:"point,flow,omitempty"`
	// Range is [lo, hi] of every coordinate with init: uniform.
	Range  []float64 `yaml:"range,flow,omitempty"`
	Warmup int       `yaml:"warmup"` // chain steps on the fresh chains before training
	// File is an npz file of an exported buffer, whose states replace the first ones of Init; "" for none.
	File string `yaml:"file,omitempty"`
}

// Inits are the names that Config.Init knows.
var Inits = []string{"reference", "normal", "data", "point", "uniform"}

// Validate reports every fault of the section with its key. chains is tempering.chains.
func (c Config) Validate(chains int) error {
	var errs []error
	if c.Size < chains {
		errs = append(errs, fmt.Errorf("size: %d, want at least tempering.chains = %d", c.Size, chains))
	}
	if c.Size > math.MaxInt32 {
		errs = append(errs, fmt.Errorf("size: %d, want at most %d", c.Size, math.MaxInt32))
	}
	if !(c.Reinit >= 0 && c.Reinit <= 1) {
		errs = append(errs, fmt.Errorf("reinit: %g, want a share in [0, 1]", c.Reinit))
	}
	if !slices.Contains(Inits, c.Init) {
		errs = append(errs, fmt.Errorf("init: %q, want one of %s", c.Init, strings.Join(Inits, ", ")))
	}
	switch {
	case c.Init == "point" && len(c.Point) == 0:
		errs = append(errs, errors.New("point: missing, want the coordinates at which every chain starts under init: point"))
	case c.Init != "point" && len(c.Point) > 0:
		errs = append(errs, fmt.Errorf("point: not read under init: %s, want init: point, or no point", c.Init))
	}
	switch r := c.Range; {
	case c.Init != "uniform" && len(r) > 0:
		errs = append(errs, fmt.Errorf("range: not read under init: %s, want init: uniform, or no range", c.Init))
	case c.Init == "uniform" && !(len(r) == 2 && r[0] < r[1] && !math.IsInf(r[1]-r[0], 0)):
		errs = append(errs, fmt.Errorf("range: %v, want [lo, hi] with lo < hi, both finite", r))
	}
	for i, v := range c.Point {
		if math.IsNaN(v) || math.IsInf(v, 0) {
			errs = append(errs, fmt.Errorf("point: element %d is %g, want a finite number", i, v))
		}
	}
	if c.Warmup < 0 {
		errs = append(errs, fmt.Errorf("warmup: %d, want 0 or more chain steps", c.Warmup))
	}
	return errors.Join(errs...)
}
