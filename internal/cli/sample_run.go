package cli

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/training/display"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// This file is sample with --run, and without conditions.

// ofRun returns the request for a trained model, and refuses the flags that no run takes.
func (r *sampleRequest) ofRun(cmd console.Call) (asked query.SampleRequest, err error) {
	asked = r.request(cmd)
	asked.Set, asked.NeedsLadder = overrideSets(cmd, samplingKeys), r.temperingOut != ""
	if asked.AlongPastModels, err = r.ladder.along(cmd); err != nil {
		return asked, err
	}
	if err := console.RefuseFlags(cmd, "works only with --energy and --model; for a run, --weight multiplies the energy", "beta"); err != nil {
		return asked, err
	}
	own := slices.DeleteFunc(slices.Clone(ladderFlagNames), func(name string) bool { return name == "path" || name == "chains" || name == "rungs" })
	if err := console.RefuseFlags(cmd, "works only with --energy and --model; a run has its own model and ladder, see its experiment.yaml",
		append([]string{"thin", "diagnostics", "output", "dim"}, own...)...); err != nil {
		return asked, err
	}
	return asked, console.RefuseFlags(cmd, "works only with --energy; `coordinator tempering` tunes and checks the ladder of a run", "tune", "check-serial")
}

// checkWithRun refuses files and flags of the command that do not suit an open run.
func (r *sampleRequest) checkWithRun(cmd console.Call, m *query.Model, along bool) error {
	if err := checkSamplesOf(m.Run(), r.outFile()); err != nil {
		return err
	}
	// FID tools read a whole folder, so images of an earlier call would count too. A missing folder is made, and other errors show then.
	if entries, _ := os.ReadDir(r.png); len(entries) > 0 && !cmd.Flags().Changed("resume") {
		return console.FlagErrorf("--png", "%s has %d files, want a new or an empty folder", r.png, len(entries))
	}
	if err := r.checkQuick(cmd); err != nil {
		return err
	}
	if changed, err := m.With(overrideSets(cmd, samplingKeys)); err == nil { // Sample reports err
		m = changed
	}
	if m.Run().Parts.Config.Sampler.Repels() {
		return console.RefuseFlags(cmd, "does not work with sampler.repulsion, which runs one chain for each sample and no ladder",
			slices.Concat(stopFlagNames, []string{"tempering-out", "replicas", "resume", "chains"})...)
	}
	switch {
	case m.SearchesModes():
		return console.RefuseFlags(cmd, "needs a ladder, and a descent has none: leave out one of the two",
			slices.Concat(stopFlagNames, []string{"tempering-out", "replicas", "resume"})...)
	case r.posterior.starts == query.StartsSubfamilies:
		return console.RefuseFlags(cmd, "does not work with the ladders of subfamilies, which choose their own size and length: leave it out, or use --min-scans",
			slices.Concat(stopFlagNames, []string{"rungs", "chains"})...)
	case r.posterior.starts != "" && r.posterior.starts != query.StartsReference:
		return console.RefuseFlags(cmd, "needs a ladder, and chains that start at rows have none: leave out one of the two",
			slices.Concat(stopFlagNames, []string{"tempering-out", "replicas", "resume", "rungs", "chains"})...)
	case along:
		return console.RefuseFlags(cmd, "does not work along past models: leave out one of the two", "replicas", "resume")
	case !m.HasLadder():
		return console.RefuseFlags(cmd, "needs a ladder, and "+r.dir+" has none", slices.Concat(stopFlagNames, []string{"tempering-out"})...)
	}
	return nil
}

// checkQuick refuses the flags that --quick would ignore.
func (r *sampleRequest) checkQuick(cmd console.Call) error {
	if !r.quick {
		return nil
	}
	ofChains := slices.Concat(stopFlagNames, []string{"burn", "gap", "trajectory", "tempering-out", "chains", "sampler", "steps", "step-size", "noise-scale"})
	return console.RefuseFlags(cmd, "is about chains, and --quick runs none: leave one of the two out", ofChains...)
}

// drawRun writes the samples of a trained model, and prints what is known about them.
func (r *sampleRequest) drawRun(cmd console.Call, show display.ProgressOptions) (drawn drawnStates, err error) {
	asked, err := r.ofRun(cmd)
	if err != nil {
		return drawn, err
	}
	b := r.backend
	b.withoutRows = r.figure.path == "" // a figure compares the samples with held-out rows
	s, err := openBlendSource(cmd, r.dir, b, asked.Set)
	if err != nil {
		return drawn, err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	if err := r.checkWithRun(cmd, s.Model, asked.AlongPastModels); err != nil {
		return drawn, err
	}
	if asked.Starts, err = readStarts(cmd, s.Model, r.posterior.starts); err != nil {
		return drawn, err
	}
	if err := r.job.shareRun(s.Model, asked.Set); err != nil {
		return drawn, err
	}
	got, err := sampleWithProgress(cmd, show, s.Sample, asked)
	if err != nil {
		return drawn, err
	}
	warnOfPoorFit(cmd, s.Model)
	x := got.States
	n := len(x.X) / s.Dim()
	out := "nowhere"
	if n > 0 {
		if out, err = r.writeRunSamples(cmd, got); err != nil {
			return drawn, err
		}
	}
	verdict, problems := got.Describe(console.CallerOf(cmd))
	drawn = drawnObject(console.CallerOf(cmd), n, out, x.Tempering, x.Round, verdict)
	if got.Starts != "" {
		drawn.Starts, drawn.Status, drawn.Advice = got.Starts, got.Status, problems
	}
	if model.IsDirect(x) {
		drawn.Mixes, drawn.Status = got.Mixes, got.Status
	}
	console.ListenerOf(cmd).Feed.Tell("samples", drawn)
	lines, err := r.runVerdictLines(cmd, got, show)
	if err != nil {
		return drawn, err
	}
	if err := console.Printf(cmd.OutOrStdout(), "%s%d samples of %s → %s\n", strings.Join(append(lines, ""), "\n"), n, got.Run.Parts.Config.Name, out); err != nil {
		return drawn, err
	}
	return drawn, interrupted(x.Tempering)
}

// writeRunSamples writes the samples and their figure, and returns where the samples are.
func (r *sampleRequest) writeRunSamples(cmd console.Call, got *query.Samples) (out string, err error) {
	run, x := got.Run, got.States
	if r.png != "" && r.out == "" {
		out = r.png // they were written while they were drawn
	} else {
		if out, x.Missing = r.outFile(), r.missing; r.complete {
			x = model.Completed(x)
		}
		if to := findPipe(cmd, out); to != nil {
			r.hasDeferred = run.Parts.Kind() == model.Table && run.Parts.Table().Transform() != nil // Its energies take longer than its samples.
			to.arrays, _, err = run.Parts.SampleWriter().ListArrays(x, run.Trainer, !r.hasDeferred)
		} else {
			err = run.WriteSamples(out, x)
		}
		if err != nil {
			return "", err
		}
	}
	return out, r.figure.save(func() (*plots.Figure, error) { return report.New(run.Parts).SamplesFigure(x, run.Trainer.Step()) })
}

// runVerdictLines returns what the chains have found, and writes the file of --tempering-out.
func (r *sampleRequest) runVerdictLines(cmd console.Call, got *query.Samples, show display.ProgressOptions) (lines []string, err error) {
	t, c := got.States.Tempering, console.CallerOf(cmd)
	verdict, _ := got.Describe(c)
	if t == nil {
		if r.quick || got.Starts != "" {
			lines = []string{console.Wrap("", verdict)}
		}
		if model.IsDirect(got.States) {
			lines = []string{console.Wrap("verdict: ", verdict)}
		}
		if got.States.Round != nil {
			lines = append(lines, verdictLines(c, got.States.Round)...)
		}
		return lines, nil
	}
	lines = slices.Concat(swapLines(t, &r.stop), logZLines(t, nil, !show.Brief), verdictLines(c, t.Final()))
	if r.temperingOut == "" {
		return lines, nil
	}
	return append(lines, filepath.Join(r.temperingOut, sampling.TemperingFile)), t.Write(r.temperingOut)
}
