package transport

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync"
	"time"

	"github.com/nats-io/nats.go"

	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// Options are the options of Dial.
type Options struct {
	// URL is nats://host:port or tls://host:port, or several of one cluster, separated by commas: if a server is lost, the connection moves
	// to another one. It contains no secrets.
	URL    string
	Server *Server     // instead of URL: a server in this process
	TLS    *tls.Config // for URL: own and trusted certificates; nil: as the URL and the server require

	// Ordered says that the servers of URL and of [Conn.SetServers] are in the order of preference. Otherwise a random one is dialled.
	Ordered bool
	// FollowLeader keeps the connection at a server through which the leader of the experiment answers heartbeats; with Ordered, at the
	// first such server. Otherwise it moves only when its server is lost.
	FollowLeader bool

	// The login at the server of URL, if it needs one: a user of one experiment with a secret, or with a file that has the secret and is
	// read for every connection; or a token; or a file with the JWT and the seed of a NATS user. See [ServerOptions].
	User, Secret, SecretFile string
	Token                    string
	Credentials              string

	Name   string // name of the connection in the server's log and lists; if it is a Token, also in the subjects of its answers
	NoEcho bool   // the connection does not get its own messages if it serves the subject itself
	// Experiment is part of every message. Messages of other experiments are refused.
	Experiment uint64
	// Notify, if not nil, is called when something goes wrong outside of requests. It is called from several goroutines and must not
	// block.
	Notify func(Event)
}

// Event is something that happened to a connection or to a subject that it serves.
type Event struct {
	Kind    EventKind
	Subject string // the subject, if it happened there
	Err     error  // why, if there is a reason
}

// EventKind is the kind of an event.
type EventKind int

const (
	Disconnected EventKind = iota + 1 // the server is lost; the connection tries to reconnect
	Reconnected
	Lost         // the connection is closed for good, for example because credentials were revoked
	SlowConsumer // requests arrive faster than they are handled, and the latest were dropped
	Refused      // a message was refused
	Panicked     // a handler panicked; the requester got ErrFailed
	Unauthorized // the server refused the secret, or a subject of another experiment
)

var eventNames = [...]string{
	Disconnected: "disconnected", Reconnected: "reconnected", Lost: "lost", SlowConsumer: "slow consumer", Refused: "refused", Panicked: "panicked",
	Unauthorized: "unauthorized",
}

func (k EventKind) String() string { return eventNames[k] }

// Defaults of a connection.
const (
	dialTimeout   = 5 * time.Second
	pingInterval  = 2 * time.Second // three missed pings mean that the connection is lost
	reconnectWait = 100 * time.Millisecond
)

// Conn is a connection to a NATS server, for the messages of one experiment. It is safe for concurrent use and reconnects by itself if the
// server is lost. Meanwhile requests fail immediately with ErrDisconnected; nothing is queued. The caller must close it.
type Conn struct {
	nats       *nats.Conn
	experiment uint64
	server     *Server // in this process; nil: elsewhere
	notify     func(Event)
	counts     counters
	transit    chan struct{} // has a value for each requested chunk that has not arrived
	dialer     *dialer
	follower   *follower // nil without Options.FollowLeader

	mu       sync.Mutex
	down     error                 // why requests fail immediately; nil while they can be sent
	calls    map[*call]struct{}    // requests that wait for their answer
	services map[*Service]struct{} // nil once the connection is closed
	sending  sync.WaitGroup        // blobs that Bring is sending; only increased while services is not nil
}

type call struct {
	subject string
	fail    context.CancelCauseFunc
}

// Within reports whether the server is in this process.
func (c *Conn) Within() bool { return c.server != nil }

// InProcess reports whether a subject is served in this process, so that [Conn.Bring] passes it the memory of a blob.
func (c *Conn) InProcess(subject string) bool { return c.server.within(subject) != nil }

// Hosts returns the IP addresses of this end of the connection and of the server's; "" while there is no connection. If the server is in
// this process, both are the address at which it listens, if any.
func (c *Conn) Hosts() (own, server string) {
	local, remote := c.nats.LocalAddr(), c.nats.ConnectedAddr()
	if c.server != nil {
		_, local, _ = strings.Cut(c.server.URL(), "://")
		remote = local
	}
	own, _, _ = net.SplitHostPort(local) // "" at an error
	server, _, _ = net.SplitHostPort(remote)
	return own, server
}

// ServerID identifies the server of the connection; it is new at every start of a server, and "" while there is no connection.
func (c *Conn) ServerID() string { return c.nats.ConnectedServerId() }

// Dial connects to a server. The error is ErrUnauthorized if the server refuses the credentials in o.
func Dial(ctx context.Context, o Options) (*Conn, error) {
	for {
		before := runclock.Suspended()
		c, err := connect(ctx, o)
		// The limits that NATS sets for a handshake also run out while the process is suspended.
		if err == nil || ctx.Err() != nil || runclock.Suspended() == before {
			return c, err
		}
	}
}

// connect is one attempt of [Dial].
func connect(ctx context.Context, o Options) (*Conn, error) {
	if err := o.check(); err != nil {
		return nil, fmt.Errorf("transport: dial: %w", err)
	}
	if _, err := o.secret(); err != nil {
		return nil, fmt.Errorf("transport: dial: %w", err)
	}
	c := &Conn{experiment: o.Experiment, server: o.Server, notify: o.Notify, services: map[*Service]struct{}{}, calls: map[*call]struct{}{}}
	c.transit = make(chan struct{}, maxInTransit)
	if c.notify == nil {
		c.notify = func(Event) {}
	}
	c.dialer = &dialer{ctx: ctx}
	if o.FollowLeader && o.Server == nil {
		c.follower = &follower{conn: c, options: o}
	}
	opts := append(o.nats(c.notify),
		nats.SetCustomDialer(c.dialer),
		nats.DisconnectErrHandler(func(_ *nats.Conn, err error) { c.disconnected(Disconnected, err) }),
		nats.ReconnectHandler(func(nc *nats.Conn) {
			c.follower.setCurrent(nc.ConnectedUrl())
			c.reconnected()
		}),
		nats.ClosedHandler(func(nc *nats.Conn) { c.disconnected(Lost, nc.LastError()) }),
		nats.ErrorHandler(func(_ *nats.Conn, sub *nats.Subscription, err error) {
			switch {
			case sub != nil && errors.Is(err, nats.ErrSlowConsumer):
				c.notify(Event{SlowConsumer, sub.Subject, err})
			case refusedBy(err):
				c.unauthorized(err)
			}
		}),
	)
	if c.follower != nil {
		opts = append(opts, nats.ReconnectToServer(c.follower.chooseServer))
	}
	nc, err := nats.Connect(o.URL, opts...)
	c.dialer.done()
	if err == nil && ctx.Err() != nil {
		nc.Close()
	}
	if ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	if err != nil {
		return nil, fmt.Errorf("transport: dial %s: %w", o.target(), natsError(err))
	}
	// The server announces its limit when a client connects. Every larger message would close the connection.
	if maxPayload := nc.MaxPayload(); maxPayload < HeaderSize+MaxPayload {
		nc.Close()
		return nil, fmt.Errorf("transport: dial %s: the NATS server takes messages of at most %d bytes, want %d: set max_payload to 1MB, its default", o.target(), maxPayload, HeaderSize+MaxPayload)
	}
	c.nats = nc
	c.follower.start()
	return c, nil
}

// target describes the server in o, for messages.
func (o Options) target() string {
	if o.Server != nil {
		return "the server in this process"
	}
	return o.URL
}

func (o Options) nats(notify func(Event)) []nats.Option {
	// Use reply subjects that permissions can name.
	inbox := SubjectsOf(o.Experiment).inbox()
	if name, err := ParseToken(o.Name); err == nil {
		inbox += "." + name.s
	}
	opts := []nats.Option{
		nats.CustomInboxPrefix(inbox),
		nats.Name(o.Name),
		nats.Timeout(dialTimeout),
		nats.MaxReconnects(-1),
		nats.ReconnectWait(reconnectWait),
		nats.ReconnectJitter(reconnectWait, reconnectWait),
		nats.ReconnectBufSize(-1),
		nats.PingInterval(pingInterval),
		nats.MaxPingsOutstanding(2),
		nats.NoCallbacksAfterClientClose(),
	}
	if o.Ordered {
		opts = append(opts, nats.DontRandomize())
	}
	if o.NoEcho {
		opts = append(opts, nats.NoEcho())
	}
	if o.Server != nil {
		opts = append(opts, nats.InProcessServer(o.Server.nats))
		o.Token = o.Server.token
	}
	if o.Token != "" {
		opts = append(opts, nats.Token(o.Token))
	}
	if o.TLS != nil {
		opts = append(opts, nats.Secure(o.TLS))
	}
	if o.Credentials != "" {
		// The file is read for every connection. The connection keeps trying after a refusal, since the file may be renewed late.
		opts = append(opts, nats.UserCredentials(o.Credentials), nats.IgnoreAuthErrorAbort())
	}
	if o.User != "" {
		opts = append(opts, o.asUser(notify)...)
	}
	return opts
}

func (c *Conn) disconnected(kind EventKind, err error) {
	c.follower.setCurrent("")
	c.mu.Lock()
	switch {
	case kind == Lost:
		c.fail(ErrClosed)
	case c.down == nil:
		c.fail(ErrDisconnected)
	}
	c.mu.Unlock()
	c.counts.disconnects.Add(1)
	c.notify(Event{kind, "", err})
}

// fail ends all requests, and makes later ones fail; c.mu is held.
func (c *Conn) fail(err error) {
	c.down = err
	for one := range c.calls {
		one.fail(err)
	}
}

// unauthorized handles a permission error of the server. Requests whose answer can no longer arrive fail.
func (c *Conn) unauthorized(err error) {
	subject, message := denied(err)
	err = natsError(err)
	c.mu.Lock()
	switch {
	case message:
		for one := range c.calls {
			if one.subject == subject {
				one.fail(err)
			}
		}
	case subject == "", // the server does not take the secret
		strings.HasPrefix(subject, SubjectsOf(c.experiment).inbox()): // no answer would arrive
		c.fail(err)
	}
	c.mu.Unlock()
	c.notify(Event{Unauthorized, subject, err})
}

func (c *Conn) reconnected() {
	c.mu.Lock()
	c.down = nil
	c.mu.Unlock()
	c.counts.reconnects.Add(1)
	c.notify(Event{Reconnected, "", nil})
}

// Request sends m and waits for the answer, until ctx ends. The answer belongs to the experiment of the connection and, if the type of m
// is bound to a generation, to that of m. Errors, besides those of ctx: ErrNoResponders at once if nothing serves the subject,
// ErrDisconnected, ErrClosed, ErrUnauthorized, a *StaleError, a *remoteError with the peer's refusal, those of Decode for a damaged
// answer, and those of Append for m.
func (c *Conn) Request(ctx context.Context, subject string, m Message) (Message, error) {
	answer, err := c.request(ctx, subject, m)
	if err != nil {
		return Message{}, fmt.Errorf("%s to %s: %w", m.Type, subject, err)
	}
	return answer, nil
}

func (c *Conn) request(ctx context.Context, subject string, m Message) (Message, error) {
	data, err := c.encode(&m)
	if err != nil {
		return Message{}, err
	}
	defer buffers.Put(data)
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	one := &call{subject, cancel}
	c.mu.Lock()
	down := c.down
	c.calls[one] = struct{}{}
	c.mu.Unlock()
	defer func() {
		c.mu.Lock()
		delete(c.calls, one)
		c.mu.Unlock()
	}()
	if down != nil {
		cancel(down)
	}
	if ctx.Err() != nil {
		return Message{}, context.Cause(ctx)
	}
	c.counts.requests.Add(1)
	msg, err := c.nats.RequestWithContext(ctx, subject, *data)
	if ctx.Err() != nil {
		return Message{}, context.Cause(ctx)
	}
	if err != nil {
		return Message{}, natsError(err)
	}
	answer, err := Decode(msg.Data)
	if err != nil {
		return Message{}, c.refuse(subject, err)
	}
	return answer, c.checkAnswer(subject, m, answer)
}

// checkAnswer tells answers from refusals, and refuses messages that do not belong to the request.
func (c *Conn) checkAnswer(subject string, m, answer Message) error {
	switch {
	case answer.Experiment != c.experiment:
		return c.refuse(subject, fmt.Errorf("%w: answer of %016x, want %016x", errExperiment, answer.Experiment, c.experiment))
	case answer.Type == TypeErr:
		remote, err := decodeRemoteError(answer.Payload)
		if err != nil {
			return c.refuse(subject, err)
		}
		return &remote
	case answer.Type == TypeStale:
		return &StaleError{Message: m.Generation, Current: answer.Generation}
	case m.Type.bound() && answer.Generation != m.Generation:
		return c.refuse(subject, &StaleError{Message: answer.Generation, Current: m.Generation})
	}
	return nil
}

// SetServers sets where the connection goes when its own server is lost: URLs as in [Options], separated by commas. Until then it stays,
// unless it follows the leader. A connection within the process has no other server.
func (c *Conn) SetServers(urls string) error {
	if c.server != nil {
		return nil
	}
	if err := c.nats.SetServerPool(strings.Split(urls, ",")); err != nil {
		return fmt.Errorf("transport: servers %s: %w", Options{URL: urls}.target(), natsError(err))
	}
	c.follower.setServers(urls)
	return nil
}

// Flush waits until the server knows every subject that is served. The other servers of a cluster learn them a moment later.
func (c *Conn) Flush(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	if err := c.nats.FlushWithContext(ctx); err != nil {
		return fmt.Errorf("transport: flush: %w", natsError(err))
	}
	return nil
}

// Close ends all services, waits for their handlers and for what is being sent, and closes the connection. Do not call it from a handler.
func (c *Conn) Close() {
	c.mu.Lock()
	services := c.services
	c.services = nil
	c.mu.Unlock()
	for s := range services {
		s.Close()
	}
	c.mu.Lock()
	c.fail(ErrClosed)
	c.mu.Unlock()
	c.sending.Wait()
	c.nats.Close()
	c.follower.close()
}

// buffers hold encoded messages while NATS copies them into its own buffer.
var buffers = sync.Pool{New: func() any { return new([]byte) }}

// encode writes the experiment into m and encodes it into a buffer of the pool.
func (c *Conn) encode(m *Message) (*[]byte, error) {
	m.Experiment = c.experiment
	return encode(m.Header, m.Payload)
}

// encode encodes a message whose payload is in parts.
func encode(h Header, parts ...[]byte) (*[]byte, error) {
	buffer := buffers.Get().(*[]byte)
	data, err := h.append((*buffer)[:0], parts...)
	*buffer = data
	if err != nil {
		buffers.Put(buffer)
		return nil, err
	}
	return buffer, nil
}

// natsError turns the errors of NATS that callers check for into those of this package.
func natsError(err error) error {
	switch {
	case errors.Is(err, nats.ErrNoResponders):
		return ErrNoResponders
	case errors.Is(err, nats.ErrReconnectBufExceeded), errors.Is(err, nats.ErrDisconnected), errors.Is(err, nats.ErrConnectionReconnecting):
		return ErrDisconnected
	case errors.Is(err, nats.ErrConnectionClosed):
		return ErrClosed
	case refusedBy(err):
		return fmt.Errorf("%w: %w", ErrUnauthorized, err)
	}
	return err
}

// Outage records why nothing can be sent. Set its Notify as [Options.Notify] of the connection. The zero value is ready for
// use. It is safe for concurrent use.
type Outage struct {
	// Changed, if not nil, is called with the reason when an outage begins and when the server reports a cause, and with nil when it is
	// over. It must not block.
	Changed func(why error)

	mu  sync.Mutex
	why error
}

// Why is nil while messages can be sent.
func (o *Outage) Why() error {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.why
}

// Notify handles an event. If the server refuses the credentials, this becomes the reason of the outage.
func (o *Outage) Notify(e Event) {
	o.mu.Lock()
	defer o.mu.Unlock()
	before := o.why
	switch {
	case e.Kind == Reconnected:
		o.why = nil
	case e.Kind == Unauthorized && e.Subject == "":
		o.why = e.Err
	case (e.Kind == Disconnected || e.Kind == Lost) && o.why == nil:
		o.why = ErrDisconnected
	}
	if o.Changed != nil && (before == nil || o.why == nil || before.Error() != o.why.Error()) && before != o.why {
		o.Changed(o.why)
	}
}
