package ownloop

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file reads the states of versions that saved no facts.

// earlierFacts returns the facts of a state that has only its baseNumbers; nil if these are those of m.
func earlierFacts(m *model.Model, tensors []checkpoint.Tensor) (*model.Facts, error) {
	own := baseNumbers(m)
	numbers, err := checkpoint.Values[float64](tensors, baseTensor, len(own))
	if err != nil || m.Config.Model.Base == "flat" && !m.Data.Space.Discrete() { // These versions had no wall.
		return nil, model.ErrOtherBase
	}
	if slices.EqualFunc(numbers, own, nearlyEqual) {
		return nil, nil
	}
	present, err := m.Facts()
	if err != nil {
		return nil, err
	}
	facts := *present
	if facts.Constants.Sites != nil {
		facts.Constants.Sites, facts.Sites = numbers, numbers
		return &facts, nil
	}
	q := models.Gaussian{Mean: numbers[:m.Data.Dim], Std: numbers[m.Data.Dim:]}
	facts.Constants.Base, facts.Gaussian = &q, &models.Gaussian{Mean: q.Mean, Std: slices.Clone(q.Std)}
	for i := range q.Std {
		facts.Gaussian.Std[i] /= m.Config.Tempering.ReferenceScale
	}
	return &facts, q.Validate()
}

// baseNumbers returns the Gaussian or the sites of the base and the reference, which is all that earlier versions have saved of the rows.
func baseNumbers(m *model.Model) []float64 {
	numbers := append([]float64{}, m.Constants().Sites...)
	if m.Base != nil || m.Reference != nil {
		numbers = slices.Concat(numbers, m.Gaussian.Mean, m.Gaussian.Std)
	}
	return numbers
}

// nearlyEqual allows for the rounding of a fit on another machine, or to the rows in another order.
func nearlyEqual(a, b float64) bool {
	const tolerance = 1e-5
	return math.Abs(a-b) <= tolerance*(1+math.Abs(a))
}
