// Package tablefit fits the base of a table's model: a transform of each column, and a Gaussian mixture in the transformed coordinates.
//
//	base, err := tablefit.Fit(rows, dim, tablefit.Options{Seed: 7, Transform: true})
//	logDensity := base.Transform.Forward(z, row, nil) + base.Mixture.LogProb(z)
//
// Held-out rows choose the transform of each column, the number of components, their shrinkage, their tails, and the number of boosted
// trees that correct them. Rows with a gross outlier are left out. The result depends only on the rows and the options.
package tablefit

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/data/rules"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/support/memo"
	"github.com/kelvin-ebm/kelvin/internal/support/notice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Options are the settings of [Fit].
type Options struct {
	Seed       uint64
	Components int  // at most
	Transform  bool // the columns get forms and maps; otherwise the mixture is a density of the numbers as they are
	// Categories has the first index and the number of the indicators of each column of categories.
	Categories [][2]int
	// Discrete keeps them discrete, see package categorical. Otherwise each value is a coordinate of the normal distributions.
	Discrete bool
	// Gaps marks the numbers that are not known, [n][dim] with nil for a complete row; nil if all are. It needs Transform. The rows must have
	// possible values there, with which the fit starts.
	Gaps [][]bool
	// Ranges has the arguments of [columns.Form.Limit], by the index of a column.
	Ranges map[int][2]float64
	// Refined selects the fit of experiments with the key model.rules: with [columns.Form.Refine], shorter imputations, and gaps in
	// samples by default. It needs Transform, and so do the Rules that the base is to keep.
	Refined bool
	Rules   rules.Set
	// Trees is the largest number of boosted trees that correct the mixture, or [AutoTrees]. It needs Transform.
	Trees int
	// Rake adds a tree for each column whose marginal distribution differs from that of the rows, where Trees allows any.
	Rake bool
	// Validated says that some of the rows will validate a network, so that the transform needs its Optimism.
	Validated bool
	// Repeated says that equal neighbours among the rows are copies of one row. They are held out together, and make no point mass.
	Repeated bool
	// Copies marks further rows that are copies of the row before them, [n]; nil for none.
	Copies []bool
	// Blocks has the rows that are held out together, since they depend on each other; nil for none.
	Blocks *dependence.Blocks
	// Plain selects the fit for a plain energy, see plain.go. It excludes Transform.
	Plain bool
	// Noise is the standard deviation of normal noise that a Plain fit adds to the rows.
	Noise float64
	// Quiet hides the progress of a slow fit.
	Quiet bool
}

// Base is a density of rows. Callers share it and must not change it.
type Base struct {
	Transform *columns.Transform    // nil without Options.Transform
	Mixture   *models.NormalMixture // with one component more than were chosen, see backgroundWeight
	Held      float64               // mean log density of held-out rows, dequantised, in nats
}

// Limits of a fit.
const (
	widestFull = 256 // columns; with more, covariances are diagonal
	// The transform is chosen on fewer rows and with fewer components than the mixture, since it needs several fits for each column.
	choiceRows, choiceComponents = 6000, 13
	choiceWork                   = 4e8     // columns are tried one by one if an iteration for each takes fewer multiplications in all
	choiceWidth                  = 48      // with more columns, one fold decides
	slowFit                      = 500_000 // rows times the square of their length from which a fit shows its progress
)

var recent memo.Last[*Base]

// Fit fits a base to rows [n·dim], row-major and finite.
func Fit(rows []float64, dim int, o Options) (*Base, error) {
	if dim < 1 || len(rows) == 0 || len(rows)%dim != 0 {
		return nil, fmt.Errorf("%d numbers, want at least one row of %d", len(rows), dim)
	}
	if slices.ContainsFunc(rows, func(v float64) bool { return math.IsNaN(v) || math.IsInf(v, 0) }) {
		return nil, errors.New("a number is not finite")
	}
	return recent.Of(rows, fmt.Sprint(dim, o), func() (*Base, error) { return fit(rows, dim, o) })
}

func fit(rows []float64, dim int, o Options) (*Base, error) {
	say := func(format string, args ...any) {
		if len(rows)*dim >= slowFit && !o.Quiet {
			notice.Say("fitting a mixture: " + fmt.Sprintf(format, args...))
		}
	}
	t := newTable(o.withoutDerived(rows, dim), dim, o)
	if o.Plain {
		t.addNoise()
	}
	kinds := t.uniform(columns.Linear)
	if o.Gaps != nil {
		say("imputing the missing values")
		sizes := []int{1, 4, choiceComponents}
		if t.hasFewGaps() {
			sizes = sizes[:1]
		}
		for i, components := range sizes {
			t.imputeCoarsely(components, i == len(sizes)-1)
		}
	}
	if o.Transform {
		t = t.chooseLevels().chooseBins()
		say("choosing the transforms of %d columns", len(t.numbers))
		kinds = t.chooseKinds()
	}
	if o.Gaps != nil {
		t.imputeFinely(kinds)
	}
	folds := t.split(t.searchedRows())
	s := t.search(folds, kinds)
	maxComponents := t.componentLimit()
	say("%d training and validation rows, at most %d components", len(t.rows), maxComponents)
	var tried []trial
	best := s.grow(s.first(), maxComponents, func(tr trial) {
		if s.tree != nil {
			tried = append(tried, tr)
		}
		say("%d components, NLL %.3f on held-out rows", tr.components(), -tr.held)
	})
	partners := best.partners(tried, o.Components)
	s, best = t.calibrate(s, folds, kinds, best)
	best = s.choosePrior(best)
	say("chose %d components, averaging such fits to the training and validation rows", best.components())
	transform := t.transform(t.rows, kinds)
	if o.Refined {
		transform.Revision = columns.CellRevision
	}
	z, _ := t.coordinates(transform, t.rows)
	values, copies := t.discreteValues(t.rows), 1
	if o.Gaps != nil {
		z, values, copies = t.completions(kinds, s, best)
		if transform.Missing = t.fitMissing(transform); o.Refined {
			t.showGaps(transform)
		}
	}
	base := &Base{Transform: transform, Held: best.held, Mixture: normalMixture(s.final(z, values, copies, best, partners, o.Components))}
	if !o.Transform {
		base.absorb()
	}
	if err := base.Mixture.Validate(); err != nil {
		return nil, err
	}
	if err := base.restrict(o.Rules, o.Seed); err != nil || !o.Transform {
		return base, err
	}
	t.imputeWithinRules(base)
	fold, ofFold := t.lastFold(folds, kinds, best)
	heldGain, fittedGain := t.correct(base, fold, ofFold)
	if transform.Corrected() {
		say("%d boosted trees add %.3f nats per held-out row", len(transform.Correction.Trees), heldGain)
	}
	if o.Validated {
		transform.Optimism = float64(float32(max(0, t.optimism(base, fold.held, best)+fittedGain-heldGain)))
	}
	return base, t.rake(base)
}

// normalMixture returns a fit with the background component, rounded to float32.
func normalMixture(m *em.Mixture) *models.NormalMixture {
	q := &models.NormalMixture{Means: [][]float64{make([]float64, m.Dim)}, Factors: [][]float64{background(m.Dim, m.Diagonal)},
		Weights: em.SingleShares(append([]float64{backgroundWeight}, m.Weights...)), Shares: em.SingleShares(m.Tails.Shares), Widths: backend.Single(m.Tails.Widths)}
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

// The first component of every mixture is wide and nearly never drawn. It keeps the energy of a gross outlier at some tens of nats, so that
// one typo among the test rows does not decide their mean likelihood.
const backgroundWeight, backgroundStd = 1e-6, 5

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

// absorb moves linear maps into the mixture.
func (b *Base) absorb() {
	dim := b.Mixture.Dim()
	for j, n := range b.Transform.Numbers {
		std := (n.X[1] - n.X[0]) / (n.Z[1] - n.Z[0])
		for k, factor := range b.Mixture.Factors {
			b.Mixture.Means[k][j] = n.X[0] + float64(std*(b.Mixture.Means[k][j]-n.Z[0]))
			each := len(factor) / dim
			for i := range each {
				factor[j*each+i] *= std
			}
		}
	}
	b.Transform = nil
}

// table has the rows of a fit, and what is known about their columns.
type table struct {
	Options
	dim     int
	values  []float64        // [n·dim]
	noise   []float64        // [n·dim], for the dequantisation
	rows    []int            // those without gross outliers, in random order
	numbers []columns.Number // without their maps
	redraws uint64           // how often the gaps were drawn

	discrete []categorical.Column // the categories, then the coded columns; nil without Options.Discrete
	coded    []columns.Number     // columns of numbers that are discrete, and not among numbers

	marginals map[int]marginal // onto which columns.Quantiles maps each column, by its index in a row
}

func newTable(values []float64, dim int, o Options) *table {
	if !o.Transform {
		o.Categories = nil
	}
	if o.Gaps != nil { // the fit changes them
		values = slices.Clone(values)
	}
	t, n := &table{Options: o, dim: dim, values: values, noise: make([]float64, len(values))}, len(values)/dim
	stream := rng.New(o.Seed, rng.Split, 1, 0)
	t.rows = stream.Perm(n)
	for i := range t.noise {
		t.noise[i] = stream.Float64()
	}
	originals := t.rows
	if o.Repeated || o.Copies != nil {
		originals, t.rows = t.withCopiesTogether()
	}
	gross := make([]bool, n)
	for j := range dim {
		if slices.ContainsFunc(o.Categories, func(c [2]int) bool { return j >= c[0] && j < c[0]+c[1] }) {
			continue
		}
		number, column := columns.Number{At: j}, t.column(j, originals)
		if c, derived := o.derived(j); derived {
			number = columns.DerivedNumber(c)
		} else if o.Transform {
			if number.Form, number.Std = columns.Detect(column), columns.Std(column); o.Refined {
				number.Refine(column)
			}
			if ends, ok := o.Ranges[j]; ok {
				number.Limit(ends, column)
			}
		}
		t.numbers = append(t.numbers, number)
		lo, hi := columns.Outliers(column)
		for i := range gross {
			v := values[i*dim+j]
			gross[i] = gross[i] || (v < lo || v > hi) && !t.lacks(i, j)
		}
	}
	// With many heavy-tailed columns, such rows are not exceptions.
	if usual := slices.DeleteFunc(slices.Clone(t.rows), func(i int) bool { return gross[i] }); 20*len(usual) >= 19*n {
		t.rows = usual
	}
	if o.Discrete && len(o.Categories) > 0 {
		t.findDiscrete()
	}
	return t
}

// column returns the known values of some rows in column j, or the value in a gap if none is known.
func (t *table) column(j int, rows []int) []float64 {
	out := make([]float64, 0, len(rows))
	for k, i := range rows {
		if !t.lacks(i, j) || len(out) == 0 && k == len(rows)-1 {
			out = append(out, t.values[i*t.dim+j])
		}
	}
	return out
}

// componentLimit returns the largest number of components.
func (t *table) componentLimit() int { return max(1, min(t.Components, len(t.rows)/minRows)) }

// searchedRows returns the number of rows on which the components are grown. The final fit has all.
func (t *table) searchedRows() int {
	const enough = 20_000 // for the usual limit of 128 components
	if t.Refined || t.Plain {
		return min(len(t.rows), max(enough, enough*t.Components/128))
	}
	return len(t.rows)
}

// parts are the indices of the held-out rows of a fold, and of the rest.
type parts struct{ held, rest []int }

// split divides the first n rows for a cross-validation. If a fifth of them is enough to judge by, there is only one fold.
func (t *table) split(n int) (out []parts) {
	rows := t.rows[:min(n, len(t.rows))]
	shares, folds := 5, 5
	n = len(rows)
	switch effective := int(t.Blocks.Effective(n)); {
	case n == 1:
		return []parts{{rows, rows}}
	case effective >= 4000:
		folds = 1
	case effective > 1000:
		shares, folds = 4, 4-effective/1500
	}
	shares = min(shares, n)
	for f := range min(folds, shares) {
		from, to := f*n/shares, (f+1)*n/shares
		if first, end := t.pastCopies(rows, from), t.pastCopies(rows, to); first < end && end-first < n {
			from, to = first, end
		}
		held := t.Blocks.Split(rows, from, to)[from:to]
		isHeld := make([]bool, len(t.values)/t.dim)
		for _, i := range held {
			isHeld[i] = true
		}
		out = append(out, parts{held, slices.DeleteFunc(slices.Clone(rows), func(i int) bool { return isHeld[i] })})
	}
	return out
}

// uniform returns one kind for all columns that it suits. Those with point masses get normal scores, which alone can spread them.
func (t *table) uniform(kind columns.Kind) []columns.Kind {
	kinds := slices.Repeat([]columns.Kind{kind}, len(t.numbers))
	for j, n := range t.numbers {
		if len(n.Masses) > 0 {
			kinds[j] = columns.NormalScores
		} else if _, ok := t.fitted(n, kind, t.rows[:min(len(t.rows), choiceRows)]); !ok {
			kinds[j] = columns.Linear
		}
	}
	return kinds
}

// fitted returns a column with a map of the kind, fitted to some rows; ok is false if the kind does not suit them, and the map is linear.
func (t *table) fitted(n columns.Number, kind columns.Kind, rows []int) (_ columns.Number, ok bool) {
	values := t.column(n.At, rows)
	if n.Map, ok = columns.Fit(kind, n.Form, values); !ok {
		n.Map, _ = columns.Fit(columns.Linear, n.Form, values)
	} else if kind == columns.Quantiles {
		n.Z = t.marginals[n.At].quantiles(n.Z)
	}
	return n, ok
}

// transform fits maps of the given kinds, and the shares of categories, to some rows.
func (t *table) transform(rows []int, kinds []columns.Kind) *columns.Transform {
	out := &columns.Transform{}
	for j, n := range t.numbers {
		n, _ = t.fitted(n, kinds[j], rows)
		out.Numbers = append(out.Numbers, n)
	}
	out.Numbers = append(out.Numbers, t.coded...)
	slices.SortFunc(out.Numbers, func(a, b columns.Number) int { return a.At - b.At })
	for _, c := range t.Categories {
		counts := make([]int, c[1])
		category := columns.FitCategory(c[0], counts)
		for _, i := range t.rows { // all rows: the order of the values must be the same in every fold
			if value := category.Value(t.values[i*t.dim:]); value >= 0 && !t.lacks(i, c[0]) {
				counts[value]++
			}
		}
		category = columns.FitCategory(c[0], counts)
		category.Discrete = t.discrete != nil
		out.Categories = append(out.Categories, category)
	}
	return out
}

// coordinates returns the dequantised coordinates of some rows, [n·width], and log |det ∂z/∂x| of each.
func (t *table) coordinates(by *columns.Transform, rows []int) (z, jacobians []float64) {
	if t.discrete != nil {
		return t.realCoordinates(by, rows)
	}
	z = make([]float64, len(rows)*t.dim)
	for k, i := range rows {
		jacobians = append(jacobians, by.Forward(z[k*t.dim:(k+1)*t.dim], t.values[i*t.dim:], t.noise[i*t.dim:]))
	}
	return z, jacobians
}

// search returns a search on the folds, with maps of the given kinds.
func (t *table) search(folds []parts, kinds []columns.Kind) *search {
	s := &search{dim: t.width(), seed: t.Seed, plain: t.Plain}
	if t.discrete != nil {
		s.tree = categorical.NewTree(t.dim, t.discrete, t.discreteValues(t.rows))
	}
	for _, p := range folds {
		f := fold{heldValues: t.discreteValues(p.held), restValues: t.discreteValues(p.rest), blocks: t.Blocks.Part(p.held)}
		by := t.transform(p.rest, kinds)
		f.rest, _ = t.coordinates(by, p.rest)
		f.held, f.jacobians = t.coordinates(by, p.held)
		s.folds = append(s.folds, f)
	}
	return s
}

// changed returns the search with another kind of map for column j; nil if the kind does not suit the column.
func (t *table) changed(s *search, folds []parts, j int, from, to columns.Kind) *search {
	out := &search{dim: s.dim, seed: s.seed, tree: s.tree}
	for i, p := range folds {
		was, _ := t.fitted(t.numbers[j], from, p.rest)
		n, ok := t.fitted(t.numbers[j], to, p.rest)
		if !ok {
			return nil
		}
		f := s.folds[i]
		f.held, f.rest, f.jacobians = slices.Clone(f.held), slices.Clone(f.rest), slices.Clone(f.jacobians)
		for k, row := range p.rest {
			f.rest[k*s.dim+t.place(j)], _ = n.Forward(t.values[row*t.dim+n.At], t.noise[row*t.dim:])
		}
		for k, row := range p.held {
			x, noise := t.values[row*t.dim+n.At], t.noise[row*t.dim:]
			_, before := was.Forward(x, noise)
			z, slope := n.Forward(x, noise)
			f.held[k*s.dim+t.place(j)], f.jacobians[k] = z, f.jacobians[k]+math.Log(slope/before)
		}
		out.folds = append(out.folds, f)
	}
	return out
}

// chooseKinds returns the kind of map for each column. It first compares the same kind for all, since columns that determine each other
// only gain together, and then tries the other kinds for one column after another. In a tie a column is linear.
func (t *table) chooseKinds() (kinds []columns.Kind) {
	all := []columns.Kind{columns.Linear, columns.Log, columns.NormalScores}
	folds := t.split(choiceRows)
	if t.width() > choiceWidth {
		folds = folds[:1]
	}
	var s *search
	var best trial
	for _, kind := range all {
		tried := t.uniform(kind)
		if s != nil && slices.Equal(tried, kinds) {
			continue
		}
		other := t.search(folds, tried)
		if got := other.grow(other.first(), min(t.componentLimit(), choiceComponents), func(trial) {}); s == nil || got.beats(best) {
			kinds, s, best = tried, other, got
		}
	}
	if float64(len(folds)*len(folds[0].rest)*best.components()*len(kinds))*float64(t.width()*t.dim) > choiceWork {
		return kinds
	}
	for j, n := range t.numbers {
		for _, kind := range all {
			if kind == kinds[j] || len(n.Masses) > 0 {
				continue
			}
			if other := t.changed(s, folds, j, kinds[j], kind); other != nil {
				if got := other.continued(best, best.shrink, 6); got.beats(best) || kind == columns.Linear && !best.beats(got) {
					kinds[j], s, best = kind, other, got
				}
			}
		}
	}
	return kinds
}
