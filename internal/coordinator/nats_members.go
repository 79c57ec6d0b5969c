package coordinator

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/cutfiles"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/messages"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// Config configures a [Fleet].
type Config struct {
	Server *transport.Server // in this process; alternatively,
	URL    string
	Dial   transport.Options // other options for the connection: TLS, credentials
	Token  string            // of the experiment, see replica.Meet

	// Store stores leases, generations and cuts. If it is nil, leases and generations are only in memory, and the caller stores the cuts.
	Store Store
	// SpoolDir is an existing folder in which a Fleet without a Store keeps its last cut, instead of in memory, until it is closed. Only one
	// Fleet may use it at a time. See [Fleet.SaveIn].
	SpoolDir string
	// Lead ends when this coordinator no longer leads. The methods of the Fleet then return its cause, and Close leaves the replicas to the
	// next leader. nil: the coordinator always leads.
	Lead context.Context
	Name string // of this coordinator, letters, digits, dashes and underscores; "" is coordinator
	// Waits is called when the Fleet starts to wait because no replica is left, and when it stops waiting. If Waits is nil, the Fleet does
	// not wait: having no replica is then an error.
	Waits func(waiting bool)
	// Refuses is called for a replica that may not take part because it has another version or device, or reads other data. If it is nil,
	// Notice is called instead.
	Refuses func(replica string, why string)
	// Warns is called with the first warning of a replica, see [replica.Answer], and whenever a card becomes slow. It may be nil.
	Warns func(text string)
	// Reads is called whenever a replica joins a generation, with the data that it reads, see [replica.Experiment]. It may be nil.
	Reads func(replica, rows string)
	// Opens is called for each new generation, with the step of the training's cut from which it continues, or -1. It may be nil.
	Opens func(from int)

	// Servers returns the current URLs of the message servers, separated by commas; the coordinator sends changes to the replicas. nil: the
	// URLs never change.
	Servers func() string
	// Grace is how long a replica may be unreachable before it counts as lost: it cannot answer while its connection changes to another
	// server. 0 if there is only one server.
	Grace time.Duration

	Experiment replica.Offer // its Settings are a hash of its text, unless they are set
	Layout     engine.Layout
	Averaging  averaging.Config
	Platform   string // required platform of the replicas, see replica.Platform; "": that of the replicas with a lease
	Replicas   int    // number of replicas that must be there before the start
	Steps      int    // in all
	Every      []int  // the replicas stop after every multiple of these steps, so that the caller can ask them
	Cooldown   []int  // see [replica.Command.Cooldown]
	// Passes reports whether, at such a multiple, the caller only reads the statistics of the chains and then calls ResetPairs. The replicas
	// then keep these for it and do not stop. nil: they stop at every multiple.
	Passes func(step int) bool
	// CutEvery is the largest amount of work that a loss should cost. Cuts that take longer than half of it lengthen it, since the training
	// does not wait for them. 0: only the caller takes cuts.
	CutEvery time.Duration

	// Generations is the number of generations that earlier processes have opened, if there is no Store. New generations continue the
	// count, so that replicas can distinguish the messages of two generations.
	Generations uint64

	Notice func(string) // receives messages for the user, such as losses and new generations; may be nil
	Log    *slog.Logger // nil: nothing is logged
}

func (c Config) stops() []int {
	if replica.Rounds(c.Averaging) {
		return append(slices.Clip(c.Every), c.Averaging.Every)
	}
	return c.Every
}

// natsMembers implements [members] with a connection to a NATS server, at which the replicas register. It is safe for concurrent use.
type natsMembers struct {
	*membership
	conn  *transport.Conn
	place replica.Meeting
	blobs *transport.BlobServer
	grace time.Duration
	times *punctuality
	ended context.Context
	end   context.CancelFunc
	wait  sync.WaitGroup
}

var _ members = (*natsMembers)(nil)

// New connects to the server and waits until enough replicas have registered.
func New(ctx context.Context, cfg Config) (*Fleet, error) {
	if cfg.Notice == nil {
		cfg.Notice = func(string) {}
	}
	if err := cfg.Layout.Validate(); err != nil {
		return nil, fmt.Errorf("coordinator: %w", err)
	}
	if cfg.Averaging.Groups != cfg.Layout.Groups {
		return nil, fmt.Errorf("coordinator: averaging.groups: %d, want the %d of the layout", cfg.Averaging.Groups, cfg.Layout.Groups)
	}
	if err := cfg.Averaging.Validate(); err != nil {
		return nil, fmt.Errorf("coordinator: averaging: %w", err)
	}
	if cfg.Name == "" {
		cfg.Name = "coordinator"
	}
	if cfg.Lead == nil {
		cfg.Lead = context.Background()
	}
	if cfg.Experiment.Settings == 0 {
		cfg.Experiment.Settings = hashSettings(cfg.Experiment.Experiment)
	}
	store := cfg.Store
	spools := store == nil && cfg.SpoolDir != ""
	if store == nil {
		store = newMemoryStore(cfg.Generations)
	}
	leases, err := store.Leases()
	if err != nil {
		return nil, fmt.Errorf("coordinator: %w", err)
	}
	place := replica.Meet(cfg.Token)
	dial := cfg.Dial
	dial.Server, dial.URL, dial.Name, dial.Experiment = cfg.Server, cfg.URL, cfg.Name, place.Experiment
	if dial.User == "" && dial.Credentials == "" {
		dial.Token = cfg.Token
	}
	conn, err := transport.Dial(ctx, dial)
	if err != nil {
		return nil, fmt.Errorf("coordinator: %w", &messages.UnreachableError{Err: err})
	}
	d := &natsMembers{membership: newMembership(cfg.Lead, cfg.Name, cfg.Platform, store, runclock.Now), conn: conn, place: place, blobs: transport.NewBlobServer(), grace: cfg.Grace, times: new(punctuality)}
	d.ended, d.end = context.WithCancel(context.Background())
	if cfg.Servers != nil {
		d.servers = cfg.Servers
	}
	d.refuses = func(id string, why error) {
		text := strings.TrimPrefix(why.Error(), transport.ErrVersion.Error()+": ")
		if cfg.Refuses != nil {
			cfg.Refuses(id, text)
		} else {
			cfg.Notice(text)
		}
	}
	d.checkSettings = cfg.checkSettings
	d.recall(leases)
	if spools {
		if store, err = openSpool(store, cfg.SpoolDir); err != nil {
			d.close()
			return nil, err
		}
	}
	f := newFleet(cfg, store, d, runclock.Now)
	f.onGPUs = d.onGPUs
	f.processOf = d.processOf
	f.over = func() error { return context.Cause(cfg.Lead) }
	if ledger, is := store.(*LedgerStore); is {
		cfg.Experiment, err = ledger.withFacts(cfg.Experiment)
	}
	if err == nil {
		err = d.serve(cfg.Experiment)
	}
	if err != nil {
		f.Leave()
		return nil, fmt.Errorf("coordinator: %w", err)
	}
	if len(leases) == 0 { // otherwise the existing replicas continue
		if err := d.await(ctx, max(1, cfg.Replicas)); err != nil {
			f.Close()
			return nil, err
		}
	}
	return f, nil
}

// lateRounds implements [members].
func (d *natsMembers) lateRounds() int { return d.times.count() }

// pause implements [members].
func (d *natsMembers) pause() {
	select {
	case <-time.After(replica.Heartbeat / 2):
	case <-d.lead.Done():
	}
}

// waitFor implements [members].
func (d *natsMembers) waitFor(n int) error { return d.await(context.Background(), n) }

func (d *natsMembers) serve(offer replica.Offer) error {
	if err := d.blobs.Put(replica.OfferKey, offer.Encode()); err != nil {
		return err
	}
	name, err := transport.ParseToken(d.who)
	if err != nil {
		return err
	}
	// After a loss all replicas pull at once. Requests are small, so many may wait, while few chunks are in memory.
	if _, err := d.conn.Serve(d.place.Subjects.BlobSubject(name), transport.ServeOptions{Handler: d.blobs.Handle, Concurrency: 64, Pending: 1 << 16}); err != nil {
		return err
	}
	for subject, handler := range map[string]transport.Handler{
		d.place.Subjects.Contributions(): d.withBoard(d.blobs.Handle),
		d.place.Subjects.Heartbeats():    transport.Mux{transport.TypeHeartbeat: d.heartbeat}.Handle,
		d.place.Subjects.Registrations(): transport.Mux{transport.TypeRegister: d.register, transport.TypeLeave: d.leave}.Handle,
	} {
		if _, err := d.conn.Serve(subject, transport.ServeOptions{Handler: handler}); err != nil {
			return err
		}
	}
	d.wait.Go(d.watch)
	return nil
}

// watch ends leases that were not renewed.
func (d *natsMembers) watch() {
	tick := time.NewTicker(replica.Heartbeat / 2)
	defer tick.Stop()
	for {
		select {
		case <-d.ended.Done():
			return
		case <-tick.C:
			d.expire()
		}
	}
}

// pingTime is how long a replica may take to answer a ping.
const pingTime = 2 * time.Second

// ask implements [members].
func (d *natsMembers) ask(to []string, generation uint64, cmd replica.Command, failed func()) ([]replica.Answer, []error) {
	answers, errs := make([]replica.Answer, len(to)), make([]error, len(to))
	cmd.From = d.who
	payload := replica.Encode(cmd)
	var stop sync.Once
	var wait sync.WaitGroup
	if cmd.Op == replica.Contribute {
		defer d.times.round()()
	}
	for i, id := range to {
		wait.Go(func() {
			start := runclock.Now()
			answers[i], errs[i] = d.askOne(id, generation, payload)
			if cmd.Op == replica.Contribute {
				d.times.came(runclock.Since(start))
			}
			if errs[i] != nil || answers[i].Failed != nil {
				stop.Do(failed)
			}
		})
	}
	wait.Wait()
	return answers, errs
}

// askOne sends a command and waits for its answer as long as the replica is alive, without another time limit.
func (d *natsMembers) askOne(id string, generation uint64, payload []byte) (replica.Answer, error) {
	ctx := d.member(id)
	var silent time.Time // since when it does not answer
	for {
		m, err := d.request(ctx, 2*replica.Hold, id, generation, payload)
		if err == nil {
			return replica.Decode[replica.Answer](m.Payload)
		}
		if ctx.Err() != nil {
			return replica.Answer{}, context.Cause(ctx)
		}
		nobody := errors.Is(err, transport.ErrNoResponders)
		if !nobody {
			silent = time.Time{}
		} else if silent.IsZero() {
			silent = runclock.Now()
		}
		switch meaningOf(err) {
		case refused:
			return replica.Answer{Failed: &replica.Failure{Text: err.Error()}}, nil
		case lost:
			if !nobody || runclock.Since(silent) >= d.grace {
				return replica.Answer{}, err
			}
		}
		if nobody || errors.Is(err, transport.ErrDisconnected) {
			select {
			case <-time.After(replica.Heartbeat / 10):
			case <-ctx.Done():
			}
		}
	}
}

func (d *natsMembers) request(ctx context.Context, patience time.Duration, id string, generation uint64, payload []byte) (transport.Message, error) {
	token, err := transport.ParseToken(id)
	if err != nil {
		return transport.Message{}, err
	}
	ctx, cancel := runclock.WithTimeout(ctx, patience)
	defer cancel()
	return d.conn.Request(ctx, d.place.Subjects.Control(token), transport.Message{
		Header: transport.Header{Type: transport.TypeCommand, Generation: generation}, Payload: payload,
	})
}

// pull implements [members].
func (d *natsMembers) pull(id string, key transport.Key) ([]byte, error) {
	token, err := transport.ParseToken(id)
	if err != nil {
		return nil, err
	}
	ctx := d.member(id)
	data, err := d.conn.Pull(ctx, transport.Pull{Subject: d.place.Subjects.Exchange(token), Key: key, Max: transport.MaxBlob, Grace: d.grace})
	if err != nil && ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	return data, err
}

// give implements [members].
func (d *natsMembers) give(key transport.Key, data []byte) error {
	return d.blobs.Put(key, data)
}

// stream implements [members].
func (d *natsMembers) stream(id string, key transport.Key) (io.ReadCloser, error) {
	token, err := transport.ParseToken(id)
	if err != nil {
		return nil, err
	}
	content, _, err := d.conn.Stream(d.member(id), transport.Pull{Subject: d.place.Subjects.Exchange(token), Key: key, Max: transport.MaxBlob, Grace: d.grace})
	return content, err
}

// parallel implements [members].
func (d *natsMembers) parallel() int { return cutfiles.Parallel }

// giveSource implements [members].
func (d *natsMembers) giveSource(key transport.Key, open func() (transport.Source, error)) error {
	return d.blobs.PutSource(key, open)
}

// release implements [members].
func (d *natsMembers) release() {
	d.blobs.Release(func(k transport.Key) bool { return k != replica.OfferKey })
}

// abort implements [members]. It repeats the message until each member answers: a member that missed it would wait for the others forever.
func (d *natsMembers) abort(generation uint64) {
	payload := replica.Encode(replica.Command{Op: replica.Abort})
	var wait sync.WaitGroup
	for _, id := range d.holding() {
		wait.Go(func() {
			ctx := d.member(id)
			_, err := d.request(ctx, pingTime, id, generation, payload)
			for err != nil && ctx.Err() == nil && meaningOf(err) == retry {
				_, err = d.request(ctx, pingTime, id, generation, payload)
			}
			d.missing(id, err)
		})
	}
	wait.Wait()
}

// dismiss implements [members].
func (d *natsMembers) dismiss(generation uint64) {
	d.mu.Lock()
	ids := make([]string, 0, len(d.registry.members))
	for id := range d.registry.members {
		ids = append(ids, id)
	}
	d.mu.Unlock()
	payload := replica.Encode(replica.Command{Op: replica.Leave})
	var wait sync.WaitGroup
	for _, id := range ids {
		wait.Go(func() {
			_, err := d.request(context.Background(), pingTime, id, generation, payload)
			d.missing(id, err)
		})
	}
	wait.Wait()
}

// missing ends the membership of a replica if err means that nothing received a request to it.
func (d *natsMembers) missing(id string, err error) {
	if errors.Is(err, transport.ErrNoResponders) {
		d.mu.Lock()
		defer d.mu.Unlock()
		d.lose(id, err)
	}
}

// reachable implements [members].
func (d *natsMembers) reachable(id string, generation uint64) bool {
	_, err := d.request(d.member(id), pingTime, id, generation, replica.Encode(replica.Command{Op: replica.Ping}))
	return err == nil
}

func (d *natsMembers) close() {
	d.end()
	d.wait.Wait()
	d.conn.Close()
}
