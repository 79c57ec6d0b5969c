package evaluate

import (
	"cmp"
	"context"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/advice"
	"github.com/kelvin-ebm/kelvin/internal/compute/flat"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/run/progress"
	"github.com/kelvin-ebm/kelvin/internal/sampling/farmass"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

const (
	// codeFarMass is the code of the advice about mass that is far from all rows.
	codeFarMass = "far_mass"
	// minFarShare of the mass is reported. It would change log Z by as many nats, and at most half as many held-out rows are that far.
	minFarShare = 0.02
	// The rows that decide what is far, and the index of the search's random stream.
	farTrainingRows, farHeldOutRows = 2000, 500
	farStream                       = 47
)

// checkFarMass searches a plain energy for mass between the rows and the wall. If the samples lack that mass, it adds a finding to the
// evaluation and changes the verdict of their ladder. Mass that they have is in log Z, and shows as a poor fit.
func (e Evaluator) checkFarMass(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, s *model.Samples) error {
	spec := e.Spec()
	_, walled := e.Config.Sampler.Bounds()
	isSearched := e.Kind() == model.Plain && (spec.Flat != nil || spec.Mixture != nil || e.Config.Model.Blend) && spec.Domain == nil && !walled
	if !isSearched || s.Tempering == nil || e.Data.N() < 2 {
		return nil
	}
	round := s.Tempering.Final()
	if round.LogZ == nil || !round.Comparable() { // Chains of too short a round have not left the reference, and its verdict says so.
		return nil
	}
	missed, err := e.findMissedMass(ctx, b, spec.Energy(), w.Theta, backend.To64(s.X), round.LogZ.Bridge)
	if missed == nil {
		return err
	}
	round.Elsewhere = missed
	found := advice.Warnf(codeFarMass, "about %.0f %% of the model's mass is far from all rows", 100*missed.Expected)
	ev.DataFindings = append(ev.DataFindings, progress.NewTrouble(found.With(": train again without outliers, or with ", confining(e.Config)...)))
	return nil
}

// findMissedMass searches an energy for mass far from the rows that its samples [n·dim] and their log Z lack; nil if it finds none.
func (e Evaluator) findMissedMass(ctx context.Context, b *backend.Backend, whole models.Energy, theta []float32, samples []float64, logZ float64) (*tempering.Elsewhere, error) {
	wall, region := e.findFarRegion()
	compiled := &engine.Programs{}
	defer compiled.Close()
	energy := func(ctx context.Context, x []float64) ([]float64, []float64, error) {
		return engine.AtPointsAgain(ctx, b, compiled, whole, theta, x, true)
	}
	dim := e.Data.Dim
	stream := rng.New(e.Config.Seed, rng.Evaluate, farStream, 0)
	logMass, err := farmass.Search(ctx, farmass.Whiten(energy, wall[:dim], wall.Factor(dim)), wall.Radius(), model.FindOutliers(e.Model, wall), region, stream)
	if err != nil || math.IsInf(logMass, -1) {
		return nil, err
	}
	sampled := region.Share(wall.Whiten(samples, dim))
	logNear := logZ + math.Log1p(-sampled)
	share := 1 / (1 + math.Exp(logNear-logMass))
	if !(share >= minFarShare) || sampled >= share/2 {
		return nil, nil
	}
	return &tempering.Elsewhere{Places: tempering.FromWall, Expected: share, Found: sampled}, nil
}

// findFarRegion returns the model's wall, or without one that of its rows, and the points that are far from the rows, in its whitened coordinates.
func (e Evaluator) findFarRegion() (flat.Base, *farmass.Region) {
	dim := e.Data.Dim
	train := subset.Representative(e.Data, farTrainingRows, e.Config.Seed)
	wall := model.EllipsoidOf(e.Model)
	if wall == nil {
		wall = flat.Fit(e.Gaussian, 0, len(train)/dim, func(out []float64, i int) { copy(out, train[i*dim:]) })
	}
	var heldOut []float64
	if e.Test.N() > 0 {
		heldOut = subset.Representative(e.Test, farHeldOutRows, e.Config.Seed)
	} else {
		train, heldOut = alternateRows(train, dim)
	}
	return wall, farmass.NewRegion(dropOutliers(wall.Whiten(train, dim), dim), wall.Whiten(heldOut, dim), dim)
}

// dropOutliers returns whitened rows [n·dim] without the farthest ones, which are too few to explain minFarShare of the mass around them.
func dropOutliers(z []float64, dim int) []float64 {
	const share = minFarShare / 4
	rows := slices.Collect(slices.Chunk(z, dim))
	slices.SortStableFunc(rows, func(a, b []float64) int { return cmp.Compare(floats.Dot(a, a), floats.Dot(b, b)) })
	return slices.Concat(rows[:len(rows)-int(share*float64(len(rows)))]...)
}

// alternateRows divides rows [n·dim] into the even and the odd ones.
func alternateRows(rows []float64, dim int) (even, odd []float64) {
	for at := 0; at+2*dim <= len(rows); at += 2 * dim {
		even = append(even, rows[at:][:dim]...)
		odd = append(odd, rows[at+dim:][:dim]...)
	}
	return even, odd
}
