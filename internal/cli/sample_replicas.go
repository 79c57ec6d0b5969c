package cli

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/runjob"
	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// This file gives sample and evaluate a fleet. Replica 0 is the command's own process, which does its work and coordinates the others. They
// are its child processes, or the tasks of a launcher, and get the model from it.

// replicaPatience is how long the tasks of a launcher wait for each other, and startPatience how long replica 0 waits before it begins.
const replicaPatience, startPatience = 10 * time.Minute, time.Minute

// isOtherReplica reports whether this process is a task of a launcher that only helps task 0.
func isOtherReplica(cmd *cobra.Command) bool {
	if cmd.Flags().Lookup("checkpoint") == nil || !cmd.Flags().Changed("replicas") {
		return false
	}
	place, _ := launch.Find(os.Getenv)
	return place.Rank > 0 && console.FlagValue(cmd, "replicas") == strconv.Itoa(place.Size)
}

func (j *samplingJobFlags) launchOptions(cmd console.Call, dir string, place launch.Place) launch.Options {
	say := func(format string, args ...any) { jobNote(cmd, false, format, args...) }
	return launch.Options{Dir: dir, Place: place, Interface: j.network, Patience: replicaPatience, Say: say}
}

// follow is the work of all tasks but the first. They end with it, and not with a signal, since it needs them until it has saved.
func (j *samplingJobFlags) follow(cmd *cobra.Command, dir string, b backendFlags) error {
	ctx, stop := launch.Warned(cmd.Context())
	defer stop()
	place, err := launch.Find(os.Getenv)
	if err != nil {
		return err
	}
	member, err := launch.Join(ctx, j.launchOptions(cmd, dir, place))
	if err != nil {
		return err
	}
	if place.Local < 0 {
		place.Local = member.Local()
	}
	if _, err := place.TakeGPU(); err != nil {
		return err
	}
	o := replica.Options{BuildOffer: runjob.Replicated, Backend: b.options(cmd.ErrOrStderr()), Version: replica.Version(), Patience: replicaPatience}
	return member.Work(ctx, taskWork(member, place.Rank, o))
}

// samplingReplicas are the replicas of a job, as replica 0 sees them.
type samplingReplicas struct {
	size   int
	ctx    context.Context // of the job; under a launcher it also ends at a signal to any task, and before the time limit
	notes  console.Call    // for other goroutines, since the command's context will change
	leader *launch.Leader  // nil for child processes

	failed  atomic.Int32 // replicas that will not come
	cleanup []func()
}

func (r *samplingReplicas) onClose(f func()) { r.cleanup = append(r.cleanup, f) }

func (r *samplingReplicas) close() {
	for _, f := range slices.Backward(r.cleanup) {
		f()
	}
}

func (r *samplingReplicas) warn(text string) { jobNote(r.notes, true, "%s", text) }

// lead prepares the replicas. The tasks of a launcher find each other through a folder.
func (j *samplingJobFlags) lead(cmd console.Call, dir string) (*samplingReplicas, error) {
	place, err := launch.Find(os.Getenv)
	if err != nil {
		return nil, console.UsageError{Err: err}
	}
	r := &samplingReplicas{size: j.replicas, ctx: cmd.Context(), notes: sessionCall{ctx: cmd.Context(), notes: cmd.ErrOrStderr()}}
	switch {
	case place.Size == j.replicas && place.Size > 1:
		err = r.gather(j.launchOptions(r.notes, dir, place))
	case place.Size > 1:
		err = console.FlagErrorf("--replicas", "%d, want the %d tasks that %s has started", j.replicas, place.Size, place.Launcher)
	}
	if err != nil {
		r.close()
		return nil, err
	}
	return r, nil
}

// start offers a sampling to the other replicas, and returns when they take tasks. b is the backend of this process.
func (r *samplingReplicas) start(b *backend.Backend, sample *samplejob.Sampling, files samplejob.Files) (sampling.Replicas, error) {
	sample.Shards = r.size
	spec := samplejob.Spec{Name: "sampling", Sample: sample}
	text, err := spec.Text()
	if err != nil {
		return nil, err
	}
	listen := transport.ServerOptions{Listen: "127.0.0.1:0", Token: rand.Text()}
	if r.leader != nil {
		listen = transport.ServerOptions{Listen: r.leader.Listen, TLS: r.leader.TLS, Token: r.leader.Token}
	}
	server, err := transport.StartServer(r.ctx, listen)
	if err != nil {
		return nil, err
	}
	r.onClose(server.Close)
	local := samplejob.NewLocal(samplejob.LocalOptions{Server: server, Token: listen.Token, Version: replica.Version(), Backend: b, Helpers: r.size - 1, Works: true, Say: r.warn})
	fleet, err := coordinator.New(r.ctx, coordinator.Config{
		Server: server, Token: listen.Token, Experiment: replica.Offer{Experiment: text, Files: files}, Layout: spec.Layout(), Averaging: spec.Averaging(),
		Platform: replica.Platform(replica.Version(), b.Fingerprint().String()), Notice: r.warn, Waits: func(bool) {},
	})
	if err != nil {
		local.Close()
		return nil, err
	}
	var begun atomic.Bool
	if r.leader != nil {
		err = r.release(server.URL(), b)
	} else {
		err = r.spawn(launch.Child{URL: server.URL(), Token: listen.Token, Of: r.size, Begun: begun.Load}, b)
	}
	r.onClose(func() {
		jobNote(r.notes, false, "tasks done by each replica: %v", local.Close())
		fleet.Close()
	})
	if err != nil {
		return nil, err
	}
	waiting, stop := runclock.WithTimeout(r.ctx, startPatience)
	defer stop()
	_ = samplejob.Await(waiting, fleet, func(ids []string) bool { return len(ids)+int(r.failed.Load()) >= r.size }) // the others join later
	begun.Store(true)
	if r.leader != nil {
		r.leader.Begin()
	}
	samplejob.Lead(r.ctx, local, fleet)
	return local.Replicas(), r.ctx.Err()
}

// spawn starts the child processes, each on its own GPU if there are several.
func (r *samplingReplicas) spawn(child launch.Child, b *backend.Backend) error {
	for id := 0; id < r.size && b.Kind() == backend.CUDA; id++ {
		card, err := backend.DeviceBeside(id)
		if err != nil {
			return console.FlagErrorf("--replicas", "%w", err)
		}
		child.Cards = append(child.Cards, card)
	}
	alive, kill := context.WithCancel(context.Background())
	var children sync.WaitGroup
	r.onClose(func() {
		late := runclock.AfterFunc(replica.Heartbeat, kill) // they have been dismissed, and keep nothing
		children.Wait()
		late.Stop()
		kill()
	})
	for child.ID = 1; child.ID < r.size; child.ID++ {
		child := child
		children.Go(func() {
			if err := child.Run(alive); err != nil && alive.Err() == nil {
				r.warn(fmt.Sprintf("%v; the others do its work", err))
				r.failed.Add(1)
			}
		})
	}
	return nil
}

// gather leads the tasks of a launcher, and takes the GPU of task 0.
func (r *samplingReplicas) gather(l launch.Options) error {
	l.Place.Local = max(l.Place.Local, 0)
	if _, err := l.Place.TakeGPU(); err != nil {
		return err
	}
	again := make(chan os.Signal, 1)
	signal.Notify(again, syscall.SIGTERM, syscall.SIGPIPE) // Slurm and a launcher inside its job may both signal: the second must not kill
	r.onClose(func() { signal.Stop(again) })
	ctx, stop := launch.Warned(r.ctx)
	r.onClose(stop)
	ctx, stop = l.Place.WithDeadline(ctx, func(total time.Duration) time.Duration { return min(defaultMargin, total/4) })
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
	r.ctx, r.leader = job, leader
	r.onClose(cancel)
	context.AfterFunc(led, func() {
		r.failed.Add(int32(r.size)) // it does not say how many
		if why := context.Cause(led); errors.Is(why, context.Canceled) {
			cancel()
		} else {
			l.Say("%v; the others do the work", why)
		}
	})
	return r.attend(leader)
}

// release tells the tasks of the launcher to join the server at a URL.
func (r *samplingReplicas) release(url string, b *backend.Backend) error {
	port, err := strconv.Atoi(url[strings.LastIndex(url, ":")+1:])
	if err == nil {
		r.leader.Start(launch.Start{Port: port, Backend: b.Kind()})
	}
	return err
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
