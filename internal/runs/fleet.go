package runs

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/internal/replica/offers"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// The values of Options.Spawn.
const (
	SpawnGoroutine = "goroutine" // replicas are goroutines in this process and share its backend, or divide Options.Backend.Devices
	SpawnProcess   = "process"   // each replica is a new process of this program, whose main must begin with cluster.RunReplica
	SpawnNone      = "none"      // users start the program replica themselves, with Options.Listen and Options.Token
	// SpawnAuto is SpawnGoroutine, with a GPU for each replica if there are several. It is SpawnProcess if one process cannot use them
	// together, see [backend.JointCards], and the program can be a replica.
	SpawnAuto = "auto"
)

// Spawns lists the values of Options.Spawn.
func Spawns() []string { return []string{SpawnAuto, SpawnGoroutine, SpawnProcess, SpawnNone} }

// Beside is called in a goroutine of its own as soon as the replicas of [SpawnNone] can connect. It may start them, and may be one of them:
// own has the URL and the token, and shares the training's device and data. It must return when that replica has ended, or when ctx ends.
type Beside func(ctx context.Context, own replica.Options)

// distributed reports whether a training needs a coordinator, as it does with several replicas or several groups.
func distributed(cfg *experiment.Config, replicas int) bool {
	return replicas > 1 || cfg.Averaging.Travels()
}

// shared returns the function that builds the experiment for replicas in this process. They share compiled programs; the last replica frees them.
func shared(p *model.Model) func([]byte, string) (replica.Experiment, error) {
	exp := offers.Offered(p)
	free := exp.Close
	var users atomic.Int32
	exp.Close = func() {
		if users.Add(-1) == 0 {
			free()
		}
	}
	return func([]byte, string) (replica.Experiment, error) {
		users.Add(1)
		return exp, nil
	}
}

// fleet is a training on replicas that this process started.
type fleet struct {
	*coordinator.Fleet
	server *transport.Server
	token  string
	closed sync.Once
	onGPUs bool
	apart  bool // each replica has a device or a process of its own, and so can help with the evaluation
	wait   sync.WaitGroup
	end    context.CancelFunc      // ends the context of replicas that continue after the training
	lost   context.CancelCauseFunc // ends the training when no replica is left
	begun  atomic.Bool             // all replicas have connected: one that ends later has worked before
	made   atomic.Bool             // at least one step was made, so there is something to save

	mu       sync.Mutex
	badCards []string // of this process that have failed, see [backend.CardName]
}

// compiling is how long replica processes may continue to compile their first step after an interrupt, since they do not receive the signal.
const compiling = 2 * time.Second

// TrainStep makes a step of the fleet, and records that there is something to save.
func (f *fleet) TrainStep() (engine.Report, error) {
	report, err := f.Fleet.TrainStep()
	if err == nil {
		f.made.Store(true)
	}
	return report, err
}

// abandon ends replicas that are still compiling their first step some time after an interrupt. Compiling cannot be interrupted and may
// take minutes.
func (f *fleet) abandon(ctx context.Context) {
	context.AfterFunc(ctx, func() {
		runclock.AfterFunc(compiling, func() {
			if !f.made.Load() {
				f.lost(backend.ErrAbandoned)
				f.end()
			}
		})
	})
}

// waitsUntil returns the function for coordinator.Config.Waits that waits for replicas until a lease after the end of ctx. A replica that
// has lost its lease comes back as long as it runs, or is started again.
func (f *fleet) waitsUntil(ctx context.Context) func(bool) {
	var waiting atomic.Bool
	giveUp := func() {
		runclock.AfterFunc(replica.Lease, func() {
			if waiting.Load() {
				f.lost(backend.ErrAbandoned)
			}
		})
	}
	context.AfterFunc(ctx, giveUp)
	return func(now bool) {
		if waiting.Store(now); now && ctx.Err() != nil {
			giveUp()
		}
	}
}

// openFleet starts the replicas and waits until all are connected. cards has the GPU of each process; nil if they use none.
func openFleet(ctx context.Context, p *model.Model, b *backend.Backend, opts Options, cards []string, generations uint64, notice, warn func(string)) (_ *fleet, err error) {
	yaml, err := experiment.Marshal(p.Config)
	if err != nil {
		return nil, err
	}
	dir, err := filepath.Abs(p.Config.Dir)
	if err != nil {
		return nil, err
	}
	model.FitOnDevice(p, b)
	facts, err := p.SharedFacts()
	if err != nil {
		return nil, err
	}
	token := opts.Token
	if token == "" {
		token = rand.Text()
	}
	server := transport.ServerOptions{Token: token}
	switch opts.Spawn {
	case SpawnProcess:
		server.Listen = "127.0.0.1:0"
	case SpawnNone:
		server.Listen, server.TLS = opts.Listen, opts.TLS
	}
	f := &fleet{token: token, onGPUs: b.Kind() == backend.CUDA, apart: opts.Spawn == SpawnProcess || opts.Spawn == SpawnNone || b.Devices() != nil}
	build := shared(p)
	if f.server, err = transport.StartServer(ctx, server); err != nil {
		return nil, err
	}
	asked := ctx
	ctx, failed := context.WithCancelCause(ctx)
	defer failed(nil)
	living, end := context.WithCancel(context.WithoutCancel(ctx))
	f.end = end
	replicas, own := max(1, opts.Replicas), max(1, opts.Replicas)
	if opts.Spawn == SpawnNone {
		own = 0
		url := f.server.URL()
		if opts.Beside != nil {
			f.wait.Go(func() {
				opts.Beside(living, replica.Options{URL: url, Token: token, Opened: b, Backend: opts.Backend, Version: opts.Version, Build: build, Trace: opts.Trace})
			})
		} else if opts.Progress != nil { // there is no progress bar yet
			fmt.Fprintf(opts.Progress, "waiting for %d of `replica --coordinator %s`\n", replicas, coordinator.AdvertiseURL(url, opts.Listen, opts.TLS))
		}
	}
	lead, lost := context.WithCancelCause(context.WithoutCancel(ctx))
	f.lost = lost
	var left atomic.Int32
	left.Store(int32(own))
	var waits func(bool)
	if own > 0 || opts.Beside != nil { // Otherwise nothing here knows whether a replica still runs.
		waits = f.waitsUntil(asked)
	}
	within := replica.Options{Server: f.server, Token: token, Backend: opts.Backend, Version: opts.Version, Build: build, Trace: opts.Trace}
	for i, o := range inProcess(within, b, own) {
		work := func() error { return replica.Main(living, o) }
		if opts.Spawn == SpawnProcess {
			work = func() error {
				return launch.Child{URL: f.server.URL(), Token: token, ID: i, Of: own, Version: opts.Version, Cards: cards, Trace: opts.Trace, Begun: f.begun.Load}.Run(living)
			}
		}
		f.wait.Go(func() {
			err := work()
			if bad, is := errors.AsType[*backend.CardError](err); is {
				f.mu.Lock()
				f.badCards = append(f.badCards, bad.Card)
				f.mu.Unlock()
			}
			if err != nil {
				failed(err)
			}
			if left.Add(-1) == 0 && err != nil {
				f.lost(fmt.Errorf("no replica is left: %w", err))
			}
		})
	}
	f.Fleet, err = coordinator.New(ctx, coordinator.Config{
		Server: f.server, Token: token, SpoolDir: opts.Out, Experiment: replica.Offer{Experiment: yaml, Dir: dir, Files: p.Config.Files, Facts: facts}, Layout: p.Layout(), Averaging: p.Config.Averaging,
		Platform: replica.Platform(opts.Version, b.Fingerprint().String()), Replicas: replicas, Steps: p.Steps, Every: progress.Looks(p.Config, p.Steps), Passes: opts.passedSteps(p),
		Generations: generations, Notice: notice, Warns: warn, Lead: lead, Waits: waits,
	})
	if err != nil {
		f.stop()
		return nil, err
	}
	f.begun.Store(true)
	if leader := launch.FromContext(ctx); leader != nil {
		leader.Begin()
	}
	if opts.Spawn == SpawnProcess || opts.Beside != nil {
		f.abandon(asked)
	}
	return f, nil
}

// passedSteps returns the function that tells at which records replicas need not stop; nil if they stop at all.
func (opts Options) passedSteps(p *model.Model) func(step int) bool {
	if opts.Each != nil || opts.Stop != nil || opts.afterStep != nil { // the training waits for these, and they may end it at their step
		return nil
	}
	return progress.OnlyRecorded(p.Config, p.Steps)
}

// inProcess returns the options of n replicas in this process, which share b, or divide the devices of which it is one.
func inProcess(o replica.Options, b *backend.Backend, n int) []replica.Options {
	if b.Devices() != nil {
		return o.OnDevices(b.Devices(), n)
	}
	all := make([]replica.Options, n)
	for i := range all {
		o.ID, o.Opened = strconv.Itoa(i), b
		all[i] = o
	}
	return all
}

// Close ends the replicas. It may be called again.
func (f *fleet) Close() {
	f.closed.Do(func() {
		f.Fleet.Close()
		f.stop()
	})
}

// stop waits until the replicas have ended as requested, and kills those that do not.
func (f *fleet) stop() {
	late := runclock.AfterFunc(replica.Lease, f.end)
	if f.Fleet == nil {
		f.end()
	}
	f.wait.Wait()
	late.Stop()
	f.end()
	f.lost(nil)
	f.server.Close()
}

// warnOfReplica shows a warning of a replica, and keeps it for the report.
func (r *run) warnOfReplica(text string) {
	r.warnings = append(r.warnings, text)
	note := runlog.Note{Code: "replica", Text: text, Warning: true}
	if r.show == nil { // a resumed run restores its replicas before it shows anything
		r.cards = append(r.cards, note)
		return
	}
	r.note(note)
}

// canSpawn reports whether new processes of this program would be replicas.
func canSpawn() bool { return launch.HasReplicaCommand.Load() }

// open opens the backend, and the learner on it or on replicas.
func (r *run) open(ctx context.Context) (err error) {
	if !distributed(r.parts.Config, r.opts.Replicas) && r.opts.Spawn != SpawnNone && r.opts.Trace == "" {
		r.backend, r.trainer, err = r.parts.Open(ctx, r.opts.Backend)
		return err
	}
	if r.opts.Spawn == SpawnNone && (r.opts.Listen == "" || r.opts.Token == "") {
		return errors.New("spawn: none needs an address to listen on and a token, so that replicas can find the training")
	}
	if (r.opts.Spawn == SpawnProcess || r.opts.Spawn == SpawnNone) && r.opts.own() != (model.Own{}) {
		if n := r.opts.goNetwork; n != nil && n.NotExported != nil {
			return fmt.Errorf("spawn: %s needs the network as a file, but %w: want goroutine", r.opts.Spawn, n.NotExported)
		}
		return errors.New("spawn: " + r.opts.Spawn + " cannot pass on a program's own components, want goroutine")
	}
	if r.opts.Spawn == SpawnProcess && !canSpawn() {
		r.opts.Spawn = SpawnAuto
		r.opts.Backend.Devices = cmp.Or(r.opts.Backend.Devices, r.opts.jointCards())
		r.warnOfReplica("spawn: the replicas are goroutines, with the same results; for processes, call cluster.RunReplica at the start of main")
	}
	if r.backend, err = r.openGoodCard(ctx, nil); err != nil {
		return err
	}
	cards, err := r.chooseCards()
	if err != nil {
		return errors.Join(err, r.backend.Close())
	}
	f, err := openFleet(ctx, r.parts, r.backend, r.opts, cards, uint64(r.info.Generations), func(text string) {
		if r.show != nil {
			r.show.Log(text)
			r.showReplicas()
		}
	}, r.warnOfReplica)
	if err != nil {
		return errors.Join(err, r.backend.Close())
	}
	f.KeepThetaAt(r.past, models.NumParams(r.parts.Network))
	r.trainer = f
	if r.opts.Replicas > 1 {
		r.replicas = &replicaTable{layout: r.parts.Layout(), scans: max(1, r.parts.Config.Tempering.Scans)}
	}
	return nil
}
