// Package fitonce lets one replica fit a model's base and scaling to the data, and gives the result, its facts, to all others.
//
// Each replica asks the coordinator's [Board] before it builds the experiment. The first one gets the turn, keeps it by asking again, and
// sends the facts. The others wait for them. If the first one falls silent, the next one gets the turn. A fit depends only on the data, so a
// replica that gets no answer can always fit for itself.
//
//	turn := fitonce.Begin(ctx, ask)
//	if turn.Mine() {
//		turn.End(fit())
//	} else if facts := turn.Await(); facts != nil {
//		use(facts)
//	}
//
// The package has no transport: a request and its answer are bytes.
package fitonce

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

const (
	// most is the size of the largest facts that are shared, in bytes: those of rows with some millions of numbers.
	most = 128 << 20

	part    = 128 << 10              // bytes of facts in a message
	again   = 200 * time.Millisecond // between two requests of a replica that fits or waits
	silence = 15 * time.Second       // after which a replica loses its turn, or gives up on the board
)

// A request has an operation (u8), the replica's random number, an offset and a total size (u64 each, little-endian), and for put a part of
// the facts. An answer has a state (u8), the total size (u64), and if the facts are ready their part at the offset.
const (
	get = iota // the facts, or else the turn
	put        // a part of the facts; a total of 0 says that there are none
)

const requestBytes, answerBytes = 1 + 3*8, 1 + 8

// The states in answers.
const (
	yours = iota // the replica has the turn
	taken        // another one has it
	ready        // the facts are complete, or there will be none
)

// Board is the coordinator's side. The zero value has given no turn. It is safe for concurrent use.
type Board struct {
	mu    sync.Mutex
	who   uint64    // has the turn
	heard time.Time // from it
	facts []byte    // what it has sent
	done  bool

	parts     map[[sha256.Size]byte]sharedPart // see [Parts]
	partBytes int
}

// Answer handles a request that arrives at the given time.
func (b *Board) Answer(now time.Time, request []byte) ([]byte, error) {
	if len(request) > sha256.Size && request[0] >= claimPart && request[0] <= putPart {
		return b.answerPart(now, request), nil
	}
	if len(request) < requestBytes || request[0] > put {
		return nil, errors.New("not a request for the facts of the data")
	}
	number := func(i int) uint64 { return binary.LittleEndian.Uint64(request[1+8*i:]) }
	who, at, total, sent := number(0), number(1), number(2), request[requestBytes:]
	b.mu.Lock()
	defer b.mu.Unlock()
	if !b.done && who != b.who && now.Sub(b.heard) >= silence {
		b.who, b.facts = who, nil
	}
	if !b.done && who == b.who {
		b.heard = now
		if request[0] == put && at == uint64(len(b.facts)) && total <= most && at+uint64(len(sent)) <= total { // not a repetition
			b.facts = append(b.facts, sent...)
			b.done = uint64(len(b.facts)) == total
		}
	}
	answer := func(state byte) []byte { return binary.LittleEndian.AppendUint64([]byte{state}, uint64(len(b.facts))) }
	switch {
	case b.done && request[0] == get:
		rest := b.facts[min(at, uint64(len(b.facts))):]
		return append(answer(ready), rest[:min(len(rest), part)]...), nil
	case b.done:
		return answer(ready), nil
	case who == b.who:
		return answer(yours), nil
	}
	return answer(taken), nil
}

// Turn is a replica's side. Call End when the experiment is built.
type Turn struct {
	ctx  context.Context
	ask  func(ctx context.Context, request []byte) ([]byte, error)
	who  uint64
	stop func() // ends the requests that keep the turn; nil without the turn
}

// Begin asks for the turn. ask sends a request to the board and returns its answer.
func Begin(ctx context.Context, ask func(ctx context.Context, request []byte) ([]byte, error)) *Turn {
	var random [8]byte
	_, _ = rand.Read(random[:]) // never fails
	t := &Turn{ctx: ctx, ask: ask, who: binary.LittleEndian.Uint64(random[:])}
	if state, _, _, ok := t.request(ctx, get, 0, 0, nil); ok && state == yours {
		t.keep()
	}
	return t
}

// Parts returns the board's parts. After a request without an answer it asks no more.
func (t *Turn) Parts() Parts {
	var failed atomic.Bool
	return func(request []byte) ([]byte, error) {
		if failed.Load() {
			return nil, errors.New("the board does not answer")
		}
		ctx, cancel := runclock.WithTimeout(t.ctx, silence)
		defer cancel()
		answer, err := t.ask(ctx, request)
		if err != nil {
			failed.Store(true)
		}
		return answer, err
	}
}

// Mine reports whether this replica is to fit.
func (t *Turn) Mine() bool { return t.stop != nil }

// keep asks again and again, so that the board knows that the replica lives.
func (t *Turn) keep() {
	ctx, cancel := context.WithCancel(t.ctx)
	done := make(chan struct{})
	t.stop = func() { cancel(); <-done }
	go func() {
		defer close(done)
		for pause(ctx) {
			t.request(ctx, get, 0, 0, nil)
		}
	}()
}

// Await waits for the facts. It returns nil if this replica has to fit: the turn has passed to it, there are no facts, the board does not
// answer, or the context has ended.
func (t *Turn) Await() (facts []byte) {
	for !t.Mine() {
		state, total, got, ok := t.request(t.ctx, get, len(facts), 0, nil)
		switch {
		case !ok:
			return nil
		case state == yours:
			t.keep()
		case state == ready && len(got) == 0:
			return nil
		case state == ready:
			if facts = append(facts, got...); len(facts) == total {
				return facts
			}
		default:
			facts = nil
			pause(t.ctx)
		}
	}
	return nil
}

// End sends the facts if this replica has the turn. Without facts, or with more than [most] bytes, it tells the others to fit for themselves.
func (t *Turn) End(facts []byte) {
	if !t.Mine() {
		return
	}
	t.stop()
	if t.stop = nil; len(facts) > most {
		facts = nil
	}
	for at := 0; ; at += part {
		state, _, _, ok := t.request(t.ctx, put, at, len(facts), facts[at:min(at+part, len(facts))])
		if !ok || state != yours || at+part >= len(facts) {
			return
		}
	}
}

// request sends a request until it is answered; ok is false if the board stays silent.
func (t *Turn) request(ctx context.Context, op byte, at, total int, sent []byte) (state byte, size int, got []byte, ok bool) {
	ctx, cancel := runclock.WithTimeout(ctx, silence)
	defer cancel()
	request := []byte{op}
	for _, n := range []uint64{t.who, uint64(at), uint64(total)} {
		request = binary.LittleEndian.AppendUint64(request, n)
	}
	request = append(request, sent...)
	for {
		attempt, cancel := runclock.WithTimeout(ctx, silence/5)
		answer, err := t.ask(attempt, request)
		cancel()
		if err == nil && len(answer) >= answerBytes {
			return answer[0], int(binary.LittleEndian.Uint64(answer[1:])), answer[answerBytes:], true
		}
		if !pause(ctx) {
			return 0, 0, nil, false
		}
	}
}

// pause waits before the next request. It returns false if ctx ends.
func pause(ctx context.Context) bool {
	select {
	case <-time.After(again):
		return true
	case <-ctx.Done():
		return false
	}
}
