package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cluster/launch"
	"github.com/kelvin-ebm/kelvin/internal/cluster/taskpool"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/transport"
)

// Every replica of sample and evaluate runs the same command line. Replica 0 does the work of the command, and the others load the model and
// answer its tasks. They are its child processes, or the tasks of a launcher.

const (
	// leaderVariable has the number of a child process and the URL of its leader, with a space between them.
	leaderVariable = "KELVIN_SAMPLING_LEADER"
	// replicaPatience is how long the tasks of a launcher wait for each other, and startPatience how long the leader waits before it begins.
	replicaPatience, startPatience = 10 * time.Minute, time.Minute
)

// replicaWork loads a model, and calls serve with its worker.
type replicaWork func(serve func(sampling.Worker) error) error

// isOtherReplica reports whether this process only answers the tasks of another.
func isOtherReplica(cmd *cobra.Command) bool {
	if cmd.Flags().Lookup("checkpoint") == nil || !cmd.Flags().Changed("replicas") {
		return false
	}
	place, _ := launch.Find(os.Getenv)
	return os.Getenv(leaderVariable) != "" || place.Rank > 0 && flagValue(cmd, "replicas") == strconv.Itoa(place.Size)
}

// runAsReplica is the replicaWork of a trained model. keys are the flags of the command that replace keys of its experiment.
func runAsReplica(cmd call, dir string, b backendFlags, keys []keyFlag) replicaWork {
	return func(serve func(sampling.Worker) error) (err error) {
		b.withoutRows = true
		opened, err := openRun(cmd, dir, b)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, opened.Close()) }()
		run, err := withOverrides(cmd, opened, keys)
		if err == nil {
			_, err = run.Temper(cmd.Context(), 0, sampling.AsReplica(serve))
		}
		return err
	}
}

func (j *samplingJobFlags) launchOptions(cmd call, dir string, place launch.Place) launch.Options {
	say := func(format string, args ...any) { jobNote(cmd, false, format, args...) }
	return launch.Options{Dir: dir, Place: place, Interface: j.network, Patience: replicaPatience, Say: say}
}

// follow is the work of all replicas but the first. They end with it, and not with a signal, since it needs them until it has saved.
func (j *samplingJobFlags) follow(cmd *cobra.Command, dir string, work replicaWork) error {
	signalled, stop := launch.Warned(cmd.Context())
	defer stop()
	cmd.SetContext(context.WithoutCancel(cmd.Context()))
	serve := func(ctx context.Context, dial transport.Options, id int) error {
		return work(func(w sampling.Worker) error { return taskpool.Serve(ctx, dial, id, w) })
	}
	if leader := os.Getenv(leaderVariable); leader != "" {
		id, dial := 0, transport.Options{Token: os.Getenv(api.TokenVariable)}
		if _, err := fmt.Sscan(leader, &id, &dial.URL); err != nil {
			return fmt.Errorf("%s: %q, want a number and a URL", leaderVariable, leader)
		}
		return serve(cmd.Context(), dial, id)
	}
	place, err := launch.Find(os.Getenv)
	if err != nil {
		return err
	}
	member, err := launch.Join(signalled, j.launchOptions(cmd, dir, place))
	if err != nil {
		return err
	}
	if place.Local < 0 {
		place.Local = member.Local()
	}
	return member.Work(signalled, launch.Work{
		Do: func(ctx context.Context, address string, _ launch.Start) error {
			if _, err := place.TakeGPU(); err != nil {
				return err
			}
			return serve(ctx, transport.Options{URL: "tls://" + address, TLS: member.TLS, Token: member.Token}, place.Rank)
		},
		Status: func() (string, bool) { return "sampling", true },
	})
}

// samplingReplicas are the replicas of a job, as replica 0 sees them.
type samplingReplicas struct {
	pool    *taskpool.Pool
	ctx     context.Context // of the job; under a launcher it also ends at a signal to any task, and before the time limit
	cleanup []func()
}

func (r *samplingReplicas) onClose(f func()) { r.cleanup = append(r.cleanup, f) }

func (r *samplingReplicas) close() {
	for _, f := range slices.Backward(r.cleanup) {
		f()
	}
}

// lead starts the replicas, or finds the tasks of the launcher through a folder.
func (j *samplingJobFlags) lead(cmd call, dir string) (*samplingReplicas, error) {
	place, err := launch.Find(os.Getenv)
	if err != nil {
		return nil, usageError{err}
	}
	r := &samplingReplicas{ctx: cmd.Context()}
	notes := sessionCall{ctx: cmd.Context(), notes: cmd.ErrOrStderr()} // for other goroutines, since the command's context will change
	o := taskpool.Options{Size: j.replicas, Warn: func(text string) { jobNote(notes, true, "%s", text) }}
	waiting, stopWaiting := context.WithTimeout(r.ctx, startPatience)
	defer stopWaiting()
	switch {
	case place.Size <= 1:
		err = r.spawn(o)
	case place.Size == j.replicas:
		err = r.gather(o, j.launchOptions(notes, dir, place), stopWaiting)
	default:
		err = flagErrorf("--replicas", "%d, want the %d tasks that %s has started", j.replicas, place.Size, place.Launcher)
	}
	if err != nil {
		r.close()
		return nil, err
	}
	r.pool.Await(waiting)
	r.onClose(func() {
		if done := r.pool.Done(); len(done) > 1 {
			jobNote(notes, false, "tasks done by each replica: %v", done)
		}
	})
	return r, nil
}

// spawn starts child processes, each with its share of the processors and its own GPU if there are several.
func (r *samplingReplicas) spawn(o taskpool.Options) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	o.Server = transport.ServerOptions{Listen: "127.0.0.1:0", Token: rand.Text()}
	if r.pool, err = taskpool.Start(r.ctx, o); err != nil {
		return err
	}
	alive, kill := context.WithCancel(context.Background())
	var children sync.WaitGroup
	r.onClose(func() {
		r.pool.Close()
		kill()
		children.Wait()
	})
	cards := backend.Cards()
	for id := 1; id < o.Size; id++ {
		child := exec.CommandContext(alive, program, os.Args[1:]...)
		share := fmt.Sprintf("GOMAXPROCS=%d", max(1, runtime.GOMAXPROCS(0)/o.Size))
		own := []string{fmt.Sprintf("%s=%d %s", leaderVariable, id, r.pool.URL()), api.TokenVariable + "=" + o.Server.Token}
		if len(cards) > 1 {
			own = append(own, "CUDA_VISIBLE_DEVICES="+cards[id%len(cards)])
		}
		child.Env = slices.Concat([]string{share}, os.Environ(), own) // the last value of a variable counts
		children.Go(func() {
			said, err := child.CombinedOutput()
			lines := strings.Split(strings.TrimSpace(string(said)), "\n")
			r.pool.Lose(id, fmt.Errorf("its process has ended (%w) %s", cmp.Or(err, transport.ErrDisconnected), lines[len(lines)-1]))
		})
	}
	return nil
}

// gather leads the tasks of a launcher. It calls failed if some will not join.
func (r *samplingReplicas) gather(o taskpool.Options, l launch.Options, failed func()) error {
	const saveBefore = 2 * time.Minute // the time limit of a Slurm job, as for `coordinator run`
	l.Place.Local = max(l.Place.Local, 0)
	if _, err := l.Place.TakeGPU(); err != nil {
		return err
	}
	again := make(chan os.Signal, 1)
	signal.Notify(again, syscall.SIGTERM, syscall.SIGPIPE) // Slurm and a launcher inside its job may both signal: the second must not kill
	r.onClose(func() { signal.Stop(again) })
	ctx, stop := launch.Warned(r.ctx)
	r.onClose(stop)
	ctx, stop = l.Place.WithDeadline(ctx, func(total time.Duration) time.Duration { return min(saveBefore, total/4) })
	r.onClose(stop)
	leader, led, err := launch.Lead(ctx, l)
	if err != nil {
		if !errors.Is(err, launch.ErrTaken) {
			launch.Abort(ctx, l, err)
		}
		return err
	}
	r.onClose(leader.Close)
	job, cancel := context.WithCancel(ctx)
	r.ctx = job
	r.onClose(cancel)
	context.AfterFunc(led, func() {
		failed()
		if why := context.Cause(led); errors.Is(why, context.Canceled) {
			cancel()
		} else {
			l.Say("%v; the others do the work", why)
		}
	})
	o.Server = transport.ServerOptions{Listen: leader.Listen, TLS: leader.TLS, Token: leader.Token}
	if r.pool, err = taskpool.Start(ctx, o); err != nil {
		return err
	}
	r.onClose(r.pool.Close)
	address := r.pool.URL()
	port, err := strconv.Atoi(address[strings.LastIndex(address, ":")+1:])
	if err != nil {
		return err
	}
	leader.Start(launch.Start{Port: port})
	return r.attend(leader)
}

// attend reports task 0 as present until the job ends.
func (r *samplingReplicas) attend(leader *launch.Leader) error {
	member, err := leader.Join(r.ctx)
	if err != nil {
		return err
	}
	ended := make(chan struct{})
	work := launch.Work{
		Do: func(ctx context.Context, _ string, _ launch.Start) error {
			<-ctx.Done()
			return nil
		},
		Status: func() (string, bool) { return "sampling", true },
		Ended:  ended,
	}
	var attending sync.WaitGroup
	attending.Go(func() { _ = member.Work(context.Background(), work) }) // the job does not depend on it
	r.onClose(func() {
		close(ended)
		attending.Wait()
	})
	return nil
}
