package model

import (
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/mat"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// The codes of the notes of a [Conditioning].
const (
	CodeOutliers      = "outliers"
	CodeColumnScales  = "column_scales"
	CodeSubspace      = "subspace"
	CodeThinDirection = "thin_direction"
	CodeCorrelation   = "correlation"
	CodeRounding      = "rounding"
	CodePeriodic      = "periodic"
)

const (
	minInspectedRows = 50
	quantileRows     = 2000 // from which the bulk of a column is estimated

	// The bulk of a column lies between the quantiles bulkTail and 1 − bulkTail. An outlier is outlierWidths of its widths outside of it,
	// and outliers are named if they multiply the standard deviation by minInflation: the base and data.standardise are fitted to that.
	bulkTail      = 0.02
	outlierWidths = 10
	minInflation  = 2

	maxScaleRatio = 100 // of the standard deviations of two columns
)

// Conditioning is what makes the training rows hard for a model that takes them as they are.
type Conditioning struct {
	Notes    []advice.Finding // each with its code, and what to change; a warning unless the experiment has a remedy already
	Subspace *Subspace        // nil if the rows have full rank, or if that does not matter to the model
}

// An inspector finds what the user should know about a model's training rows. It changes neither them nor the model.
type inspector struct{ model *Model }

func (m *Model) inspect() inspector { return inspector{m} }

// Conditioning inspects the training rows for uneven weights, outliers, columns of very different scales, and linear constraints. Of large data it reads
// [subset.MaxBlock] numbers. It finds nothing in images, toy distributions, and the rows of a recipe that transforms them.
func (m *Model) Conditioning() Conditioning {
	c, ins := m.recipe().conditioning(), m.inspect()
	c.Notes = slices.Concat(ins.noteCoordinates(), c.Notes, ins.outsideNotes(), ins.weightNotes(), ins.noteSphere())
	return c
}

// RefuseWrongResult returns an error if the model is certain to be wrong, and its experiment does not accept that. Whatever begins a training
// calls it before the first step. A stored run has begun, and is not asked again.
func RefuseWrongResult(m *Model) error {
	return advice.Refuse(m.Config.Accept, m.inspect().noteCoordinates()...)
}

// noteCoordinates returns the findings [CodeRounding] and [CodePeriodic], if the model has them.
func (ins inspector) noteCoordinates() []advice.Finding {
	if !ins.hasUsersRows() || ins.model.Data.N() == 0 {
		return nil
	}
	notes := ins.noteRounding()
	if ins.model.periodsNotes != nil {
		notes = append(notes, ins.model.periodsNotes()...)
	}
	return notes
}

// hasUsersRows reports whether the training rows are neither toy data nor samples.
func (ins inspector) hasUsersRows() bool {
	return (ins.model.Config.Data.Path != "" || ins.model.ownRows) && !ins.model.sampled
}

// noteRows implements [Model.Conditioning]. density says whether the model is a density, which needs rows of full rank.
func (ins inspector) noteRows(density bool) (c Conditioning) {
	m := ins.model
	d := m.Data
	n := min(d.N(), subset.MaxBlock/max(1, d.Dim))
	if !ins.hasUsersRows() || n < minInspectedRows || m.HasImages() && !HasParticles(m) {
		return c
	}
	rows := subset.Shown(d, n, m.Config.Seed)
	columns := make([]columnSpread, d.Dim)
	for j := range columns {
		columns[j] = spreadOf(rows, d.Dim, j)
	}
	if text := describeOutliers(d, columns, n); text != "" {
		c.Notes = append(c.Notes, advice.Warnf(CodeOutliers, "%s", text).With(": ", advice.Say("remove or clip the outliers, or take the logarithm of the column")))
	}
	if text := describeScales(d, columns); text != "" && !m.whitener().isWhitened() && !m.needsOwnUnits() {
		c.Notes = append(c.Notes, advice.Warnf(CodeColumnScales, "%s", text).With(": use ", advice.Set("data.standardise", true)))
	}
	if !density || d.Dim > domain.MaxSubspaceDim || len(d.Categories) > 0 { // the indicators of a category add up to 1
		return c
	}
	found := findSubspace(d, n, columns)
	if (found.Thin != nil || found.Broken) && !m.whitener().isWhitened() {
		c.Notes = append(c.Notes, ins.describeThinDirection(found).WarnIf(m.Config.Loss.DataNoise == 0))
	}
	if found.Exact == nil && found.Thin == nil {
		c.Notes = append(c.Notes, ins.noteCorrelation(rows)...)
	}
	if found.Exact != nil && m.domain.Constraints() == 0 {
		c.Subspace = &Subspace{d.Dim - found.Exact.Constraints(), found.Exact}
		note := advice.Warnf(CodeSubspace, "the rows span only %d of %d dimensions, so they have no density in all %[2]d: "+
			"the likelihood is not compared with baselines, and samples are compared with the rows within that subspace", c.Subspace.Rank, d.Dim)
		if note = note.WarnIf(m.Config.Loss.DataNoise == 0); note.Level == advice.Warn {
			note = ins.addSubspaceRemedies(note)
		}
		c.Notes = append(c.Notes, note)
	}
	return c
}

// DescribeCoordinates returns the texts of the notes [CodeRounding], [CodePeriodic] and [CodeCorrelation], if the model has them.
func DescribeCoordinates(m *Model) (texts []string) {
	notes := m.inspect().noteCoordinates()
	if m.Data.N() >= minInspectedRows && m.Data.Dim <= domain.MaxSubspaceDim {
		notes = append(notes, m.inspect().noteCorrelation(subset.Evenly(m.Data, quantileRows))...)
	}
	for _, note := range notes {
		texts = append(texts, note.String())
	}
	return texts
}

// noteCorrelation returns a note if rows [n·dim] are strongly correlated, and nothing whitens them for the network.
func (ins inspector) noteCorrelation(rows []float64) []advice.Finding {
	const (
		maxWidthRatio = 10
		minRowsPerDim = 5 // Fewer rows have thin directions by chance.
	)
	m := ins.model
	dim := m.Data.Dim
	n := len(rows) / dim
	if m.Kind() != Plain || !m.Config.Recipe().IsPlain || m.domain != nil || n < minRowsPerDim*dim || m.whitener().isWhitened() {
		return nil
	}
	var correlations mat.SymDense
	stat.CorrelationMatrix(&correlations, mat.NewDense(min(n, quantileRows), dim, rng.Evenly(rows, dim, quantileRows)), nil)
	if math.IsNaN(mat.Sum(&correlations)) { // A column is constant.
		return nil
	}
	ratio := math.Sqrt(mat.Cond(&correlations, 2))
	if ratio <= maxWidthRatio {
		return nil
	}
	text := fmt.Sprintf("the columns are correlated, so that the rows are %.0f times as wide in one direction as in another, and this training does not whiten them: "+
		"if the network learns slowly, whiten the rows first", ratio)
	return []advice.Finding{{Code: CodeCorrelation, Level: advice.Note, Problem: text}}
}

// describeThinDirection names the columns that nearly determine each other, and says what the model makes of that.
func (ins inspector) describeThinDirection(found domain.Found) advice.Finding {
	m := ins.model
	names := firstOf(rng.Rows(m.coordinateNames(), 1, found.Columns), ", ")
	if found.Broken {
		return advice.Warnf(CodeThinDirection, "all but a few rows keep a linear relation between %s, and a network learns so thin a direction poorly", names).
			With(": ", advice.Say("correct or remove the rows that break it, or leave out one of these columns"))
	}
	text := "a combination of " + names + " varies a thousand times less than these columns, but more than their rounding explains"
	if m.domain.Constraints() >= found.Thin.Constraints() {
		return advice.Warnf(CodeThinDirection, "%s, and the model's subspace removes that variation", text).With(": use ", advice.Set("model.subspace", false).Say("{} to keep it"))
	}
	remedies := []advice.Remedy{advice.Say("replace one of the columns by that combination, such as their difference")}
	if found.Exact == nil && m.Kind() == Plain && m.Config.Model.Takes("subspace") {
		remedies = append(remedies, advice.Set("model.subspace", true).Say("set {} if the variation is only noise"))
	}
	return advice.Warnf(CodeThinDirection, "%s; a network learns so thin a direction poorly", text).With(": ", remedies...)
}

// needsOwnUnits reports whether scaling the rows would change what the energy means: it has periods, or it is the user's formula.
func (m *Model) needsOwnUnits() bool {
	if len(m.Config.Model.Periodic) > 0 {
		return true
	}
	energy, isEnergy := flat.Unwrap(m.Network).(models.Energy)
	isUsers := m.Own || m.Config.Model.FromFile()
	if !isEnergy || !isUsers || m.Kind() != Plain || m.HasImages() && !HasParticles(m) { // Convolutions count as structured too.
		return false
	}
	isFormula, err := flat.IsStructured(energy, m.measureSpread())
	return err == nil && isFormula
}

// HasParticles reports whether a row is a list of points, [particles, 2] or [particles, 3]. Other code takes any matrix for an image.
func HasParticles(m *Model) bool {
	const maxSpaceDim = 3
	return len(m.Data.Shape) == 2 && m.Data.Shape[1] <= maxSpaceDim
}

// columnSpread describes a column in the scaling of the model.
type columnSpread struct {
	lo, hi       float64 // limits beyond which a value is an outlier
	outliers     int
	extreme      float64 // the outlier that is farthest from the bulk
	std, bulkStd float64 // with and without the outliers
}

func (c columnSpread) isOutlier(v float64) bool { return v < c.lo || v > c.hi }

// inflation is the factor by which outliers increase the standard deviation.
func (c columnSpread) inflation() float64 {
	if c.outliers == 0 {
		return 1
	}
	return c.std / c.bulkStd
}

// spreadOf describes column j of rows [n·dim].
func spreadOf(rows []float64, dim, j int) columnSpread {
	values := make([]float64, len(rows)/dim)
	for i := range values {
		values[i] = rows[i*dim+j]
	}
	sorted := make([]float64, min(len(values), quantileRows))
	for i := range sorted {
		sorted[i] = values[i*len(values)/len(sorted)]
	}
	slices.Sort(sorted)
	tail := int(bulkTail * float64(len(sorted)))
	lo, hi := sorted[tail], sorted[len(sorted)-1-tail]
	c := columnSpread{lo: math.Inf(-1), hi: math.Inf(1), extreme: lo}
	if floats.Min(values) == floats.Max(values) { // a computed deviation would be the rounding error of the mean
		return c
	}
	if width := hi - lo; width > 0 { // the rare values of a sparse column are no outliers
		c.lo, c.hi = lo-outlierWidths*width, hi+outlierWidths*width
	}
	for _, v := range values {
		if c.isOutlier(v) {
			c.outliers++
			if math.Abs(v-lo) > math.Abs(c.extreme-lo) {
				c.extreme = v
			}
		}
	}
	c.std = stat.StdDev(values, nil)
	c.bulkStd = stat.StdDev(slices.DeleteFunc(values, c.isOutlier), nil)
	return c
}

// columnName names column j as the notes of a dataset do.
func columnName(d *datasets.Dataset, j int) string {
	if len(d.Columns) == d.Dim {
		return "column " + d.Columns[j]
	}
	return fmt.Sprintf("number %d of the rows", j+1)
}

// describeOutliers names the column that outliers inflate most, among n rows; "" if they inflate none.
func describeOutliers(d *datasets.Dataset, columns []columnSpread, n int) string {
	worst, inflated := 0, 0
	for j, c := range columns {
		if c.inflation() >= minInflation {
			inflated++
		}
		if c.inflation() > columns[worst].inflation() {
			worst = j
		}
	}
	if inflated == 0 {
		return ""
	}
	c := columns[worst]
	extreme := c.extreme
	if d.Scale != nil {
		extreme = extreme/d.Scale[worst] + d.Shift[worst]
	}
	text := fmt.Sprintf("%s has outliers in %d of %d training rows, as far out as %.5g, which multiply its standard deviation by %.0f",
		columnName(d, worst), c.outliers, n, extreme, c.inflation())
	if inflated > 1 {
		text += fmt.Sprintf(" (%d columns have such outliers)", inflated)
	}
	return text + "; scaling by that deviation squeezes all other values together"
}

// describeScales names the widest and the narrowest column if they differ too much; else "". Constant columns are left to [findSubspace],
// and those that outliers inflate to [describeOutliers].
func describeScales(d *datasets.Dataset, columns []columnSpread) string {
	widest, narrowest := -1, -1
	for j, c := range columns {
		if c.std == 0 || c.inflation() >= minInflation {
			continue
		}
		if widest < 0 || c.std > columns[widest].std {
			widest = j
		}
		if narrowest < 0 || c.std < columns[narrowest].std {
			narrowest = j
		}
	}
	if widest < 0 || columns[widest].std <= maxScaleRatio*columns[narrowest].std {
		return ""
	}
	return fmt.Sprintf("the columns have very different scales, with standard deviations from %.2g (%s) to %.2g (%s), and a network learns the narrow ones poorly",
		columns[narrowest].std, columnName(d, narrowest), columns[widest].std, columnName(d, widest))
}

// Subspace is an affine subspace in which all rows lie.
type Subspace struct {
	Rank   int
	domain *domain.Domain
}

// findSubspace inspects n evenly spaced rows, without those that have outliers. It does not resample them by their weights, since the
// copies of a few rows always span a subspace.
func findSubspace(d *datasets.Dataset, n int, columns []columnSpread) domain.Found {
	var bulk []float64
	for row := range slices.Chunk(subset.Evenly(d, n), d.Dim) {
		if !hasOutlier(row, columns) {
			bulk = append(bulk, row...)
		}
	}
	return domain.FindSubspace(bulk, d.Dim, d.Affine)
}

func hasOutlier(row []float64, columns []columnSpread) bool {
	for j, v := range row {
		if columns[j].isOutlier(v) {
			return true
		}
	}
	return false
}

// Project returns the orthogonal projections of states [n·dim] onto the subspace.
func (s *Subspace) Project(states []float32) []float32 {
	out := slices.Clone(states)
	s.domain.Fold(out)
	return out
}
