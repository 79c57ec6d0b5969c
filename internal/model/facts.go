package model

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Facts has everything that a model takes from its training data. Each checkpoint has them, so that a run works without its data, which may have
// changed or may be missing.
type Facts struct {
	Constants Constants
	Gaussian  *models.Gaussian // fitted to the scaled training rows; nil for discrete states
	Sites     []float64        // the frequencies of discrete states as Logs, see [models.Sites]; nil for real numbers
	Data      datasets.About

	reference *models.NormalMixture // see [ReferenceMixture]; nil for none
	large     *students.Mixture     // see [studentMixtures.largeMixture]; nil for none

	earlierRows *dependence.Record // of a warm start, whose split depends on them; else nil
	labelShares []float64          // of the training rows of a field with labels; else nil, as in earlier versions
}

// Names of the tensors in a checkpoint's facts, in addition to those of the constants.
const (
	factsMean  = "gaussian.mean"
	factsStd   = "gaussian.std"
	factsSites = "sites.logs"
	factsAbout = "about" // JSON, as bytes
	// factsReference precedes the names that a mixture has as a base, and factsDefensive.
	factsReference = "reference."
	factsDefensive = "defensive"
	factsLarge     = "large_mixture" // see [students.Mixture.Numbers]
	factsEarlier   = "earlier_rows"  // JSON, as bytes
	factsLabels    = "label_shares"
)

// Facts returns the facts of the model.
func (m *Model) Facts() (*Facts, error) {
	if m.facts != nil && m.Data.N() == 0 { // without rows, there are no newer ones
		return m.facts, nil
	}
	f := &Facts{Constants: m.Constants(), Data: datasets.AboutOf(m.Data, m.Test), earlierRows: m.earlierRows}
	if m.facts != nil {
		f.Data = m.facts.Data
	}
	f.Data.Checksum = m.RowsSeen()
	if m.Kind() == Flow || m.Kind() == Opaque {
		f.labelShares = FieldOf(m).findLabelShares()
	}
	return f, m.recipe().storeStatistics(f)
}

// tensors returns the facts as a file for a checkpoint.
func (f *Facts) tensors() ([]checkpoint.Tensor, error) {
	about, err := json.Marshal(f.Data)
	if err != nil {
		return nil, err
	}
	out := append(f.Constants.tensors(), checkpoint.Tensor{Name: factsAbout, Shape: []int{len(about)}, Data: about},
		checkpoint.Tensor{Name: cuts.RowsTensor, Shape: []int{len(f.Data.Checksum)}, Data: []byte(f.Data.Checksum)})
	if f.earlierRows != nil {
		text, err := json.Marshal(f.earlierRows)
		if err != nil {
			return nil, err
		}
		out = append(out, checkpoint.Tensor{Name: factsEarlier, Shape: []int{len(text)}, Data: text})
	}
	add := func(name string, values []float64) {
		out = append(out, checkpoint.Tensor{Name: name, Shape: []int{len(values)}, Data: values})
	}
	if f.Sites != nil {
		add(factsSites, f.Sites)
	}
	if f.labelShares != nil {
		add(factsLabels, f.labelShares)
	}
	if q := f.Gaussian; q != nil {
		add(factsMean, q.Mean)
		add(factsStd, q.Std)
	}
	if q := f.reference; q != nil {
		add(factsReference+baseWeights, q.Weights)
		add(factsReference+baseMeans, slices.Concat(q.Means...))
		add(factsReference+baseFactors, slices.Concat(q.Factors...))
		add(factsReference+baseShares, q.Shares)
		add(factsReference+baseWidths, q.Widths)
		add(factsReference+factsDefensive, []float64{float64(q.Defensive)})
	}
	if numbers := f.large.Numbers(); numbers != nil && f.large != f.Constants.student {
		out = append(out, checkpoint.Tensor{Name: factsLarge, Shape: []int{len(numbers)}, Data: numbers})
	}
	return out, nil
}

// ReadFacts reads the facts of a checkpoint; nil for one of an earlier version, which has none.
func ReadFacts(cut *checkpoint.Cut) (*Facts, error) {
	group, err := cuts.GroupCut(cut, 0)
	if err != nil {
		return nil, err
	}
	return DecodeFacts(group.Files[cuts.FactsFile])
}

// DecodeFacts reads the file of a checkpoint that has its facts; nil for none.
func DecodeFacts(tensors []checkpoint.Tensor) (*Facts, error) {
	if len(tensors) == 0 {
		return nil, nil
	}
	fail := func(err error) (*Facts, error) {
		return nil, fmt.Errorf("what the cut says of the data (%s): %w", cuts.FactsFile, err)
	}
	rest, constants, err := TakeConstants(tensors, nil)
	if err != nil {
		return fail(err)
	}
	if constants == nil {
		return fail(fmt.Errorf("no %s", dataScale))
	}
	f := &Facts{Constants: *constants}
	about, err := checkpoint.Values[uint8](rest, factsAbout, -1)
	if err == nil {
		err = json.Unmarshal(about, &f.Data)
	}
	if err != nil {
		return fail(err)
	}
	earlier, _ := checkpoint.Values[uint8](rest, factsEarlier, -1) // Only a warm start has them.
	if f.earlierRows, err = parseRecord(earlier); err != nil {
		return fail(err)
	}
	f.labelShares, _ = checkpoint.Values[float64](rest, factsLabels, -1) // Only a field with labels has them.
	if f.Data.Dim != len(constants.Data.Scale) {
		return fail(fmt.Errorf("rows of %d numbers, and constants for %d", f.Data.Dim, len(constants.Data.Scale)))
	}
	if f.Data.Space.Discrete() {
		f.Sites, err = checkpoint.Values[float64](rest, factsSites, f.Data.Dim)
		if err != nil {
			return fail(err)
		}
		return f, nil
	}
	q := models.Gaussian{}
	if q.Mean, err = checkpoint.Values[float64](rest, factsMean, f.Data.Dim); err == nil {
		q.Std, err = checkpoint.Values[float64](rest, factsStd, f.Data.Dim)
	}
	if err == nil {
		err = q.Validate()
	}
	if err != nil {
		return fail(err)
	}
	f.Gaussian = &q
	rank := f.Data.Dim - constants.domain.Constraints()
	if constants.molecule != nil {
		rank = constants.molecule.CountCoordinates()
	}
	if f.reference, err = decodeReference(rest, rank); err != nil {
		return fail(fmt.Errorf("reference: %w", err))
	}
	if nameStudentBase(constants.student) == largeBase {
		f.large = constants.student
	} else if slices.ContainsFunc(rest, func(t checkpoint.Tensor) bool { return t.Name == factsLarge }) {
		numbers, err := checkpoint.Values[float32](rest, factsLarge, -1)
		if err == nil {
			f.large, err = students.Parse(numbers, f.Data.Dim)
		}
		if err != nil {
			return fail(fmt.Errorf("%s: %w", factsLarge, err))
		}
	}
	return f, nil
}

// decodeReference returns the mixture among the tensors of facts that is the reference; nil if there is none.
func decodeReference(tensors []checkpoint.Tensor, dim int) (*models.NormalMixture, error) {
	lists := map[string][]float64{}
	for _, t := range tensors {
		name, ofReference := strings.CutPrefix(t.Name, factsReference)
		if values, ok := t.Data.([]float64); ok && ofReference {
			lists[name] = values
		}
	}
	q, err := takeMixture(lists, nil, dim)
	if q == nil {
		return nil, err
	}
	defensive := lists[factsDefensive]
	if len(defensive) != 1 || !(defensive[0] >= 1) {
		return nil, fmt.Errorf("%s: %v, want one number of at least 1", factsDefensive, defensive)
	}
	q.Defensive = int(defensive[0])
	return q, q.Validate()
}

// under converts the Gaussian of the data to another scaling.
func (f *Facts) under(to datasets.Affine) models.Gaussian {
	q := models.Gaussian{Mean: slices.Clone(f.Gaussian.Mean), Std: slices.Clone(f.Gaussian.Std)}
	if was := f.Constants.Data; !sameScaling(was, to) {
		q.Mean = to.Scaled(was.Raw(q.Mean))
		for i := range q.Std {
			q.Std[i] *= to.Scale[i] / was.Scale[i]
		}
	}
	return q
}

// sameScaling reports whether two scalings give the same numbers, bit for bit.
func sameScaling(a, b datasets.Affine) bool {
	return a.Identity() && b.Identity() || slices.Equal(a.Shift, b.Shift) && slices.Equal(a.Scale, b.Scale)
}
