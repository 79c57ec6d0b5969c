package evaluation

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file converts between the three forms that a row has under model.transform: auto.
//
//	in units   as the file has it; what the transform takes, and what users give and get
//	row        as Parts.Data has it: scaled, with the noise of categories and of data.dequantise; also Samples.X and figures
//	state      the coordinates z of the mixture, the network and the chains; what a learner takes
//
// Without a transform, rows are states.

// Streams of the noise that dequantises rows, after those of package datasets.
const (
	fixedNoise  = 4 // of a test row, by its index
	batchNoise  = 5 // of the rows of a step
	sampleNoise = 6
	trainNoise  = 9 // of a training row; a baseline would learn noise that it shares with a test row
)

// unscale converts a row to the units of the file in place, without the noise of data.dequantise.
func (p *Parts) unscale(row []float64) {
	if d := p.Data; d.Scale != nil && p.Config.Data.Path != "" {
		for j, v := range row {
			row[j] = v/d.Scale[j] + d.Shift[j]
			// Twelve digits restore the decimal number of the file, so that a 0 is 0 again.
			if unit := math.Pow10(12 - int(math.Ceil(math.Log10(math.Abs(d.Shift[j])+math.Abs(1/d.Scale[j]))))); unit >= 1 && unit <= 1e22 {
				row[j] = math.Round(row[j]*unit) / unit
			}
		}
	}
	if of := p.Config.Data; of.Dequantise == "uniform" || len(of.DequantiseColumns) > 0 {
		for j, noisy := range p.noisyColumns() {
			if noisy {
				row[j] = math.Floor(row[j])
			}
		}
	}
}

// dequantise converts a row to a state in place, at a random place of the intervals that its values stand for. It returns log |det ∂z/∂x|.
func (p *Parts) dequantise(row []float64, stream *rng.Stream) float64 {
	p.unscale(row)
	both := append(make([]float64, 0, 2*len(row)), row...)
	for range row {
		both = append(both, stream.Float64())
	}
	return p.transform.Forward(row, both[:len(row)], both[len(row):])
}

// statesOf returns at most n evenly spaced rows as states, each with fixed noise, and log |det ∂z/∂x| of each. For a row with gaps
// that term also divides by the density with which they were drawn, so that its likelihood is that of the known cells.
func (p *Parts) statesOf(d *datasets.Dataset, n int) (*datasets.Dataset, []float64) {
	n = min(n, d.N(), max(1, impressionOf/d.Dim))
	out, jacobians := &datasets.Dataset{Name: d.Name, Dim: d.Dim, Shape: d.Shape, Rows: make([]float64, n*d.Dim)}, make([]float64, n)
	noise := uint32(trainNoise)
	if d == p.Test {
		noise = fixedNoise
	}
	for i := range jacobians {
		var of *completions
		if jacobians[i], of = p.state(out.Row(i), d, i*d.N()/n, rng.New(p.Config.Seed, rng.Dequantise, uint64(i), noise)); of != nil {
			jacobians[i] = of.likelihood - p.Mixture.LogProb(out.Row(i))
		}
	}
	return out, jacobians
}

// modelled returns parts whose Data and Test are what the density of the learner describes: the rows with the noise of the target rung on
// the path noise, states under a transform, and otherwise p.
func (p *Parts) modelled() *Parts {
	if p.transform == nil {
		return p.withNoise()
	}
	out := *p
	out.jacobians = map[*datasets.Dataset][]float64{}
	for d, n := range map[**datasets.Dataset]int{&out.Data: max(p.Test.N(), rowsForWells), &out.Test: p.Test.N()} {
		states, jacobians := p.statesOf(*d, n)
		*d, out.jacobians[states] = states, jacobians
	}
	return &out
}

// sliced returns the parts through whose Data a slice of the energy is drawn. Under a transform these are states: a plane through rows
// would mostly miss their steps and point masses.
func (p *Parts) sliced() *Parts {
	if p.transform == nil {
		return p
	}
	out := *p
	out.Data, _ = p.statesOf(p.Data, principalRows)
	if p.slicesNumbers() {
		holdDiscrete(out.Data.Rows, p.Mixture)
	}
	return &out
}

// slicesNumbers reports whether a slice goes through the numbers of a table alone. Between discrete values there is nothing to see.
func (p *Parts) slicesNumbers() bool {
	return p.Mixture != nil && p.Mixture.Discrete != nil && len(p.Mixture.Discrete.Real()) >= 2
}

// holdDiscrete gives all states [n·dim] the discrete values of the likeliest one.
func holdDiscrete(states []float64, q *models.NormalMixture) {
	rows := slices.Collect(slices.Chunk(states, q.Dim()))
	if len(rows) == 0 {
		return
	}
	for _, row := range rows {
		for _, c := range q.Discrete.Columns {
			for j := c.At; j < c.At+c.Width(); j++ {
				row[j] = math.Round(row[j])
			}
		}
	}
	likeliest := slices.MaxFunc(rows, func(a, b []float64) int { return cmp.Compare(q.LogProb(a), q.LogProb(b)) })
	for _, row := range rows {
		for _, c := range q.Discrete.Columns {
			copy(row[c.At:][:c.Width()], likeliest[c.At:])
		}
	}
}

// jacobian returns log |det ∂z/∂x| for row i of a dataset of [Parts.modelled]; 0 without a transform.
func (p *Parts) jacobian(d *datasets.Dataset, i int) float64 {
	if of := p.jacobians[d]; of != nil {
		return of[i]
	}
	return 0
}

// recordedRows converts states [n·dim] to the rows that the file would have, in its units.
func recordedRows(t *columns.Transform, states []float32) []float64 {
	z, dim := backend.To64(states), t.Dim()
	out := make([]float64, len(z))
	for at := 0; at < len(z); at += dim {
		t.Record(out[at:at+dim], z[at:at+dim])
	}
	return out
}

// rowsOfStates converts states [n·dim] to rows.
func (p *Parts) rowsOfStates(states []float32) []float64 {
	if p.transform == nil {
		return backend.To64(states)
	}
	return p.rowsOfRecorded(recordedRows(p.transform, states))
}

// rowsOfRecorded converts rows in units [n·dim] to rows like those of Data, so that the two can be compared.
func (p *Parts) rowsOfRecorded(recorded []float64) []float64 {
	out, noisy, dim := slices.Clone(recorded), p.noisyColumns(), p.Data.Dim
	indicators, noise := categoryColumns(p.Data), rng.New(p.Config.Seed, rng.Dequantise, 0, sampleNoise)
	for row := range slices.Chunk(out, dim) {
		for j := range row {
			if noisy[j] {
				row[j] += noise.Float64()
			}
		}
		for _, j := range indicators {
			row[j] += noise.Float64() - 0.5
		}
	}
	return p.Constants().Data.Scaled(out)
}

// asRows converts the states of samples, which may be nil, to rows.
func (p *Parts) asRows(s *Samples) *Samples {
	if p.transform == nil || s == nil {
		return s
	}
	s.recorded = recordedRows(p.transform, s.X)
	if s.X = backend.To32(p.rowsOfRecorded(s.recorded)); s.Trajectory != nil {
		s.recordedTrajectory = recordedRows(p.transform, s.Trajectory)
		s.Trajectory = backend.To32(p.rowsOfRecorded(s.recordedTrajectory))
	}
	return s
}

// InUnits returns samples in the units of the data, [n·dim], as [Parts.EnergiesAt] takes them.
func (p *Parts) InUnits(s *Samples) []float64 { return p.inUnits(s.X, s.recorded) }

// inUnits returns the rows x of samples in the units of the file. recorded has them already, unless a caller made or cut the samples.
func (p *Parts) inUnits(x []float32, recorded []float64) []float64 {
	if len(recorded) == len(x) {
		return recorded
	}
	return p.Constants().Data.Raw(backend.To64(x))
}

// statesOfPoints converts points in units [n·dim] to states without noise, and returns log |det ∂z/∂x| of each.
func (p *Parts) statesOfPoints(x []float64) (z, jacobians []float64) {
	z, dim := make([]float64, len(x)), p.Data.Dim
	for at := 0; at+dim <= len(x); at += dim {
		jacobians = append(jacobians, p.transform.Forward(z[at:at+dim], x[at:at+dim], nil))
	}
	return z, jacobians
}

// energiesInUnits returns the energies of points in units [n·dim] under a transform.
func (p *Parts) energiesInUnits(l engine.Learner, x []float64) ([]float64, error) {
	z, jacobians := p.statesOfPoints(x)
	energy, err := l.Energies(backend.To32(z))
	for i := range energy {
		energy[i] -= jacobians[i]
	}
	return energy, err
}

// energiesOfRows returns the energy of the learner's model as a function of rows, up to a constant.
func (p *Parts) energiesOfRows(l engine.Learner) diagnostics.Energies {
	if p.transform == nil {
		return energies(l)
	}
	return func(rows []float64) ([]float64, error) { return p.energiesInUnits(l, p.Constants().Data.Raw(rows)) }
}

// transformedEnergies is [Parts.EnergiesAgain] under a transform.
func (p *Parts) transformedEnergies(ctx context.Context, b *backend.Backend, compiled *engine.Programs, theta []float32, x []float64, scores bool) (*PointEnergies, error) {
	z, jacobians := p.statesOfPoints(x)
	out, err := energiesAt(ctx, b, compiled, p.chains.Spec.Energy(), theta, z, scores)
	if err != nil {
		return nil, err
	}
	for i, jacobian := range jacobians {
		if out.Energy[i] -= jacobian; scores {
			p.transform.Gradient(out.Score[i*out.Dim:(i+1)*out.Dim], x[i*out.Dim:(i+1)*out.Dim])
		}
	}
	return out, nil
}

// transforms names the kind of map of each column of numbers; nil without a transform.
func (p *Parts) transforms() (kinds []string) {
	if p.transform != nil {
		for _, n := range p.transform.Numbers {
			kinds = append(kinds, string(n.Kind))
		}
	}
	return kinds
}

// hasPointMasses reports whether the transform spreads a point mass of some column.
func (p *Parts) hasPointMasses() bool {
	return p.transform != nil && slices.ContainsFunc(p.transform.Numbers, func(n columns.Number) bool { return len(n.Masses) > 0 })
}
