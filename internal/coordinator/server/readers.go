package server

import (
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// This file keeps the blobs that a client reads with several requests, such as those of an export, while their checkpoint is replaced.

const (
	// readerLasts is how long the blobs of a reader stay after its last request.
	readerLasts = 30 * time.Second
	// maxKept is the number of blobs that all readers together may keep.
	maxKept = 1 << 18
)

// keptBlobs is the body with which a reader names its blobs.
type keptBlobs struct {
	Digests []string `json:"digests"`
}

// readers has the pins of clients. It is safe for concurrent use.
type readers struct {
	mu   sync.Mutex
	all  map[string]*reader // by the token's name and the id
	kept int                // pins, and one for each reader
}

type reader struct {
	pins  []func()
	timer *time.Timer
}

// keep gives a reader its pins, instead of those that it has. It reports false if there would be too many; then the caller still owns them.
func (r *readers) keep(id string, pins []func()) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.dropLocked(id)
	if r.kept+len(pins) >= maxKept {
		return false
	}
	if r.all == nil {
		r.all = map[string]*reader{}
	}
	one := &reader{pins: pins}
	one.timer = time.AfterFunc(readerLasts, func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		if r.all[id] == one {
			r.dropLocked(id)
		}
	})
	r.all[id] = one
	r.kept += len(pins) + 1
	return true
}

func (r *readers) drop(id string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.dropLocked(id)
}

func (r *readers) dropLocked(id string) {
	one := r.all[id]
	if one == nil {
		return
	}
	one.timer.Stop()
	unpin(one.pins)
	delete(r.all, id)
	r.kept -= len(one.pins) + 1
}

func unpin(pins []func()) {
	for _, release := range pins {
		release()
	}
}

func (c *call) readerID() string { return c.token.Name + "/" + c.r.PathValue("reader") }

func (c *call) putReader() (any, error) {
	var in keptBlobs
	if err := decode(c.w, c.r, &in); err != nil {
		return nil, err
	}
	if err := named("reader", c.r.PathValue("reader")); err != nil {
		return nil, err
	}
	var pins []func()
	for i, text := range in.Digests {
		digest, err := blobs.ParseDigest(text)
		if err != nil {
			unpin(pins)
			return nil, api.Errorf(api.Invalid, "digests[%d]: %v", i, err)
		}
		pins = append(pins, c.node.Blobs().Pin(digest))
	}
	if !c.readers.keep(c.readerID(), pins) {
		unpin(pins)
		return nil, &api.Error{Code: api.Unavailable, Message: "readers keep too many blobs at once", Next: "try again"}
	}
	return nil, nil
}

func (c *call) deleteReader() (any, error) {
	c.readers.drop(c.readerID())
	return nil, nil
}

// freeRoom removes the blobs that a request has made unnecessary before it is answered. The other coordinators follow within seconds.
func (c *call) freeRoom() {
	if err := c.node.Collect(c.r.Context()); err != nil {
		c.log.Warn("collect blobs", "error", err)
	}
}
