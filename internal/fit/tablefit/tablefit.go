// Package tablefit fits the base of a table's model: a transform of each column, and a Gaussian mixture in the transformed coordinates.
//
//	base, err := tablefit.Fit(rows, dim, tablefit.Options{Seed: 7, Transform: true})
//	logDensity := base.Transform.Forward(z, row, nil) + base.Mixture.LogProb(z)
//
// Held-out rows choose the transform of each column, the number of components, their shrinkage, their tails, and the number of boosted
// trees that correct them. Rows with a gross outlier are left out. The result depends only on the rows and the options.
package tablefit

import (
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/categorical"
	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/data/rules"
	"github.com/kelvin-ebm/kelvin/internal/fit/fitonce"
	"github.com/kelvin-ebm/kelvin/internal/fit/mixturefit"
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
	// Trees is the largest number of boosted trees that correct the mixture, or [autoTrees]. It needs Transform.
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
	// Quiet hides the progress of a slow fit.
	Quiet bool
}

// Base is a density of rows. Callers share it and must not change it.
type Base struct {
	Transform *columns.Transform    // nil without Options.Transform
	Mixture   *models.NormalMixture // with one component more than were chosen, see [mixturefit.BackgroundWeight]
	Held      float64               // mean log density of held-out rows, dequantised, in nats
}

// Limits of a fit.
const (
	// The transform is chosen on fewer rows and with fewer components than the mixture, since it needs several fits for each column.
	choiceRows, choiceComponents = 6000, 13
	choiceWork                   = 4e8 // columns are tried one by one if an iteration for each takes fewer multiplications in all
	choiceWidth                  = 48  // with more columns, one fold decides
)

var recent fitonce.Memo[*Base]

// Fit fits a base to rows [n·dim], row-major and finite.
func Fit(rows []float64, dim int, o Options) (*Base, error) {
	if err := mixturefit.CheckRows(rows, dim); err != nil {
		return nil, err
	}
	return recent.Of(rows, fmt.Sprint(dim, o), func() (*Base, error) { return fit(rows, dim, o) })
}

// OfMixture returns the options that do not concern the columns.
func (o Options) OfMixture() mixturefit.Options {
	return mixturefit.Options{Seed: o.Seed, Components: o.Components, Repeated: o.Repeated, Copies: o.Copies, Blocks: o.Blocks, Quiet: o.Quiet}
}

func fit(rows []float64, dim int, o Options) (*Base, error) {
	if !o.Transform {
		mixture, held, err := mixturefit.Fit(rows, dim, o.OfMixture())
		return &Base{Mixture: mixture, Held: held}, err
	}
	t := newTable(o.withoutDerived(rows, dim), dim, o)
	if o.Gaps != nil {
		t.Say("imputing the missing values")
		sizes := []int{1, 4, choiceComponents}
		if t.hasFewGaps() {
			sizes = sizes[:1]
		}
		for i, components := range sizes {
			t.imputeCoarsely(components, i == len(sizes)-1)
		}
	}
	t = t.chooseLevels().chooseBins()
	t.Say("choosing the transforms of %d columns", len(t.numbers))
	kinds := t.chooseKinds()
	if o.Gaps != nil {
		t.imputeFinely(kinds)
	}
	folds := t.Split(t.CountSearched(o.Refined))
	s := t.search(folds, kinds)
	best, tried := t.GrowMixture(s)
	partners := best.Partners(tried, o.Components)
	s, best = t.calibrate(s, folds, kinds, best)
	best = s.ChoosePrior(best)
	t.Say("chose %d components, averaging such fits to the training and validation rows", best.Components())
	transform := t.transform(t.Order, kinds)
	if o.Refined {
		transform.Revision = columns.CellRevision
	}
	z, _ := t.coordinates(transform, t.Order)
	values, copies := t.discreteValues(t.Order), 1
	if o.Gaps != nil {
		z, values, copies = t.completions(kinds, s, best)
		if transform.Missing = t.fitMissing(transform); o.Refined {
			t.showGaps(transform)
		}
	}
	base := &Base{Transform: transform, Held: best.Held, Mixture: mixturefit.NormalMixture(s.Final(z, values, copies, best, partners, o.Components))}
	if err := base.Mixture.Validate(); err != nil {
		return nil, err
	}
	if err := base.restrict(o.Rules, o.Seed); err != nil {
		return base, err
	}
	t.imputeWithinRules(base)
	fold, ofFold := t.lastFold(folds, kinds, best)
	heldGain, fittedGain := t.correct(base, fold, ofFold)
	if transform.Corrected() {
		t.Say("%d boosted trees add %.3f nats per held-out row", len(transform.Correction.Trees), heldGain)
	}
	if o.Validated {
		transform.Optimism = float64(float32(max(0, t.optimism(base, fold.Held, best)+fittedGain-heldGain)))
	}
	return base, t.rake(base)
}

// table has the rows of a fit, and what is known about their columns.
type table struct {
	Options
	mixturefit.Rows
	numbers []columns.Number // without their maps
	redraws uint64           // how often the gaps were drawn

	discrete []categorical.Column // the categories, then the coded columns; nil without Options.Discrete
	coded    []columns.Number     // columns of numbers that are discrete, and not among numbers

	marginals map[int]marginal // onto which columns.Quantiles maps each column, by its index in a row
}

func newTable(values []float64, dim int, o Options) *table {
	if o.Gaps != nil { // the fit changes them
		values = slices.Clone(values)
	}
	t := &table{Options: o, Rows: mixturefit.Shuffle(values, dim, o.OfMixture())}
	gross := make([]bool, len(t.Order))
	for j := range dim {
		if slices.ContainsFunc(o.Categories, func(c [2]int) bool { return j >= c[0] && j < c[0]+c[1] }) {
			continue
		}
		judged := o.Blocks.OncePerSubject(t.Originals, func(i int) float64 {
			if t.lacks(i, j) {
				return math.NaN()
			}
			return values[i*dim+j]
		})
		number, column := columns.Number{At: j}, t.column(j, judged)
		if c, derived := o.derived(j); derived {
			number = columns.DerivedNumber(c)
		} else {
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
	t.DropOutliers(gross)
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
			out = append(out, t.Values[i*t.Dim+j])
		}
	}
	return out
}

// uniform returns one kind for all columns that it suits. Those with point masses get normal scores, which alone can spread them.
func (t *table) uniform(kind columns.Kind) []columns.Kind {
	kinds := slices.Repeat([]columns.Kind{kind}, len(t.numbers))
	for j, n := range t.numbers {
		if len(n.Masses) > 0 {
			kinds[j] = columns.NormalScores
		} else if _, ok := t.fitted(n, kind, t.Order[:min(len(t.Order), choiceRows)]); !ok {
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
		for _, i := range t.Order { // all rows: the order of the values must be the same in every fold
			if value := category.Value(t.Values[i*t.Dim:]); value >= 0 && !t.lacks(i, c[0]) {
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
	return t.Map(by, rows)
}

// search returns a search on the folds, with maps of the given kinds.
func (t *table) search(folds []mixturefit.Parts, kinds []columns.Kind) *mixturefit.Search {
	s := &mixturefit.Search{Dim: t.width(), Seed: t.Seed}
	if t.discrete != nil {
		s.Tree = categorical.NewTree(t.Dim, t.discrete, t.discreteValues(t.Order))
	}
	for _, p := range folds {
		f := mixturefit.Fold{HeldValues: t.discreteValues(p.Held), RestValues: t.discreteValues(p.Rest), Blocks: t.Blocks.Part(p.Held)}
		by := t.transform(p.Rest, kinds)
		f.Rest, _ = t.coordinates(by, p.Rest)
		f.Held, f.Jacobians = t.coordinates(by, p.Held)
		s.Folds = append(s.Folds, f)
	}
	return s
}

// changed returns the search with another kind of map for column j; nil if the kind does not suit the column.
func (t *table) changed(s *mixturefit.Search, folds []mixturefit.Parts, j int, from, to columns.Kind) *mixturefit.Search {
	out := &mixturefit.Search{Dim: s.Dim, Seed: s.Seed, Tree: s.Tree}
	for i, p := range folds {
		was, _ := t.fitted(t.numbers[j], from, p.Rest)
		n, ok := t.fitted(t.numbers[j], to, p.Rest)
		if !ok {
			return nil
		}
		f := s.Folds[i]
		f.Held, f.Rest, f.Jacobians = slices.Clone(f.Held), slices.Clone(f.Rest), slices.Clone(f.Jacobians)
		for k, row := range p.Rest {
			f.Rest[k*s.Dim+t.place(j)], _ = n.Forward(t.Values[row*t.Dim+n.At], t.Uniforms[row*t.Dim:])
		}
		for k, row := range p.Held {
			x, noise := t.Values[row*t.Dim+n.At], t.Uniforms[row*t.Dim:]
			_, before := was.Forward(x, noise)
			z, slope := n.Forward(x, noise)
			f.Held[k*s.Dim+t.place(j)], f.Jacobians[k] = z, f.Jacobians[k]+math.Log(slope/before)
		}
		out.Folds = append(out.Folds, f)
	}
	return out
}

// chooseKinds returns the kind of map for each column. It first compares the same kind for all, since columns that determine each other
// only gain together, and then tries the other kinds for one column after another. In a tie a column is linear.
func (t *table) chooseKinds() (kinds []columns.Kind) {
	all := []columns.Kind{columns.Linear, columns.Log, columns.NormalScores}
	folds := t.Split(choiceRows)
	if t.width() > choiceWidth {
		folds = folds[:1]
	}
	var s *mixturefit.Search
	var best mixturefit.Trial
	for _, kind := range all {
		tried := t.uniform(kind)
		if s != nil && slices.Equal(tried, kinds) {
			continue
		}
		other := t.search(folds, tried)
		if got := other.Grow(other.First(), min(t.ComponentLimit(), choiceComponents), func(mixturefit.Trial) {}); s == nil || got.Beats(best) {
			kinds, s, best = tried, other, got
		}
	}
	if float64(len(folds)*len(folds[0].Rest)*best.Components()*len(kinds))*float64(t.width()*t.Dim) > choiceWork {
		return kinds
	}
	for j, n := range t.numbers {
		for _, kind := range all {
			if kind == kinds[j] || len(n.Masses) > 0 {
				continue
			}
			if other := t.changed(s, folds, j, kinds[j], kind); other != nil {
				if got := other.Continued(best, best.Shrink, 6); got.Beats(best) || kind == columns.Linear && !best.Beats(got) {
					kinds[j], s, best = kind, other, got
				}
			}
		}
	}
	return kinds
}
