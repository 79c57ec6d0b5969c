package engine

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gonum.org/v1/gonum/blas/gonum"

	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// routed is a [Mesh] that knows the processes of the shards, and sends a blob only where it is wanted. With any other mesh, every shard
// counts as a process of its own: the bits are the same.
type routed interface {
	// Hosts returns the number of the process of each shard, from 0.
	Hosts() []int
	// Expect says how many parameters will be exchanged, before anything is posted.
	Expect(params int)
	// PostTo is Post for the processes of some shards.
	PostTo(key Key, data []byte, to []uint32)
}

// copying is a [routed] mesh that can send a slice from memory that it must not keep.
type copying interface {
	// CopyTo is PostTo for data that may change after the call.
	CopyTo(key Key, data []byte, to []uint32)
}

// meshNetwork carries one collective of a call over the mesh; kinds has the kind of blob for each hop. It implements [collective.Network].
type meshNetwork struct {
	*shardGroup
	kinds [2]Kind
	call  uint64
}

func (n meshNetwork) Holds(shard uint32) bool {
	i := int(shard) - n.group*len(n.places)
	return i >= 0 && i < len(n.places) && n.held[i]
}

func (n meshNetwork) key(k collective.Key) Key {
	return Key{Shard: k.Shard, Kind: n.kinds[k.Hop], Scan: n.call, To: k.Slice}
}

func (n meshNetwork) Send(k collective.Key, data []byte, to []uint32) {
	if r, ok := n.mesh.(routed); ok {
		r.PostTo(n.key(k), data, to)
	} else {
		n.mesh.Post(n.key(k), data)
	}
}

// lentNetwork is a meshNetwork for slices that may change after they were sent.
type lentNetwork struct{ meshNetwork }

func (n lentNetwork) Send(k collective.Key, data []byte, to []uint32) {
	if c, ok := n.mesh.(copying); ok {
		c.CopyTo(n.key(k), data, to)
	} else {
		n.meshNetwork.Send(k, slices.Clone(data), to)
	}
}

// lentButLast is a lentNetwork whose last slice is a copy already.
type lentButLast struct {
	meshNetwork
	last uint32
}

func (n lentButLast) Send(k collective.Key, data []byte, to []uint32) {
	if k.Slice == n.last {
		n.meshNetwork.Send(k, data, to)
	} else {
		lentNetwork{n.meshNetwork}.Send(k, data, to)
	}
}

func (n meshNetwork) Receive(ctx context.Context, k collective.Key) ([]byte, error) {
	return n.mesh.Pull(ctx, n.key(k))
}

// plan returns the exchange of an optimizer step with size parameters, which is the same in all steps.
func (p *shardGroup) plan(onAll bool, size int) *collective.Step {
	if p.exchanges != nil {
		return p.exchanges
	}
	shards := collective.Shards{Hosts: make([]int, p.layout.NumShards()), PerGroup: len(p.places), Lead: p.layout.Lead()}
	if r, ok := p.mesh.(routed); ok {
		shards.Hosts = r.Hosts()
	} else if p.sync || slices.Contains(p.held, false) {
		for shard := range shards.Hosts {
			shards.Hosts[shard] = shard
		}
	}
	groups := []int{p.group}
	if p.sumsAcrossGroups() {
		groups = rng.Indices(p.layout.Groups)
	}
	step := collective.NewStep(shards, groups, onAll, size)
	p.exchanges = &step
	return p.exchanges
}

// scatterParts begins the sum of the gradients of a call: it adds those of the local shards, and sends the sums to the owners of their
// slices. parts has a vector for each local shard that has computed one, and nil for the others: the gradient [P], followed by a tail of
// the same length everywhere. They are changed in place. lent says that they are freed after the step, so that the mesh must get copies.
func (p *shardGroup) scatterParts(plan *collective.Step, call uint64, parts [][]float32, lent bool) {
	n, net := len(p.places), meshNetwork{shardGroup: p}
	for _, source := range plan.Sources {
		if !net.Holds(source.Shard) {
			continue
		}
		for to, from := range source.Adds(n) {
			addTo(parts[(plan.Lead+to)%n], parts[(plan.Lead+from)%n])
		}
	}
	if len(plan.Sources) > 1 {
		p.scatterSums(plan, call, parts, lent)
	}
}

// scatterSums sends the sum of each source whose first shard is local, which parts has at the index of that shard.
func (p *shardGroup) scatterSums(plan *collective.Step, call uint64, parts [][]float32, lent bool) {
	net := meshNetwork{p, [2]Kind{PartBlob, GradientBlob}, call}
	_, direct := p.mesh.(routed)
	stays := direct && net.leadOwnsAll(plan) // only this step reads the slices
	var out collective.Network = net
	if lent && !stays {
		out = lentNetwork{net}
	}
	for _, source := range plan.Sources {
		if !net.Holds(source.Shard) {
			continue
		}
		sum := parts[(plan.Lead+source.Place)%len(p.places)]
		plan.Reduce.Scatter(out, source.Shard, func(from, to int) []byte { return Bytes(sliceOf(sum, from, to, plan.Reduce.Size)) })
	}
}

// leadOwnsAll reports whether a local lead adds up all slices of a reduction.
func (n meshNetwork) leadOwnsAll(plan *collective.Step) bool {
	return len(plan.Leads) == 1 && slices.Equal(plan.Reduce.Owners, plan.Leads) && n.Holds(plan.Leads[0])
}

// reduce adds up the gradients that [shardGroup.scatterParts] has sent for this call. If mean is set, the sum of a group is divided by the
// number of its shards.
//
// It returns nil unless the lead is local. Else it returns the group's gradient or, with sync, the mean of the gradients of all groups; and
// the sum of the tails of each group.
//
// Within a group the sums are float32 in the tree of [collective.Source.Adds], and the mean of the groups is [averaging.Mean]. Both depend
// only on the layout, so the bits are the same wherever the shards are.
func (p *shardGroup) reduce(plan *collective.Step, parts [][]float32, mean bool) (gradient []float32, tails [][]float32, err error) {
	ctx, n, size := context.Background(), len(p.places), plan.Reduce.Size
	net, sources := meshNetwork{p, [2]Kind{PartBlob, GradientBlob}, p.call}, make([]uint32, len(plan.Sources))
	own, divisor := parts[plan.Lead], float32(1+(n-1)*b2i(mean))
	for i, source := range plan.Sources {
		sources[i] = source.Shard
	}
	if len(sources) == 1 && net.Holds(sources[0]) {
		divide(own, divisor)
		return own[:size], [][]float32{own[size:]}, nil
	}
	// A lead that owns all slices adds them up in its own part, the first term, which no other process reads.
	inPlace := net.leadOwnsAll(plan)
	err = plan.Reduce.Combine(ctx, net, sources, func(slice int, terms [][]byte) error {
		from, to := plan.Reduce.Range(slice)
		var into []float32
		if inPlace {
			into = sliceOf(own, from, to, size)
		}
		sum, err := combine(plan, terms, to-from, divisor, into)
		if err == nil && !inPlace {
			plan.Reduce.Publish(net, slice, Bytes(sum), plan.Leads)
		}
		return err
	})
	if err != nil || !p.held[plan.Lead] {
		return nil, nil, wrapped("sum of the gradients", err)
	}
	if inPlace {
		return own[:size], [][]float32{own[size:]}, nil
	}
	tail := len(own) - size
	all, err := gathered(plan.Reduce, net, size+tail*len(plan.Leads))
	if err == nil && len(all) != size+tail*len(plan.Leads) {
		err = fmt.Errorf("%d numbers, want %d", len(all), size+tail*len(plan.Leads))
	}
	if err != nil {
		return nil, nil, wrapped("sum of the gradients", err)
	}
	return all[:size], slices.Collect(slices.Chunk(all[size:], tail)), nil
}

// combine returns a slice of n elements of the result of reduce, from that slice of each source. If the terms have tails, the sum of each
// group's tails follows. If first is not nil, it has the numbers of the first term, and gets the sum of that group.
func combine(plan *collective.Step, terms [][]byte, n int, divisor float32, first []float32) ([]float32, error) {
	var sums [][]float32 // of each group
	type node struct {
		place, width int
		sum          []float32
		own          bool // it may be changed
	}
	var open []node // subtrees whose right neighbours have not been added yet
	for i, source := range plan.Sources {
		term, err := Numbers[float32](terms[i])
		if err != nil || len(term) < n || len(terms[i]) != len(terms[0]) {
			return nil, fmt.Errorf("%d bytes from shard %d, want %d", len(terms[i]), source.Shard, max(4*n, len(terms[0])))
		}
		open = append(open, node{source.Place, source.Width, term, false})
		if i == 0 && first != nil {
			open[0].sum, open[0].own = first, true
		}
		last := i+1 == len(terms) || plan.Sources[i+1].Group != source.Group
		for k := len(open) - 1; k > 0 && (last || open[k-1].width == open[k].width); k-- {
			left := &open[k-1]
			if !left.own {
				left.sum, left.own = slices.Clone(left.sum), true
			}
			addTo(left.sum, open[k].sum)
			left.width, open = 2*left.width, open[:k]
		}
		if last {
			sum := open[0].sum
			if !open[0].own && divisor != 1 {
				sum = slices.Clone(sum)
			}
			divide(sum, divisor)
			sums, open = append(sums, sum), open[:0]
		}
	}
	if len(sums) == 1 {
		return sums[0], nil
	}
	out := make([]float32, n, n+len(sums)*(len(sums[0])-n))
	for i, sum := range sums {
		out, sums[i] = append(out, sum[n:]...), sum[:n]
	}
	return out, averaging.Mean(out[:n], sums, nil)
}

// broadcast sends a copy of the lead's parameters [P] and scores to the other processes of the group, without waiting.
func (p *shardGroup) broadcast(plan *collective.Step, theta, scores []float32) error {
	slice := func(from, to int) []byte {
		if to == len(theta) {
			return Bytes(slices.Concat(theta[from:], scores))
		}
		return Bytes(theta[from:to])
	}
	switch divided, others := plan.Broadcast(p.group); {
	case len(others) == 0:
	case divided.Count == 0:
		p.mesh.Post(p.leadKey(ThetaBlob), slice(0, len(theta)))
	default:
		divided.Scatter(lentButLast{p.thetaNetwork(), uint32(divided.Count - 1)}, plan.At(p.group, 0), slice)
		return p.relay(plan, func([]byte) {}) // unless the mesh is routed, other shards of this process own slices
	}
	return nil
}

func (p *shardGroup) thetaNetwork() meshNetwork {
	return meshNetwork{p, [2]Kind{ThetaBlob, ThetaBlob}, p.call}
}

// relay passes on the slices of a broadcast that local shards own. If they are for no other process, it calls keep with each instead.
func (p *shardGroup) relay(plan *collective.Step, keep func(data []byte)) error {
	divided, others := plan.Broadcast(p.group)
	net := p.thetaNetwork()
	return divided.Combine(context.Background(), net, []uint32{plan.At(p.group, 0)}, func(slice int, terms [][]byte) error {
		if len(others) == 1 {
			keep(terms[0])
		} else {
			divided.Publish(lentNetwork{net}, slice, terms[0], others) // the mesh may have only lent it
		}
		return nil
	})
}

// receiveBroadcast writes the parameters of [shardGroup.broadcast] to theta [P] as they arrive, and returns the scores.
func (p *shardGroup) receiveBroadcast(plan *collective.Step, theta []float32) (scores []float32, err error) {
	received := 0
	var malformed error
	keep := func(data []byte) {
		numbers, err := Numbers[float32](data)
		n := copy(theta[received:], numbers)
		received += n
		scores = append(scores, numbers[n:]...)
		malformed = cmp.Or(malformed, err)
	}
	if divided, others := plan.Broadcast(p.group); divided.Count == 0 {
		var data []byte
		data, err = p.mesh.Pull(context.Background(), p.leadKey(ThetaBlob))
		keep(data)
	} else if err = p.relay(plan, keep); err == nil && len(others) > 1 {
		err = divided.Each(context.Background(), p.thetaNetwork(), keep)
	}
	if err = cmp.Or(err, malformed); err == nil && len(scores) < 2 {
		err = fmt.Errorf("%v: %d numbers, want more than the %d parameters", p.leadKey(ThetaBlob), received+len(scores), len(theta))
	}
	return scores, err
}

// gathered returns the result of a collective, of about room numbers.
func gathered(divided collective.Slices, net meshNetwork, room int) ([]float32, error) {
	data, err := divided.Gather(context.Background(), net, 4*room)
	if err != nil {
		return nil, err
	}
	return Numbers[float32](data)
}

// sliceOf returns a slice of a vector of size elements and a tail; the last slice has the tail too.
func sliceOf(v []float32, from, to, size int) []float32 {
	if to == size {
		return v[from:]
	}
	return v[from:to]
}

// addTo adds a term to a sum with vector instructions. A factor of 1 is exact, so the bits are those of a plain addition.
func addTo(sum, term []float32) { gonum.Implementation{}.Saxpy(len(sum), 1, term, 1, sum, 1) }

func divide(v []float32, by float32) {
	if by == 1 {
		return
	}
	for i := range v {
		v[i] /= by
	}
}

// wrapped says what was being exchanged; it returns nil for nil.
func wrapped(what string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("engine: %s: %w", what, err)
}
