// Package cluster does what [kelvin.Train] does on several processes or on a cluster. Your own network travels as its export, so the
// replicas need none of your code. With equal shards (tempering.split), all three give the same model bit for bit.
//
//	client, err := api.New(api.Config{Endpoints: []string{url}, Token: token})
//	job, err := cluster.Submit(ctx, client, rows, kelvin.Options{Energy: energy}, api.Submit{Name: "moons", Replicas: 2})
//	model, err := cluster.Fetch(ctx, client, job.Name, "runs/moons")
package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/kelvin-ebm/kelvin"
	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/autoconfig"
	"github.com/kelvin-ebm/kelvin/internal/runs/gonetwork"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/internal/training/layout"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Submit uploads the rows and the network, and returns once the cluster has accepted the training. job has its name, replicas and limits;
// its YAML and Dir must be empty. Options.Progress gets warnings and the progress of the upload. Loss, Kernel, Each, Dir and Resume only
// work in this process, and are errors here.
func Submit(ctx context.Context, client *api.Client, rows [][]float64, o kelvin.Options, job api.Submit) (none api.Experiment, err error) {
	defer wrapError(&err)
	if o.Loss != nil || o.Kernel != nil || o.Each != nil || o.Dir != "" || o.Resume {
		return none, errors.New("the options Loss, Kernel, Each, Dir and Resume are for a training on this machine: leave them out")
	}
	if job.YAML != "" || job.Dir != "" {
		return none, errors.New("the job has a YAML or a Dir, which follow from the options: leave them out")
	}
	scratch, err := os.MkdirTemp("", "kelvin-")
	if err != nil {
		return none, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	cfg, err := autoconfig.Request(o).Load(rows, scratch)
	if err != nil {
		return none, err
	}
	cfg.Name = cmp.Or(job.Name, cfg.Name)
	on := layout.Machines{Replicas: int(job.Replicas), MinReplicas: int(job.MinReplicas)}
	if on.Cards, err = remote.AskPoolCards(ctx, client, cfg); err != nil {
		return none, err
	}
	var notes []runlog.Note
	m, choice, err := layout.Build(ctx, on, func(d model.Division) (m *model.Model, err error) {
		m, notes, err = buildModel(ctx, cfg, model.Divided(model.Own{Network: autoconfig.Request(o).Network()}, d))
		return m, err
	})
	if err != nil {
		return none, err
	}
	job.Replicas = choice.LimitReplicas(job.Replicas, job.MinReplicas)
	if choice.Note.Text != "" {
		notes = append(notes, choice.Note)
	}
	progress := usertext.Guard(cmp.Or(o.Progress, io.Discard))
	for _, note := range notes {
		fmt.Fprintln(progress, caller.Restate(note.Text))
	}
	job.Dir = scratch
	return send(ctx, client, &remote.DataUpload{Config: m.Config, Out: progress}, job)
}

// buildModel builds the model as a training on this machine does. Its experiment has the file of the network.
func buildModel(ctx context.Context, cfg *experiment.Config, own model.Own) (*model.Model, []runlog.Note, error) {
	if own.Network == nil {
		if err := model.CheckFrozenIsStated(cfg); err != nil {
			return nil, nil, err
		}
		m, err := model.BuildWarm(cfg, own, "")
		if err != nil {
			return nil, nil, err
		}
		return m, model.NetworkNotes(m), nil
	}
	network, err := gonetwork.Prepare(ctx, cfg, own)
	if err != nil {
		return nil, nil, err
	}
	m, err := network.Build(ctx, cfg, own, "")
	if err != nil {
		return nil, nil, err
	}
	if network.NotExported != nil {
		return nil, nil, fmt.Errorf("the replicas need the network as a file, but %w: change that, or use kelvin.Train", network.NotExported)
	}
	return m, append(network.Warnings(), model.NetworkNotes(m)...), nil
}

// send submits an experiment with its files. It uploads nothing unless the coordinators would accept the job.
func send(ctx context.Context, client *api.Client, data *remote.DataUpload, job api.Submit) (none api.Experiment, _ error) {
	if err := data.Count(); err != nil {
		return none, err
	}
	files, err := data.Config.StoreModel()
	if err != nil {
		return none, err
	}
	text, err := experiment.Marshal(data.Config)
	if err != nil {
		return none, err
	}
	trial := job
	trial.YAML = string(text)
	trial.DryRun = true
	if accepted, err := client.Submit(ctx, trial); err != nil || job.DryRun {
		return accepted, err
	}
	if job.YAML, err = data.Upload(ctx, client); err != nil {
		return none, err
	}
	if err := client.PutBlobs(ctx, files); err != nil {
		return none, err
	}
	return client.Submit(ctx, job)
}

// Fetch waits until a training of the cluster has completed, writes its run into dir as `coordinator export` does, and opens it. dir must
// be new or empty. A training that fails or is cancelled is an error; one that outlasts ctx goes on. The caller closes the model.
func Fetch(ctx context.Context, client *api.Client, name, dir string) (_ *kelvin.Model, err error) {
	defer wrapError(&err)
	if dir == "" {
		return nil, errors.New("no folder, want one for the run")
	}
	job, err := client.Wait(ctx, name, func(e api.Experiment) bool {
		return e.Phase == api.Completed || e.Phase == api.Failed || e.Phase == api.Cancelled
	})
	if err != nil {
		return nil, err
	}
	if job.Phase != api.Completed {
		return nil, fmt.Errorf("experiment %s is %s (%s); `coordinator export %[1]s` fetches its last checkpoint", name, job.Phase, job.Message)
	}
	cut, err := remote.ExportRun(ctx, client, name, remote.LastCut, dir, "", io.Discard)
	if err != nil {
		return nil, err
	}
	if err := writeResults(ctx, remote.ClusterCuts{Client: client, Experiment: name}, cut, dir); err != nil {
		return nil, err
	}
	return kelvin.Open(ctx, dir, kelvin.Options{})
}

// writeResults adds the evaluation and the report to a fetched run. It makes them here if the replicas have not.
func writeResults(ctx context.Context, from remote.ClusterCuts, cut api.Cut, dir string) error {
	results, err := remote.StoredResults(ctx, from, cut)
	if err != nil {
		return err
	}
	if results != nil {
		return results.Write(dir)
	}
	run, err := runs.OpenRun(ctx, dir, runs.OpenOptions{})
	if err != nil {
		return err
	}
	_, err = run.Finish(ctx)
	return errors.Join(err, run.Close())
}

// wrapError is deferred. It names this package in the error of its function, and turns a panic of the caller's network into one.
func wrapError(err *error) {
	if r := recover(); r != nil {
		*err = fmt.Errorf("panic: %v", r)
	}
	if *err != nil {
		*err = caller.Wrap(fmt.Errorf("cluster: %w", *err))
	}
}

// caller gets the advice of this package.
var caller = advice.Caller{Language: advice.Go, Task: advice.Train}
