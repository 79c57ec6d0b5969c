package runs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file has the phases of [Train] that come before anything is written.

// withDefaults completes the options. A folder whose run never started is not resumed.
func (opts Options) withDefaults(ctx context.Context, name string) Options {
	opts.Progress = usertext.Guard(opts.Progress)
	if opts.Backend.Interrupt == nil {
		opts.Backend.Interrupt = ctx.Done()
	}
	if opts.Backend.Devices == nil {
		opts.Backend.Devices = opts.jointCards()
	}
	if opts.Out == "" {
		opts.Out = "runs/" + name
	}
	if opts.Page == nil { // a page that is never shown
		opts.Page = dashboard.NewLive()
	}
	if opts.StartOrResume {
		opts.Resume = folder{dir: opts.Out}.has(model.ExperimentFile)
	}
	if opts.FromCut == nil && (folder{dir: opts.Out}).unstarted() {
		opts.Resume = false
	}
	return opts
}

// asResumed returns the experiment with the defaults, the choices and the files that the run in dir began with. fromCut is that of [Options].
func asResumed(cfg *experiment.Config, dir string, fromCut *int) (_ *experiment.Config, given replaced) {
	began, err := LoadExperiment(dir)
	if err != nil { // run.changes reports the error
		return cfg, given
	}
	cfg = cfg.Clone()
	recipes.KeepDefaults(cfg, began)
	if undecided(cfg) {
		cfg.Loss.DataNoise = began.Loss.DataNoise
	}
	given.order = model.KeepColumnOrder(cfg, began)
	if kept := model.WithExportsOf(began, cfg); kept != nil {
		given.exports, cfg = cfg, kept
	}
	before := cfg.Clone()
	folder{dir: dir}.readKept(cfg, began)
	if !slices.Equal(before.DataFiles(), cfg.DataFiles()) {
		given.data = before
	}
	if info, err := runlog.ReadRunInfo(dir); err == nil {
		recipes.Continue(cfg, began, *cmp.Or(fromCut, &info.Steps), info.StepsWanted)
	}
	return cfg, given
}

// buildParts reads the data and builds the model. The notes are about the data of a resumed run.
func buildParts(ctx context.Context, cfg *experiment.Config, opts Options) (*model.Model, []string, error) {
	if opts.KeepData && opts.Data != nil {
		return nil, nil, errors.New("keep data: the rows come from a program, want those of a file")
	}
	if err := experiment.CheckCounts(map[string]int{"replicas": opts.Replicas, "check-serial": opts.CheckSerial}); err != nil {
		return nil, nil, err
	}
	if err := cfg.CheckLimits(); err != nil && !opts.Resume {
		return nil, nil, cfg.Misfit(err)
	}
	var notes []string
	parts, err := apart(ctx, func() (p *model.Model, err error) {
		if !opts.Resume {
			return opts.buildNew(ctx, cfg, opts.Params)
		}
		f := folder{dir: opts.Out}
		facts, err := f.facts()
		if err != nil {
			return nil, err
		}
		p, notes, err = f.parts(cfg, opts.own(), facts, true)
		return p, err
	})
	if ctx.Err() != nil {
		return nil, nil, fmt.Errorf("%w while the data and the model were read: nothing was written", ErrInterrupted)
	}
	return parts, notes, err
}

// checkParts finds what would stop the training later.
func checkParts(ctx context.Context, parts *model.Model, opts Options) error {
	if err := errors.Join(evaluate.New(parts).CheckPatience(), parts.CheckMemory(hostmem.Limit())); err != nil {
		return err
	}
	if err := checkMemoryOfShards(parts.Config, hostmem.Limit()); err != nil && opts.Spawn != SpawnNone {
		return err
	}
	if opts.Spawn != "" && !slices.Contains(Spawns(), opts.Spawn) {
		return fmt.Errorf("spawn: %q, want one of %s", opts.Spawn, strings.Join(Spawns(), ", "))
	}
	if opts.CheckSerial > 0 {
		if err := parts.CheckSerial(ctx, opts.Backend, opts.Params, opts.CheckSerial); err != nil {
			return fmt.Errorf("check serial: %w", err)
		}
		if opts.Progress != nil {
			fmt.Fprintf(opts.Progress, "check serial: the first steps, made twice and with a cut and a restore between, give the same bits\n")
		}
	}
	return nil
}

// checkMemoryOfShards returns an error if the chains of all shards and groups need more than the total bytes of one machine.
func checkMemoryOfShards(cfg *experiment.Config, total int64) error {
	t, groups := cfg.Tempering, cfg.Averaging.Groups
	if err := hostmem.Check(float64(groups)*float64(t.Chains)*float64(t.Rungs), hostmem.ChainOverhead, total); err != nil && cfg.Loss.Chains() {
		return advice.Keyf("tempering.chains", "%d on %d rungs with averaging.groups: %d %w: want fewer, or replicas on other machines", t.Chains, t.Rungs, groups, err)
	}
	return nil
}

// checkResume checks that the run can continue with this experiment and these data. It returns the checkpoint to continue from, and the
// errors of later ones that are damaged.
func (r *run) checkResume() (cut *checkpoint.Cut, skipped []error, err error) {
	if r.info, err = runlog.ReadRunInfo(r.opts.Out); errors.Is(err, os.ErrNotExist) { // it was killed right after its first cut
		r.info = r.newInfo()
	} else if err != nil {
		return nil, nil, fmt.Errorf("resume: %w", err)
	}
	if r.changed, err = r.changes(); err != nil {
		return nil, nil, err
	}
	if err := r.sameRows(); err != nil {
		return nil, nil, err
	}
	return r.startingCut()
}
