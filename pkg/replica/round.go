package replica

import (
	"context"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/cluster/collective"
	"github.com/kelvin-ebm/kelvin/pkg/averaging"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/transport"
)

// An averaging round has two commands, Contribute and Update. If they have no Slices, the coordinator pulls every group's contribution and
// every replica pulls the update. Otherwise slice i belongs to replica i mod R, in the order in which the R replicas first hold a shard: it
// averages that slice of all contributions for the coordinator, and passes on that slice of the update to all other replicas.

// The kinds of blobs of a round in slices. Their scan is the number of the command.
const (
	contributionBlob = engine.AroundBlob + 1 // a slice of a group's contribution; a single byte if the contribution is refused
	updateBlob       = engine.AroundBlob + 2 // a range of the bytes of the update
)

// ofRound reports whether a blob belongs to a round in slices.
func ofRound(k transport.Key) bool {
	return k.Kind == transport.KindContribution || k.Kind == transport.KindUpdate
}

// roundNetwork carries the slices of one command. It implements [collective.Network].
type roundNetwork struct {
	mesh *Mesh
	kind engine.Kind
	seq  uint64
}

func (n roundNetwork) key(k collective.Key) engine.Key {
	return engine.Key{Shard: k.Shard, Kind: n.kind, Scan: n.seq, To: k.Slice}
}

func (n roundNetwork) Holds(shard uint32) bool { return n.mesh.holders[shard] == n.mesh.self }

func (n roundNetwork) Send(k collective.Key, data []byte, to []uint32) {
	n.mesh.postTo(n.key(k), data, to)
}

func (n roundNetwork) Receive(ctx context.Context, k collective.Key) ([]byte, error) {
	return n.mesh.Pull(ctx, n.key(k))
}

// roundSlices divides a vector of size elements among all replicas.
func (m *Mesh) roundSlices(size, count int) collective.Slices {
	_, owners := collective.Number(m.holders)
	return collective.Slices{Size: size, Count: count, Owners: owners}
}

// contribute executes Contribute.
func (w *worker) contribute(mesh *Mesh, cmd Command) (out Answer, err error) {
	layout, format, size := w.exp.Layout, w.exp.Averaging.Format, 0
	net, leads := roundNetwork{mesh, contributionBlob, cmd.Seq}, make([]uint32, layout.Groups)
	for group := range leads {
		leads[group] = uint32(group*layout.PerGroup() + layout.Lead())
	}
	for _, m := range w.groups {
		if size = m.params; !m.Lead() {
			continue
		}
		theta, err := m.Weights()
		if err != nil {
			return Answer{}, err
		}
		v := m.side.Contribution(theta)
		if cmd.Slices <= 0 {
			out.Groups = append(out.Groups, GroupAnswer{Group: m.group, Bulk: true})
			if err := w.blobs.Put(BulkKey(mesh.generation, cmd.Seq, m.group), v.Bytes()); err != nil {
				return Answer{}, err
			}
			continue
		}
		measure := m.side.Measure(v)
		out.Groups = append(out.Groups, GroupAnswer{Group: m.group, Measure: &measure})
		mesh.roundSlices(size, cmd.Slices).Scatter(net, leads[m.group], func(from, to int) []byte {
			if measure.Refused(cmd.Median) {
				return []byte{0}
			}
			return v.Bytes()[averaging.Size(format, from):averaging.Size(format, to)]
		})
	}
	if cmd.Slices <= 0 {
		return out, nil
	}
	divided := mesh.roundSlices(size, cmd.Slices)
	return out, divided.Combine(mesh.ctx, net, leads, func(slice int, terms [][]byte) error {
		from, to := divided.Range(slice)
		mean, err := meanOf(format, to-from, terms)
		if err != nil {
			return err
		}
		return w.blobs.Put(BulkKey(mesh.generation, cmd.Seq, slice), engine.Bytes(mean))
	})
}

// meanOf returns the mean of slices of n elements of the contributions that are not refused; zeros if all are, which ends the training.
func meanOf(format string, n int, terms [][]byte) ([]float32, error) {
	mean, vectors, some := make([]float32, n), make([][]float32, len(terms)), false
	for group, data := range terms {
		if len(data) == 1 {
			continue
		}
		v, err := averaging.Parse(format, n, data)
		if err != nil {
			return nil, fmt.Errorf("contribution of group %d: %w", group, err)
		}
		vectors[group], some = make([]float32, n), true
		v.Decode(vectors[group])
	}
	if !some {
		return mean, nil
	}
	return mean, averaging.Mean(mean, vectors, nil)
}

// updateInSlices returns the update of a round that has slices, from a coordinator and the other replicas.
func (w *worker) updateInSlices(mesh *Mesh, from transport.Token, cmd Command) ([]byte, error) {
	net, divided := roundNetwork{mesh, updateBlob, cmd.Seq}, mesh.roundSlices(0, cmd.Slices)
	for i := range divided.Count {
		if !net.Holds(divided.Owner(i)) {
			continue
		}
		data, err := w.pullBulk(mesh, from, BulkKey(mesh.generation, cmd.Seq, i))
		if err != nil {
			return nil, err
		}
		divided.Publish(net, i, data, divided.Owners)
	}
	return divided.Gather(mesh.ctx, net, 0)
}

// update applies the parameters that resulted from an averaging round; refused has the groups whose contributions were refused.
func (m *member) update(cfg averaging.Config, data []byte, refused []int) error {
	v, err := averaging.Parse(cfg.Format, m.params, data)
	if err != nil {
		return err
	}
	if slices.Contains(refused, m.group) {
		m.side.Forget()
	}
	theta, err := m.side.Apply(v)
	if err != nil {
		return err
	}
	return m.SetTheta(theta)
}
