package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/internal/cluster/runjob"
	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// This file has what is special about sampling a training of the cluster itself.

// submittedRunFlagNames are the flags of sample --run that a cluster follows.
var submittedRunFlagNames = slices.Concat(stopFlagNames, []string{
	"run", "samples", "seed", "burn", "gap", "min-scans", "trajectory", "label", "guidance", "raw", "quick",
	"set", "chains", "sampler", "steps", "step-size", "noise-scale", "backend", "checkpoint", "checkpoint-every", "resume",
})

// readRunSampling checks the flags of sample --run NAME. The experiment is completed when the coordinators can be asked about NAME.
func readRunSampling(s *clustercmd.Submission, cmd *cobra.Command, r *sampleRequest) error {
	asked, err := r.ofRun(cmd)
	if err != nil {
		return err
	}
	if err := r.checkQuick(cmd); err != nil {
		return err
	}
	if !ledger.IsName(r.dir) {
		return console.FlagErrorf("--run", "%s, want the name of a completed experiment of the cluster; `coordinator sample --run DIR --replicas N` samples a folder", r.dir)
	}
	plan, err := runjob.EncodeRequest(asked)
	if err != nil {
		return err
	}
	s.Complete = func(ctx context.Context, c *api.Client) error {
		exp, err := c.Experiment(ctx, r.dir)
		if err != nil {
			return err
		}
		trained, err := trainedModel(ctx, c, exp, asked)
		if err != nil {
			return err
		}
		files := samplejob.Files{}
		sample := &samplejob.Sampling{Energy: exp.Name, Trained: trained, Plan: files.Add(plan), Backend: r.backend.kind,
			Shards: max(samplingShards, int(s.Replicas), min(int(exp.Shards), samplejob.MaxShards))}
		s.Sampled = &exp
		return takeSampling(s, r, exp.Name+"-samples", sample, files)
	}
	return nil
}

// trainedModel names the files of a completed training, which the coordinators have already, if the request suits it.
func trainedModel(ctx context.Context, c *api.Client, exp api.Experiment, asked query.SampleRequest) (*samplejob.Trained, error) {
	cfg, err := clustercmd.OpenCuts(c, exp.Name).Parse(exp)
	if err != nil {
		return nil, err
	}
	if exp.Phase != api.Completed {
		return nil, &api.Error{Code: api.Conflict, Message: fmt.Sprintf("--run: %s is %s, want it completed", exp.Name, exp.Phase), Next: "see `coordinator wait " + exp.Name + "`"}
	}
	if asked.IsConditional(cfg) {
		return nil, console.FlagErrorf("--label", "needs a classifier for %s, which a cluster does not fit: export it, and sample the folder", exp.Name)
	}
	if _, err := recipes.OverrideSampling(cfg, asked.Set); len(asked.Set) > 0 && err != nil {
		return nil, console.UsageError{Err: err}
	}
	build, err := c.Build(ctx)
	if err != nil {
		return nil, err
	}
	if level := ledger.Level(ledger.CutAttach{}); build.Feature < level {
		return nil, fmt.Errorf("--run: the coordinators have feature level %d, want %d: upgrade them, or export %s and sample the folder", build.Feature, level, exp.Name)
	}
	cuts, err := c.Cuts(ctx, exp.Name)
	if err != nil {
		return nil, err
	}
	if len(cuts.Items) == 0 {
		return nil, errors.New("--run: " + exp.Name + " has no checkpoint")
	}
	cut := cuts.Items[len(cuts.Items)-1]
	t := &samplejob.Trained{Experiment: exp.YAML, Dir: exp.Dir, Set: asked.Set, Manifest: samplejob.BlobPrefix + cut.Manifest}
	for _, part := range cut.Parts {
		switch name := samplejob.BlobPrefix + part.Digest; {
		case part.Name == coordinator.BestPart:
			t.Best = name
		case part.Name == coordinator.JobPart:
			t.Evaluation = name
		case !coordinator.Attachment(part.Name) && strings.HasSuffix(part.Name, ".safetensors"):
			t.Parts = append(t.Parts, name)
		}
	}
	return t, nil
}

// exportRunSampling writes the results of a finished sampling of a trained model into a folder, with its checkpoint if it has one.
func exportRunSampling(cmd console.Call, from remote.ClusterCuts, dir string, state, result []byte) error {
	results, err := runjob.DecodeResults(result)
	if err != nil {
		return fmt.Errorf("experiment %s: %w", from.Name(), err)
	}
	out := filepath.Join(dir, runjob.SamplesFile)
	if len(state) > 0 {
		err = runs.WriteFile(out+".checkpoint", state)
	}
	if err = cmp.Or(err, results.Write(dir)); err != nil {
		return err
	}
	return console.Printf(cmd.OutOrStdout(), "%s\n%d samples of %s → %s\n", console.Wrap("verdict: ", results.Conclusion.Text), results.Samples, from.Name(), out)
}
