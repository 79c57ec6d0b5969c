package model

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/energy/molecule"
	"github.com/kelvin-ebm/kelvin/internal/energy/regularise"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has tempering.reference: mixture for an energy that ignores rotations. The mixture then describes the internal coordinates of
// package molecule, and the model gets its wall. Everything else sees Cartesian frames.

// IsMolecule reports whether a model has internal coordinates.
func IsMolecule(m *Model) bool { return m.molecule != nil }

// A moleculeFitter fits what a molecule takes from its frames.
type moleculeFitter struct{ model *Model }

func (m *Model) moleculeFitter() moleculeFitter { return moleculeFitter{m} }

// findTree gives a new model its molecule, if its experiment and its energy suit one. ofPotential is the subspace of its centred rows, or
// nil. That becomes the domain, since aligned frames keep further linear relations which mean nothing.
func (mf moleculeFitter) findTree(ofPotential *domain.Domain) error {
	m, cfg := mf.model, mf.model.Config
	if ofPotential == nil || cfg.Loss.DataNoise > 0 {
		return nil
	}
	if err := mf.checkWhole(ofPotential); err != nil {
		return err
	}
	frames := subset.Representative(m.Data, molecule.UsualFrames, cfg.Seed)
	found, err := molecule.Find(frames, m.Data.Dim, ofPotential)
	if errors.As(err, new(molecule.FixedDistanceError)) && cfg.Loss.Chains() {
		return advice.Keyf("data", "%s: %w: leave out one atom of each such pair, such as the hydrogens, or simulate without constraints", m.Data.Name, err)
	}
	status := cfg.Recipe()
	if found == nil || !status.IsPlain || status.Level < experiment.RecipeWall || cfg.Model.Base != flatBase {
		return nil
	}
	if m.molecule, err = found.CutTorsions(mf.addMirrorImages(frames)).Enclose(newPlainRecipe(m).readEnclosedRows()); err != nil {
		return advice.Keyf("data", "%w", err)
	}
	m.domain = ofPotential
	return nil
}

// checkWhole returns an error that names the frames of all sets that a periodic box has split.
func (mf moleculeFitter) checkWhole(ofPotential *domain.Domain) error {
	const maxNamed = 8
	type frame struct {
		of *datasets.Dataset
		at int
	}
	m := mf.model
	var frames []frame
	for _, d := range []*datasets.Dataset{m.Data, m.Data.Validation, m.Test} {
		for i := 0; d != nil && i < d.N(); i++ {
			if d.Weights == nil || d.Weights[i] > 0 {
				frames = append(frames, frame{d, i})
			}
		}
	}
	splits := molecule.FindSplits(len(frames), m.Data.Dim, func(i int) []float64 { return frames[i].of.Row(frames[i].at) }, ofPotential)
	if len(splits) == 0 {
		return nil
	}
	var numbers []int
	for _, s := range splits {
		for _, i := range s.Frames {
			numbers = append(numbers, frames[i].of.RowNumber(frames[i].at))
		}
	}
	numbers = slices.Compact(slices.Sorted(slices.Values(numbers)))
	named := strings.ReplaceAll(strings.Trim(fmt.Sprint(numbers[:min(len(numbers), maxNamed)]), "[]"), " ", ", ")
	if len(numbers) > maxNamed {
		named += ", …"
	}
	s, first := splits[0], frames[splits[0].Frames[0]]
	return advice.Keyf("data", "%s: a periodic box has split the molecule in %d of %d frames (rows %s, counted from 1); in row %d, atoms %d and %d are %.2g times as far apart as usual: "+
		"make the molecule whole, as `gmx trjconv -pbc mol` does, or remove these frames; if the bond does break, set model.subspace: false",
		m.Data.Name, len(numbers), len(frames), named, first.of.RowNumber(first.at), s.First, s.Second, s.Torn/s.Usual)
}

// turnRows gives the frames of a molecule random orientations, as its samples have. Comparisons of the two would otherwise see the alignment
// of the frames, which the energy does not.
func (mf moleculeFitter) turnRows() {
	if m := mf.model; m.molecule != nil && m.Data.N() > 0 {
		m.transformRows(m.molecule.Turn)
		m.fitted = nil
	}
}

// addMirrorImages mirrors every second one of some frames [n·dim] if the network cannot tell them from their images, as one of distances
// cannot. The model then has both with the same mass, whatever the frames have.
func (mf moleculeFitter) addMirrorImages(frames []float64) []float64 {
	dim := mf.model.Data.Dim
	probed := frames[:min(len(frames), flat.RowsOfIgnored*dim)]
	// A network that Go cannot evaluate is not known to ignore rotations either.
	if ignores, _ := flat.HasSameEnergies(mf.model.Network.(models.Energy), probed, molecule.Mirror(probed, dim, 1)); ignores {
		return molecule.Mirror(frames, dim, 2)
	}
	return frames
}

// measure returns the internal coordinates of frames in float32, since their other digits depend on the machine.
func (mf moleculeFitter) measure(frames []float64) []float64 {
	return backend.Single(mf.model.molecule.Measure(frames))
}

// convertFitted returns the internal coordinates to which a mixture is fitted, for rows in the coordinates of their subspace.
func (mf moleculeFitter) convertFitted(rows []float64) []float64 {
	return mf.measure(mf.addMirrorImages(mf.model.coordinates.Embed(rows)))
}

// readCoordinates returns the internal coordinates of at most n training rows of equal weight.
func (mf moleculeFitter) readCoordinates(n int) []float64 {
	return mf.measure(subset.Representative(mf.model.trainingRows(), n, mf.model.Config.Seed))
}

// enclose returns the ellipsoid with the covariance of a mixture that holds the internal coordinates of the training rows.
func (mf moleculeFitter) enclose(q *models.NormalMixture) flat.Base {
	const maxFrames = 8192
	points := mf.readCoordinates(maxFrames)
	return flat.FitWhitened(q, len(points)/q.Dim(), func(out []float64, i int) { copy(out, points[i*q.Dim():]) })
}

// listDefensive returns the defensive components for a mixture of the coordinates. No wall confines the torsions, so some components
// twist the stiff ones, and one is the mirror image. Wherever the network is low there, the chains then arrive, the training raises it, and
// log Z counts what is left.
func (mf moleculeFitter) listDefensive(fitted *models.NormalMixture) []component {
	const (
		// A torsion is stiff below stiffStd radians, and twisted by twistStd. Beyond maxTwists components, each twists several.
		stiffStd, twistStd, maxTwists = 0.5, 1.5, 4
		twistWeight, mirrorWeight     = 0.04, 0.01
	)
	mol, ellipsoid := mf.model.molecule, mf.enclose(fitted)
	rank, first, bounds := mol.CountCoordinates(), mol.FirstTorsion(), mol.Bounds()
	mean, factor := ellipsoid[:rank], ellipsoid.Factor(rank)
	isDiagonal := len(factor) == rank
	wide := []component{{gaussianWeight, mean, factor, mf.model.Config.Tempering.ReferenceScale}}
	widths := ellipsoid.Cover(rank)
	for _, width := range widths {
		wide = append(wide, component{wallWeight / float64(len(widths)), mean, factor, width})
	}
	var twists []component
	mirrored, stiff := component{mirrorWeight, slices.Clone(mean), slices.Clone(factor), 1}, 0
	for j := first; j < rank; j++ {
		period := bounds.Interval(j)
		period.Periodic = true
		mirrored.mean[j] = float64(float32(period.Wrap(-mean[j])))
		diagonal, row := j, factor[j:j+1]
		if !isDiagonal {
			diagonal, row = j*rank+j, factor[j*rank:][:rank]
			floats.Scale(-1, mirrored.factor[j*rank:][:first])
		}
		if floats.Norm(row, 2) >= stiffStd {
			continue
		}
		if stiff < maxTwists {
			twists = append(twists, component{0, mean, slices.Clone(factor), 1})
		}
		twists[stiff%maxTwists].factor[diagonal] = twistStd
		stiff++
	}
	for k := range twists {
		twists[k].weight = twistWeight / float64(len(twists))
	}
	if first < rank {
		wide = append(wide, mirrored)
	}
	return append(wide, twists...)
}

// addWall adds the wall of a molecule to the network of the chains.
func (mf moleculeFitter) addWall(spec *engine.Spec) {
	if mol := mf.model.molecule; mol != nil {
		spec.Network = models.WithDensity(spec.Network, mol.Wall())
	}
}

// describeTerms returns the configuration of the prior and the search in internal coordinates, without their strengths.
func (mf moleculeFitter) describeTerms() regularise.Config {
	m := mf.model
	fitted := dropComponents(m.reference, m.reference.Defensive)
	return regularise.Config{Molecule: m.molecule, Bounds: m.molecule.Bounds(), Mixture: fitted, Reference: m.reference,
		Wall: mf.enclose(fitted), Rows: mf.readCoordinates, Outliers: func() [][]float64 { return nil }}
}

// ScoreByMixtureOfMolecule returns the log densities [n] of frames [n·dim] under the mixture of a molecule's internal coordinates, which is
// its baseline, and the number of fitted components.
func ScoreByMixtureOfMolecule(m *Model, frames []float64) (logDensities []float64, components int) {
	q := SmallBaseline(m)
	for u := range slices.Chunk(m.molecule.Measure(frames), q.Dim()) {
		logDensities = append(logDensities, q.LogProb(u)-m.molecule.LogVolume(u))
	}
	return logDensities, len(q.Weights) - q.Defensive
}
