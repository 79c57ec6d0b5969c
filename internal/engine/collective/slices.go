// Package collective reduces and broadcasts vectors between the processes of a training, so that no process sends or receives more than a
// few copies of a vector, however many processes there are (internal/engine/DESIGN.md).
//
// A vector is cut into slices, and each slice has an owner. In a reduction every source sends each slice to its owner, which combines the
// slices of all sources in a fixed order and sends the result to the roots: a reduce-scatter and a gather. A broadcast is the same with one
// source: a scatter and an all-gather (van de Geijn's broadcast; Thakur, Rabenseifner and Gropp 2005). An owner has several slices, so
// that it passes on the first while the others are still arriving. Elements are combined independently of each other, so the bits do not
// depend on the slices or their owners.
//
// Processes are named by shards that they hold.
package collective

import (
	"context"
	"fmt"
	"sync"
)

const (
	// Large is the size in bytes from which a vector is divided among all processes. A smaller one fits into a message of NATS.
	Large = 256 << 10
	// align is the number of elements of which every slice but the last has a multiple: the block of averaging's int8 format.
	align = 256
	// pipelined is the least size in bytes of the slices of an owner that has more than one, and maxStages their largest number. With k
	// slices for each owner, the two hops of a collective take the time of 1 + 1/k.
	pipelined = 32 << 10
	maxStages = 8
	// window is the number of slices that a process waits for at the same time. It matters only if they must be requested.
	window = 32
)

// Slices divides a vector among its owners.
type Slices struct {
	Size   int      // elements
	Count  int      // of the slices
	Owners []uint32 // slice i belongs to Owners[i mod len(Owners)]; an owner that is named twice has twice as many
}

// Divide divides a vector of size elements of 4 bytes among owners, or among the first ones if it is too short for all.
func Divide(size int, owners []uint32) Slices {
	if 4*size < Large {
		owners = owners[:min(len(owners), max(1, 4*size/pipelined))]
		return Slices{size, len(owners), owners}
	}
	owners = owners[:min(len(owners), size/align)]
	return Slices{size, len(owners) * max(1, min(4*size/len(owners)/pipelined, maxStages)), owners}
}

// Range returns the elements of slice i.
func (s Slices) Range(i int) (from, to int) {
	edge := func(i int) int {
		blocks := int64(s.Size+align-1) / align
		return min(int(blocks*int64(i)/int64(s.Count))*align, s.Size)
	}
	return edge(i), edge(i + 1)
}

// Owner returns the owner of slice i.
func (s Slices) Owner(i int) uint32 { return s.Owners[i%len(s.Owners)] }

// Hop is one of the two transfers of a collective.
type Hop uint8

const (
	ToOwner   Hop = iota // from a source to the owner of the slice
	FromOwner            // from the owner to those who want the result
)

// Key names a slice within one collective.
type Key struct {
	Hop   Hop
	Shard uint32 // that sends it
	Slice uint32
}

// Network carries the slices of one collective. It is safe for concurrent use.
type Network interface {
	// Holds reports whether the caller speaks for a shard.
	Holds(shard uint32) bool
	// Send sends a slice to the processes that hold some shards, without waiting. The data must not change afterwards.
	Send(key Key, data []byte, to []uint32)
	// Receive waits for a slice that was sent to the caller, also by itself. The data must not be changed.
	Receive(ctx context.Context, key Key) ([]byte, error)
}

// Scatter sends the slices of a source's vector to their owners. slice returns the elements from index from to index to; the last slice
// may have more, such as the scores of a step.
func (s Slices) Scatter(n Network, source uint32, slice func(from, to int) []byte) {
	for i := range s.Count {
		n.Send(Key{ToOwner, source, uint32(i)}, slice(s.Range(i)), []uint32{s.Owner(i)})
	}
}

// Combine calls f with each slice that the caller owns, in order, and with what the sources have scattered of it.
func (s Slices) Combine(ctx context.Context, n Network, sources []uint32, f func(slice int, terms [][]byte) error) error {
	var keys []Key
	for i := range s.Count {
		if n.Holds(s.Owner(i)) {
			for _, source := range sources {
				keys = append(keys, Key{ToOwner, source, uint32(i)})
			}
		}
	}
	terms := make([][]byte, 0, len(sources))
	return receive(ctx, n, keys, func(key Key, data []byte) error {
		if terms = append(terms, data); len(terms) < len(sources) {
			return nil
		}
		all := terms
		terms = terms[:0]
		return f(int(key.Slice), all)
	})
}

// Publish sends the result of slice i from its owner to the processes of some shards.
func (s Slices) Publish(n Network, i int, data []byte, to []uint32) {
	n.Send(Key{FromOwner, s.Owner(i), uint32(i)}, data, to)
}

// Gather returns the slices that the owners publish, one after the other in one array. room is the expected number of bytes.
func (s Slices) Gather(ctx context.Context, n Network, room int) ([]byte, error) {
	all := make([]byte, 0, room)
	err := s.Each(ctx, n, func(data []byte) { all = append(all, data...) })
	return all, err
}

// Each calls f with the slices that the owners publish, in order. It must not change them.
func (s Slices) Each(ctx context.Context, n Network, f func(data []byte)) error {
	keys := make([]Key, s.Count)
	for i := range keys {
		keys[i] = Key{FromOwner, s.Owner(i), uint32(i)}
	}
	return receive(ctx, n, keys, func(_ Key, data []byte) error {
		f(data)
		return nil
	})
}

// receive calls f with the slices of some keys, in their order, while it waits for the following ones too.
func receive(ctx context.Context, n Network, keys []Key, f func(Key, []byte) error) error {
	type result struct {
		data []byte
		err  error
	}
	ctx, cancel := context.WithCancel(ctx)
	var wait sync.WaitGroup
	defer wait.Wait()
	defer cancel()
	results := make([]chan result, 0, len(keys))
	for i, key := range keys {
		for len(results) < min(i+window, len(keys)) {
			next, done := keys[len(results)], make(chan result, 1)
			results = append(results, done)
			wait.Go(func() {
				data, err := n.Receive(ctx, next)
				done <- result{data, err}
			})
		}
		r := <-results[i]
		if r.err != nil {
			return r.err
		}
		if err := f(key, r.data); err != nil {
			return fmt.Errorf("slice %d: %w", key.Slice, err)
		}
	}
	return nil
}
