package query

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// This file reads and checks the contexts x of a conditional model E(y | x).

// Context describes the contexts of a conditional model, perhaps without any rows; nil for other models.
func (m *Model) Context() *datasets.Dataset {
	if m.run == nil {
		return nil
	}
	return m.run.Parts.Data.Context
}

// hasClassContexts reports whether the model is an energy E(x | class).
func (m *Model) hasClassContexts() bool {
	return m.run != nil && m.run.Parts.Contexts().AreClasses()
}

// asClasses returns contexts that are single labels in the one-hot form of a model of classes, and other contexts as they are.
func (m *Model) asClasses(d *datasets.Dataset) (*datasets.Dataset, error) {
	classes := m.Context().Dim
	if !m.hasClassContexts() || d.Dim != 1 {
		return d, nil
	}
	out := &datasets.Dataset{Name: d.Name, Dim: classes, Shape: []int{classes}, Rows: make([]float64, d.N()*classes)}
	for i := range d.N() {
		label := d.Row(i)[0]
		if !(label >= 0 && label < float64(classes)) || label != math.Floor(label) {
			return nil, invalid(WrongContext, "", "contexts: row %d has %g, want a label from 0 to %d", i+1, label, classes-1)
		}
		out.Rows[i*classes+int(label)] = 1
	}
	return out, nil
}

// describeContext says what a context of the model is, for messages.
func (m *Model) describeContext() string {
	const maxNames = 12
	c := m.Context()
	if m.hasClassContexts() {
		return fmt.Sprintf("a label from 0 to %d", c.Dim-1)
	}
	if names := datasets.FileColumns(c.Columns, c.Categories); model.HasNames(c) && len(names) <= maxNames {
		if c.Categories != nil {
			return fmt.Sprintf("the columns %s (as numbers %d, with an indicator for each value of a category)", strings.Join(names, ", "), c.Dim)
		}
		return "the columns " + strings.Join(names, ", ")
	}
	if len(c.Shape) > 1 {
		return "an array of shape " + strings.ReplaceAll(fmt.Sprint(c.Shape), " ", ", ")
	}
	if c.Dim == 1 {
		return "1 number"
	}
	return fmt.Sprintf("%d numbers", c.Dim)
}

// CheckContexts refuses a question with contexts to a model that takes none, and one without them to a conditional model.
func (m *Model) CheckContexts(given bool) error {
	switch conditional := m.Context() != nil; {
	case conditional && !given:
		return invalid(NeedsContext, "", "%s is a conditional model, whose context is %s: use %s", m.name, m.describeContext(), Option("contexts"))
	case given && !conditional:
		return invalid(NoContext, "", "%s was trained without a context: leave out %s, or train it with data.context", m.name, Option("contexts"))
	}
	return nil
}

// notConditional refuses a question that needs one distribution of whole rows; nil unless the model is conditional.
func (m *Model) notConditional() error {
	if m.Context() == nil {
		return nil
	}
	return invalid(IsConditional, "", "%s is a conditional model, and this needs one distribution of whole rows: ask for samples, energies or predictions with %s", m.name, Option("contexts"))
}

// Contexts returns contexts x [n·width] as the questions take them. They have an indicator for each value of a category.
func (m *Model) Contexts(x []float64, width int) (*datasets.Dataset, error) {
	d := &datasets.Dataset{Name: "contexts", Dim: width, Shape: []int{width}, Rows: x}
	if err := m.CheckContexts(true); err != nil {
		return nil, err
	}
	return m.checkedContexts(d)
}

// checkedContexts returns contexts in the form of the training's, or says how they differ.
func (m *Model) checkedContexts(d *datasets.Dataset) (*datasets.Dataset, error) {
	d, err := m.asClasses(d)
	if err != nil {
		return nil, err
	}
	return d, m.checkWidth(d)
}

// checkWidth refuses contexts of another size than those of the training, and images of another shape. They may be flattened.
func (m *Model) checkWidth(d *datasets.Dataset) error {
	own := m.Context()
	withoutOnes := func(shape []int) []int {
		return slices.DeleteFunc(slices.Clone(shape), func(n int) bool { return n == 1 })
	}
	got, want := withoutOnes(d.Shape), withoutOnes(own.Shape)
	if d.Dim != own.Dim || len(got) > 1 && len(want) > 1 && !slices.Equal(got, want) {
		return invalid(WrongContext, "", "contexts: each has the shape %s, but a context of %s is %s", strings.ReplaceAll(fmt.Sprint(d.Shape), " ", ", "), m.name, m.describeContext())
	}
	return nil
}

// withoutContext returns the run's data section for a file of which only y or only x is read.
func (m *Model) withoutContext() datasets.Config {
	data := m.run.Parts.Config.Data
	data.Context, data.Categories, data.LeaveOut = nil, nil, nil
	return data
}

// hasTable reports whether the run's data are columns of a table, as opposed to arrays.
func (m *Model) hasTable() bool { return m.Context().Columns != nil }

// PointSettings returns how the run would read the rows of a file in the format of its data, and the array to take from an npz file with several.
func (m *Model) PointSettings(path string) (data datasets.Config, array string) {
	const usualArray = "x"
	own := m.run.Parts.Config.Data
	if m.Context() == nil {
		return own, usualArray
	}
	data = m.withoutContext()
	if m.hasTable() {
		data.Columns = m.run.Parts.Data.Columns
		return data, usualArray
	}
	names, _ := datasets.ArrayNames(path) // of an npz file; reading reports its faults
	if others := slices.DeleteFunc(names, func(name string) bool { return name == own.Context[0] }); len(others) == 1 {
		data.Array = others[0]
	}
	if data.Array == "" && own.Context[0] == usualArray {
		return data, "y"
	}
	return data, cmp.Or(data.Array, usualArray)
}

// ContextSettings is [Model.PointSettings] for the contexts of a conditional model.
func (m *Model) ContextSettings() (data datasets.Config, array string) {
	names, data := m.run.Parts.Config.Data.Context, m.withoutContext()
	data.Dequantise, data.DequantiseColumns = "", nil
	if m.hasTable() {
		data.Columns = datasets.FileColumns(m.Context().Columns, m.Context().Categories)
		return data, "context"
	}
	data.Array = names[0]
	return data, data.Array
}

// ReadContexts reads every row of a file as a context, in the file's order and units. Of a table with names it takes the context's columns.
func (m *Model) ReadContexts(f RowsFile) (*datasets.Dataset, error) {
	if err := m.CheckContexts(true); err != nil {
		return nil, err
	}
	own, seed := m.Context(), m.run.Parts.Config.Seed
	d, err := datasets.AboutOf(own, nil).ToScore(f.Data, seed, f.Dir, datasets.View{Flat: true, Content: f.Content})
	switch {
	case err != nil:
		return nil, failed(WrongContext, "", "contexts: %s; a context of %s is %s", strings.TrimPrefix(err.Error(), "data: "), m.name, m.describeContext())
	case model.HasNames(d) && model.HasNames(own) && !slices.EqualFunc(d.Columns, own.Columns, strings.EqualFold):
		lacking := slices.DeleteFunc(slices.Clone(datasets.FileColumns(own.Columns, own.Categories)), func(name string) bool {
			return slices.ContainsFunc(d.Columns, func(has string) bool { return strings.EqualFold(has, name) })
		})
		return nil, invalid(WrongContext, "", "contexts: no column %s, and a context of %s is %s", strings.Join(lacking, ", "), m.name, m.describeContext())
	}
	return m.checkedContexts(d)
}

// ReadContextsBeside is [Model.ReadContexts] for a file of rows y, in which only names can tell that it has their contexts too. Every
// error has the code [NeedsContext].
func (m *Model) ReadContextsBeside(f RowsFile) (*datasets.Dataset, error) {
	d, err := m.ReadContexts(f)
	if err != nil || !(f.Data.Array != "" || f.Data.Columns != nil || model.HasNames(d) && model.HasNames(m.Context())) {
		return nil, m.CheckContexts(false)
	}
	return d, nil
}

// usableContexts has the contexts of a question that the network can take.
type usableContexts struct {
	scaled []float64      // [len(rows)·width]
	rows   []int          // their indices among all
	unfit  map[int]string // why the others cannot be used
	remote map[int]string // why the answers for some of the usable ones are unfounded
}

// scaleContexts converts contexts for the network. It is an error if none can be used.
func (m *Model) scaleContexts(d *datasets.Dataset) (u usableContexts, err error) {
	own := m.Context()
	u.unfit, u.remote = map[int]string{}, map[int]string{}
	row := make([]float64, d.Dim)
	for i := range d.N() {
		d.ReadRow(row, i)
		why := d.Unfit[i]
		if j := slices.IndexFunc(row, func(v float64) bool { return !(math.Abs(v) <= math.MaxFloat32) }); j >= 0 && why == "" {
			why = fmt.Sprintf("number %d is %g, want a finite one", j+1, row[j])
		}
		if why != "" {
			u.unfit[i] = "its context cannot be used: " + why
			continue
		}
		if why := cmp.Or(d.UnseenValues()[i], m.run.Parts.Contexts().OutsideTraining(row)); why != "" {
			u.remote[i] = "its answer is an extrapolation: " + why
		}
		u.scaled, u.rows = append(u.scaled, row...), append(u.rows, i)
	}
	if u.rows == nil {
		return u, failed(WrongContext, "", "contexts: no row has a complete one; row 1: %s", cmp.Or(u.unfit[0], "there is none"))
	}
	u.scaled = own.Affine.Scaled(u.scaled)
	return u, nil
}

// contextSolver returns the solver of the run's weights, which keeps its programs until [Model.Close].
func (m *Model) contextSolver() (*contexts.Solver, error) {
	if m.solver != nil {
		return m.solver, nil
	}
	w, err := model.SnapshotOf(m.run.Trainer)
	if err != nil {
		return nil, err
	}
	if m.solver, err = m.run.Parts.Contexts().NewSolver(m.device, w); err != nil {
		return nil, invalid(NoDensity, "", "%s: %v", m.name, err)
	}
	ev := m.evaluation
	m.solver.NeedsLadders = ev != nil && ev.Contexts != nil && ev.Contexts.NeedsLadders
	return m.solver, nil
}

// FittedLogZ returns what normalises the energy of a conditional model; nil if nothing does.
func (m *Model) FittedLogZ() *evaluate.FittedLogZ {
	if m.evaluation == nil {
		return nil
	}
	return m.evaluation.FittedLogZ
}

// fittedLogZs returns what is added to the energies at scaled contexts x [n·width], [n]; 0 for a model that is not normalised.
func (m *Model) fittedLogZs(x []float64) ([]float64, error) {
	width := m.Context().Dim
	values := make([]float64, len(x)/width)
	if m.FittedLogZ() == nil {
		return values, nil
	}
	fit, err := m.FittedLogZ().Function(width)
	if err != nil {
		return nil, fmt.Errorf("%s: fitted_log_z of its evaluation: %w; %s writes it again", m.name, err, SaveEvaluation.Flag())
	}
	for i := range values {
		values[i] = fit.At(x[i*width:][:width])
	}
	return values, nil
}

// Close frees the programs that questions have compiled. The device and the run stay open.
func (m *Model) Close() {
	if m.solver != nil {
		m.solver.Close()
	}
	if m.flow != nil {
		m.flow.Close()
	}
	m.solver, m.flow = nil, nil
}

// energiesGiven evaluates the points that are not unfit, with the scaled contexts x of these, or with one for all.
func (m *Model) energiesGiven(ctx context.Context, solver *contexts.Solver, points *datasets.Dataset, x []float64, gradients bool) (*Scores, error) {
	if m.isField() {
		return m.flowEnergiesGiven(ctx, solver, points, x)
	}
	logZ, err := m.fittedLogZs(x)
	if err != nil {
		return nil, err
	}
	scores, err := evaluate.ScoreRows(points, func(y []float64) (*sampling.PointEnergies, error) {
		const rowsAtOnce = 1 << 14 // each may have many nodes
		var energy, score []float64
		for some := range slices.Chunk(y, rowsAtOnce*points.Dim) {
			own := x
			if len(logZ) > 1 {
				own = x[len(energy)*solver.Width:][:len(some)/points.Dim*solver.Width]
			}
			e, gradient, err := solver.Energies(ctx, m.run.Parts.Contexts().NodesOfPoints(some), own, gradients)
			if err != nil {
				return nil, err
			}
			energy, score = append(energy, e...), append(score, gradient...)
		}
		floats.Scale(-1, score)
		for i := range energy {
			energy[i] += logZ[i%len(logZ)]
		}
		return &sampling.PointEnergies{Dim: points.Dim, Energy: energy, Score: score}, nil
	})
	if err != nil {
		return nil, err
	}
	return &Scores{Scores: *scores}, nil
}

// distinctRows returns each context once, and for each row of d its index there. So equal contexts get equal values of log Z.
func distinctRows(d *datasets.Dataset) (distinct *datasets.Dataset, of []int) {
	distinct = &datasets.Dataset{Name: d.Name, Dim: d.Dim, Shape: d.Shape, Unfit: map[int]string{}}
	seen, row := map[string]int{}, make([]float64, d.Dim)
	for i := range d.N() {
		d.ReadRow(row, i)
		key := d.Unfit[i] + string(engine.Bytes(row))
		k, known := seen[key]
		if !known {
			k = len(seen)
			seen[key], distinct.Rows, distinct.Unfit[k] = k, append(distinct.Rows, row...), d.Unfit[i]
		}
		of = append(of, k)
	}
	return distinct, of
}

// NotWithContexts returns the refusal of an option that samples for contexts do not take.
func NotWithContexts(option Option) error {
	return invalid(InvalidOption, option, "does not work with %s: leave it out", Option("contexts"))
}

// TargetNames returns the names of the coordinates of y: those of its columns, or else y1, y2, ….
func (m *Model) TargetNames() []string { return model.NamesOr(m.run.Parts.Data, "y") }

// ContextColumns returns the names of the numbers of a context, with column=value for an indicator; nil if they have none.
func (m *Model) ContextColumns() []string {
	if m.Context() == nil || !model.HasNames(m.Context()) {
		return nil
	}
	return slices.Clone(m.Context().Columns)
}
