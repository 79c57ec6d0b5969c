package mixturefit

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/compute"
	"github.com/kelvin-ebm/kelvin/internal/fit/em"
	"github.com/kelvin-ebm/kelvin/internal/fit/fitonce"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file continues the search for the large mixture of a plain energy: a weighted average of several fits with Student tails. One begins
// at the result of [Fit], and the others at clusters of k-means. Held-out rows choose their size, their shrinkage and their weights.

const (
	// A fit has a component for rowsPerColumn rows in each column, and at most maxPerFit.
	rowsPerColumn, maxPerFit = 3, 64
	// The average has at most maxFits fits, maxStudents components, and maxNumbers numbers in their matrices. These bound the memory, and
	// with the iterations of EM the time.
	maxFits, maxStudents, maxNumbers = 8, 256, 1 << 22
	// The iterations of EM for a new fit, for another shrinkage, and on all rows if the search had hardly any of them.
	firstIterations, shrinkIterations, finalIterations = 8, 3, 12
	// minGain is worth another fit, in nats per row. A fit with less than minShare of the weight is left out.
	minGain, minShare = 0.015, 0.03
)

var recentStudents fitonce.Memo[*students.Mixture]

// FitStudents returns the large mixture of rows [n·dim], which callers share. small is the result of [Fit] for these rows, or for some of
// them. The Components of the options are ignored. See [CheckRows] for its errors.
func FitStudents(rows []float64, dim int, small *models.NormalMixture, o Options) (*students.Mixture, error) {
	if err := CheckRows(rows, dim); err != nil {
		return nil, err
	}
	settings := o
	settings.Device = nil
	return recentStudents.Of(rows, fmt.Sprint(dim, settings, small.Weights, small.Means), func() (*students.Mixture, error) {
		s := newStudentSearch(rows, dim, small, o)
		s.Say("Student tails, and an average of up to %d components", s.maxComponents)
		return s.finish(s.addSingle(s.searchFits(small))), nil
	})
}

// FitStudent returns one Student distribution of rows [n·dim]. Its arguments and errors are those of [FitStudents].
func FitStudent(rows []float64, dim int, small *models.NormalMixture, o Options) (*students.Mixture, error) {
	if err := CheckRows(rows, dim); err != nil {
		return nil, err
	}
	s := newStudentSearch(rows, dim, small, o)
	s.maxComponents = 1
	return s.finish([]studentTrial{s.trySingle()}), nil
}

// PlanStudents returns the most components of the large mixture of so many rows of a dimension, and an estimate of the bytes that its fit
// takes. These are copies of the rows, the shares of the components in each row, and the square matrices of the trials in float64.
func PlanStudents(rows, dim int) (components, bytes int) {
	const copiesOfRows, copiesOfMatrices = 6, 16
	components = countStudents(rows, dim) + 1 // with the background
	return components, 8 * (rows*(copiesOfRows*dim+2*countPerFit(rows, dim)) + copiesOfMatrices*components*countMatrixNumbers(dim))
}

func countStudents(rows, dim int) int {
	return max(2, min(maxStudents, maxNumbers/countMatrixNumbers(dim), maxFits*countPerFit(rows, dim)))
}

func countMatrixNumbers(dim int) int {
	if dim > widestProducts {
		return dim
	}
	return dim * (dim + 1) / 2
}

func countPerFit(rows, dim int) int {
	return max(1, min(maxPerFit, rows/max(MinRows, rowsPerColumn*dim)))
}

// studentSearch has the rows of that search. All fits are of whitened rows, in which the mean of variances measures the size of a component.
type studentSearch struct {
	Rows
	whitening
	parts         []Parts
	folds         []Fold
	maxComponents int
	starts        uint32 // of k-means so far, which number their random streams
}

func newStudentSearch(rows []float64, dim int, small *models.NormalMixture, o Options) *studentSearch {
	o.Components = 0
	s := &studentSearch{Rows: Shuffle(rows, dim, o), whitening: newWhitening(small)}
	s.prepare()
	s.maxComponents = countStudents(len(s.Order), dim)
	s.parts = s.Split(s.CountSearched(true))
	for _, p := range s.parts {
		s.folds = append(s.folds, Fold{Rest: s.whiten(rng.Rows(s.Values, s.Dim, p.Rest)), Held: s.whiten(rng.Rows(s.Values, s.Dim, p.Held))})
	}
	return s
}

// studentTrial has a fit for each fold.
type studentTrial struct {
	fits   []*em.Mixture
	shrink int       // an index of shrinkages
	each   []float64 // the log density of each held-out row, whitened
	held   float64   // their mean
}

func (t studentTrial) components() int { return Trial{Fits: t.fits}.Components() }

// try continues what start returns for each fold by some iterations, and evaluates the results.
func (s *studentSearch) try(shrink, iterations int, start func(fold int) *em.Mixture) studentTrial {
	t := studentTrial{fits: make([]*em.Mixture, len(s.folds)), shrink: shrink}
	each := make([][]float64, len(s.folds))
	compute.Parallel(len(s.folds), func(i int) {
		t.fits[i] = start(i).Improved(s.folds[i].Rest, s.chooseOptions(shrink, iterations))
		each[i] = toStudents([]*em.Mixture{t.fits[i]}, []float64{1}).LogDensities(s.folds[i].Held)
	})
	t.each = slices.Concat(each...)
	t.held = stat.Mean(t.each, nil)
	return t
}

func (s *studentSearch) chooseOptions(shrink, iterations int) em.Options {
	o := (&Search{Dim: s.Dim, Folds: s.folds, plain: true}).Options(shrink)
	o.FitTails, o.Iterations = false, iterations
	return o
}

// A view changes rows [n·dim] in place to the coordinates in which k-means clusters them.
type view func(rows []float64)

// standardise is the view that does not depend on the units of the columns.
func (s *studentSearch) standardise(rows []float64) {
	for row := range slices.Chunk(rows, s.Dim) {
		floats.Sub(row, s.centre)
		floats.Div(row, s.std)
	}
}

// scaleToUnitLength is the view of rows whose columns have one unit and whose lengths vary, such as patches of images and embeddings.
func (s *studentSearch) scaleToUnitLength(rows []float64) {
	for row := range slices.Chunk(rows, s.Dim) {
		floats.Sub(row, s.centre)
		if length := floats.Norm(row, 2); length > 0 {
			floats.Scale(1/length, row)
		}
	}
}

// tryClusters returns a new trial that begins at k clusters.
func (s *studentSearch) tryClusters(k int, in view, shrink int) studentTrial {
	const firstStream = 16 // Those of [Search] come before it.
	s.starts++
	return s.try(shrink, firstIterations, func(i int) *em.Mixture {
		rows := rng.Rows(s.Values, s.Dim, s.parts[i].Rest)
		in(rows)
		return em.KMeans(rows, s.Dim, k, s.isDiagonal(), rng.New(s.options.Seed, rng.Split, firstStream+uint64(i), s.starts)).WithStudents(s.folds[i].Rest, s.options.Device)
	})
}

// chooseShrinkage changes the shrinkage of a trial while that helps.
func (s *studentSearch) chooseShrinkage(t studentTrial) studentTrial {
	return climbShrinkages(t, t.shrink, len(shrinkages), func(t studentTrial) float64 { return t.held }, func(from studentTrial, shrink int) studentTrial {
		return s.try(shrink, shrinkIterations, func(i int) *em.Mixture { return from.fits[i] })
	})
}

// searchFits returns the trials whose average is the large mixture.
func (s *studentSearch) searchFits(small *models.NormalMixture) []studentTrial {
	weights, means, factors := s.whitenMixture(small)
	trials := []studentTrial{s.chooseShrinkage(s.try(usualShrinkage, firstIterations, func(i int) *em.Mixture {
		return em.NewStudents(s.folds[i].Rest, weights, means, factors, s.options.Device)
	}))}

	// The best start of k-means is then repeated, since an average removes much of the variance of its local maxima.
	k, in := min(countPerFit(len(s.Order), s.Dim), s.maxComponents/2), view(s.standardise)
	best := s.tryClusters(k, in, usualShrinkage)
	other := s.tryClusters(k, s.scaleToUnitLength, usualShrinkage)
	if other.held > best.held {
		best, other, in = other, best, s.scaleToUnitLength
	}
	// Many small components can overfit at the usual shrinkage and still gain at their own, so it is chosen before they are judged.
	best = s.chooseShrinkage(best)
	if _, held := weighTrials(append(trials, best)); held < trials[0].held+minGain { // The rows have no further clusters.
		return trials
	}
	trials = append(trials, best, other)
	for gain := math.Inf(1); gain > minGain && k > 1; {
		_, before := weighTrials(trials)
		smaller := s.tryClusters(k/2, in, best.shrink)
		trials = append(trials, smaller)
		_, after := weighTrials(trials)
		if gain = min(after-before, smaller.held-best.held); gain > minGain {
			best, k = smaller, k/2
		}
	}
	for gain := math.Inf(1); gain > minGain && k > 1; {
		trials = s.dropTrials(trials)
		if !s.hasRoom(trials, best) {
			break
		}
		_, before := weighTrials(trials)
		s.Say("an average of %d fits, NLL %.3f on held-out rows", len(trials), -before-s.logDet)
		trials = append(trials, s.tryClusters(k, in, best.shrink))
		_, after := weighTrials(trials)
		gain = after - before
	}
	return s.dropTrials(trials)
}

// trySingle returns the trial of one component.
func (s *studentSearch) trySingle() studentTrial {
	return s.chooseShrinkage(s.tryClusters(1, s.standardise, usualShrinkage))
}

// addSingle offers one component to the average of some trials, so that the held-out rows can always fall back on the simplest fit.
func (s *studentSearch) addSingle(trials []studentTrial) []studentTrial {
	if slices.ContainsFunc(trials, func(t studentTrial) bool { return t.components() == 1 }) {
		return trials
	}
	return s.dropTrials(append(trials, s.trySingle()))
}

// hasRoom reports whether the average of some trials may get a further one.
func (s *studentSearch) hasRoom(trials []studentTrial, further studentTrial) bool {
	components := further.components()
	for _, t := range trials {
		components += t.components()
	}
	return len(trials) < maxFits && components <= s.maxComponents
}

// weighTrials returns the weights with which the average of some trials explains the held-out rows best, by EM, and its mean log density.
func weighTrials(trials []studentTrial) (weights []float64, held float64) {
	const iterations = 30
	n := len(trials[0].each)
	relative, tops := make([]float64, 0, n*len(trials)), make([]float64, n)
	for i := range tops {
		tops[i] = math.Inf(-1)
		for _, t := range trials {
			tops[i] = max(tops[i], t.each[i])
		}
		for _, t := range trials {
			relative = append(relative, math.Exp(t.each[i]-tops[i]))
		}
	}
	weights = slices.Repeat([]float64{1 / float64(len(trials))}, len(trials))
	for range iterations {
		factors := make([]float64, len(trials))
		for row := range slices.Chunk(relative, len(trials)) {
			floats.AddScaled(factors, 1/floats.Dot(weights, row)/float64(n), row)
		}
		floats.Mul(weights, factors)
	}
	for i := range tops {
		tops[i] += math.Log(floats.Dot(weights, relative[i*len(trials):][:len(trials)]))
	}
	return weights, stat.Mean(tops, nil)
}

// dropTrials leaves out the trials of little weight, and those for which there is no room.
func (s *studentSearch) dropTrials(trials []studentTrial) []studentTrial {
	for len(trials) > 1 {
		weights, _ := weighTrials(trials)
		least := floats.MinIdx(weights)
		rest := slices.Delete(slices.Clone(trials), least, least+1)
		if weights[least] >= minShare && s.hasRoom(rest, trials[least]) {
			break
		}
		trials = rest
	}
	return trials
}

// finish continues the fits of some trials on all rows, and returns their average for the rows as they are.
func (s *studentSearch) finish(trials []studentTrial) *students.Mixture {
	weights, _ := weighTrials(trials)
	components := 0
	for _, t := range trials {
		components += t.components()
	}
	perTrial := max(1, min(len(s.folds), maxFits/len(trials), s.maxComponents/components))
	rows := s.whiten(rng.Rows(s.Values, s.Dim, s.Order))
	iterations := max(1, finalIterations*(len(rows)-len(s.folds[0].Rest))/len(rows))
	var fits []*em.Mixture
	var shares []float64
	for at, t := range trials {
		for _, fit := range t.fits[:perTrial] {
			fits = append(fits, fit.For(rows, em.Normal()).Improved(rows, s.chooseOptions(t.shrink, iterations)).WithoutRows())
			shares = append(shares, weights[at]/float64(perTrial))
		}
	}
	p := s.chooseWidening(trials, weights).apply(toStudents(fits, shares).Parameters)
	if s.maxComponents > 1 {
		p = addBackground(p)
	}
	return students.New(s.unwhiten(p))
}

// widening has factors on the degrees of freedom and on the widths of all components.
type widening struct{ degrees, width float64 }

func (w widening) apply(p students.Parameters) students.Parameters {
	const maxDegrees = 12_000 // Such tails are normal, and float32 would lose the digits of lighter ones.
	p.Degrees, p.Whitenings = slices.Clone(p.Degrees), slices.Clone(p.Whitenings)
	for k, degrees := range p.Degrees {
		p.Degrees[k] = min(max(1, degrees*w.degrees), maxDegrees)
	}
	for i := range p.Whitenings {
		p.Whitenings[i] /= float32(w.width)
	}
	return p
}

// chooseWidening returns the widening with which the average of some trials explains the held-out rows best. Independent rows need hardly
// any, since EM measures each as if it were held out. Copies and neighbours in time defeat that. Normal rows
// of many columns want lighter tails than the few iterations of EM reach.
func (s *studentSearch) chooseWidening(trials []studentTrial, weights []float64) widening {
	const degreesStep, widthStep, maxSteps = 0.5, 1.04, 12
	var averages []students.Parameters
	var squares [][]float32 // of the held-out rows of each fold
	for i, f := range s.folds {
		var fits []*em.Mixture
		for _, t := range trials {
			fits = append(fits, t.fits[i])
		}
		average := toStudents(fits, weights)
		averages, squares = append(averages, average.Parameters), append(squares, average.Squares(f.Held))
	}
	measure := func(w widening) float64 {
		var each []float64
		for i, average := range averages {
			narrowed := make([]float32, len(squares[i]))
			for at, square := range squares[i] {
				narrowed[at] = square / float32(w.width*w.width)
			}
			each = append(each, students.New(w.apply(average)).LogDensitiesAt(narrowed)...)
		}
		return stat.Mean(each, nil)
	}
	best := widening{1, 1}
	held := measure(best)
	for _, step := range []widening{{degreesStep, 1}, {1 / degreesStep, 1}, {1, widthStep}} {
		for range maxSteps {
			next := widening{best.degrees * step.degrees, best.width * step.width}
			ofNext := measure(next)
			if !(ofNext > held) {
				break
			}
			best, held = next, ofNext
		}
	}
	return best
}

// toStudents returns the average of some fits with weights.
func toStudents(fits []*em.Mixture, weights []float64) *students.Mixture {
	p := students.Parameters{Dim: fits[0].Dim}
	for j := range p.Dim {
		p.Columns = append(p.Columns, j)
	}
	for i, fit := range fits {
		for c, weight := range fit.Weights {
			degrees, whitening := fit.Student(c)
			p.LogWeights, p.Degrees = append(p.LogWeights, math.Log(weights[i]*weight)), append(p.Degrees, degrees)
			p.Means = append(p.Means, fit.Means[c]...)
			for _, v := range whitening {
				p.Whitenings = append(p.Whitenings, float32(v))
			}
		}
	}
	return students.New(p)
}

// addBackground adds a Cauchy distribution to a mixture of whitened rows, for the reason of [BackgroundWeight].
func addBackground(p students.Parameters) students.Parameters {
	isDiagonal := len(p.Whitenings) == len(p.Means)
	p.LogWeights = append(slices.Clone(p.LogWeights), 0)
	floats.AddConst(math.Log1p(-BackgroundWeight), p.LogWeights)
	p.LogWeights[len(p.LogWeights)-1] = math.Log(BackgroundWeight)
	p.Degrees, p.Means = append(p.Degrees, 1), append(p.Means, make([]float64, p.Dim)...)
	for i := range p.Dim {
		if !isDiagonal {
			p.Whitenings = append(p.Whitenings, make([]float32, i)...)
		}
		p.Whitenings = append(p.Whitenings, 1)
	}
	return p
}
