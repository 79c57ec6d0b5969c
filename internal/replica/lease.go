package replica

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// lease keeps a replica registered with the coordinator.
type lease struct {
	conn     *transport.Conn
	place    Meeting
	worker   *worker
	register transport.Register
	patience time.Duration
	token    uint64
}

// keep registers and renews the lease. It returns nil if the coordinator ends the replica (over), ErrPreempted if ctx ends, and
// ErrTemporary if the coordinator does not answer for longer than a lease.
func (l *lease) keep(ctx, over context.Context, grace time.Duration) error {
	defer l.worker.status.leased(false)
	for {
		l.worker.status.waits("a lease")
		err := l.acquire(ctx, over)
		if err == nil && l.token != 0 {
			err = l.worker.join()
		}
		if err == nil {
			l.worker.status.leased(true)
			l.worker.status.waits("the coordinator's word")
			err = l.renew(ctx, over)
			l.worker.status.leased(false)
		}
		switch {
		case l.worker.card.fault() != nil:
			l.leave(context.WithoutCancel(ctx), over)
			return l.worker.cardError()
		case over.Err() != nil:
			return nil
		case ctx.Err() != nil, errors.Is(err, errDrained):
			// After these it must not go on for long, even if no other replica can take its shards.
			if why := context.Cause(ctx); errors.Is(why, errRevoked) || errors.Is(why, errBadCard) || errors.Is(why, errStuck) {
				grace = min(grace, Lease)
			}
			if l.token != 0 {
				l.giveBack(over, grace)
			}
			return ErrPreempted
		case l.worker.cacheError() != nil:
			l.leave(ctx, over)
			return l.worker.cacheError()
		case !errors.Is(err, errLeaseLost):
			return err
		}
		l.worker.log.Warn("the lease is lost: registering again", "replica", l.register.Replica)
		l.worker.part()
		l.worker.abort(l.worker.gate.Generation())
	}
}

// ask sends one request. It also ends when the training ends.
func (l *lease) ask(ctx, over context.Context, subject string, t transport.Type, payload []byte) (transport.Message, error) {
	ctx, cancel := runclock.WithTimeout(ctx, Heartbeat)
	defer cancel()
	defer context.AfterFunc(over, cancel)()
	m := transport.Message{Header: transport.Header{Type: t, Generation: l.worker.gate.Generation()}, Payload: payload}
	if t == transport.TypeRegister {
		m.Scan = l.worker.settings
	}
	return l.conn.Request(ctx, subject, m)
}

// acquire registers, unless ctx or the training ends before. If another process has the id, acquire waits until that lease ends. It fails
// if the other process turns out to be alive.
func (l *lease) acquire(ctx, over context.Context) error {
	deadline := runclock.Now().Add(max(patience, l.patience))
	for {
		answer, err := l.ask(ctx, over, l.place.Subjects.Registrations(), transport.TypeRegister, l.register.Append(nil))
		switch {
		case err == nil:
			grant, err := transport.DecodeGrant(answer.Payload)
			l.token = grant.Token
			return err
		case errors.Is(err, transport.ErrStale):
			return errChanged
		case errors.Is(err, transport.ErrVersion):
			return fmt.Errorf("%w: %w", errIncompatible, err)
		case errors.Is(err, transport.ErrFailed):
			return fmt.Errorf("%w: %w", errTaken, err)
		case runclock.Now().After(deadline):
			return fmt.Errorf("%w: %w", ErrTemporary, err)
		}
		if !pause(ctx, retryPause) || over.Err() != nil {
			return err
		}
	}
}

// renew sends heartbeats.
func (l *lease) renew(ctx, over context.Context) error {
	heard, servers := runclock.Now(), ""
	tick := time.NewTicker(Heartbeat)
	defer tick.Stop()
	for {
		select {
		case <-over.Done():
			return nil
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-tick.C:
		}
		if err := cmp.Or(l.worker.cardError(), l.worker.cacheError()); err != nil {
			return err
		}
		if what, ok := l.worker.status.Live(); !ok {
			l.leave(ctx, over)
			return stuckError(what)
		}
		state := transport.Active
		if l.worker.gate.Generation() == 0 {
			state = transport.Standby
		}
		beat := transport.Heartbeat{Token: l.token, Step: l.worker.step.Load(), StepTime: time.Duration(l.worker.pace.Load()), State: state}
		answer, err := l.ask(ctx, over, l.place.Subjects.Heartbeats(), transport.TypeHeartbeat, beat.Append(nil))
		switch {
		case err == nil:
			heard = runclock.Now()
			ack, err := transport.DecodeHeartbeatAck(answer.Payload)
			if err != nil {
				return err
			}
			if ack.Servers != "" && ack.Servers != servers {
				if err := l.conn.SetServers(ack.Servers); err != nil {
					l.worker.log.Warn("message servers", "error", err)
				}
				servers = ack.Servers
			}
			if ack.Drain {
				return errDrained
			}
		case errors.Is(err, transport.ErrStale):
			return errLeaseLost
		case runclock.Since(heard) > l.patience:
			return fmt.Errorf("%w: %w", ErrTemporary, err)
		}
	}
}

// leave ends the lease at once, unless the coordinator has ended it.
func (l *lease) leave(ctx, over context.Context) {
	leave := transport.Leave{Token: l.token}
	_, err := l.ask(ctx, over, l.place.Subjects.Registrations(), transport.TypeLeave, leave.Append(nil))
	if err != nil && !errors.Is(err, transport.ErrStale) {
		l.worker.log.Warn("the lease will end by itself", "error", err)
	}
}

// giveBack asks to leave until the coordinator has placed the replica's shards elsewhere.
func (l *lease) giveBack(over context.Context, grace time.Duration) {
	ctx, cancel := runclock.WithTimeout(context.Background(), grace)
	defer cancel()
	leave := transport.Leave{Token: l.token, Draining: true}
	for {
		_, err := l.ask(ctx, over, l.place.Subjects.Registrations(), transport.TypeLeave, leave.Append(nil))
		// ErrNotReady means that the shards are still here. Any other answer ends the wait.
		if err == nil || !errors.Is(err, transport.ErrNotReady) && !errors.Is(err, context.DeadlineExceeded) {
			return
		}
		if over.Err() != nil || !pause(ctx, retryPause) {
			return
		}
	}
}
