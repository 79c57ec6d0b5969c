package replica

import (
	"cmp"
	"errors"
	"fmt"
	"math/bits"
	"slices"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// With [Command.Outer], a round is one command and no vector passes the coordinator. The first replica of each of the M processes speaks for
// it, and owns the slices i with i mod M equal to its number. It gets these slices of all contributions, makes their outer step, and sends
// the result to the other processes. It then uploads the new parameters once, and its other cards get them by copies. So a process sends
// and receives less than two copies, and computes on about three, however many processes there are.

// OuterKey returns the key under which an owner offers the state of a slice with the command Cut: its parameters, momentum and residual,
// [n] float32 each, as far as the averaging has them. The keys of the groups come before.
func OuterKey(generation, seq uint64, groups, slice int) transport.Key {
	return BulkKey(generation, seq, groups+slice)
}

// average executes Contribute with Outer.
func (w *worker) average(mesh *Mesh, cmd Command) (Answer, error) {
	hosts, owners := collective.Processes(mesh.holders, mesh.processes)
	divided := collective.Slices{Size: w.groups[0].params, Count: cmd.Outer, Owners: owners}
	out, err := w.scatterContributions(mesh, cmd, divided)
	if err != nil {
		return Answer{}, err
	}
	siblings, own := mesh.siblings(hosts)
	if own == 0 {
		if err := w.stepOwnSlices(mesh, cmd, divided); err != nil {
			return Answer{}, err
		}
		if err := w.gatherUpdate(mesh, cmd, divided); err != nil {
			return Answer{}, err
		}
	}
	return out, w.spreadTheta(cmd.Seq, siblings, own)
}

// siblings returns the first shard of each replica of this process, and the position of this replica among them. hosts has the process of
// each shard.
func (m *Mesh) siblings(hosts []int) (shards []uint32, own int) {
	local := uint32(slices.Index(m.holders, m.self))
	_, firsts := collective.Number(m.holders)
	shards = slices.DeleteFunc(firsts, func(shard uint32) bool { return hosts[shard] != hosts[local] })
	return shards, slices.Index(shards, local)
}

// stepOwnSlices makes the outer step of the slices that this replica owns, and publishes each as soon as it is ready.
func (w *worker) stepOwnSlices(mesh *Mesh, cmd Command, divided collective.Slices) error {
	return divided.Combine(mesh.ctx, roundNetwork{mesh, contributionBlob, cmd.Seq}, mesh.leads(), func(slice int, terms [][]byte) error {
		from, to := divided.Range(slice)
		outer, err := w.outerOf(mesh, cmd, slice, w.groups[0].side.Theta()[from:to])
		if err != nil {
			return err
		}
		update, err := outerStep(outer, w.exp.Averaging.Format, terms)
		if err != nil {
			return fmt.Errorf("from parameter %d on: %w", from, err)
		}
		divided.Publish(roundNetwork{mesh, updateBlob, cmd.Seq}, slice, update, divided.Owners)
		return nil
	})
}

// outerOf returns the outer optimizer of a slice. In the first round of a generation, it starts at theta and at the coordinator's state.
func (w *worker) outerOf(mesh *Mesh, cmd Command, slice int, theta []float32) (*averaging.Outer, error) {
	kept := &w.groups[0].round
	if outer := kept.outers[slice]; outer != nil {
		return outer, nil
	}
	outer, err := averaging.NewOuter(w.exp.Averaging, theta)
	if err != nil {
		return nil, err
	}
	state := outer.Snapshot()
	if state.Round = cmd.Round; cmd.Bulk {
		from, err := transport.ParseToken(cmd.From)
		if err != nil {
			return nil, err
		}
		data, err := w.pullBulk(mesh, from, BulkKey(mesh.generation, cmd.Seq, slice))
		if err != nil {
			return nil, err
		}
		numbers, err := Numbers[float32](data)
		if want := len(state.Momentum) + len(state.Residual); err != nil || len(numbers) != want {
			return nil, fmt.Errorf("state of the outer step: %d bytes, want %d", len(data), 4*want)
		}
		copy(state.Residual, numbers[copy(state.Momentum, numbers):])
	}
	if kept.outers == nil {
		kept.outers = map[int]*averaging.Outer{}
	}
	kept.outers[slice] = outer
	return outer, outer.Restore(state)
}

// outerStep returns the update of a slice from that slice of each group's contribution; noSlice if all are refused, which the coordinator
// reports. The leads have judged their whole contributions, so the slices are not measured again.
func outerStep(outer *averaging.Outer, format string, terms [][]byte) ([]byte, error) {
	round := outer.Open(0)
	for group, data := range terms {
		c := averaging.Contribution{Round: round.Number(), Group: group, Measure: &averaging.Measure{}}
		if len(data) == len(noSlice) {
			_ = round.Add(c) // an element of 0 or more is refused
			continue
		}
		var err error
		c.Measure.Element = -1
		if c.Vector, err = averaging.Parse(format, len(outer.Theta()), data); err == nil {
			err = round.Add(c)
		}
		if err != nil {
			return nil, fmt.Errorf("contribution of group %d: %w", group, err)
		}
	}
	update, err := outer.Step(round)
	if errors.As(err, new(*averaging.NoneLeft)) {
		return noSlice, nil
	}
	return update.Bytes(), err
}

// gatherUpdate applies the slices of the update to the parameters of the first local group as they arrive. Other replicas of the process
// share that memory, but they have read it before any slice could be ready.
func (w *worker) gatherUpdate(mesh *Mesh, cmd Command, divided collective.Slices) error {
	slice := 0
	var malformed error
	err := divided.Each(mesh.ctx, roundNetwork{mesh, updateBlob, cmd.Seq}, func(data []byte) {
		from, to := divided.Range(slice)
		if slice++; len(data) == len(noSlice) {
			return
		}
		v, err := averaging.Parse(w.exp.Averaging.Format, to-from, data)
		if err == nil {
			err = w.groups[0].side.ApplyAt(from, v)
		}
		malformed = cmp.Or(malformed, err)
	})
	return cmp.Or(err, malformed)
}

// spreadTheta gives the parameters of the first replica of this process to all its members. They spread along a binomial tree, as after an
// optimizer step. siblings and own are those of [Mesh.siblings].
func (w *worker) spreadTheta(seq uint64, siblings []uint32, own int) (err error) {
	key := func(from, to int) engine.Key {
		return engine.Key{Shard: siblings[from], Kind: updateBlob, Scan: seq, To: siblings[to]}
	}
	first := w.groups[0]
	theta, distance := first.side.Theta(), 1<<bits.Len(uint(own)) // to its first child; its parent is half as far
	var array *tensors.Tensor
	defer func() { backend.Release(array) }()
	if own > 0 {
		array, theta, err = first.mesh.Take(key(own-distance/2, own))
	} else if len(siblings) > 1 || w.backend.Kind() == backend.CUDA {
		array, err = w.backend.Upload(theta, shapes.Make(dtypes.Float32, len(theta)))
	}
	for ; err == nil && own+distance < len(siblings); distance *= 2 {
		err = first.mesh.Pass(key(own, own+distance), array, theta)
	}
	if err != nil {
		return err
	}
	for _, m := range w.groups {
		m.side.Share(theta)
		if to, ok := m.Member.(adopting); ok && array != nil { // steps overwrite their parameters, so only one group can have the array
			err, array = to.AdoptTheta(theta, array), nil
		} else {
			err = m.SetTheta(theta)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// adopting is a [Member] that takes parameters which are on its device already.
type adopting interface {
	AdoptTheta(theta []float32, array *tensors.Tensor) error
}

// offerOuter offers the state of this replica's slices for the command Cut, see [OuterKey].
func (w *worker) offerOuter(mesh *Mesh, cmd Command) error {
	if cmd.Outer <= 0 {
		return nil
	}
	for slice, outer := range w.groups[0].round.outers {
		s := outer.Snapshot()
		if err := w.blobs.Put(OuterKey(mesh.generation, cmd.Seq, mesh.layout.Groups, slice), engine.Bytes(slices.Concat(s.Theta, s.Momentum, s.Residual))); err != nil {
			return err
		}
	}
	return nil
}
