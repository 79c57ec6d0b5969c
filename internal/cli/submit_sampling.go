package cli

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file submits a sampling to a cluster, and exports its result.

// samplingShards is the number of replicas to which a sampling can be scaled, unless it was submitted for more.
const samplingShards = 8

// submittedFlagNames are the flags of sample that a cluster follows.
var submittedFlagNames = slices.Concat(energyFlagNames, ladderFlagNames, stopFlagNames, posteriorFlagNames, []string{
	"model", "energy", "params", "names", "accept", "beta", "seed", "samples", "burn", "gap", "min-scans", "tune", "trajectory",
	"backend", "checkpoint", "checkpoint-every", "resume",
})

// readSampling is the [clustercmd.SamplingReader] of this program.
func readSampling(s *clustercmd.Submission, submit *cobra.Command, args []string) error {
	var r sampleRequest
	cmd := r.command()
	cmd.SetContext(submit.Context())
	cmd.SetErr(submit.ErrOrStderr())
	warnOfRepeatedFlags(cmd)
	if err := cmd.ParseFlags(args); err != nil {
		return console.UsageErrorf("sample: %w; the flags of submit go before --", err)
	}
	if err := cmp.Or(s.CheckWait(), s.TakeLimits(), r.checkSubmitted(cmd), r.check(cmd), r.job.check(cmd)); err != nil {
		return err
	}
	s.Replicas = cmp.Or(s.Replicas, s.MinReplicas, 1)
	s.SamplingCommand = runlog.CommandLine(append([]string{"coordinator", "sample"}, args...)...)
	if r.dir != "" {
		return readRunSampling(s, cmd, &r)
	}
	of, options, err := r.submittedPlan(cmd)
	if err != nil {
		return err
	}
	r.spareGPUs(cmd, of, options)
	files := samplejob.Files{}
	sample, err := r.pack(cmd, options, files)
	if err != nil {
		return err
	}
	sample.Shards = max(samplingShards, int(s.Replicas))
	if err := sampling.CheckReplicas(of.energy, options); err != nil {
		if s.Replicas > 1 {
			return advice.WithFlag("--replicas", console.UsageErrorf("--%w", err))
		}
		sample.Shards = 1
	}
	return takeSampling(s, &r, of.name, sample, files)
}

// takeSampling sets the sampling to submit, and the files to upload. name is the default of its name.
func takeSampling(s *clustercmd.Submission, r *sampleRequest, name string, sample *samplejob.Sampling, sent samplejob.Files) error {
	const maxName = 63
	if r.job.resume {
		content, err := files.ReadZip(r.job.checkpoint)
		if err != nil {
			return err
		}
		sample.Resume = sent.Add(content)
	}
	sample.Command, sample.CutEvery = s.SamplingCommand, r.job.every.Seconds()
	spec := samplejob.Spec{Name: cmp.Or(s.Name, usertext.Name(name, maxName)), Sample: sample}
	if err := spec.Validate(); err != nil {
		return console.UsageError{Err: err}
	}
	s.Files = map[string][]byte{}
	for name, content := range sent {
		s.Files[strings.TrimPrefix(name, samplejob.BlobPrefix)] = content
	}
	text, err := spec.Text()
	s.YAML = string(text)
	return err
}

// checkSubmitted refuses what a cluster cannot follow.
func (r *sampleRequest) checkSubmitted(cmd *cobra.Command) (err error) {
	switch {
	case cmd.Flags().Changed("replicas"):
		return console.FlagErrorf("--replicas", "is a flag of submit here: put it before --")
	case filepath.Ext(r.energy.model) == sampling.CallerExtension:
		return console.FlagErrorf("--model", "%s is evaluated by the calling process, want an exported energy", r.energy.model)
	case r.job.resume != (r.job.checkpoint != ""):
		return console.FlagErrorf("--resume, --checkpoint", "give both to continue from a file, or neither: the cluster keeps its own checkpoints")
	}
	known := submittedFlagNames
	if r.dir != "" {
		known = submittedRunFlagNames
	}
	cmd.Flags().Visit(func(f *pflag.Flag) {
		if !slices.Contains(known, f.Name) {
			err = console.FlagErrorf("--"+f.Name, "does not work on a cluster: leave it out; `coordinator export` writes the samples and the report")
		}
	})
	return cmp.Or(err, cmd.ValidateArgs(cmd.Flags().Args()))
}

// submittedPlan is ofEnergy for one ladder at one temperature.
func (r *sampleRequest) submittedPlan(cmd console.Call) (*energyOf, sampling.SampleOptions, error) {
	of, o, err := r.ofEnergy(cmd)
	if err != nil {
		return nil, o, err
	}
	betas, err := numbersIn("beta", r.betas, 0)
	switch {
	case err != nil:
		return nil, o, err
	case len(betas) > 1 || betas[0] <= 0:
		return nil, o, console.FlagErrorf("--beta", "%s, want one positive number: submit an experiment for each temperature", r.betas)
	case o.Tempering.Rungs < 2:
		return nil, o, console.FlagErrorf("--rungs", "%d, want at least 2: a cluster runs only ladders", o.Tempering.Rungs)
	}
	o.Beta = betas[0]
	if err := cmp.Or(o.Validate(), sampling.CheckNormalisable(of.energy, o.Sampler)); err != nil {
		return nil, o, console.UsageError{Err: err}
	}
	return of, o, nil
}

// pack describes the sampling for replicas, and adds what they need to files.
func (r *sampleRequest) pack(cmd console.Call, o sampling.SampleOptions, sent samplejob.Files) (*samplejob.Sampling, error) {
	plan, err := sampling.EncodeOptions(o)
	if err != nil {
		return nil, err
	}
	e := &r.energy
	given, _, err := e.overrides(cmd)
	if err != nil {
		return nil, err
	}
	s := &samplejob.Sampling{
		Energy: cmp.Or(e.name, filepath.Base(e.model)), Dim: e.dim, Settings: map[string]any{},
		Plan: sent.Add(plan), Backend: r.backend.kind,
	}
	maps.Copy(s.Settings, usualOptions(e.name, e.dim, given))
	maps.Copy(s.Settings, given)
	paths := map[*string]string{&s.Model: e.model, &s.Params: sampling.WeightsFile(e.model, r.backend.params)}
	for name, path := range paths {
		if path == "" {
			continue
		}
		content, err := files.ReadWhole(path, files.AnySize)
		if err != nil {
			return nil, err
		}
		*name = sent.Add(content)
	}
	return s, nil
}

// exportSampling writes a checkpoint of a sampling into a new folder, with the result if it has one, and prints what sample would.
func exportSampling(cmd console.Call, from remote.ClusterCuts, spec samplejob.Spec, step int, dir string, report bool) error {
	if entries, _ := os.ReadDir(dir); len(entries) > 0 {
		return console.FlagErrorf("--out", "%s is not empty, want a new or empty folder", dir)
	}
	cut, err := from.Load(cmd.Context(), step)
	if err != nil {
		return err
	}
	state, result, err := samplejob.Contents(cut)
	if err != nil {
		return err
	}
	if len(state) == 0 && len(result) == 0 {
		return fmt.Errorf("experiment %s: nothing is saved yet at step %d; see `coordinator describe experiment %[1]s`", from.Name(), cut.Step)
	}
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	out := filepath.Join(dir, "samples.npz")
	saved := out + ".checkpoint"
	if len(result) == 0 {
		if err := runs.WriteFile(saved, state); err != nil {
			return err
		}
		return console.Printf(cmd.OutOrStdout(), "%s has no samples yet; its sample command continues with --resume --checkpoint %s\n", from.Name(), saved)
	}
	if spec.Sample.Trained != nil {
		return exportRunSampling(cmd, from, dir, state, result)
	}
	drawn, stop, err := submittedResult(cmd, from, spec, result)
	if err != nil {
		return err
	}
	if drawn.files, err = new(energyFlags).write(drawn.of.energy.Dim(), out, drawn.EnergySamples); err != nil {
		return err
	}
	if err := runs.WriteFile(saved, state); err != nil {
		return err
	}
	if report && len(drawn.Energy) > 0 {
		page, err := drawn.writeReport(dir)
		if err != nil {
			return err
		}
		drawn.files = append(drawn.files, page)
	}
	return drawn.print(cmd.OutOrStdout(), stop, false)
}

// submittedResult decodes the result of a sampling, and fetches its energy and the rules that may have ended it.
func submittedResult(cmd console.Call, from remote.ClusterCuts, spec samplejob.Spec, result []byte) (*drawnEnergy, *stopFlags, error) {
	files := samplejob.Files{}
	for _, name := range []string{spec.Sample.Plan, spec.Sample.Model, spec.Sample.Params} {
		if name == "" {
			continue
		}
		content, err := from.Blob(cmd.Context(), strings.TrimPrefix(name, samplejob.BlobPrefix))
		if err != nil {
			return nil, nil, err
		}
		files.Add(content)
	}
	energy, o, err := spec.Open(files)
	if err != nil {
		return nil, nil, err
	}
	samples, err := sampling.DecodeSamples(result)
	if err != nil {
		return nil, nil, fmt.Errorf("experiment %s: its result: %w", from.Name(), err)
	}
	samples.Tempering.Name = from.Name()
	of := &energyOf{name: from.Name(), energy: energy}
	return &drawnEnergy{EnergySamples: samples, of: of, sampler: o.Sampler, backend: samples.Tempering.Backend}, &stopFlags{until: o.Stop}, nil
}
