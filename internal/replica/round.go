package replica

import (
	"context"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// The replicas make a round of large parameters among themselves, see round_owners.go. Otherwise it has two commands: with Contribute the
// coordinator pulls every group's contribution, and with Update every replica pulls the result.

// The kinds of blobs of a round in slices. Their scan is the number of the command.
const (
	contributionBlob = engine.AroundBlob + 1 // a slice of a group's contribution
	updateBlob       = engine.AroundBlob + 2 // a slice of the update
)

// noSlice replaces the slices of a contribution that is refused, and those of the update if all are. No slice is as short.
var noSlice = []byte{0}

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

// roundMemory is what a member keeps from round to round within a generation.
type roundMemory struct {
	weights []float32                // [P], for the download of a lead
	outers  map[int]*averaging.Outer // by slice, in the first member of a replica that owns some
}

// leads returns the lead shard of each group.
func (m *Mesh) leads() []uint32 {
	leads := make([]uint32, m.layout.Groups)
	for group := range leads {
		leads[group] = uint32(group*m.layout.PerGroup() + m.layout.Lead())
	}
	return leads
}

// contribution returns what the lead of a group sends to a round. It is valid until the next round.
func (m *member) contribution() (v averaging.Vector, err error) {
	if into, ok := m.Member.(interface{ WeightsInto([]float32) error }); !ok {
		m.round.weights, err = m.Weights()
	} else {
		m.round.weights = slices.Grow(m.round.weights[:0], m.params)[:m.params]
		err = into.WeightsInto(m.round.weights)
	}
	if err != nil {
		return v, err
	}
	v = m.side.Contribution(m.round.weights)
	m.side.Recycle(v)
	return v, nil
}

// offerContributions offers the contributions of the local leads to the coordinator.
func (w *worker) offerContributions(mesh *Mesh, cmd Command) (out Answer, _ error) {
	for _, m := range w.groups {
		if !m.Lead() {
			continue
		}
		v, err := m.contribution()
		if err == nil {
			err = w.blobs.Put(BulkKey(mesh.generation, cmd.Seq, m.group), v.Bytes())
		}
		if err != nil {
			return Answer{}, err
		}
		out.Groups = append(out.Groups, GroupAnswer{Group: m.group, Bulk: true})
	}
	return out, nil
}

// scatterContributions sends the slices of the local leads' contributions to their owners, and answers with their measures.
func (w *worker) scatterContributions(mesh *Mesh, cmd Command, divided collective.Slices) (out Answer, _ error) {
	format, leads := w.exp.Averaging.Format, mesh.leads()
	for _, m := range w.groups {
		if !m.Lead() {
			continue
		}
		v, err := m.contribution()
		if err != nil {
			return Answer{}, err
		}
		measure := m.side.Measure(v)
		refused := measure.Refused(cmd.Median)
		if refused {
			m.side.Forget()
		}
		out.Groups = append(out.Groups, GroupAnswer{Group: m.group, Measure: &measure})
		divided.Scatter(roundNetwork{mesh, contributionBlob, cmd.Seq}, leads[m.group], func(from, to int) []byte {
			if refused {
				return noSlice
			}
			return v.Bytes()[averaging.Size(format, from):averaging.Size(format, to)]
		})
	}
	return out, nil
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
