package engine

import (
	"context"
	"fmt"
	"slices"

	"gonum.org/v1/gonum/blas/gonum"

	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// Under averaging.round_gradients, each group completes its sum in float32, as if it were alone. The leads then round these sums, average
// them in the order of the groups, and round the mean. The bits thus depend only on the layout. This file has the exchange of the leads, and
// all_reduce_device.go the rounding on a card.

// delayedTensor is the name of the mean that the next step applies under averaging.delay, in the optimizer's file of a cut.
const delayedTensor = "delayed_gradient"

// allReduce is the state of that exchange. Only a lead uses more than its settings.
type allReduce struct {
	format string // one of [averaging.Formats]
	delays bool

	// Other leads read a vector until they begin the next exchange, so the steps use the buffers in turn.
	buffers []exchangeBuffers
	turn    int

	pending *pendingMean // under delays, that of the last step; nil before the first one
}

// exchangeBuffers have vectors of the gradient in the format, followed by the numbers of a shared pace in float32.
type exchangeBuffers struct{ sent, mean []byte }

// pendingMean is an exchange that may still run.
type pendingMean struct {
	mean   []byte
	err    error
	done   chan struct{} // closed when both are set
	cancel func()
}

// newAllReduce returns nil unless the groups of a layout average their gradients in a format.
func newAllReduce(sync bool, c averaging.Config) *allReduce {
	if !sync || !c.RoundGradients {
		return nil
	}
	return &allReduce{format: c.Format, delays: c.Delay, buffers: make([]exchangeBuffers, 2+b2i(c.Delay))}
}

func (a *allReduce) countBytes(elements int) int { return averaging.Size(a.format, elements) }

// dropPending ends an exchange that still runs. It does nothing for nil.
func (a *allReduce) dropPending() {
	if a != nil && a.pending != nil {
		a.pending.cancel()
		<-a.pending.done
		a.pending = nil
	}
}

// awaitPending returns the mean of the last step, of so many bytes. Before the first step it is 0.
func (a *allReduce) awaitPending(bytes int) ([]byte, error) {
	if a.pending == nil {
		return make([]byte, bytes), nil
	}
	<-a.pending.done
	return a.pending.mean, a.pending.err
}

// startPending runs an exchange that writes mean beside the caller.
func (a *allReduce) startPending(mean []byte, run func(context.Context) error) {
	ctx, cancel := context.WithCancel(context.Background())
	p := &pendingMean{mean: mean, done: make(chan struct{}), cancel: cancel}
	a.pending = p
	go func() {
		defer close(p.done)
		defer cancel()
		p.err = run(ctx)
	}()
}

// average writes the mean of slices of n elements, and of any numbers after these.
func (a *allReduce) average(into []byte, terms [][]byte, n int) error {
	const tile = 2048 // elements, so that the sum stays in the processor's cache
	sum, term := make([]float32, tile), make([]float32, tile)
	for from := 0; from < n; from += tile {
		size := min(tile, n-from)
		first, end := a.countBytes(from), a.countBytes(from+size)
		clear(sum)
		for _, data := range terms {
			v, err := averaging.Parse(a.format, size, data[first:end])
			if err != nil {
				return err
			}
			v.Decode(term[:size])
			addTo(sum[:size], term[:size])
		}
		gonum.Implementation{}.Sscal(size, 1/float32(len(terms)), sum, 1)
		averaging.Encode(a.format, into[first:end], sum[:size])
	}
	tails := make([][]float32, len(terms))
	for i, data := range terms {
		var err error
		if tails[i], err = Numbers[float32](slices.Clone(data[a.countBytes(n):])); err != nil || len(tails[i]) == 0 {
			return err
		}
	}
	mean := make([]float32, len(tails[0]))
	err := averaging.Mean(mean, tails, nil)
	copy(into[a.countBytes(n):], Bytes(mean))
	return err
}

// leadsNetwork numbers the slices of the leads after those of the sum within a group, which have the same kinds.
type leadsNetwork struct{ meshNetwork }

const firstSliceOfLeads = 1 << 20

func (n leadsNetwork) Send(k collective.Key, data []byte, to []uint32) {
	k.Slice += firstSliceOfLeads
	n.meshNetwork.Send(k, data, to)
}

func (n leadsNetwork) Receive(ctx context.Context, k collective.Key) ([]byte, error) {
	k.Slice += firstSliceOfLeads
	return n.meshNetwork.Receive(ctx, k)
}

// exchangeGradient returns the mean of the groups' gradients that this step applies, in the format, and gives the lead their mean pace.
// encode writes the gradient of this group.
func (l *learning) exchangeGradient(plan *collective.Step, encode func(into []byte) error) ([]byte, error) {
	a := l.rounded
	size := a.countBytes(l.theta.Size)
	pace := Bytes(l.describePace())
	a.turn = (a.turn + 1) % len(a.buffers)
	if a.buffers[a.turn].sent == nil {
		a.buffers[a.turn] = exchangeBuffers{make([]byte, size+len(pace)), make([]byte, size+len(pace))}
	}
	own := a.buffers[a.turn]
	if err := encode(own.sent[:size]); err != nil {
		return nil, wrapped("round the gradient", err)
	}
	copy(own.sent[size:], pace)
	net := leadsNetwork{meshNetwork{&l.shardGroup, [2]Kind{PartBlob, GradientBlob}, l.call}}
	all := collective.NewAllReduce(plan.Shards, l.theta.Size, a.countBytes)
	run := func(ctx context.Context) error {
		return wrapped("mean of the groups' gradients", all.Run(ctx, net, all.Leads[l.group], own.sent, own.mean, a.average))
	}
	if a.delays {
		mean, err := a.awaitPending(size)
		if err == nil {
			a.startPending(own.mean, run)
		}
		return mean, err
	}
	if err := run(context.Background()); err != nil {
		return nil, err
	}
	shared, err := Numbers[float32](slices.Clone(own.mean[size:]))
	l.adoptPace(shared)
	return own.mean[:size], err
}

// averageOnHost replaces the gradient of the group, [P], by the result of [learning.exchangeGradient].
func (l *learning) averageOnHost(plan *collective.Step, gradient []float32) error {
	mean, err := l.exchangeGradient(plan, func(into []byte) error {
		averaging.Encode(l.rounded.format, into, gradient)
		return nil
	})
	if err != nil {
		return err
	}
	v, err := averaging.Parse(l.rounded.format, len(gradient), mean)
	if err == nil {
		v.Decode(gradient)
	}
	return wrapped("mean of the groups' gradients", err)
}

// addDelayed adds the mean that the next step will apply to the files of the lead's cut. All groups have the same.
func (l *learning) addDelayed(files map[string][]checkpoint.Tensor) error {
	if !l.delays() {
		return nil
	}
	mean, err := l.rounded.awaitPending(l.rounded.countBytes(l.theta.Size))
	files["optimizer"] = append(files["optimizer"], checkpoint.Tensor{Name: delayedTensor, Shape: []int{len(mean)}, Data: slices.Clone(mean)})
	return err
}

// restoreDelayed is the inverse of addDelayed. A cut that was made without the groups, as before their first step, has no such mean.
func (l *learning) restoreDelayed(cut *checkpoint.Cut) error {
	l.rounded.dropPending()
	file := cut.Files["optimizer"]
	if !l.delays() || !l.Lead() || !slices.ContainsFunc(file, func(t checkpoint.Tensor) bool { return t.Name == delayedTensor }) {
		return nil
	}
	mean, err := checkpoint.Values[uint8](file, delayedTensor, l.rounded.countBytes(l.theta.Size))
	if err != nil {
		return fmt.Errorf("averaging.delay: %w", err)
	}
	l.rounded.startPending(slices.Clone(mean), func(context.Context) error { return nil })
	return nil
}
