package model

import (
	"errors"
	"reflect"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// This file lets driven chains continue with the base and the reference of a saved state. Their own rows may give other ones, for example
// because a data set draws new augmentations.

// ErrOtherBase is the error for saved chains whose base cannot replace that of a model.
var ErrOtherBase = errors.New("its chains had another base, or states of another size: give these chains the same base and settings; " +
	`a ladder of an earlier version that named no base had base="gaussian"`)

// FactsFile returns the model's facts as tensors, which [DecodeFacts] reads.
func (m *Model) FactsFile() ([]checkpoint.Tensor, error) { return m.factsFile() }

// FitOf returns the model's facts with the base, the reference and the scales of saved ones; nil if it has these already.
func (m *Model) FitOf(saved *Facts) (*Facts, error) {
	own, err := m.Facts()
	if err != nil {
		return nil, err
	}
	fit, c := *own, saved.Constants
	sameStates := saved.Data.Dim == own.Data.Dim && len(saved.Sites) == len(own.Sites)
	if !sameStates || !haveSameWalls(c, own.Constants) || nameStudentBase(c.student) != nameStudentBase(own.Constants.student) || len(c.Sites) != len(own.Constants.Sites) {
		return nil, ErrOtherBase
	}
	fit.Gaussian, fit.Sites = saved.Gaussian, slices.Clone(saved.Sites)
	fit.Constants.ellipsoid = c.ellipsoid
	fit.Constants.Mixture, fit.Constants.student = c.Mixture, c.student
	fit.reference, fit.Constants.molecule = saved.reference, c.molecule
	fit.Constants.flat, fit.Constants.Sites = c.flat, c.Sites
	if c.Base != nil && fit.Constants.Base != nil {
		fit.Constants.Base = c.Base
	}
	if c.contextMixture != nil && fit.Constants.contextMixture != nil {
		fit.Constants.contextMixture = c.contextMixture
	}
	before, first := own.tensors()
	after, second := fit.tensors()
	if err := errors.Join(first, second); err != nil || reflect.DeepEqual(before, after) {
		return nil, err
	}
	return &fit, nil
}

// WithFit builds the model of driven chains again, with the result of [Model.FitOf]. Chains that had a Gaussian as their reference keep it.
func WithFit(m *Model, fit *Facts) (*Model, error) {
	return BuildFrom(recipes.WithOwnLoop(m.Config, fit.reference != nil), Own{}, fit, true)
}
