package query

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// ScoreRequest says what [Model.Score] computes besides energies.
type ScoreRequest struct {
	Product   Product
	Gradients bool // the score −∇E
	LogProb   bool
	// DespiteDoubt gives log-probabilities without a reliable log Z, and then sets [Scores.LogZDoubt]. Only their differences are reliable.
	DespiteDoubt bool
	Outliers     bool
	// ForRanking asks for outlier scores if the model has them, since they rank rows better than energies do.
	ForRanking bool
	OddCells   bool
	Classes    bool // under the first model alone
	// OfSamples asks only for the energies that a file of samples has, of points that the default model of tables has drawn.
	OfSamples bool

	// OfMixture asks the Student mixture with which the run is compared, in place of its model.
	OfMixture bool

	// Contexts are those of a conditional model: one for each point, or one for all. Effort is that of their log Z.
	Contexts *datasets.Dataset
	Effort   Effort
}

// Scores has the results for each point, in their order. A row without an energy has NaN, and its reason in Unfit. Results that were not
// requested are nil.
type Scores struct {
	evaluate.Scores
	Missing   []int32   // [n] number of missing cells; nil if all rows are complete
	LogProb   []float64 // [n] in nats, in the units of the data
	LogZDoubt *Error    // why the level of LogProb is not reliable; nil if it is
	StdErr    []float64 // [n] of Energy and LogProb, in nats, if some are estimates: with missing values, or for a flow of wide rows
	OddCells  []OddCell
	Classes   *Classes
	Integrals *Integrals // of each point's context, with the LogProb of a conditional model
	Broken    [][]string // [n] the rules that each row breaks; nil if the model has no rules
}

// Incomplete reports whether the energy of row i is that of fewer cells than a row has.
func (s *Scores) Incomplete(i int) bool { return s.Missing != nil && s.Missing[i] > 0 }

// Score returns the energies of points, and what else the request asks for. A row with missing values gets the energy of its known cells,
// −log ∫ exp(−E) over the others, and so the marginal log-probability.
func (m *Model) Score(ctx context.Context, points *datasets.Dataset, r ScoreRequest) (s *Scores, err error) {
	if r.OfMixture {
		return m.scoreByMixture(points, r)
	}
	if err := m.checkScore(r); err != nil {
		return nil, err
	}
	if r.OfSamples {
		return m.scoreSamples(points, r)
	}
	if r.Contexts != nil {
		return m.scoreGiven(ctx, points, r)
	}
	if m.needsDivergence(r) {
		return m.scoreFlow(ctx, points, r)
	}
	var logZ float64
	var doubt *Error
	if r.LogProb {
		if logZ, doubt = m.logZ(); doubt != nil && !r.DespiteDoubt {
			return nil, doubt
		}
	}
	if s, err = m.energies(ctx, points, r); err != nil {
		return nil, err
	}
	s.Broken = m.BrokenRules(points)
	if r.LogProb {
		s.LogProb, s.LogZDoubt = m.logProbs(points, s.Energy, logZ), doubt
	}
	if r.Outliers || r.ForRanking && m.hasOutlierScores() && !r.Product.multiplies() {
		if s.Outlier, err = m.outlierScores(ctx, points, s); err != nil {
			return nil, err
		}
	}
	if r.OddCells {
		if s.OddCells, err = m.OddCells(ctx, points, r.Product); err != nil {
			return nil, err
		}
	}
	if r.Classes {
		if s.Classes, err = m.ClassProb(ctx, points); err != nil {
			return nil, err
		}
	}
	return s, nil
}

func (m *Model) checkScore(r ScoreRequest) error {
	if r.Outliers || r.OddCells || r.Classes || r.Product.multiplies() {
		if err := m.notConditional(); err != nil {
			return err
		}
	}
	if err := m.CheckContexts(r.Contexts != nil); err != nil {
		return err
	}
	switch {
	case r.Outliers && m.run == nil:
		return invalid(NoOutlierScores, "outliers", "works only with %s, for the default model of tables; rank by the energy instead", Option("run"))
	case r.Product.multiplies() && (r.Outliers || r.Gradients):
		return invalid(InvalidOption, "", "%s, %s: are those of one model, and do not work with %s or %s: leave them out",
			Option("gradients"), Option("outliers"), Option("times"), Option("weight"))
	case r.Product.multiplies() && r.LogProb:
		return invalid(NoLogZ, "log-prob", "log Z of a product is not known, and sampling it measures it: leave out %s and %s", Option("times"), Option("weight"))
	case r.Outliers && !m.hasOutlierScores():
		return failed(NoOutlierScores, "outliers", "the model has no outlier scores, want one with model.transform: auto; rank by the energy instead")
	case r.Product.Label != nil && (!m.needsDivergence(r) || m.run.Parts.Classes == 0):
		return invalid(InvalidOption, "label", "works only for a flow that was trained with labels, which %s is not: leave it out", m.name)
	case m.needsDivergence(r):
		return m.checkFlowScore(r)
	}
	return nil
}

// energies evaluates complete rows of one model directly, and all others as integrals over a distribution.
func (m *Model) energies(ctx context.Context, points *datasets.Dataset, r ScoreRequest) (*Scores, error) {
	n, direct := points.N(), *points
	direct.Unfit = map[int]string{}
	maps.Copy(direct.Unfit, points.Unfit)
	var integrated []int
	for i := range n {
		if points.Unfit[i] == "" && (r.Product.multiplies() || missingIn(points, i) != nil) {
			integrated, direct.Unfit[i] = append(integrated, i), firstMissing(points, i)
		}
	}
	s := &Scores{}
	anyDirect := len(direct.Unfit) < n
	if anyDirect || integrated == nil {
		scores, err := m.directEnergies(ctx, &direct, r.Gradients)
		if err != nil {
			return nil, err
		}
		s.Scores = *scores
	} else {
		s.Names, s.Unfit, s.Dim, s.Energy = points.Names, direct.Unfit, points.Dim, nans(n)
		if r.Gradients {
			s.Score = nans(n * points.Dim)
		}
	}
	if integrated == nil {
		return s, nil
	}
	err := m.integrateEnergies(ctx, points, integrated, r.Product, s)
	if refusal, is := errors.AsType[*Error](err); is && refusal.Code == NoDensity && anyDirect {
		return s, nil // the rows with missing values keep their notes
	}
	return s, err
}

// checkEnergy refuses a vector field.
func (m *Model) checkEnergy() error {
	if m.run == nil {
		return nil
	}
	if m.isOpaque() {
		return failed(NoEnergy, "", "%s has no energy: %s", m.name, model.WhyOpaque)
	}
	if _, isEnergy := m.run.Parts.Network.(models.Energy); !isEnergy {
		return failed(NoEnergy, "", "%v", engine.ErrNoEnergy)
	}
	return nil
}

// directEnergies evaluates the model at the points that are not unfit.
func (m *Model) directEnergies(ctx context.Context, points *datasets.Dataset, gradients bool) (*evaluate.Scores, error) {
	if m.run != nil {
		if parts := m.run.Parts; parts.NoLaw || parts.Field() != nil {
			fmt.Fprintf(m.Notes, "loss.kind: %s teaches an energy whose exp(-E) is no density\n", parts.Config.Loss.Kind)
		}
		return m.run.Score(ctx, points, gradients)
	}
	if m.Dim() != points.Dim {
		return nil, fmt.Errorf("%s: rows of %d numbers, want %d as %s has", points.Name, points.Dim, m.Dim(), m.name)
	}
	return evaluate.ScoreRows(points, func(x []float64) (*sampling.PointEnergies, error) {
		switch {
		case m.file == nil:
			return model.EnergiesOf(ctx, m.device, m.imported.Energy, x, gradients)
		case m.evaluator != nil:
			return m.file.EnergiesBy(ctx, m.evaluator, x, gradients)
		}
		return sampling.EnergiesOfFile(ctx, m.device, m.file, x, gradients)
	})
}

// integrateEnergies sets the energies of some points to those of a product, integrated over their missing cells.
func (m *Model) integrateEnergies(ctx context.Context, points *datasets.Dataset, indices []int, p Product, s *Scores) error {
	first, err := m.Density()
	if err != nil {
		return err
	}
	// Far from the rows no proposal is as wide as a floor, whose integral is known.
	if p.multiplies() || first.Tails == nil || first.Tails.Floor == nil {
		first = first.WithTails()
	}
	p.Times = slices.Clone(p.Times)
	for i, factor := range p.Times {
		p.Times[i].Model = factor.Model.WithTails()
	}
	d, err := m.multiply(ctx, first, p)
	if err != nil {
		return err
	}
	defer d.Close()
	rows, err := cellsOf(d.first, points)
	if err != nil {
		return err
	}
	found, err := d.Energies(ctx, stats.Pick(rows, indices), sampling.Seed)
	if err != nil {
		return err
	}
	missing := make([]int32, len(rows))
	stdErr := make([]float64, len(rows))
	for k, i := range indices {
		if s.Energy[i], stdErr[i] = found.Energy[k], found.StdErr[k]; first.Tails != nil {
			if floor := first.IntegrateFloor(rows[i]); floor < s.Energy[i] {
				s.Energy[i], stdErr[i] = floor, 0
			}
		}
		if found.Doubts[k] == "" {
			delete(s.Unfit, i)
		} else {
			s.Unfit[i] += ": " + found.Doubts[k]
		}
		for _, v := range rows[i] {
			if math.IsNaN(v) {
				missing[i]++
				s.Missing = missing
			}
		}
	}
	if s.Missing != nil {
		s.StdErr = stdErr
	}
	return nil
}

// firstMissing names the first missing value of row i.
func firstMissing(points *datasets.Dataset, i int) string {
	j := slices.Index(missingIn(points, i), true)
	switch {
	case j < 0:
		return "not evaluated"
	case len(points.Columns) == points.Dim:
		return "no value in column " + points.Columns[j]
	}
	return fmt.Sprintf("number %d is NaN", j+1)
}

func nans(n int) []float64 { return slices.Repeat([]float64{math.NaN()}, n) }
