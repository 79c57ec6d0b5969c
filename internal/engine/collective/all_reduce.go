package collective

import (
	"context"
	"fmt"
	"slices"

	"golang.org/x/sync/errgroup"
)

// AllReduce combines a vector of each of some leads, in any encoding whose blocks divide 256 elements, and gives the result to all of them.
// Each sends and receives 2(n − 1)/n copies.
type AllReduce struct {
	Slices
	Leads []uint32
	// Bytes returns the size of so many elements. The last slice also has any further bytes of a vector.
	Bytes func(elements int) int
}

// NewAllReduce plans that of the leads of all groups, for vectors of size elements.
func NewAllReduce(shards Shards, size int, bytes func(elements int) int) AllReduce {
	leads := make([]uint32, shards.Groups())
	for group := range leads {
		leads[group] = shards.At(group, 0)
	}
	return AllReduce{Divide(size, leads), leads, bytes}
}

// cut returns the bytes of a vector for some of its elements.
func (a AllReduce) cut(vector []byte, from, to int) []byte {
	if to == a.Size {
		return vector[a.Bytes(from):]
	}
	return vector[a.Bytes(from):a.Bytes(to)]
}

// Run takes part as the lead self, with its vector, and writes the result, which has the same length. Others read both until they have all
// begun their next Run. combine writes a slice of n elements from that slice of each lead, and is called for several at once.
func (a AllReduce) Run(ctx context.Context, net Network, self uint32, vector, result []byte, combine func(into []byte, terms [][]byte, n int) error) error {
	// Each begins with the owner after itself, so that not all send to one link at first.
	first := slices.Index(a.Leads, self) + 1
	for k := range a.Count {
		i := k/len(a.Owners)*len(a.Owners) + (first+k)%len(a.Owners)
		from, to := a.Range(i)
		net.Send(Key{ToOwner, self, uint32(i)}, a.cut(vector, from, to), []uint32{a.Owner(i)})
	}
	work, ctx := errgroup.WithContext(ctx)
	work.Go(func() error {
		return a.Combine(ctx, net, a.Leads, func(i int, terms [][]byte) error {
			from, to := a.Range(i)
			into := a.cut(result, from, to)
			if at := slices.IndexFunc(terms, func(term []byte) bool { return len(term) != len(into) }); at >= 0 {
				return fmt.Errorf("%d bytes from shard %d, want %d", len(terms[at]), a.Leads[at], len(into))
			}
			terms = slices.Clone(terms)
			work.Go(func() error {
				err := combine(into, terms, to-from)
				if err == nil {
					a.Publish(net, i, into, a.Leads)
				}
				return err
			})
			return nil
		})
	})
	work.Go(func() error { return a.gatherOthers(ctx, net, self, result) })
	return work.Wait()
}

// gatherOthers writes the slices that other leads own to the result.
func (a AllReduce) gatherOthers(ctx context.Context, net Network, self uint32, result []byte) error {
	var keys []Key
	for i := range a.Count {
		if a.Owner(i) != self {
			keys = append(keys, Key{FromOwner, a.Owner(i), uint32(i)})
		}
	}
	return receive(ctx, net, keys, func(key Key, data []byte) error {
		from, to := a.Range(int(key.Slice))
		into := a.cut(result, from, to)
		if len(data) != len(into) {
			return fmt.Errorf("%d bytes from shard %d, want %d", len(data), key.Shard, len(into))
		}
		copy(into, data)
		return nil
	})
}
