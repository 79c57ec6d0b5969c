// Package runs trains an experiment in the folder of a run, as `coordinator train` does, and takes components that no experiment can name.
// Package kelvin is the simpler way in, and its Open reads the run.
//
//	cfg, err := experiment.Load("examples/two-moons.yaml", nil)
//	summary, err := runs.Train(ctx, cfg, runs.Options{Network: energy, Progress: os.Stderr})
//	fmt.Println(summary.Dir, summary.Evaluation.Sentences())
package runs

import (
	"context"
	"crypto/tls"
	"io"

	resolved "github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Options say where a run goes, what replaces sections of its experiment, and who computes it. The zero value works.
type Options struct {
	Out     string // the run's folder; runs/<name> by default
	Resume  bool   // continue the run in Out. Some settings may change, see [runlog.Change]
	FromCut *int   // with Resume: the step of the checkpoint to continue from; later ones are removed; nil: the last
	// StartOrResume decides in place of Resume: a run in Out is continued, else one is started. A finished run stays as it is, unless
	// settings change.
	StartOrResume bool
	KeepData      bool     // copy the data files into the run's folder, so that it is complete
	Command       []string // the program's command line, for run.json
	Version       string   // the program's version, likewise
	Backend       backend.Options

	// Network is an energy or a field that is trained instead of the model section's. It is exported to ONNX, so that other processes can
	// train it and the run opens without its code; a warning says if that is not possible. A resumed run refuses another network.
	Network models.Network
	// Loss is minimised instead of the loss section's. If it needs negatives, the section must name contrastive divergence, whose chains it
	// gets; otherwise the section must name a loss over data.
	Loss losses.Loss
	// Kernel makes the chain steps instead of the sampler section's. That section still sets their number and size. Its kind must be mala
	// if the kernel has a Metropolis test, and langevin otherwise.
	Kernel samplers.Kernel
	// Data and Test are rows that replace those of the data section, for example from a format that it does not know. Test may be nil.
	Data, Test *datasets.Dataset
	// Params is a safetensors file with the first weights, under the names of the network's parameters; "" draws random ones. If Kelvin
	// wrote the file, the run keeps the base and the scaling of its model, so that it begins at that model.
	Params string

	// CheckSerial is a number of adaptation rounds that are made twice before the run, the second time with a checkpoint and a restore in the
	// middle. If the results differ in any bit, Train returns an error and writes nothing. 0 skips the check.
	CheckSerial int

	// Replicas is the number of workers that share the shards of the experiment. For given shards, the results do not depend on it; a new
	// run that sets none gets them from this number. With 0 or 1 the training runs directly in this process, unless there are several groups.
	Replicas int
	Spawn    string // how replicas are started; "" is [SpawnGoroutine]
	// LinkSpeed is the bits a second of each machine's link, for the layout of a new run on several machines with GPUs; 0 is 25 Gbit/s.
	LinkSpeed float64
	// For [SpawnNone]: the address that replicas connect to, without TLS only from this machine, and the token that they need.
	Listen, Token string
	TLS           *tls.Config // for Listen; may be nil
	// Trace is a file for a timeline of what the replicas of this machine compute, send and wait for, which Perfetto opens; "" for none.
	Trace string

	Progress io.Writer           // gets the progress bar or lines; nil shows nothing
	Events   *runlog.Feed        // gets phases, records and notes, for programs; may be nil
	Each     func(runlog.Record) // gets every record of the metrics, while the training waits; may be nil
	// Stop gets every record after Each. If it returns true, the run is finished and evaluated at that step, and can be resumed. It may be nil.
	Stop func(runlog.Record) bool
}

// The values of Options.Spawn.
const (
	SpawnGoroutine = runs.SpawnGoroutine // replicas are goroutines in this process
	SpawnProcess   = runs.SpawnProcess   // each replica is a new process of this program, whose main must begin with cluster.RunReplica
	SpawnNone      = runs.SpawnNone      // users start the program replica themselves, with Options.Listen and Options.Token
	SpawnAuto      = runs.SpawnAuto      // goroutines, unless several GPUs need a process each
)

func (o Options) convert() runs.Options {
	return runs.Options{
		Out: o.Out, Resume: o.Resume, FromCut: o.FromCut, StartOrResume: o.StartOrResume, KeepData: o.KeepData,
		Command: o.Command, Version: o.Version, Backend: o.Backend,
		Network: o.Network, Loss: o.Loss, Kernel: o.Kernel, Data: o.Data, Test: o.Test, Params: o.Params,
		CheckSerial: o.CheckSerial, Replicas: o.Replicas, Spawn: o.Spawn, LinkSpeed: o.LinkSpeed,
		Listen: o.Listen, Token: o.Token, TLS: o.TLS, Trace: o.Trace,
		Progress: o.Progress, Events: o.Events, Each: o.Each, Stop: o.Stop,
	}
}

// Summary is the result of a run.
type Summary struct {
	Dir        string
	Steps      int
	Seconds    float64 // training time, over all starts
	Digest     string  // SHA-256 of the last checkpoint's content
	Evaluation *evaluation.Evaluation
}

// ErrInterrupted is wrapped by the error of a training whose context has ended. If the run has a checkpoint, it can be resumed.
var ErrInterrupted = runs.ErrInterrupted

// Train trains an experiment, from the beginning or from its last checkpoint, evaluates it, and writes all results into the run's folder.
// It writes nothing before it has checked the experiment, its data and the folder.
func Train(ctx context.Context, cfg *experiment.Config, o Options) (*Summary, error) {
	s, err := runs.Train(ctx, (*resolved.Config)(cfg), o.convert())
	if s == nil {
		return nil, err
	}
	return &Summary{Dir: s.Dir, Steps: s.Steps, Seconds: s.Seconds, Digest: s.Digest, Evaluation: (*evaluation.Evaluation)(s.Evaluation)}, err
}
