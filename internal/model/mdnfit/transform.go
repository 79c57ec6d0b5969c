package mdnfit

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"
	"gonum.org/v1/gonum/stat/distuv"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/support/notice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file chooses the transform of the columns of y: their forms are found as in a table, and short fits compare the kinds of maps.

// TransformOptions configure [ChooseTransform].
type TransformOptions struct {
	Options
	// Bounds has the given bounds of each column, infinite for none; nil if there are none. No row may be beyond them.
	Bounds [][2]float64
	// Ranges has the arguments of [columns.Form.Limit], by the index of a column.
	Ranges map[int][2]float64
	// Linear allows no other maps than those that bounds and point masses need, and so fits nothing.
	Linear bool
}

// ChooseTransform returns the transform for the rows of data, which are in the units of the file, given data.Context. It is nil if all
// columns are real numbers that need none.
func ChooseTransform(data *datasets.Dataset, o TransformOptions) (*columns.Transform, error) {
	fitted := read(data, MaxRows(data))
	var held pairs
	if v := data.Validation; v != nil && v.N() > 0 {
		held = read(v, maxHeldOut)
	} else {
		fitted, held = fitted.split(o.Seed)
	}
	c := chooser{fitted: fitted, held: held, options: o.Options}
	for j := range data.Dim {
		c.values = append(c.values, slices.Sorted(slices.Values(rng.Column(slices.Concat(fitted.distinct(), held.distinct()), data.Dim, j))))
		c.numbers = append(c.numbers, o.number(j, c.values[j]))
	}
	best := c.transform(columns.Linear, true)
	if !o.Linear {
		var err error
		if best, err = c.choose(best); err != nil {
			return nil, err
		}
	}
	if slices.ContainsFunc(best.Numbers, func(n columns.Number) bool { return n.Kind != columns.Linear || n.Form.String() != "" }) {
		return best, nil
	}
	return nil, nil
}

// number returns column j without its map.
func (o TransformOptions) number(j int, sorted []float64) columns.Number {
	n := columns.Number{At: j, Form: columns.Detect(sorted), Std: columns.Std(sorted)}
	n.Refine(sorted)
	n.Digits = 0 // such intervals differ within a column, and are too fine to matter
	if ends, ok := o.Ranges[j]; ok {
		n.Limit(ends, sorted)
	}
	n.Loosen(sorted)
	if o.Bounds == nil {
		return n
	}
	// A bound between two steps stands for the step inside of it.
	inside := func(bound float64, round func(float64) float64) *float64 {
		if steps := bound / n.Step; n.Step > 0 && math.Abs(steps-math.Round(steps)) > 1e-6 {
			bound = round(steps) * n.Step
		}
		return &bound
	}
	if lo := o.Bounds[j][0]; !math.IsInf(lo, -1) {
		n.Min, n.GivenMin = inside(lo, math.Ceil), true
	}
	if hi := o.Bounds[j][1]; !math.IsInf(hi, 1) {
		n.Max, n.GivenMax = inside(hi, math.Floor), true
	}
	return n
}

// chooser compares transforms.
type chooser struct {
	fitted, held pairs
	options      Options
	numbers      []columns.Number // without their maps
	values       [][]float64      // of each column, sorted
}

// transform returns maps of one kind for the columns that it suits. Without foundBounds, columns of real numbers keep only given bounds.
func (c chooser) transform(kind columns.Kind, foundBounds bool) *columns.Transform {
	t := &columns.Transform{}
	for j, n := range c.numbers {
		if !foundBounds && !n.IsCoarse() && !n.GivenMin {
			n.Min = nil
		}
		if !foundBounds && !n.IsCoarse() && !n.GivenMax {
			n.Max = nil
		}
		own, ok := kind, false
		if n.Masses != nil { // which only normal scores can spread
			own = columns.NormalScores
		}
		if n.Map, ok = columns.Fit(own, n.Form, c.values[j]); !ok || own != columns.Linear && n.Masses == nil && isUniform(n, c.values[j]) {
			n.Map, _ = columns.Fit(columns.Linear, n.Form, c.values[j])
		}
		n.Map, _ = n.Map.Within(n.Walls())
		t.Numbers = append(t.Numbers, n)
	}
	return t
}

// isUniform reports whether a column has two bounds, between which its map gains nothing on a uniform density. The kinks of such a map
// would only be in the way.
func isUniform(n columns.Number, values []float64) bool {
	lo, hi := n.Walls()
	gain := math.Log(hi - lo)
	for _, v := range values {
		z, slope, _ := n.Map.At(v)
		gain += (distuv.UnitNormal.LogProb(z) + math.Log(slope)) / float64(len(values))
	}
	return gain < minGain
}

// trial is a transform with a quick fit, and the log-likelihood of each held-out row under both.
type trial struct {
	transform *columns.Transform
	network   *mdn.Network
	each      []float64
}

// beats reports whether a trial is better than another by more than chance, and by enough to matter.
func (t trial) beats(other trial, blocks *dependence.Blocks) bool {
	gains := floats.SubTo(make([]float64, len(t.each)), t.each, other.each)
	gain, std := stat.MeanStdDev(gains, nil)
	return gain > max(minGain, stat.StdErr(std, float64(len(gains)))*blocks.Inflation(gains, nil))
}

// choose returns the best transform. In a tie it is the simpler one, and it has the bounds that were found.
func (c chooser) choose(linear *columns.Transform) (*columns.Transform, error) {
	const maxLeak = 0.005 // share of the draws beyond found bounds with which a model may do without them
	sameMaps := func(a, b *columns.Transform) bool {
		return slices.EqualFunc(a.Numbers, b.Numbers, func(m, n columns.Number) bool { return slices.Equal(m.X, n.X) })
	}
	unbounded, candidates := c.transform(columns.Linear, false), []*columns.Transform{linear}
	for _, t := range []*columns.Transform{c.transform(columns.Log, true), c.transform(columns.NormalScores, true), unbounded} {
		if !slices.ContainsFunc(candidates, func(other *columns.Transform) bool { return sameMaps(t, other) }) {
			candidates = append(candidates, t)
		}
	}
	if len(candidates) == 1 {
		return linear, nil
	}
	notice.Say("choosing the transforms of the modelled columns")
	var best trial
	for i, t := range candidates {
		got, err := c.try(t)
		if err != nil {
			return nil, err
		}
		// A bound bends the map near it, which does harm if y is nearly a linear function of its context.
		if i == 0 || got.beats(best, c.held.blocks) && (t != unbounded || c.leak(got) < maxLeak) {
			best = got
		}
	}
	return best.transform, nil
}

// encoded returns rows as states with fixed noise, and log |det ∂z/∂y| of each.
func (c chooser) encoded(t *columns.Transform, rows pairs) (*datasets.Dataset, []float64) {
	const noiseStream = 2 // of rng.Split
	d := &datasets.Dataset{Dim: rows.dim, Rows: make([]float64, len(rows.y)), Context: &datasets.Dataset{Dim: rows.width, Rows: rows.x}}
	stream, noise, logDets := rng.New(c.options.Seed, rng.Split, noiseStream, 0), make([]float64, rows.dim), make([]float64, rows.n())
	for i := range logDets {
		stream.Floats(noise)
		logDets[i] = t.Forward(d.Row(i), rows.y[i*rows.dim:], noise)
	}
	return d, logDets
}

func (c chooser) try(t *columns.Transform) (out trial, err error) {
	data, _ := c.encoded(t, c.fitted)
	data.Validation, out.each = c.encoded(t, c.held)
	o := c.options
	o.Quick, out.transform = true, t
	if out.network, err = Fit(data, o); err != nil {
		return out, err
	}
	for i := range out.each {
		out.each[i] += out.network.At(data.Validation.Context.Row(i)).LogDensity(data.Validation.Row(i))
	}
	return out, nil
}

// leak returns the share of a trial's draws for the held-out contexts that are beyond a bound of the columns.
func (c chooser) leak(of trial) float64 {
	const draws, drawStream = 8, 3 // the second of rng.Split
	stream, z, beyond := rng.New(c.options.Seed, rng.Split, drawStream, 0), make([]float64, c.held.dim), 0
	isBeyond := func(n columns.Number) bool {
		_, logFactor := n.Clip(of.transform.Numbers[n.At].Inverse(z[n.At]))
		return logFactor != 0
	}
	for x := range slices.Chunk(c.held.x, c.held.width) {
		q := of.network.At(x)
		for range draws {
			if q.Draw(stream.Float64, stream.Normal, z); slices.ContainsFunc(c.numbers, isBeyond) {
				beyond++
			}
		}
	}
	return float64(beyond) / float64(draws*c.held.n())
}
