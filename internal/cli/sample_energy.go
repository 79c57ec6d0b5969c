package cli

import (
	"errors"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/training/display"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// energyFlags are the flags for an analytic energy or one from a file, and its sampler.
type energyFlags struct {
	name, model          string
	dim                  int
	sets                 []string
	sampler              string
	steps                int
	stepSize, noiseScale string // numbers or schedules, as in an experiment
	diagnostics          string
}

var energyFlagNames = []string{"dim", "set", "sampler", "steps", "step-size", "noise-scale"}

func (e *energyFlags) add(cmd console.Call) {
	f := cmd.Flags()
	f.StringVar(&e.name, "energy", "", "name of an analytic energy: "+strings.Join(models.AnalyticKinds(), ", "))
	f.StringVar(&e.model, "model", "", modelUse)
	f.StringArrayVar(&e.sets, "set", nil, "`key=value` for the energy, such as h=3 or states=spins, sampler.key=value for the kernel, or model.blend of a run; may be given several times")
	f.IntVar(&e.dim, "dim", 0, "dimension, if the energy does not fix it (default 2)")
	f.StringVar(&e.sampler, "sampler", "mala", strings.Join(samplers.KernelNames(), ", ")+" (default: the run's; hmc with --model; mala with --energy; for discrete states gibbs or dmala)")
	hideDefault(cmd, "sampler")
	f.IntVar(&e.steps, "steps", 0, "chain steps per scan, or of a descent or an annealing (default 10, or the sampler's or the run's)")
	f.StringVar(&e.stepSize, "step-size", "", "step size of the target rung, a number or a schedule (default 0.01, or the sampler's or the run's)")
	f.StringVar(&e.noiseScale, "noise-scale", "", "noise scale of the Langevin kinds, a number or a schedule (default 1, or the run's)")
}

// samplerKeys returns the keys of the sampler section that the user has given.
func (e *energyFlags) samplerKeys(cmd console.Call) (keys []string) {
	for _, o := range []struct{ flag, key, value string }{
		{"sampler", "kind", e.sampler}, {"steps", "steps", fmt.Sprint(e.steps)}, {"step-size", "step_size", e.stepSize}, {"noise-scale", "noise_scale", e.noiseScale},
	} {
		if cmd.Flags().Changed(o.flag) {
			keys = append(keys, o.key+"="+o.value)
		}
	}
	for _, set := range e.sets {
		if key, ok := strings.CutPrefix(set, "sampler."); ok {
			keys = append(keys, key)
		}
	}
	return keys
}

// overrides returns the settings of the energy, and those of the sampler of an analytic energy.
func (e *energyFlags) overrides(cmd console.Call) (energy map[string]any, sampler []string, err error) {
	energy = map[string]any{}
	for _, p := range e.sets {
		key, value, ok := strings.Cut(p, "=")
		if !ok || key == "" {
			return nil, nil, console.FlagErrorf("--set", "%q, want key=value", p)
		}
		if !strings.HasPrefix(key, "sampler.") {
			energy[key] = value
		}
	}
	return energy, append(sampling.KindKeys(e.sampler), e.samplerKeys(cmd)...), nil
}

const modelUse = "`file` of an energy: .onnx, .mlir, or fields and couplings as .npz or .safetensors"

// console.OneOf returns an error unless exactly one source of a distribution is given.
func (e *energyFlags) oneOf(run string) error {
	given := 0
	for _, name := range []string{run, e.name, e.model} {
		if name != "" {
			given++
		}
	}
	if given != 1 {
		return console.UsageErrorf("want one of --run DIR, --energy NAME and --model FILE")
	}
	return nil
}

// energyOf is the energy of --energy or --model.
type energyOf struct {
	name   string
	energy models.Energy
	file   *sampling.FileEnergy // nil for an analytic energy
}

func (e *energyOf) spins() bool { return e.file != nil && e.file.Spins }

// request returns what the flags say about sampling an energy from a file.
func (e *energyFlags) request(cmd console.Call, ladder *ladderFlags, length sampling.Length) sampling.Request {
	return sampling.Request{Length: length, Sampler: e.samplerKeys(cmd), Tempering: ladder.keys(cmd), OnDevice: slices.ContainsFunc(kernelFlagNames, cmd.Flags().Changed)}
}

// read makes the energy of the flags, and the sampler of an analytic one. params are the weights of an energy from JAX.
func (e *energyFlags) read(cmd console.Call, params string) (*energyOf, samplers.Config, error) {
	fail := func(err error) (*energyOf, samplers.Config, error) { return nil, samplers.Config{}, err }
	energyOptions, samplerOptions, err := e.overrides(cmd)
	if err != nil {
		return fail(err)
	}
	if (samplers.Config{Kind: e.sampler}).IsFlow() {
		return fail(console.FlagErrorf("--sampler", "flow follows a field from noise to data, use --run of a model that is one"))
	}
	out := &energyOf{name: e.name}
	if e.model != "" {
		if out.file, err = readModel(cmd, e.model, sampling.EnergyFileOptions{Dim: e.dim, Weights: params, Settings: energyOptions}, 0); err != nil {
			return fail(err)
		}
		out.name, out.energy = out.file.Name, out.file.Energy
	} else {
		if params != "" {
			return fail(console.FlagErrorf("--params", "works only with --run and --model; an analytic energy has no weights"))
		}
		if out.energy, err = analyticEnergy(cmd, e.name, e.dim, energyOptions); err != nil {
			return fail(err)
		}
	}
	if out.file != nil {
		return out, samplers.Config{}, nil
	}
	sampler, err := sampling.SamplerConfig(samplerOptions)
	if err != nil {
		return fail(console.UsageError{Err: err})
	}
	return out, sampler, nil
}

// readModel reads an energy from a file and prints its notes. dim is the dimension of points if the file does not fix it.
func readModel(cmd console.Call, path string, o sampling.EnergyFileOptions, dim int) (*sampling.FileEnergy, error) {
	if k := keptFor(cmd); k != nil {
		if len(o.Settings) > 0 {
			return nil, console.FlagErrorf("--set", "the model was read when the session began: only settings of the sampler can change, sampler.key=value")
		}
		return k.model, nil
	}
	return readEnergyFile(cmd, path, o, dim)
}

// readEnergyFile is readModel for a file that is not the session's.
func readEnergyFile(cmd console.Call, path string, o sampling.EnergyFileOptions, dim int) (*sampling.FileEnergy, error) {
	e, err := sampling.ReadEnergy(path, o)
	if err != nil && o.Dim == 0 && dim > 0 {
		o.Dim = dim
		if again, second := sampling.ReadEnergy(path, o); second == nil {
			e, err = again, nil
		}
	}
	if err != nil {
		return nil, err
	}
	if err := console.PrintFileNotes(cmd.ErrOrStderr(), path, e.Notes); err != nil {
		return nil, err
	}
	return e, nil
}

// sampleFiles has the output files for samples of an energy, and the temperatures.
type sampleFiles struct {
	out, temperingOut string
	json              bool
	betas             string
	posterior         *posteriorFlags
	show              display.ProgressOptions
	figure            figureFile
}

// sample draws at each temperature. share is called with the open backend and the options of the first one.
func (e *energyFlags) sample(cmd console.Call, of *energyOf, to sampleFiles, s sampling.SampleOptions, stop *stopFlags, flags backendFlags,
	share func(*backend.Backend, sampling.SampleOptions) error) (last drawnStates, err error) {
	betas, err := numbersIn("beta", to.betas, 0)
	if err != nil {
		return last, err
	}
	sampler := s.Sampler
	if len(betas) > 1 && to.posterior.report != "" {
		return last, console.FlagErrorf("--beta", "%s, want one with --report", to.betas)
	}
	if len(betas) > 1 && (e.diagnostics != "" || to.temperingOut != "") {
		return last, console.FlagErrorf("--beta", "%s, want one with --diagnostics and --tempering-out", to.betas)
	}
	for _, s.Beta = range betas {
		if !(s.Beta > 0) {
			return last, console.FlagErrorf("--beta", "%s, want positive numbers", to.betas)
		}
		if err := s.Validate(); err != nil {
			return last, console.UsageError{Err: err}
		}
	}
	if s.Tempering.Rungs > 1 {
		if err := sampling.CheckNormalisable(of.energy, sampler); err != nil {
			return last, console.FlagErrorf("--energy", "%w", err)
		}
	}
	feed := console.ListenerOf(cmd).Feed
	feed.Phase(runlog.PhaseCompile, 0, 0)
	b, err := flags.open(cmd)
	if err != nil {
		return last, err
	}
	defer func() { err = errors.Join(err, free(cmd, b)) }()
	s.Beta = betas[0]
	if err := share(b, s); err != nil {
		return last, err
	}
	feed.Phase(runlog.PhaseSample, 0, 0)
	if k := keptFor(cmd); k != nil {
		s.Programs = k.programs
	} else {
		s.Programs = &engine.Programs{}
		defer s.Programs.Close()
	}
	var all []*drawnEnergy
	for _, s.Beta = range betas {
		rounds := &roundTable{w: cmd.ErrOrStderr(), feed: feed, show: to.show}
		s.Each, s.Scan = rounds.add, rounds.scan
		if len(betas) > 1 {
			if err := console.Printf(cmd.ErrOrStderr(), "β = %g:\n", s.Beta); err != nil {
				return last, err
			}
		}
		got, err := sampling.SampleEnergy(cmd.Context(), b, of.energy, s)
		rounds.done()
		if err = errors.Join(err, rounds.err, to.posterior.writeProbes()); err != nil {
			return last, err
		}
		to.posterior.noteFlatPriors(got.Round)
		drawn := &drawnEnergy{EnergySamples: got, caller: console.CallerOf(cmd), of: of, sampler: sampler, backend: b.Kind()}
		if drawn.files, err = e.write(of.energy.Dim(), to.at(to.out, s.Beta, len(betas) > 1), got); err != nil {
			return last, err
		}
		if len(got.Energy) > 0 {
			figure := to.figure
			figure.path = to.at(figure.path, s.Beta, len(betas) > 1)
			if err := figure.save(func() (*plots.Figure, error) { return drawn.figure() }); err != nil {
				return last, err
			}
			if figure.path != "" {
				drawn.files = append(drawn.files, figure.path)
			}
		}
		last = drawnObject(drawn.caller, len(got.Energy), strings.Join(drawn.files[:min(1, len(drawn.files))], ""), got.Tempering, got.Round, "")
		if got.Tempering == nil {
			drawn.backend, last.Backend = got.Trace.Backend, got.Trace.Backend
		}
		feed.Tell("samples", last)
		if got.Tempering != nil {
			got.Tempering.Name, drawn.backend = of.name, got.Tempering.Backend
			if to.posterior.report != "" && len(got.Energy) > 0 {
				page, err := drawn.writeReport(to.posterior.report)
				if err != nil {
					return last, err
				}
				drawn.files = append(drawn.files, page)
			}
			if to.temperingOut != "" {
				if err := got.Tempering.Write(to.temperingOut); err != nil {
					return last, err
				}
				drawn.files = append(drawn.files, filepath.Join(to.temperingOut, sampling.TemperingFile))
			}
		}
		all = append(all, drawn)
		if !to.json && len(betas) == 1 {
			if err := drawn.print(cmd.OutOrStdout(), stop, !to.show.Brief); err != nil {
				return last, err
			}
		}
		if err := interrupted(got.Tempering); err != nil {
			if to.json {
				err = errors.Join(writeDrawn(cmd.OutOrStdout(), all), err)
			}
			return last, err
		}
	}
	if to.json {
		return last, writeDrawn(cmd.OutOrStdout(), all)
	}
	if len(all) > 1 {
		return last, printTemperatures(cmd.OutOrStdout(), all)
	}
	return last, nil
}

// at returns the file for one of several temperatures, such as samples-0.7.npz.
func (to sampleFiles) at(path string, beta float64, several bool) string {
	if !several || path == "" {
		return path
	}
	ending := ""
	if console.FormatOf(path) != "" {
		ending = filepath.Ext(path)
	}
	return fmt.Sprintf("%s-%g%s", strings.TrimSuffix(path, ending), beta, ending)
}

// write writes the samples, if there are any, and the diagnostics if requested.
func (e *energyFlags) write(dim int, out string, got *sampling.EnergySamples) (files []string, err error) {
	n := len(got.Energy)
	if n == 0 { // interrupted before the first sample
		return nil, nil
	}
	if err := writeEnergySamples(out, got, dim); err != nil {
		return nil, err
	}
	if e.diagnostics == "" {
		return []string{out}, nil
	}
	diagnostics := slices.DeleteFunc(got.Trace.Arrays(), func(a datasets.Array) bool { return a.Name == "x" || strings.HasPrefix(a.Name, "trajectory") })
	return []string{out, e.diagnostics}, runs.WriteArrays(e.diagnostics, diagnostics)
}

// stdErr formats a standard error; an unknown one is a dash.
func stdErr(v float64) string {
	if math.IsNaN(v) {
		return "–"
	}
	return fmt.Sprintf("%.4f", v)
}
