// Package query answers everything that one asks of a trained model or an imported energy. The command line, the session that serves
// Python and the root Go package fill its requests and show its results; they compute nothing themselves.
//
//	m := query.OfRun(run, options)
//	scores, err := m.Score(ctx, m.Points(x), query.ScoreRequest{LogProb: true})
//	samples, err := m.Sample(ctx, query.SampleRequest{Length: sampling.Length{Samples: 1000}})
//
// Each question is a method of [Model] in a file of its own. Requests are plain structs, with a pointer where "not given" differs from
// zero. Rows and likelihoods are in the units of the data. A question that a model cannot answer gets an [*Error] with a [Code].
package query

import (
	"io"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/internal/sampling/flowdensity"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Model is a run or an imported energy on a device. It does not own the device, which must stay open. One goroutine may use it at a time.
type Model struct {
	// Notes gets lines about slow or surprising work, such as fitting a classifier.
	Notes io.Writer

	name   string // in messages
	device *backend.Backend

	run           *runs.Run // nil for an imported energy
	opened        runs.OpenOptions
	evaluation    *evaluate.Evaluation // of the run's weights; nil if evaluationErr says why there is none
	evaluationErr error
	blend         *evaluate.Blend         // of the run's weights, whether it is the model or not; nil if it is not known
	solver        *contexts.Solver        // of a conditional model; nil before the first question
	flow          *flowdensity.Solver     // of a flow without contexts; likewise
	outliers      *evaluate.OutlierScorer // of a table; likewise

	imported  *ask.Model           // nil for a run
	file      *sampling.FileEnergy // nil unless the imported energy is from a file
	evaluator *engine.Evaluator    // of the file; nil if each question compiles its own
}

// OfRun returns the model of a run that was opened with these options. It reads the stored evaluation now, since a later one may be about
// the weights of a training that has continued.
func OfRun(run *runs.Run, opened runs.OpenOptions) *Model {
	m := &Model{Notes: io.Discard, name: run.Dir, device: run.Backend, run: run, opened: opened}
	m.readEvaluation()
	return m
}

// OfEnergy returns the model of an energy that was not trained on rows. name is what messages call it.
func OfEnergy(device *backend.Backend, name string, energy models.Energy) *Model {
	return &Model{Notes: io.Discard, name: name, device: device, imported: ask.Imported(name, energy, false)}
}

// OfFile is [OfEnergy] for an energy from a file. evaluator keeps its compiled programs between questions, and may be nil.
func OfFile(device *backend.Backend, name string, file *sampling.FileEnergy, evaluator *engine.Evaluator) *Model {
	return &Model{Notes: io.Discard, name: name, device: device, imported: ask.Imported(name, file.Energy, file.Spins), file: file, evaluator: evaluator}
}

// Name returns what messages call the model: for a run, its folder.
func (m *Model) Name() string { return m.name }

// Run returns the run of a trained model; nil for an imported energy.
func (m *Model) Run() *runs.Run { return m.run }

// Dim returns the length of a row, with an indicator for each value of a category or a site.
func (m *Model) Dim() int {
	if m.run == nil {
		return m.imported.Data.Dim
	}
	return m.run.Parts.Data.Dim
}

// Density returns the model as a factor of products, with log Z if a reliable one is known for its weights. The result needs no device. The
// error has the code [NoDensity] or [IsConditional].
func (m *Model) Density() (*ask.Model, error) {
	if m.run == nil {
		return m.imported, nil
	}
	if err := m.notConditional(); err != nil {
		return nil, err
	}
	density, err := m.run.Parts.Ask(m.name, m.run.Trainer)
	if err != nil {
		return nil, invalid(NoDensity, "", "%v", err)
	}
	density.Programs = m.run.GapPrograms()
	if logZ, doubt := m.stateLogZ(); doubt == nil {
		density.LogZ = &logZ
	}
	return density, nil
}

// With returns the run with other settings for sampling and evaluating it, each key=value; see [model.Model.With].
// model.blend needs [Model.WithBlend].
func (m *Model) With(sets []string) (*Model, error) {
	run, changed := *m.run, *m
	var err error
	if run.Parts, err = run.Parts.With(sets); err != nil {
		return nil, invalid(InvalidOption, "", "%v", err)
	}
	changed.run, changed.solver, changed.flow, changed.outliers = &run, nil, nil, nil
	return &changed, nil
}
