package evaluate

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/farmass"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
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

// isSearchedForFarMass is false for a formula or a potential on a domain, whose symmetries put most of its mass far from all rows.
func (e Evaluator) isSearchedForFarMass() bool {
	hasWall := model.ReferenceMixture(e.Model) != nil || e.Config.Model.Blend || e.Spec().Wall() != nil && model.BoundsOf(e.Model) == nil
	return hasWall && e.Kind() == model.Plain && !model.IsMolecule(e.Model) && e.Data.N() >= 2
}

// findsFarMass searches a plain energy for mass between the rows and the wall, and reports whether the samples lack that mass. Those of a
// ladder then give the evaluation a finding, and change its verdict. Mass that they have is in log Z, and shows as a poor fit.
func (e Evaluator) findsFarMass(ctx context.Context, b *backend.Backend, w model.Snapshot, ev *Evaluation, s *model.Samples) bool {
	if !e.isSearchedForFarMass() {
		return false
	}
	var logZ float64
	if weighed := model.WeighedOf(s); weighed != nil {
		logZ = weighed.LogZ
	} else if round := s.Tempering.Final(); round.LogZ != nil && round.Comparable() {
		logZ = round.LogZ.Bridge
	} else { // Chains of too short a round have not left the reference, and its verdict says so.
		return false
	}
	reportActivity(ctx, "the search for mass far from the rows")
	missed, err := e.findMissedMass(ctx, b, e.Spec(), w.Theta, backend.To64(s.X), logZ-model.LogZOffset(e.Model), 1)
	if err != nil && ctx.Err() == nil {
		ev.Notes = append(ev.Notes, "no search for mass far from the rows: "+err.Error())
	}
	if missed != nil && s.Tempering != nil {
		s.Tempering.Final().Elsewhere = missed
		found := advice.Warnf(codeFarMass, "about %.0f %% of the model's mass is far from all rows", 100*missed.Expected)
		ev.DataFindings = append(ev.DataFindings, progress.NewTrouble(found.With(": train again without outliers, or with ", confining(e.Config)...)))
	}
	return missed != nil
}

// MeasureMassBeyondWall returns the share of the mass of a network alone that its wall cuts off, or that its chains miss; 0 if it finds none.
// The samples [n·dim] and log Z are those with the wall. The search ends at a second wall, since the network alone may fall for ever.
func MeasureMassBeyondWall(ctx context.Context, b *backend.Backend, m *model.Model, theta, samples []float32, logZ float64) (float64, error) {
	const widening = 2
	spec := m.Spec()
	wall := slices.Clone(spec.Wall())
	wall[len(wall)-1] *= widening
	spec.Base = wall
	missed, err := New(m).findMissedMass(ctx, b, spec, theta, backend.To64(samples), logZ, widening)
	if missed == nil {
		return 0, err
	}
	return missed.Expected, nil
}

// findMissedMass searches the energy of chains for mass far from the rows that samples [n·dim], or nil, and their log Z lack; nil if it finds none.
// The search begins at the radius of the wall times widening.
func (e Evaluator) findMissedMass(ctx context.Context, b *backend.Backend, spec engine.Spec, theta []float32, samples []float64, logZ, widening float64) (*tempering.Elsewhere, error) {
	wall, region := e.findFarRegion()
	whole := spec.Energy()
	compiled := &engine.Programs{}
	defer compiled.Close()
	in, bounds := model.CoordinatesOf(e.Model), model.BoundsOf(e.Model)
	energy := func(ctx context.Context, coordinates []float64) ([]float64, []float64, error) {
		x := in.Embed(coordinates)
		energies, gradients, err := engine.AtPointsAgain(ctx, b, compiled, whole, theta, x, true)
		if err != nil {
			return nil, nil, err
		}
		for i := 0; bounds.HasBounds() && i < len(energies); i++ {
			score := make([]float64, e.Data.Dim)
			energies[i] += bounds.Penalty(x[i*len(score):][:len(score)], score)
			floats.Sub(gradients[i*len(score):][:len(score)], score)
		}
		floats.AddConst(-in.LogVolume(), energies)
		return energies, in.PullBack(gradients), nil
	}
	dim := e.Data.Dim - in.Constraints()
	stream := rng.New(e.Config.Seed, rng.Evaluate, farStream, 0)
	search := func() (float64, error) {
		return farmass.Search(ctx, farmass.Whiten(energy, wall[:dim], wall.Factor(dim)), widening*wall.Radius(), model.FindOutliers(e.Model, wall), region, stream)
	}
	var logMass float64
	var err error
	if blend, isBlend := spec.Network.(flat.Blend); isBlend { // The choice of its β has searched it already.
		box, _ := e.Config.Sampler.Bounds()
		logMass, err = model.RememberFarMass(e.Model, theta, fmt.Sprint(blend.Blending, widening, box, e.Config.Seed, e.Data.N(), e.Test.N()), search)
	} else {
		logMass, err = search()
	}
	if err != nil || math.IsInf(logMass, -1) {
		return nil, err
	}
	sampled := 0.0
	if len(samples) > 0 {
		sampled = region.Share(wall.Whiten(in.Select(samples), dim))
	}
	logNear := logZ + math.Log1p(-sampled)
	share := 1 / (1 + math.Exp(logNear-logMass))
	if !(share >= minFarShare) || sampled >= share/2 {
		return nil, nil
	}
	return &tempering.Elsewhere{Places: tempering.FromWall, Expected: share, Found: sampled}, nil
}

// findFarRegion returns the model's wall, or without one that of its rows, and the points that are far from the rows, in its whitened coordinates.
// In a subspace, both describe the coordinates of that.
func (e Evaluator) findFarRegion() (flat.Base, *farmass.Region) {
	dim, in := e.Data.Dim, model.CoordinatesOf(e.Model)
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
	wall, dim = wall.Reduce(in, dim), dim-in.Constraints()
	return wall, farmass.NewRegion(dropOutliers(wall.Whiten(in.Select(train), dim), dim), wall.Whiten(in.Select(heldOut), dim), dim)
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
