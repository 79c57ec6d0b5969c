package ownloop

import (
	"context"
	"errors"
	"hash/crc32"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/energy/regularise"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// This file gives a loop the training's search for spurious minima. The loss is the user's, so what the search finds becomes negatives.
// These also serve as samples, and therefore stay those of the chains unless the rows have outliers and the weights are being trained.

// The tensors of a saved state. One without them continues without the search.
const (
	searchTensor   = "search_points"
	checksumTensor = "search_checksum"
)

// search has the state of that search.
type search struct {
	terms    *regularise.Terms // nil if the model has none
	programs *engine.Programs
	theta    []float32 // the present weights, [P]; nil without terms

	points   []float32 // see [regularise.Terms.StateSize]; nil if the search is off
	checksum int32     // of the weights of the last step
}

func newSearch(m *model.Model, group int) search {
	s := search{terms: model.SearchOfLoop(m, group), programs: &engine.Programs{}}
	if s.terms != nil && s.terms.HasRoom() {
		s.points = make([]float32, s.terms.StateSize())
	}
	return s
}

// start takes the first weights, [P].
func (s *search) start(theta []float32) {
	if s.terms != nil {
		s.theta = slices.Clone(theta)
		s.renewChecksum()
	}
}

// setWeights takes weights [P] of which theta[from:to] have changed.
func (s *search) setWeights(theta []float32, from, to int) {
	if s.theta != nil {
		copy(s.theta[from:to], theta[from:to])
	}
}

// renewChecksum reports whether the weights have changed since its last call.
func (s *search) renewChecksum() bool {
	before := s.checksum
	s.checksum = int32(crc32.ChecksumIEEE(engine.Bytes(s.theta)))
	return s.checksum != before
}

// addMinima returns the negatives [chains·dim] of a step with what the search has found in the place of the last ones.
func (c *Chains) addMinima(ctx context.Context, negatives []float32) ([]float32, error) {
	s := &c.search
	if s.points == nil || !s.renewChecksum() {
		return negatives, nil
	}
	negatives = slices.Clone(negatives)
	return negatives, s.terms.ReplaceNegatives(negatives, c.Steps(), s.points, func(x []float32) ([]float32, []float32, error) {
		energy, gradient, err := engine.AtPointsAgain(ctx, c.backend, s.programs, c.model.Spec().Network, s.theta, backend.To64(x), true)
		return backend.To32(energy), backend.To32(gradient), err
	})
}

// listTensors returns its part of a saved state.
func (s search) listTensors() []checkpoint.Tensor {
	if s.points == nil {
		return nil
	}
	return []checkpoint.Tensor{
		{Name: searchTensor, Shape: []int{len(s.points)}, Data: s.points},
		{Name: checksumTensor, Shape: []int{1}, Data: []int32{s.checksum}},
	}
}

// readTensors returns the search of a saved state.
func (s search) readTensors(tensors []checkpoint.Tensor) (search, error) {
	s.points = nil
	if s.terms == nil || !slices.ContainsFunc(tensors, func(t checkpoint.Tensor) bool { return t.Name == searchTensor }) {
		return s, nil
	}
	points, first := checkpoint.Values[float32](tensors, searchTensor, s.terms.StateSize())
	checksum, second := checkpoint.Values[int32](tensors, checksumTensor, 1)
	if first != nil || second != nil {
		return s, errors.New("state: its search is damaged: want the result of state_dict()")
	}
	s.points = slices.Clone(points)
	s.checksum = checksum[0]
	return s, nil
}
