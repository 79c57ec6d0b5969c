package plan

import (
	"math"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/engine/collective"
)

// Traffic has the bytes that all replicas together send to each other in a training step, by kind. Nothing is sent within a replica. With R
// replicas that hold shards of a group, n rows of a shard and r numbers of its acceptance (its rungs; its rows where labels move between
// shards):
//
//	energies   a scan: 4·(2n + r + 3) of every shard to the lead: V, V₀, acceptance, non-finite proposals, a hash; then
//	           4·(K·B + K + 1) of the lead to each of the R − 1 others: V, acceptance, non-finite proposals of the group
//	rows       a scan, placement rung, exchange of states: 4·D each way for every accepted swap of two replicas; none to
//	           a rung 0 that is drawn again. With earlier models as rungs also 4·D each way for every chain of two neighbouring rungs
//	           that have models of their own, and V at these states is in the energies. With noise levels as rungs, 4·D each way
//	           for every chain of a pair that is tried, accepted or not, and the two parts of its work are in the energies
//	negatives  a step: 4·D for each chain that is a negative of the step and not where it is learnt from: with the lead or, where
//	           all shards compute the gradient, with the shard that has its slice of the ladders
//	theta      a step: 4·(P + 5) for each of the R − 1 replicas without the lead; the five are the scores of the step. From 256 KiB on the
//	           lead sends one copy in slices, and the others pass on theirs
//	gradient   a step, where all shards compute it or with averaging.outer sync: 4·(P + 5) from each replica with a gradient, in slices to their
//	           owners, and from these once to each lead, less what stays in a replica. A replica sends one sum for each subtree of the
//	           fixed tree over a group's shards that it holds. Under averaging.round_gradients each group sums by itself, and each of
//	           the G leads then sends 2·(G − 1)/G copies in averaging.format
//	headers    169 for each message pair, a chunk of at most 256 KiB; NATS adds its subjects
//
// Rows, and negatives where a shard holds one rung, are means: swaps are random. So is the place of a chain under exchange of
// labels, which in the long run is at each of its K places equally often. A loss without chains has the last three alone, its
// gradient is computed by all shards, and its scores are two and one for each of its parts; five are counted.
type Traffic struct {
	Exchange  string  `json:"exchange"`
	Energies  float64 `json:"energies"`
	Rows      float64 `json:"rows"`
	Negatives float64 `json:"negatives"`
	Theta     float64 `json:"theta"`
	Gradient  float64 `json:"gradient"`
	Headers   float64 `json:"headers"`
	Total     float64 `json:"total"`
	// Messages is the number of blobs that arrive from other replicas, whatever their size; each slice of a large vector is one.
	Messages float64 `json:"messages"`
}

// Sizes of messages in bytes, see internal/replica/transport/DESIGN.md. They equal those of internal/replica/transport, which this package does not import.
const (
	ChunkBytes = 256<<10 - 40  // of a blob, in one message
	PairBytes  = 2*64 + 1 + 40 // of a request for a chunk and of its answer, without the chunk itself
)

// transfer is what one replica pulls from another in a training step: the number of blobs and their bytes.
type transfer struct {
	kind         engine.Kind
	from, to     int // replicas
	blobs, bytes float64
}

// headers returns the bytes in addition to the chunks of the blobs, assuming that all blobs have the same size.
func (t transfer) headers() float64 {
	return t.blobs * math.Ceil(t.bytes/t.blobs/ChunkBytes) * PairBytes
}

func (e Experiment) traffic(exchange string, holders []int) Traffic {
	out := Traffic{Exchange: exchange}
	e.transfers(exchange, holders, func(t transfer) {
		*out.of(t.kind) += t.bytes
		out.Headers += t.headers()
		out.Messages += t.blobs
	})
	out.Total = out.Energies + out.Rows + out.Negatives + out.Theta + out.Gradient + out.Headers
	return out
}

func (t *Traffic) of(kind engine.Kind) *float64 {
	switch kind {
	case engine.EnergiesBlob, engine.GatheredBlob:
		return &t.Energies
	case engine.RowsBlob, engine.AroundBlob:
		return &t.Rows
	case engine.NegativesBlob:
		return &t.Negatives
	case engine.ThetaBlob:
		return &t.Theta
	default:
		return &t.Gradient
	}
}

// transfers calls yield with every transfer of a training step.
func (e Experiment) transfers(exchange string, holders []int, yield func(transfer)) {
	send := func(t transfer) {
		if t.from != t.to && t.bytes > 0 {
			yield(t)
		}
	}
	scans, state := float64(e.Scans), float64(e.state())
	for _, step := range e.steps(holders) {
		as := func(kind engine.Kind) collective.Transfer {
			return func(from, to uint32, elements, slices int) {
				send(transfer{kind, holders[from], holders[to], float64(slices), float64(4 * elements)})
			}
		}
		step.Reduced(e.scores(), as(engine.PartBlob))
		step.Broadcasted(e.scores(), as(engine.ThetaBlob))
	}
	if e.roundsGradients() {
		shards := e.shards(holders)
		all := collective.NewAllReduce(shards, e.Params, e.countWireBytes)
		shards.Transfers(all.Slices, all.Leads, all.Leads, [2]int{}, func(from, to uint32, elements, slices int) {
			send(transfer{engine.GradientBlob, holders[from], holders[to], float64(slices), float64(all.Bytes(elements))})
		})
	}
	for g := range e.Layout.Groups {
		places := e.Layout.Shards(g)
		lead := holders[places[e.Layout.Lead()].ID]
		for _, member := range e.shards(holders).Members(g) {
			if e.Layout.Chains > 0 {
				send(transfer{engine.GatheredBlob, lead, holders[member], scans, scans * float64(e.gathered())})
			}
		}
		for _, p := range places {
			if e.Layout.Chains == 0 {
				break
			}
			send(transfer{engine.EnergiesBlob, holders[p.ID], lead, scans, scans * float64(e.energies(exchange, p))})
			e.negativesTo(exchange, p, places, func(worker engine.Place, n float64) {
				send(transfer{engine.NegativesBlob, holders[p.ID], holders[worker.ID], math.Min(1, n), n * state})
			})
		}
		if e.Layout.Placement != "rung" || exchange != "state" {
			continue
		}
		for i, lower := range places {
			if lower.Rungs[1] == e.Layout.Rungs {
				continue
			}
			upper, ladders := places[i+1], lower.Ladders[1]-lower.Ladders[0]
			if e.Noise { // a pair is tried in every second scan
				offers := scans / 2 * float64(ladders) * state
				send(transfer{engine.AroundBlob, holders[lower.ID], holders[upper.ID], scans / 2, offers})
				send(transfer{engine.AroundBlob, holders[upper.ID], holders[lower.ID], scans / 2, offers})
				continue
			}
			if e.Past && lower.Rungs[0] > 0 { // both models evaluate the states of the other
				all := scans * float64(ladders) * state
				send(transfer{engine.AroundBlob, holders[lower.ID], holders[upper.ID], scans, all})
				send(transfer{engine.AroundBlob, holders[upper.ID], holders[lower.ID], scans, all})
			}
			share := e.accepted(lower.Rungs[0])
			some := 1 - math.Pow(1-share, float64(ladders)) // probability of at least one swap
			bytes := scans * float64(ladders) * share * state
			send(transfer{engine.RowsBlob, holders[lower.ID], holders[upper.ID], scans * some, bytes})
			if !e.Fresh || lower.Rungs[0] > 0 {
				send(transfer{engine.RowsBlob, holders[upper.ID], holders[lower.ID], scans * some, bytes})
			}
		}
	}
}

func (e Experiment) shards(holders []int) collective.Shards {
	return collective.Shards{Hosts: holders, PerGroup: e.Layout.PerGroup(), Lead: e.Layout.Lead()}
}

// steps returns the exchange of an optimizer step: that of each group, or the one of all groups if they add their gradients in float32.
func (e Experiment) steps(holders []int) (steps []collective.Step) {
	var groups []int
	for g := range e.Layout.Groups {
		if groups = append(groups, g); !e.synchronous() || e.roundsGradients() || g+1 == e.Layout.Groups {
			steps, groups = append(steps, collective.NewStep(e.shards(holders), groups, e.OnAll, e.Params)), nil
		}
	}
	return steps
}

// synchronous reports whether the leads average their gradients at every step.
func (e Experiment) synchronous() bool { return e.Averaging.Outer == "sync" && e.Layout.Groups > 1 }

// roundsGradients reports whether they do so in a format, after the sum within each group.
func (e Experiment) roundsGradients() bool { return e.synchronous() && e.Averaging.RoundGradients }

// countWireBytes returns the size of so many numbers of a gradient between groups.
func (e Experiment) countWireBytes(n int) int {
	if !e.roundsGradients() {
		return 4 * n
	}
	return averaging.Size(e.Averaging.Format, n)
}

// rounds reports whether the coordinator averages the parameters of the groups.
func (e Experiment) rounds() bool { return e.Averaging.Travels() && !e.synchronous() }

// energies is the size of the blob with the energies of a place for the lead after a scan.
func (e Experiment) energies(exchange string, p engine.Place) int {
	n, rates := p.Rows(), p.Rungs[1]-p.Rungs[0]
	if exchange == "label" && e.Layout.Placement == "rung" {
		rates = n
	}
	if e.Layout.Rungs == 1 {
		n = 0 // a single rung has no swaps
	}
	if e.Past || e.Noise { // two more numbers decide a swap
		n *= 2
	}
	return 4 * (2*n + rates + 3)
}

// gathered is the size of the blob with which the lead sends the collected energies of a group to the others.
func (e Experiment) gathered() int {
	rows := e.Layout.Rungs * e.Layout.Chains
	if e.Layout.Rungs == 1 {
		rows = 0
	}
	if e.Past || e.Noise {
		rows *= 3
	} else if e.FollowsLag {
		rows *= 2
	}
	return 4 * (rows + e.Layout.Rungs + 1)
}

// negativesTo returns the expected numbers of chains at a place that are negatives of a step, by the shard that learns from them.
func (e Experiment) negativesTo(exchange string, p engine.Place, places []engine.Place, yield func(worker engine.Place, n float64)) {
	all := e.negatives(exchange, p)
	if !e.OnAll {
		yield(places[e.Layout.Lead()], all)
		return
	}
	for i, worker := range places {
		from, to := engine.PartOf(e.Layout.Chains, i, len(places))
		if shared := min(to, p.Ladders[1]) - max(from, p.Ladders[0]); shared > 0 {
			yield(worker, all*float64(shared)/float64(p.Ladders[1]-p.Ladders[0]))
		}
	}
}

// negatives is the expected number of chains of a place that are negatives of a step: those on the coldest rungs after a sweep,
// counted where they were before it.
func (e Experiment) negatives(exchange string, p engine.Place) float64 {
	ladders, k := float64(p.Ladders[1]-p.Ladders[0]), e.Layout.Rungs
	if e.Noise { // all rungs but the reference, and the swaps have been applied
		return ladders * float64(p.Rungs[1]-max(1, p.Rungs[0]))
	}
	rungs := []int{k - 1}
	if e.Virtual && k > 1 {
		rungs = append(rungs, k-2)
	}
	switch {
	case e.Layout.Placement == "ladder":
		return ladders * float64(len(rungs))
	case exchange == "label":
		return ladders * float64(len(rungs)) / float64(k)
	}
	n, at := 0.0, p.Rungs[0]
	for _, rung := range rungs {
		switch at {
		case rung:
			n += 1 - e.swaps(rung-1) - e.swaps(rung)
		case rung - 1:
			n += e.swaps(at)
		case rung + 1:
			n += e.swaps(rung)
		}
	}
	return ladders * n
}

// swaps is accepted, but 0 for a pair beyond the ends of the ladder.
func (e Experiment) swaps(pair int) float64 {
	if pair < 0 || pair > e.Layout.Rungs-2 {
		return 0
	}
	return e.accepted(pair)
}

// scores is the number of scores of a step: the loss, the norm of the gradient, and the parts of the loss.
func (e Experiment) scores() int {
	if e.Noise {
		return 4
	}
	return engine.NumScores
}
