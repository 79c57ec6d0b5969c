package replica

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// Member and Chained are the trainers of [engine.Member] and [engine.Chained].
type (
	Member  = engine.Member
	chained = engine.Chained
)

// Experiment has the parts of an experiment that a replica needs.
type Experiment struct {
	Backend   backend.Config
	Layout    engine.Layout
	Averaging averaging.Config
	// Member makes the trainer of a group for the shards in local. It exchanges data with the other shards through mesh.
	Member func(b *backend.Backend, group int, local []uint32, mesh engine.Mesh) (Member, error)
	// Begin starts a trainer at the experiment's first weights, unless the coordinator sends some. If it is nil, they are random.
	Begin func(engine.Learner) error
	// Judge evaluates the current model of a lead on the held-out rows; nil if there are none.
	Judge func(context.Context, *backend.Backend, engine.Learner) (Judgement, error)
	// Surface returns the energies of a lead's current model for a picture, encoded as the leader expects. If it is nil or returns nothing,
	// the training has no pictures.
	Surface func(engine.Learner) ([]byte, error)
	// Rows is a text that identifies the data; "" if the experiment determines them.
	Rows string
	// Verify returns an error if files of the data have changed since they were opened. It is called before every cut, and may be nil.
	Verify func() error
	// Facts returns what was fitted to the data, for the [Offer] of other replicas. It is nil, or returns nil, if each fits for itself.
	Facts func() ([]byte, error)
	// SetCooldown takes [Command.Cooldown] for the members that are made afterwards. It may be nil without train.max_time.
	SetCooldown func(span []int)
	// Job is what the replicas can do after the training; nil for nothing.
	Job *Job
	// Close frees what members share. It is called after all of them are closed; nil if they share nothing.
	Close func()
}

// Job is work that replaces the trainers of an experiment, such as the evaluation of its model. It has one group, and gets the same commands.
type Job struct {
	// Member makes the part of a replica, which holds the shards in local of so many.
	Member func(b *backend.Backend, shards int, local []uint32, mesh engine.Mesh) (Member, error)
	// Progress answers the command Surface, for the member with shard 0.
	Progress func(engine.Learner) ([]byte, error)
	// Leads says that this member can evaluate the model for a cluster. Otherwise the replicas only help a process that does.
	Leads bool
}

// Options are the options of Main.
type Options struct {
	Server *transport.Server // the coordinator's, in this process; or
	URL    string            // of the coordinator's message server, or several, separated by commas
	Dial   transport.Options // further options of the connection: TLS, credentials
	Token  string            // of the experiment, see Meet
	ID     string            // of the replica, unique among living replicas: letters, digits, dashes and underscores

	// Build makes an experiment from its resolved YAML, whose relative paths start at dir.
	Build func(yaml []byte, dir string) (Experiment, error)
	// BuildOffer makes it from the whole offer of the coordinator, and is used instead of Build if set. Experiments with models from Python
	// need it.
	BuildOffer func(Offer) (Experiment, error)

	// Opened is a backend that is shared within this process; nil: the replica opens its own, with Backend.
	Opened  *backend.Backend
	Backend backend.Options
	Version string
	Log     *slog.Logger  // nil: nothing is logged
	Grace   time.Duration // see Main; 0 is 25 s
	// Patience is how long a registered replica waits for a coordinator that does not answer, while it keeps its shards. 0 is one lease,
	// which is right if no other coordinator can take over.
	Patience time.Duration
	// DirectListen says where other replicas connect for slices of large gradients and parameters: an IP address or a subnet of this machine,
	// :PORT, or both; or off, so that all goes through the message server. If it is empty, [DirectListenVariable] is read. The default is a
	// free port at the address by which the replica reaches the message server.
	DirectListen string
	Status       *Status // shows what the replica does; may be nil
	// Trace is an existing file in Chrome's Trace Event Format, to which the replica appends what it computes, sends and waits for; "" for none.
	Trace string

	data *data // fetches files of data; may be nil

	process *process // see OnDevices; nil for a replica that is alone

	backends *backendCache // keeps backends open between experiments; nil: they are closed
	last     bool          // the pool ends with this experiment
	look     time.Duration // how long to search for the coordinator; 0: Patience, or patience if that is 0
}

// The errors with which a replica ends; nil means that the training is done.
var (
	ErrConfig       = errors.New("the experiment cannot be had here")                // exit code 42: do not start it again
	errIncompatible = errors.New("another program, device or data than the others'") // 43
	ErrTemporary    = errors.New("the coordinator cannot be reached")                // 75: start it again
	ErrPreempted    = errors.New("asked to end")                                     // 143
	errEnded        = errors.New("there is nothing more to do")                      // 42: the only experiment failed
	errTaken        = errors.New("another replica has this id")                      // 42
	errRefused      = error(refusal{})                                               // 42, an ErrConfig
	errNoServer     = errors.New("no message server can be reached")                 // an ErrTemporary, with its URL
	errNotStarted   = errors.New("the experiment cannot be started")                 // a pool tries once more; then it is an ErrConfig
	errLeaseLost    = errors.New("the lease is lost")                                // it registers again
	errChanged      = errors.New("the settings of the experiment have changed")      // it builds the experiment again
	errDrained      = errors.New("the coordinator asks to leave")                    // the replica leaves as if ctx had ended
	errStuck        = errors.New(messages.Stuck)                                     // the running step may never end
	errDamagedCache = errors.New("a file in the cache is damaged")                   // a pool fetches it again
	errBadCard      = errors.New("only a new process helps")                         // 75, with a [*backend.CardError]
)

// refusal is the type of errRefused.
type refusal struct{}

func (refusal) Error() string        { return "the token is refused" }
func (refusal) Is(target error) bool { return target == ErrConfig }

// ExitCode returns the exit code for an error of Main.
func ExitCode(err error) int {
	for _, c := range []struct {
		err  error
		code int
	}{{ErrConfig, 42}, {errEnded, 42}, {errTaken, 42}, {errRefused, 42}, {errIncompatible, 43}, {ErrTemporary, 75}, {errBadCard, 75}, {ErrPreempted, 143}} {
		if errors.Is(err, c.err) {
			return c.code
		}
	}
	if err != nil {
		return 1
	}
	return 0
}

const (
	// patience is how long a new replica searches for the coordinator.
	patience = 6 * Lease
	// retryPause is the pause before the next request.
	retryPause = 100 * time.Millisecond
)

// Main works until the training is done, and then returns nil. If ctx ends or the coordinator requests it, the replica asks to leave,
// continues until its shards have moved to others or Grace is over, and returns ErrPreempted. If a step hangs on the device, see
// [Status.Live], the error is ErrTemporary, and the process should exit. So it should after a [*backend.CardError], for which
// [ExitCode] is 75 too if the card has failed at work.
func Main(ctx context.Context, o Options) error {
	if err := run(ctx, o); err != nil {
		return fmt.Errorf("replica %s: %w", o.ID, err)
	}
	return nil
}

// run works for an experiment, and builds it again whenever the coordinator says that its settings have changed.
func run(ctx context.Context, o Options) error {
	if o.Log == nil {
		o.Log = slog.New(slog.DiscardHandler)
	}
	for {
		err := runOffer(ctx, o)
		if !errors.Is(err, errChanged) {
			return err
		}
		o.Log.Info("builds the experiment again", "why", err)
	}
}

// runOffer builds the experiment that the coordinator offers now, and works for it.
func runOffer(ctx context.Context, o Options) (err error) {
	id, err := transport.ParseToken(o.ID)
	if err != nil {
		return fmt.Errorf("%w: id: %w", ErrConfig, err)
	}
	listen, err := parseDirectListen(cmp.Or(o.DirectListen, os.Getenv(DirectListenVariable)))
	if err != nil {
		return fmt.Errorf("%w: --direct-listen or %s: %w", ErrConfig, DirectListenVariable, err)
	}
	if o.Grace == 0 {
		o.Grace = 25 * time.Second
	}
	if o.Status == nil {
		o.Status = new(Status)
	}
	place := Meet(o.Token)
	dial, cancel := runclock.WithTimeout(ctx, cmp.Or(o.look, o.Patience, patience))
	defer cancel()
	to := o.Dial
	to.Server, to.URL, to.Name, to.Experiment, to.NoEcho = o.Server, o.URL, o.ID, place.Experiment, true
	outage := transport.Outage{Changed: func(why error) {
		if why != nil {
			o.Log.Warn("cut off from the message server", "error", why)
		} else {
			o.Log.Info("the message server is back")
		}
	}}
	to.Notify = outage.Notify
	to.FollowLeader = true
	if to.User == "" && to.Credentials == "" {
		to.Token = o.Token
	}
	failed := func(why, err error) error {
		if ctx.Err() != nil { // it was asked to end before it started
			why = ErrPreempted
		}
		return fmt.Errorf("%w: %w", why, err)
	}
	o.Status.waits("the message server")
	conn, err := dialled(dial, to)
	if errors.Is(err, transport.ErrUnauthorized) && to.Token != "" && ctx.Err() == nil {
		return fmt.Errorf("%w, want that of the training: %w", errRefused, err)
	}
	if err != nil {
		return failed(ErrTemporary, fmt.Errorf("%w: %w", errNoServer, err))
	}
	defer conn.Close()
	o.Status.waits("the coordinator's experiment")
	sent, err := pullOffer(dial, conn, place)
	if err != nil {
		return failed(ErrTemporary, err)
	}
	offer, err := decodeOffer(sent)
	if err != nil {
		return failed(errNotStarted, err)
	}
	if offer.Settings == 0 {
		return fmt.Errorf("%w: the coordinator is too old for this replica: upgrade the coordinators first", errIncompatible)
	}
	build := o.BuildOffer
	if build == nil {
		build = func(offer Offer) (Experiment, error) { return o.Build(offer.Experiment, offer.Dir) }
	}
	brought := o.data.begin(ctx, &offer, o.Status)
	defer brought.close()
	var exp Experiment
	if len(offer.Stored) > 0 {
		offer.Files, err = brought.readStored(offer.Stored)
	}
	if err == nil {
		exp, err = buildInTurn(ctx, conn, place, offer, build)
	}
	brought.end()
	if err != nil {
		return cmp.Or(brought.findDamage(err), failed(brought.why(), err))
	}
	o.Status.waits("the backend")
	b, moved := o.Opened, ""
	keep := o.backends
	if b == nil {
		if keep == nil {
			keep = new(backendCache)
			defer func() { err = errors.Join(err, keep.close()) }()
		}
		b, err = keep.open(ctx, exp.Backend, o.Backend)
		// A single training waits for a fixed number of replicas, while a cluster goes on without this one. Some card is good.
		for o.backends == nil && o.Backend.Devices != nil && cardErrorOf(err) != nil {
			o.Backend.Device = (o.Backend.Device + 1) % o.Backend.Devices.Count()
			moved = fmt.Sprintf("it shares %s with another replica, since %v", backend.CardName(o.Backend.Device), cardErrorOf(err))
			b, err = keep.open(ctx, exp.Backend, o.Backend)
		}
		if err != nil && o.backends != nil && ctx.Err() == nil {
			return o.explainOpening(err)
		}
		if err != nil {
			return failed(ErrConfig, err)
		}
	}
	o.Status.watches(b.Compilations())
	o.Log.Info("replica", "id", o.ID, "backend", b.Why())

	trace, err := openTimeline(o.Trace, o.ID)
	if err != nil {
		return failed(ErrConfig, err)
	}
	defer func() {
		if err := trace.Close(); err != nil {
			o.Log.Warn("the trace is incomplete", "error", err)
		}
	}()
	over, leave := context.WithCancel(context.Background())
	defer leave()
	w := &worker{self: o.ID, place: place, conn: conn, blobs: transport.NewBlobServer(), gate: new(transport.Gate), backend: b, exp: exp, listen: listen, process: o.process, log: o.Log, status: o.Status, timeline: trace, leave: leave}
	w.settings, w.brought = offer.Settings, brought
	w.card, w.moved, w.port = watchCard(b, o.Backend.Device, o.Status), moved, o.process.directPort()
	defer func() {
		var closed bool
		closed, err = o.endWork(ctx, w, err)
		switch {
		case !closed && keep != nil:
			keep.abandon()
		case closed && exp.Close != nil:
			exp.Close()
		}
	}()
	defer o.process.enter(w)()
	if _, err := conn.Serve(place.Subjects.Control(id), transport.ServeOptions{Handler: transport.Mux{transport.TypeCommand: w.handle}.Handle}); err != nil {
		return err
	}
	me := lease{conn: conn, place: place, worker: w, patience: max(o.Patience, Lease), register: transport.Register{
		Replica: o.ID, Incarnation: o.process.leaseIncarnation(), Device: b.Device(), Platform: Platform(o.Version, b.Fingerprint().String()), Rows: exp.Rows,
	}}
	return me.keep(ctx, over, o.Grace)
}

// dialled connects as soon as there is a server. If the server refuses the token of a training, it gives up. If it refuses a user, it tries
// again, since the server may learn about a new user a moment later.
func dialled(ctx context.Context, o transport.Options) (*transport.Conn, error) {
	var last error
	for {
		conn, err := transport.Dial(ctx, o)
		if ctx.Err() == nil || last == nil { // otherwise the error would only say that the time is over
			last = err
		}
		if err == nil || o.Token != "" && errors.Is(err, transport.ErrUnauthorized) || !pause(ctx, retryPause) {
			return conn, last
		}
	}
}

// pullOffer fetches the encoded offer as soon as there is a coordinator.
func pullOffer(ctx context.Context, conn *transport.Conn, place Meeting) ([]byte, error) {
	for {
		data, err := conn.Pull(ctx, transport.Pull{Subject: place.Subjects.Contributions(), Key: OfferKey, Max: transport.MaxBlob})
		if err == nil || !pause(ctx, retryPause) {
			return data, err
		}
	}
}

// pause waits for d. It returns false if ctx ends before.
func pause(ctx context.Context, d time.Duration) bool {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
		return true
	case <-ctx.Done():
		return false
	}
}

func incarnation() uint64 {
	var b [8]byte
	_, _ = rand.Read(b[:]) // never fails
	return binary.LittleEndian.Uint64(b[:])
}
