package samplejob

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// localID is the replica of a [Local]. It sorts before all other ids, and so gets the lead's shard.
const localID = "-"

// LocalOptions are the options of [NewLocal].
type LocalOptions struct {
	Server         *transport.Server // of the fleet, with its token
	Token, Version string
	Backend        *backend.Backend // of this process, which must be of the same kind as those of the helpers
	Helpers        int
	// Works says that this process takes its share of the tasks. Otherwise its device is also that of a helper.
	Works bool
	// Say gets lines about lost replicas, from other goroutines.
	Say func(text string)
}

// Local lends the replicas of a fleet to the samplings of the process that coordinates it. That process is the lead: it joins as one more
// replica, and keeps its state and its checkpoints when generations end.
type Local struct {
	options LocalOptions
	pool    *pool
	begun   chan struct{} // closed by begin when the pool knows its helpers, or has none
	begin   func()
	closing context.Context
	close   context.CancelFunc
	leave   context.CancelFunc // ends the replica
	leading sync.WaitGroup
	member  sync.WaitGroup
}

// NewLocal joins the fleet of a server as soon as there is one. The caller must close the result, and then the fleet.
func NewLocal(o LocalOptions) *Local {
	l := &Local{options: o, pool: newPool(o.Helpers, o.Works, o.Say), begun: make(chan struct{})}
	l.begin = sync.OnceFunc(func() { close(l.begun) })
	l.closing, l.close = context.WithCancel(context.Background())
	living, leave := context.WithCancel(context.Background())
	l.leave = leave
	exp := replica.Experiment{Job: &replica.Job{Member: l.newMember}}
	l.member.Go(func() {
		l.end(replica.Main(living, replica.Options{
			Server: o.Server, Token: o.Token, ID: localID, Opened: o.Backend, Version: o.Version,
			Grace: time.Nanosecond, Patience: time.Hour, // nobody takes over, and the coordinator is only silent while this process is
			BuildOffer: func(replica.Offer) (replica.Experiment, error) { return exp, nil },
		}))
	})
	return l
}

// Lead returns when the replicas that a fleet has now take tasks; others join as they come. The fleet must have no Store, and belongs to
// the Local until that is closed. If it fails, this process says so and does the work.
func Lead[F Fleet[F]](ctx context.Context, l *Local, fleet F) {
	l.leading.Go(func() { l.end(coordinate(l, fleet)) })
	select {
	case <-l.begun:
	case <-ctx.Done():
	}
}

// end leaves all tasks to this process.
func (l *Local) end(why error) {
	if l.closing.Err() == nil {
		l.options.Say(fmt.Sprintf("this process continues without the replicas: %v", why))
	}
	l.close()
	l.begin()
	l.pool.abandon()
}

// coordinate asks for steps until the job is closed.
func coordinate[F Fleet[F]](l *Local, fleet F) error {
	if err := Await(l.closing, fleet, func(ids []string) bool { return slices.Contains(ids, localID) }); err != nil {
		return err
	}
	job, err := fleet.Job(1+l.options.Helpers, nil, l.options.Say)
	for saved := time.Now(); err == nil && l.closing.Err() == nil; {
		if _, err = job.TrainStep(); err == nil && time.Since(saved) >= stepTime { // replicas join at a cut, which is empty here
			err, saved = job.Save(), time.Now()
		}
		if err == nil && job.Holders()[leadShard] != localID { // until it has its lease again
			l.pool.abandon()
		}
	}
	return err
}

// Replicas returns the replicas for a [sampling.Job].
func (l *Local) Replicas() sampling.Replicas { return l.pool }

// Close ends the job, and returns the number of tasks that each replica has done.
func (l *Local) Close() (tasks []int) {
	l.close()
	l.leading.Wait()
	l.leave()
	l.member.Wait()
	return l.pool.tasks()
}

// Await waits until the ids of a fleet's replicas are enough, or ctx ends.
func Await(ctx context.Context, fleet interface{ Replicas() []string }, enough func(ids []string) bool) error {
	const lookEvery = 2 * time.Millisecond
	for !enough(fleet.Replicas()) {
		select {
		case <-time.After(lookEvery):
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	return nil
}

// lender is the member of a Local in one generation.
type lender struct {
	hub
	of *Local
}

func (l *Local) newMember(b *backend.Backend, shards int, local []uint32, mesh engine.Mesh) (engine.Member, error) {
	return &lender{hub: hub{member: newMember(b, shards, local, mesh)}, of: l}, nil
}

func (l *lender) Cut() (checkpoint.Cut, error) { return cutOf(l.step, nil, nil), nil }

func (l *lender) TrainStep() (engine.Report, error) {
	if !l.Lead() {
		return engine.Report{}, errors.New("a standby has taken its place")
	}
	if err := l.meet(); err != nil {
		return engine.Report{}, err
	}
	if l.of.closing.Err() != nil {
		l.dismiss()
		return engine.Report{Step: l.step}, nil
	}
	if !l.used {
		l.of.pool.open(l.readiness(), true, nil)
		l.of.begin()
	}
	return engine.Report{Step: l.step}, l.lend(l.of.pool, l.of.closing.Done())
}

// Fleet is what a [Local] needs of a coordinator's fleet F.
type Fleet[F any] interface {
	Replicas() []string
	Holders() []string
	Job(shards int, input []byte, notice func(string)) (F, error)
	TrainStep() (engine.Report, error)
	Save() error
}
