package evaluate

import (
	"errors"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
)

// This file computes the likelihood of a plain energy in one or two dimensions on a grid.

// gridError says that a grid has failed, so that a ladder must measure log Z.
type gridError struct{ error }

func (e gridError) Unwrap() error { return e.error }

func isGridError(err error) bool { return errors.As(err, new(gridError)) }

// quadrature integrates the density. If it restricts the density to a box, it records that in ev.
func (e plainRecipe) quadrature(ev *Evaluation, l engine.Learner) (nll diagnostics.NLL, err error) {
	const batch = 4096 // learners accept any number of points, so small batches avoid padding
	dim := e.model.Data.Dim
	energies := model.LearnerEnergies(l)
	test := subset.All(e.model.Test)
	grid := ev.grid
	grid.Batch = batch
	box := grid
	box.Fixed = true
	if states := model.DomainOf(e.model); states != nil {
		for j := range dim {
			box.Lo = append(box.Lo, states.Interval(j).Lo)
			box.Hi = append(box.Hi, states.Interval(j).Hi)
		}
		return e.evaluator.integrate(energies, test, box)
	}
	within := func(lo, hi float64) (diagnostics.NLL, error) {
		ev.NLLBox = &[2]float64{lo, hi}
		box.Lo = slices.Repeat([]float64{lo}, dim)
		box.Hi = slices.Repeat([]float64{hi}, dim)
		return e.evaluator.integrate(energies, test, box)
	}
	if walls, walled := e.model.Config.Sampler.Bounds(); walled {
		return within(walls.Lo, walls.Hi)
	}
	if nll, err = e.evaluator.integrateWhitened(energies, test, grid); !errors.Is(err, diagnostics.ErrNotIntegrable) {
		return nll, err
	}
	// A network without a base may be unbounded below. Then restrict the distribution to a large square, with a note.
	ev.NLLNote = err.Error()
	lo, hi := subset.Range(subset.Shown(e.model.Data, e.model.Data.N(), e.model.Config.Seed))
	mid, half := (lo+hi)/2, 5*(hi-lo)/2
	return within(mid-half, mid+half)
}

func (e Evaluator) integrate(energies diagnostics.Energies, rows []float64, q diagnostics.Quadrature) (diagnostics.NLL, error) {
	if e.Data.Dim == 1 {
		return diagnostics.NLL1D(energies, rows, q)
	}
	return diagnostics.NLL2D(energies, rows, q)
}

// integrateWhitened is [Evaluator.integrate] on a grid in the coordinates of the model's ellipsoid, or else of its Gaussian, in which no
// column falls between the nodes. NLL and log Z are those of the states. Toy distributions have such coordinates already.
func (e Evaluator) integrateWhitened(energies diagnostics.Energies, rows []float64, q diagnostics.Quadrature) (diagnostics.NLL, error) {
	dim := e.Data.Dim
	frame := model.EllipsoidOf(e.Model)
	if frame == nil {
		if _, _, isToy := e.Config.Data.Generated(); isToy || e.Gaussian.Dim() != dim {
			return e.integrate(energies, rows, q)
		}
		frame = flat.Fit(e.Gaussian, 0, 0, nil)
	}
	nll, err := e.integrate(func(z []float64) ([]float64, error) { return energies(frame.Unwhiten(z, dim)) }, frame.Whiten(rows, dim), q)
	if err != nil {
		return nll, fmt.Errorf("in whitened coordinates: %w", err)
	}
	nll.NLL += frame.LogVolume(dim)
	nll.LogZ += frame.LogVolume(dim)
	return nll, nil
}
