package model

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
)

// CodeSphere is the code of the note about rows of one length.
const CodeSphere = "sphere"

// noteSphere returns a note if all rows of a density have the same length, as normalised embeddings do.
func (ins inspector) noteSphere() []advice.Finding {
	const (
		// maxThickness limits the standard deviation of the lengths, as a share of that of the rows. Float16 rounds less.
		maxThickness = 1e-3
		// maxRadius limits their mean in the same unit. Far from the origin, any flat set of rows has nearly one length.
		maxRadius = 30
	)
	m := ins.model
	d := m.Data
	n := min(d.N(), quantileRows, subset.MaxBlock/max(1, d.Dim))
	isDensity := m.Kind() == Plain && !m.NoLaw || m.Kind() == Table || m.Kind() == Conditional
	if !isDensity || !ins.hasUsersRows() || n < minInspectedRows || d.Dim < 2 || len(d.Categories) > 0 {
		return nil
	}
	var lengths []float64
	centre := make([]float64, d.Dim)
	for row := range slices.Chunk(d.Raw(subset.Evenly(d, n)), d.Dim) {
		lengths = append(lengths, floats.Norm(row, 2))
		floats.AddScaled(centre, 1/float64(n), row)
	}
	radius, thickness := stat.MeanStdDev(lengths, nil)
	spread := math.Sqrt(floats.Dot(lengths, lengths)/float64(n) - floats.Dot(centre, centre))
	if !(thickness < maxThickness*spread && radius < maxRadius*spread) {
		return nil
	}
	note := advice.Warnf(CodeSphere, "all rows have the length %.3g, so they lie on a sphere and have no density in %d dimensions: "+
		"the likelihood mostly measures how thin the model is around it, and samples have other lengths", radius, d.Dim)
	if m.Config.Loss.DataNoise != 0 {
		return []advice.Finding{note.WarnIf(false)}
	}
	remedies := []advice.Remedy{advice.Say("train on the rows before they were normalised")}
	if m.Kind() == Plain && m.Config.Loss.Chains() {
		remedies = append(remedies, advice.Set("loss.data_noise", nil).Say("set {}"))
	}
	return []advice.Finding{note.With("; ", remedies...)}
}
