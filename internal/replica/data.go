package replica

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/fit/fitonce"
	"github.com/kelvin-ebm/kelvin/internal/replica/datafiles"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// data fetches data files from the coordinators.
type data struct {
	cache *datafiles.Cache
	from  datafiles.FileSource
	// tell informs the coordinators about what the replica does before it can start to work; may be nil.
	tell func(ctx context.Context, what string) error
}

// tellEvery is the time between two such messages: well below the time after which a replica without a lease
// counts as lost.
const tellEvery = 2 * time.Second

// bringing has the files that were fetched for one experiment.
type bringing struct {
	ctx     context.Context
	cache   *datafiles.Cache // nil if files cannot be fetched
	from    datafiles.FileSource
	status  *Status
	paths   map[string]string // of the fetched files, by their hashes
	release []func()
	failure error // ErrTemporary or errNotStarted if a file could not be fetched
	stop    func()

	mu    sync.Mutex
	doing string
}

// begin sets the function with which an offer fetches files. The coordinators are informed until the result's end, and the files are
// kept until its close: large ones are read throughout the training.
func (d *data) begin(ctx context.Context, offer *Offer, status *Status) *bringing {
	b := &bringing{ctx: ctx, status: status, paths: map[string]string{}, stop: func() {}}
	if d == nil {
		return b
	}
	b.says("reads the data")
	cache := *d.cache
	cache.Told = func(name string, done, total uint64) {
		b.says(fmt.Sprintf("fetches %s, %d of %d MB", name, done/1e6, total/1e6))
	}
	b.cache, b.from = &cache, d.from
	offer.Data = func(hash, name string) (string, error) { return b.fetch(d.from, hash, name) }
	if d.tell != nil {
		ctx, cancel := context.WithCancel(ctx)
		done := make(chan struct{})
		go func() {
			defer close(done)
			for pause(ctx, tellEvery) {
				b.mu.Lock()
				doing := b.doing
				b.mu.Unlock()
				_ = d.tell(ctx, doing) // ignore errors: the next message may arrive
			}
		}()
		b.stop = func() { cancel(); <-done }
	}
	return b
}

func (b *bringing) says(what string) {
	b.status.waits("the data, and " + what)
	b.mu.Lock()
	defer b.mu.Unlock()
	b.doing = what
}

// fetch returns the path of a file in the cache.
func (b *bringing) fetch(from datafiles.FileSource, hash, name string) (string, error) {
	path, release, err := b.cache.Get(b.ctx, from, hash, name)
	if err != nil {
		if b.failure = errNotStarted; isNetworkError(err) {
			b.failure = ErrTemporary
		}
		return "", err
	}
	b.says("reads the data")
	b.paths[hash], b.release = path, append(b.release, release)
	return path, nil
}

// isNetworkError reports whether the coordinators could not be reached, or their answer broke off.
func isNetworkError(err error) bool {
	_, broken := errors.AsType[*net.OpError](err) // not net.Error, which errors of the disk implement too
	return broken || errors.Is(err, io.ErrUnexpectedEOF) || has(err, api.Unavailable, api.NoLeader, api.Timeout)
}

func (b *bringing) end() { b.stop() }

func (b *bringing) close() {
	for _, release := range b.release {
		release()
	}
}

// buildInTurn builds the experiment of an offer. With [Offer.FitOnce], one replica fits the model to the data, and the others get its facts.
func buildInTurn(ctx context.Context, conn *transport.Conn, place Meeting, offer Offer, build func(Offer) (Experiment, error)) (Experiment, error) {
	if !offer.FitOnce {
		return build(offer)
	}
	ctx, giveUp := context.WithCancelCause(ctx)
	defer giveUp(nil)
	turn := fitonce.Begin(ctx, func(ctx context.Context, request []byte) ([]byte, error) {
		header := transport.Header{Type: transport.TypeCommand, Scan: offer.Settings}
		answer, err := conn.Request(ctx, place.Subjects.Contributions(), transport.Message{Header: header, Payload: request})
		if errors.Is(err, transport.ErrStale) {
			giveUp(errChanged)
		}
		return answer.Payload, err
	})
	offer.Board = turn.Parts()
	if !turn.Mine() {
		offer.Await = turn.Await
	}
	exp, err := build(offer)
	var facts []byte
	if turn.Mine() && err == nil && exp.Facts != nil {
		facts, _ = exp.Facts() // without them the others fit for themselves, and the first cut reports the error
	}
	turn.End(facts)
	if cause := context.Cause(ctx); err != nil && errors.Is(cause, errChanged) { // The change may correct the error.
		err = cause
	}
	return exp, err
}

// why returns the reason why an experiment cannot be built.
func (b *bringing) why() error { return cmp.Or(b.failure, ErrConfig) }
