package runs

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs/gonetwork"
	"github.com/kelvin-ebm/kelvin/internal/runs/inputs"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Run is a run read back from its folder, with its model on a device.
type Run struct {
	Dir     string
	Parts   *model.Model
	Backend *backend.Backend
	Trainer engine.Learner
	Skipped []error  // errors of damaged cuts that are newer than the one in use
	Notes   []string // notes about the run's data and about OpenOptions.Params, one line each

	points *engine.Programs // compiled programs for energies at points, if the run stays open; nil: each call compiles its own
	gaps   *engine.Programs // the same for the network in questions about gaps
	kept   bool
	params string // OpenOptions.Params
}

// weights says which weights the run has on its device.
func (r *Run) weights() StoredWeights { return StoredWeights{Step: r.Trainer.Step(), File: r.params} }

// Keep returns a copy of the run whose [Run.Close] does nothing, for functions that would close it. Successive calls then share compiled
// programs. free closes the run.
func (r *Run) Keep() (kept *Run, free func() error) {
	same := *r
	same.points, same.gaps, same.kept = &engine.Programs{}, &engine.Programs{}, true
	return &same, func() error {
		same.points.Close()
		same.gaps.Close()
		return r.Close()
	}
}

// GapPrograms returns those of the network in questions about gaps; nil unless the run stays open, and has its own energy.
func (r *Run) GapPrograms() *engine.Programs {
	if model.SwitchesBlend(r.Parts) {
		return nil
	}
	return r.gaps
}

// OpenOptions are the options of OpenRun.
type OpenOptions struct {
	Kind    string // replaces the experiment's backend; "" keeps it
	Backend backend.Options
	Params  string         // safetensors file whose weights replace the run's; "" keeps them
	Loss    losses.Loss    // Options.Loss of the training, if it was set
	Network models.Network // Options.Network of the training, needed only if it was not exported; another one is an error

	Kernel     samplers.Kernel // Options.Kernel of the training, if it was set
	Data, Test *datasets.Dataset

	// WithoutRows skips reading the data, which samples and energies of a model do not need. For runs of earlier versions, the data are
	// read anyway.
	WithoutRows bool
}

func (o OpenOptions) own() model.Own {
	return model.Own{Network: o.Network, Loss: o.Loss, Kernel: o.Kernel, Data: o.Data, Test: o.Test}
}

// OpenRun loads the last complete cut of a run onto a device. The run's folder has everything that the model needs, so missing or changed
// data do not change the model. A note mentions them.
func OpenRun(ctx context.Context, dir string, opts OpenOptions) (*Run, error) {
	cfg, err := LoadExperiment(dir)
	if err != nil {
		return nil, err
	}
	if opts.Kind != "" {
		cfg.Backend.Kind = opts.Kind
	}
	if opts.Network != nil {
		if opts.Network, err = gonetwork.Reopen(ctx, dir, cfg, opts.Network); err != nil {
			return nil, err
		}
	}
	f := folder{dir: dir}
	cut, skipped, err := f.cuts().LatestGood()
	if err != nil {
		return nil, fmt.Errorf("run %s: %w", dir, err)
	}
	facts, err := model.ReadFacts(cut)
	if err != nil {
		return nil, fmt.Errorf("run %s: %w", dir, err)
	}
	var notes []string
	parts, err := apart(ctx, func() (p *model.Model, err error) {
		p, notes, err = f.parts(cfg, opts.own(), facts, !opts.WithoutRows)
		return p, err
	})
	if err != nil {
		return nil, err
	}
	if err := gonetwork.CheckBuiltIn(ctx, dir, parts); err != nil {
		return nil, err
	}
	if cut, err = cuts.GroupCut(cut, 0); err != nil {
		return nil, fmt.Errorf("run %s: %w", dir, err)
	}
	var kept *int
	params := opts.Params
	if params == "" {
		if opts.Params, err = FindKeptWeights(dir, cfg); err != nil {
			return nil, err
		}
		if opts.Params != "" {
			records, _ := runlog.ReadMetrics(dir) // a folder may have only cuts
			kept = keptStepOf(cfg, records)
		}
	}
	if opts.Params != "" {
		var taken []string
		if parts, taken, err = parts.WithParams(cut, opts.Params, opts.own()); err != nil {
			return nil, err
		}
		notes = append(notes, taken...)
		if params != "" {
			notes = append(notes, model.WarnIfStale(params)...)
		}
	}
	parts = parts.WithKeptStep(kept)
	b, t, err := parts.Open(ctx, opts.Backend)
	if err != nil {
		return nil, err
	}
	r := &Run{Dir: dir, Parts: parts, Backend: b, Trainer: t, Skipped: skipped, Notes: notes, params: params}
	if err := t.Restore(cut); err != nil {
		return nil, errors.Join(err, r.Close())
	}
	if err := r.useBlend(ctx); err != nil {
		return nil, errors.Join(err, r.Close())
	}
	if err := r.useDuration(ctx); err != nil {
		return nil, errors.Join(err, r.Close())
	}
	return r, nil
}

// useDuration gives a run of equilibrium matching its duration: that of its evaluation, if that is about its weights.
func (r *Run) useDuration(ctx context.Context) error {
	m := r.Parts
	if !experiment.ChoosesDuration(m.Config) {
		return nil
	}
	if ev, err := ReadStoredEvaluation(r.Dir, r.weights()); err == nil { // Questions that need the evaluation report its faults.
		m = model.WithDuration(m, ev.Duration)
	}
	m, err := evaluate.UseDuration(ctx, r.Backend, m, r.Trainer)
	if err != nil {
		return fmt.Errorf("run %s: %w", r.Dir, err)
	}
	if r.Parts = m; model.ChosenDuration(m) == 0 {
		r.Notes = append(r.Notes, fmt.Sprintf("sampler.duration cannot be chosen for these weights without the rows, so it is %g: put the data back, or set it",
			*model.SamplerOf(m).Duration))
	}
	return nil
}

// useBlend makes the run the blend that model.blend asks for. β is that of its evaluation if that is about its weights.
func (r *Run) useBlend(ctx context.Context) error {
	if !r.Parts.Config.Model.Blend {
		return nil
	}
	var known *evaluate.Blend
	if ev, err := ReadStoredEvaluation(r.Dir, r.weights()); err == nil { // Questions that need the evaluation report its faults.
		known = ev.Blend
	}
	m := r.Parts
	if known == nil && model.HasStudentBase(m) { // Its blend is a default, which must not refuse a run that has lost its rows.
		if _, err := model.WithRows(m); err != nil {
			known = &evaluate.Blend{Beta: 1}
			if ev, err := ReadStoredEvaluation(r.Dir, StoredWeights{Step: r.Trainer.Step()}); err == nil && ev.Blend != nil {
				known = ev.Blend
			}
			r.Notes = append(r.Notes, fmt.Sprintf("β of the blend cannot be chosen for these weights without the held-out rows, so it is %g; "+
				"put the data back, or use model.blend: false for the network alone", known.Beta))
		}
	}
	blend, learner, _, err := evaluate.UseBlend(ctx, r.Backend, m, r.Trainer, known)
	if err != nil {
		return fmt.Errorf("run %s: %w", r.Dir, err)
	}
	r.Parts = blend
	r.Trainer = learner
	return nil
}

// Close frees the device.
func (r *Run) Close() error {
	if r.kept {
		return nil
	}
	r.Trainer.Close()
	return r.Backend.Close()
}

// Evaluate evaluates the run's model again.
func (r *Run) Evaluate(ctx context.Context) (*evaluate.Evaluation, error) {
	if past := ownRungs(r.Trainer); past != nil {
		return r.evaluate(ctx, r.Parts.WithPastModels(past))
	}
	return r.evaluate(ctx, r.Parts)
}

func (r *Run) evaluate(ctx context.Context, parts *model.Model) (*evaluate.Evaluation, error) {
	ev, err := evaluate.New(parts).Evaluate(ctx, r.Backend, r.Trainer)
	if ev == nil {
		return nil, err
	}
	if records, err := runlog.ReadMetrics(r.Dir); err == nil { // a folder may have only cuts
		evaluate.AddRate(ev, records)
		if info, err := runlog.ReadRunInfo(r.Dir); err == nil && !info.Finished.IsZero() { // without run.json, the weights are those of the last cut
			ev.Kept = keptStepOf(r.Parts.Config, records)
		}
		if r.params == "" {
			folder{dir: r.Dir}.addLateGain(ctx, r.Parts, r.Backend, r.Trainer, ev)
		}
		evaluate.New(r.Parts).AddTroubles(ev, evaluate.NewWatch(r.Parts.Config, records).Lasting())
	}
	return ev, err
}

// WriteEvaluation writes an evaluation into the run's folder, as a training does at its end.
func (r *Run) WriteEvaluation(ev *evaluate.Evaluation) error {
	return StoreEvaluation(r.Dir, ev, r.weights())
}

// Samples draws states of the run's model. They are scaled like the training rows, while [Run.EnergiesAt] takes the units of the data:
// [model.Model.InUnits] converts them. With sampler.repulsion they push each other apart.
func (r *Run) Samples(ctx context.Context, o model.DrawOptions) (*model.Samples, error) {
	if r.Parts.Config.Sampler.Repels() {
		return r.Parts.Sampler().SampleRepulsive(ctx, r.Backend, r.Trainer, o)
	}
	if past := ownRungs(r.Trainer); past != nil && !model.SearchesModes(r.Parts) {
		return r.samplesAlong(ctx, past, o)
	}
	return r.Parts.Sampler().SampleLearner(ctx, r.Backend, r.Trainer, o)
}

// Temper adapts a ladder to the run's model, starting with the ladder of the training, and measures the model. It uses the experiment's
// sampler if that has a Metropolis test, else MALA. Seed 0 derives a seed from the experiment's, so that the draws differ from those of the
// training.
func (r *Run) Temper(ctx context.Context, seed uint64, o sampling.TemperOptions) (*sampling.Tempering, error) {
	if past := ownRungs(r.Trainer); past != nil {
		return r.Parts.Sampler().Along(ctx, r.Backend, r.Trainer, past, seed, o)
	}
	return r.Parts.Sampler().Temper(ctx, r.Backend, r.Trainer, seed, o)
}

// WriteSamples writes samples to an npz file: x [n, dim] in the units of the data, energy [n] under the run's model if it has one, labels
// [n] if they were requested, and for discrete states the values of the sites, states [n, sites]. If the path ends in .fasta, samples of
// aligned sequences are written as letters; if it ends in .csv, samples of a table of bits or categories are written as such a table. If
// the data were scaled for the training, x is float64, and the file has data_shift and data_scale [dim]: the network gets z = (x −
// data_shift)·data_scale. A file that the run depends on is refused.
func (r *Run) WriteSamples(path string, s *model.Samples) error {
	if err := inputs.CheckOutputOfRun(r.Dir, path); err != nil {
		return err
	}
	return r.Parts.SampleWriter().Write(path, s, r.Trainer)
}

// WriteArrays writes an npz file. After an error there is no new file.
func WriteArrays(path string, arrays []datasets.Array) error {
	return files.StreamAtomic(path, 0o666, func(w io.Writer) error { return datasets.WriteNPZ(w, arrays) })
}

// Figure draws the landscape or samples of the run.
func (r *Run) Figure(ctx context.Context, kind string) (*plots.Figure, error) {
	switch kind {
	case "landscape":
		parts := r.Parts
		if parts.Data.N() == 0 { // without data, samples decide which part of the plane to draw
			s, err := r.shown(ctx, report.ShownPoints)
			if err != nil {
				return nil, err
			}
			parts = parts.WithSampledRows(s.X)
		}
		return report.New(parts).LandscapeFigure(r.Trainer)
	case "contacts":
		return report.New(r.Parts).ContactsFigure(r.Trainer)
	case "weights":
		return report.New(r.Parts).WeightsFigure(r.Trainer)
	case "samples", "pairs":
		draw, n := report.New(r.Parts).SamplesFigure, report.ShownPoints
		if kind == "pairs" {
			draw, n = report.New(r.Parts).PairsFigure, math.MaxInt
		}
		s, err := r.shown(ctx, n)
		if err != nil {
			return nil, err
		}
		return draw(s, r.Trainer.Step())
	}
	return nil, fmt.Errorf("figure %q, want landscape, samples, pairs, contacts or weights", kind)
}

// shown returns at most n samples for a figure.
func (r *Run) shown(ctx context.Context, n int) (*model.Samples, error) {
	e := r.Parts.Config.Evaluate
	o := r.Parts.Sampler().DefaultDraw(min(e.Samples, n))
	o.Burn, _ = r.Parts.Sampler().ChainScans(r.Trainer.Step())
	return r.Samples(ctx, o)
}

// SaveFigure writes a figure as png, svg or pdf, as format says. The file's ending does not matter.
func SaveFigure(fig *plots.Figure, path, format string) error {
	data, err := fig.As(format)
	if err != nil {
		return err
	}
	return WriteFile(path, data)
}

// WriteFile writes a file. After an error there is no new file.
func WriteFile(path string, data []byte) error { return files.WriteAtomic(path, data, 0o666) }

// CheckPoints returns an error if rows cannot be points for the run's model because the number of columns or their names differ.
func (r *Run) CheckPoints(d *datasets.Dataset) error {
	data := r.Parts.Data
	if d.Dim != data.Dim {
		return fmt.Errorf("%s: rows of %d numbers, want %d as the data of the run have", d.Name, d.Dim, data.Dim)
	}
	for i := range min(len(d.Columns), len(data.Columns)) {
		if !strings.EqualFold(d.Columns[i], data.Columns[i]) { // the readers find columns in either case
			return fmt.Errorf("%s: column %d is %q, want %q as in the data of the run", d.Name, i+1, d.Columns[i], data.Columns[i])
		}
	}
	return nil
}

// EnergiesAt evaluates the energy of the run's model at points x [n·dim] in the units of the data. The error is
// [engine.ErrNoEnergy] for a model that is a vector field.
func (r *Run) EnergiesAt(ctx context.Context, x []float64, scores bool) (*sampling.PointEnergies, error) {
	return r.Parts.EnergiesAt(ctx, r.Backend, r.points, r.Trainer, x, scores)
}

// ReadRows reads every row of a file for Score, in the file's order and units. Columns, letters and words are encoded as in the run's data.
// data says how to read the file; relative paths in it start at dir.
func (r *Run) ReadRows(data datasets.Config, dir string) (*datasets.Dataset, error) {
	cfg := r.Parts.Config
	about := datasets.AboutOf(r.Parts.Data, nil)
	d, err := about.ToScore(data, cfg.Seed, dir, datasets.View{Image: cfg.Model.Image, Flat: !cfg.Model.TakesImages()})
	if err != nil {
		return nil, err
	}
	return d, r.CheckPoints(d)
}

// Score evaluates the energy of the run's model at every row of d, and with gradients also its score −∇E. Rows that cannot be evaluated get
// NaN and a reason.
func (r *Run) Score(ctx context.Context, d *datasets.Dataset, gradients bool) (*evaluate.Scores, error) {
	return evaluate.ScoreRows(d, func(x []float64) (*sampling.PointEnergies, error) { return r.EnergiesAt(ctx, x, gradients) })
}
