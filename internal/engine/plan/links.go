package plan

import (
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
)

// Links has the load of the network in a training step, with the step's share of an averaging round. Every replica has a link of its own
// with the same speed in both directions, and so has the coordinator with the message server.
type Links struct {
	// Busiest names the link with the most bytes in one direction, and Bytes counts them.
	Busiest string  `json:"busiest"`
	Bytes   float64 `json:"bytes"`
	// Serial is the number of bytes for whose transfer over one link a step waits: the sum over its phases, which follow each other, of
	// the bytes on the busiest link of the phase. A phase in which each owner passes on k slices counts 1 + 1/k times.
	Serial float64 `json:"serial"`
}

// framing is the share that Ethernet, IP, TCP and TLS add to the bytes, with packets of 1,500 bytes and their acknowledgements.
const framing = 0.07

// Wait returns the seconds that a step waits for links with a speed in bits a second. Latency, checkpoints and the processor time of
// sending are left out.
func (l Links) Wait(speed float64) float64 { return l.Serial * (1 + framing) * 8 / speed }

// load has the bytes that each replica sends and receives in a phase; the last entries are the coordinator's.
type load struct {
	sent, received []float64
	stages         int // slices of each owner; 0 if nothing is passed on
}

func newLoad(replicas int) *load {
	return &load{sent: make([]float64, replicas+1), received: make([]float64, replicas+1)}
}

func (l *load) coordinator() int { return len(l.sent) - 1 }

func (l *load) add(from, to int, bytes float64) {
	l.sent[from] += bytes
	l.received[to] += bytes
}

// relay adds bytes that pass through the message server.
func (l *load) relay(from, to int, bytes float64) {
	l.add(from, l.coordinator(), bytes)
	l.add(l.coordinator(), to, bytes)
}

// links computes the load of the network.
func (e Experiment) links(holders []int) Links {
	replicas := slices.Max(holders) + 1
	relayed, reduced, broadcast := newLoad(replicas), newLoad(replicas), newLoad(replicas)
	ofLeads := newLoad(replicas) // All their links carry both hops, which overlap.
	large, published := 4*e.Params >= collective.Large, map[[2]int]bool{}
	e.transfers(e.Exchange, holders, func(t transfer) {
		switch bytes := t.bytes + t.headers(); {
		case large && t.kind == engine.PartBlob:
			reduced.add(t.from, t.to, bytes)
			reduced.stages = max(reduced.stages, int(t.blobs))
		case large && t.kind == engine.GradientBlob:
			ofLeads.add(t.from, t.to, bytes)
		case large && t.kind == engine.ThetaBlob:
			broadcast.add(t.from, t.to, bytes)
			broadcast.stages = max(broadcast.stages, int(t.blobs))
		case t.kind == engine.GatheredBlob || t.kind == engine.ThetaBlob: // published once for a whole group
			if blob := [2]int{int(t.kind), t.from}; !published[blob] {
				published[blob] = true
				relayed.add(t.from, relayed.coordinator(), bytes)
			}
			relayed.add(relayed.coordinator(), t.to, bytes)
		default:
			relayed.relay(t.from, t.to, bytes)
		}
	})
	if e.synchronous() && len(e.shards(holders).Members(0)) == 1 { // all links carry both hops, which then overlap
		reduced.stages = 0
	}
	var out Links
	total := newLoad(replicas)
	for _, l := range append(e.round(holders), relayed, reduced, ofLeads, broadcast) {
		maxBytes := max(slices.Max(l.sent), slices.Max(l.received))
		if l.stages > 0 && replicas > 2 {
			maxBytes *= 1 + 1/float64(l.stages)
		}
		out.Serial += maxBytes
		for i := range l.sent {
			total.sent[i] += l.sent[i]
			total.received[i] += l.received[i]
		}
	}
	for i := range total.sent {
		name := fmt.Sprintf("replica %d", i)
		if i == total.coordinator() {
			name = "the coordinator"
		}
		if total.sent[i] > out.Bytes {
			out.Busiest, out.Bytes = "from "+name, total.sent[i]
		}
		if total.received[i] > out.Bytes {
			out.Busiest, out.Bytes = "to "+name, total.received[i]
		}
	}
	return out
}

// round returns the phases of an averaging round, divided by the steps between two; nil without rounds.
func (e Experiment) round(holders []int) []*load {
	if !e.rounds() {
		return nil
	}
	replicas := slices.Max(holders) + 1
	size := float64(averaging.Size(e.Averaging.Format, e.Params)) / float64(e.Averaging.Every)
	contributed, updated := newLoad(replicas), newLoad(replicas)
	// send sends a vector to those who make the outer step, or from them: the owners of the slices, or else the coordinator.
	send := func(replica int, add func(owner int, bytes float64)) {
		if 4*e.Params < collective.Large {
			add(contributed.coordinator(), size)
			return
		}
		for owner := range replicas {
			if owner != replica {
				add(owner, size/float64(replicas))
			}
		}
	}
	for g := range e.Layout.Groups {
		lead := holders[g*e.Layout.PerGroup()+e.Layout.Lead()]
		send(lead, func(owner int, bytes float64) { contributed.add(lead, owner, bytes) })
	}
	for i := range replicas {
		send(i, func(owner int, bytes float64) { updated.add(owner, i, bytes) })
	}
	return []*load{contributed, updated}
}

// roundIn returns what the coordinator exchanges in a round with a format.
func (e Experiment) roundIn(format string, replicas int) Round {
	if 4*e.Params >= collective.Large {
		return Round{Format: format}
	}
	n := averaging.Size(format, e.Params)
	return Round{Format: format, Up: e.Layout.Groups * n, Down: replicas * n}
}

// roundBytes returns the most bytes that a replica sends in a round.
func (e Experiment) roundBytes(holders []int) (bytes float64) {
	for _, phase := range e.round(holders) {
		bytes += slices.Max(phase.sent[:phase.coordinator()]) * float64(e.Averaging.Every)
	}
	return bytes
}
