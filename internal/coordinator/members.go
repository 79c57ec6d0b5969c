package coordinator

import (
	"context"
	"errors"
	"io"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// members gives a [Fleet] its information about the replicas, and the connections to them. The Fleet itself has no clock and no network, so
// that tests can check its decisions for any sequence of events.
type members interface {
	alive() []string               // the replicas that have a lease and do not want to leave, in order
	waitFor(n int) error           // waits until n replicas are alive
	tokens() map[string]uint64     // of the leases, by replica
	drop(id string, token uint64)  // ends a lease, unless the replica has a newer one
	require(rows string)           // only accepts replicas that read these rows
	drain(id string) bool          // asks a replica to leave; false: it has no lease
	draining(id string) bool       // reports whether a replica wants to leave
	setHolders(holders []string)   // makes the holders of shards the members of a new generation
	holding() []string             // the members, in order
	leaving(holders []string) bool // reports whether a holder wants to leave and another replica could take its shards
	spare(id string)               // ends a membership without ending the generation, and asks the replica to leave

	// exclude leaves replicas out of alive for the time that it returns.
	exclude(ids []string) time.Duration
	// ask sends a command to some members and waits for their answers, as long as the members are alive. At the first failure it calls failed.
	ask(to []string, generation uint64, cmd replica.Command, failed func()) ([]replica.Answer, []error)
	// reachable reports whether a replica answers.
	reachable(id string, generation uint64) bool
	// lateRounds returns the number of averaging rounds that waited for a replica longer than expected.
	lateRounds() int
	// pause waits for a short time.
	pause()
	// abort tells all members that the generation has ended.
	abort(generation uint64)
	// pull fetches a blob from a member.
	pull(id string, key transport.Key) ([]byte, error)
	// stream is pull for a blob that is read piece by piece. parallel returns how many of them may be read at the same time, by any
	// goroutines.
	stream(id string, key transport.Key) (io.ReadCloser, error)
	parallel() int
	// give and giveSource offer a blob to the members until release is called.
	give(key transport.Key, data []byte) error
	giveSource(key transport.Key, open func() (transport.Source, error)) error
	release()
	// dismiss ends all replicas; close ends the connection.
	dismiss(generation uint64)
	close()
}

// meaning describes why there was no answer to a command.
type meaning int

const (
	retry   meaning = iota // the replica is still working, or the command or its answer was lost: ask again
	refused                // the replica is alive, but refuses the command
	lost                   // the replica cannot be reached, or is in another generation
)

func meaningOf(err error) meaning {
	is := func(targets ...error) bool {
		for _, target := range targets {
			if errors.Is(err, target) {
				return true
			}
		}
		return false
	}
	switch {
	case is(transport.ErrNotReady, context.DeadlineExceeded, transport.ErrDisconnected):
		return retry
	case is(transport.ErrFailed, transport.ErrMalformed, transport.ErrUnhandled):
		return refused
	default:
		return lost
	}
}
