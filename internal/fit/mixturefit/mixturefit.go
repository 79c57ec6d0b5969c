// Package mixturefit searches the Gaussian mixture that explains held-out rows best. It is the reference or the base of every plain energy.
//
//	mixture, held, err := mixturefit.Fit(rows, dim, mixturefit.Options{Seed: 7, Components: 64, Plain: true})
//
// Held-out rows choose the number of components, their shrinkage and their tails. Rows with a gross outlier are left out. The result depends
// only on the rows and the options. Package tablefit runs the same [Search] on transformed columns, and [FitStudents] continues the search
// for a larger mixture, which no chain has to evaluate.
package mixturefit

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/fit/fitonce"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Options are the settings of [Fit].
type Options struct {
	Seed       uint64
	Components int                // at most
	Repeated   bool               // equal neighbours among the rows are copies of one row
	Copies     []bool             // marks further rows that are copies of the row before them, [n]; nil for none
	Blocks     *dependence.Blocks // the rows that are held out together, since they depend on each other; nil for none
	Plain      bool               // selects the fit for a plain energy, see plain.go
	Noise      float64            // the standard deviation of normal noise that a Plain fit adds to the rows
	Quiet      bool               // hides the progress of a slow fit
	Device     em.Device          // speeds up [FitStudents], and changes no bit; nil for none
}

type result struct {
	mixture    *models.NormalMixture
	likelihood float64
}

var recent fitonce.Memo[result]

// Fit returns a mixture of rows [n·dim], which callers share, and the mean log density of held-out rows in nats. See [CheckRows] for its errors.
func Fit(rows []float64, dim int, o Options) (_ *models.NormalMixture, likelihood float64, err error) {
	if err := CheckRows(rows, dim); err != nil {
		return nil, 0, err
	}
	r, err := recent.Of(rows, fmt.Sprint(dim, o), func() (result, error) { return fit(Shuffle(rows, dim, o)) })
	return r.mixture, r.likelihood, err
}

func fit(t Rows) (result, error) {
	t.prepare()
	s := &Search{Dim: t.Dim, Seed: t.options.Seed, plain: t.options.Plain}
	for _, p := range t.Split(t.CountSearched(s.plain)) {
		f := Fold{Blocks: t.options.Blocks.Part(p.Held)}
		by := t.standardise(p.Rest)
		f.Rest, _ = t.Map(by, p.Rest)
		f.Held, f.Jacobians = t.Map(by, p.Held)
		s.Folds = append(s.Folds, f)
	}
	best, _ := t.GrowMixture(s)
	t.Say("chose %d components, averaging such fits to the training and validation rows", best.Components())
	by := t.standardise(t.Order)
	z, _ := t.Map(by, t.Order)
	mixture := NormalMixture(s.Final(z, nil, 1, best, nil, t.options.Components))
	absorbMaps(mixture, by)
	return result{mixture, best.Held}, mixture.Validate()
}

// prepare leaves out the rows with a gross outlier, and gives those of a plain energy their noise.
func (t *Rows) prepare() {
	gross := make([]bool, len(t.Order))
	for j := range t.Dim {
		lo, hi := columns.Outliers(t.column(j, t.Originals))
		for i := range gross {
			gross[i] = gross[i] || t.Values[i*t.Dim+j] < lo || t.Values[i*t.Dim+j] > hi
		}
	}
	t.DropOutliers(gross)
	if t.options.Plain {
		t.addNoise()
	}
}

// standardise fits a linear map of each column to some rows.
func (t *Rows) standardise(rows []int) *columns.Transform {
	by := &columns.Transform{}
	for j := range t.Dim {
		n := columns.Number{At: j}
		n.Map, _ = columns.Fit(columns.Linear, n.Form, t.column(j, rows))
		by.Numbers = append(by.Numbers, n)
	}
	return by
}

// Map returns the dequantised coordinates of some rows, [n·dim], and log |det ∂z/∂x| of each.
func (t *Rows) Map(by *columns.Transform, rows []int) (z, jacobians []float64) {
	z = make([]float64, len(rows)*t.Dim)
	for k, i := range rows {
		jacobians = append(jacobians, by.Forward(z[k*t.Dim:(k+1)*t.Dim], t.Values[i*t.Dim:], t.Uniforms[i*t.Dim:]))
	}
	return z, jacobians
}

// absorbMaps moves linear maps of the columns into a mixture.
func absorbMaps(m *models.NormalMixture, by *columns.Transform) {
	for j, n := range by.Numbers {
		std := (n.X[1] - n.X[0]) / (n.Z[1] - n.Z[0])
		for k, factor := range m.Factors {
			m.Means[k][j] = n.X[0] + float64(std*(m.Means[k][j]-n.Z[0]))
			each := len(factor) / m.Dim()
			for i := range each {
				factor[j*each+i] *= std
			}
		}
	}
}

// NormalMixture returns a fit with the background component, rounded to float32.
func NormalMixture(m *em.Mixture) *models.NormalMixture {
	q := &models.NormalMixture{Means: [][]float64{make([]float64, m.Dim)}, Factors: [][]float64{background(m.Dim, m.Diagonal)},
		Weights: em.SingleShares(append([]float64{BackgroundWeight}, m.Weights...)), Shares: em.SingleShares(m.Tails.Shares), Widths: backend.Single(m.Tails.Widths)}
	for k := range m.Weights {
		q.Means, q.Factors = append(q.Means, backend.Single(m.Means[k])), append(q.Factors, backend.Single(m.Factors[k]))
	}
	if m.Discrete == nil {
		return q
	}
	components := make([]int, len(q.Weights))
	for k := range components {
		components[k] = k - 1
	}
	q.Discrete = m.Discrete.Select(components).Rounded()
	if len(q.Discrete.Real()) == 0 { // the normal distributions are only ever asked for their density at 0, which must be 1
		q.Shares, q.Widths = []float64{1}, []float64{1}
		q.Factors = slices.Repeat([][]float64{{1 / math.Sqrt(2*math.Pi)}}, len(q.Weights))
	}
	return q
}

// BackgroundWeight is that of the first component of every mixture, which is wide and nearly never drawn. It keeps the energy of a gross outlier at some tens of nats, so that
// one typo among the test rows does not decide their mean likelihood.
const BackgroundWeight, backgroundStd = 1e-6, 5

// background returns the factor of that component.
func background(dim int, diagonal bool) []float64 {
	if diagonal {
		return slices.Repeat([]float64{backgroundStd}, dim)
	}
	factor := make([]float64, dim*dim)
	for j := range dim {
		factor[j*dim+j] = backgroundStd
	}
	return factor
}
