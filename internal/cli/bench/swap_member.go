package bench

import (
	"context"
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// swapMember replaces the trainer of a group: a step is a sweep.
type swapMember struct {
	bench    Swap
	places   []engine.Place
	local    []uint32
	mesh     engine.Mesh
	ensemble *tempering.Ensemble
	labels   []int32     // of the lead: row whose place holds the chain of each row, under exchange of labels
	first    int         // place of the first local chain
	rowOf    []int32     // of the chain at each place from first on, as far as they are local
	at       []float32   // of the lead: V by place
	v        []float64   // V of a sweep by row
	rows     [][]float32 // of the local shards
	noise    []float32   // table of normal numbers
	step     int
	times    []float64 // ms a sweep
	deciding []float64 // ms of it
}

func newSwapMember(bench Swap, local []uint32, mesh engine.Mesh) (*swapMember, error) {
	ladder, err := tempering.NewLadder(tempering.Config{Rungs: bench.Rungs, Chains: bench.Chains, Ladder: "uniform"}.WithDefaults())
	if err != nil {
		return nil, err
	}
	m := &swapMember{bench: bench, places: bench.layout().Shards(0), local: local, mesh: mesh, rows: make([][]float32, bench.Rungs), noise: make([]float32, 1<<16+bench.Chains)}
	if m.ensemble, err = tempering.NewEnsemble(tempering.Settings{Ladder: ladder, Columns: bench.Chains, Seed: 1}); err != nil {
		return nil, err
	}
	for _, shard := range local {
		m.rows[shard] = make([]float32, bench.Chains*bench.Dim)
	}
	for i := range bench.Rungs * bench.Chains {
		m.labels = append(m.labels, int32(i))
	}
	m.first = int(slices.Min(local)) * bench.Chains
	for i := m.first; i < int(slices.Max(local)+1)*bench.Chains; i++ {
		m.rowOf = append(m.rowOf, int32(i))
	}
	m.v = make([]float64, len(m.labels))
	if m.Lead() {
		m.at = make([]float32, len(m.labels))
	}
	z := rand.New(rand.NewPCG(1, 1)) // the same on every replica and at every run
	for i := range m.noise {
		m.noise[i] = float32(z.NormFloat64())
	}
	return m, nil
}

// energies writes V of the chains of a shard. V of neighbours differs by a normal distribution under which the log ratio of a swap
// is N(−σ²/2, σ²) with σ = 1.935: then a third of the swaps is accepted, 2Φ(−σ/2).
func (m *swapMember) energies(shard uint32, v []float32) {
	const sigma = 1.935
	perRung := float32(m.bench.Rungs - 1) // 1/Δβ
	rows := m.rowOf[int(shard)*len(v)-m.first:][:len(v)]
	noise := m.noise[(m.step*8191+int(shard)*len(v))%(len(m.noise)-len(v)):] // 8191 is prime, so numbers repeat at a position only after a long time
	scale := 1 / float32(len(v))
	for ladder, row := range rows {
		rung := float32(int(row)-ladder) * scale
		v[ladder] = perRung * (sigma*sigma/2*rung + sigma/math.Sqrt2*noise[ladder])
	}
}

// follow records where a sweep has moved the labels: the lead for all chains, others for their own. A
// chain that swaps does so with one other: where the label of row i went, the state of row i
// continues.
func (m *swapMember) follow(perm []int32) {
	for i, row := range m.rowOf {
		m.rowOf[i] = perm[row]
	}
	if m.Lead() {
		labels := m.labels
		for i, from := range perm {
			perm[i] = labels[from]
		}
		m.labels = perm // perm belongs to this function
	}
}

// TrainStep implements [engine.Learner].
func (m *swapMember) TrainStep() (engine.Report, error) {
	start := time.Now()
	scan := uint64(m.step)
	v, err := m.exchangeEnergies(scan)
	if err != nil {
		return engine.Report{}, err
	}
	began := time.Now()
	swept, err := m.ensemble.Sweep(scan, nil, v)
	if err != nil {
		return engine.Report{}, err
	}
	m.deciding = append(m.deciding, milliseconds(began))
	if m.bench.Exchange == "label" {
		m.follow(swept.Perm)
	} else if err := m.exchangeRows(scan, swept.Perm); err != nil {
		return engine.Report{}, err
	}
	for _, shard := range m.local {
		m.mesh.Release(shard, scan) // a shard that posted this scan's energies has everything that it wanted from earlier ones
	}
	m.step++
	m.times = append(m.times, milliseconds(start))
	return engine.Report{Step: m.step}, nil
}

func milliseconds(since time.Time) float64 { return float64(time.Since(since).Nanoseconds()) / 1e6 }

// exchangeEnergies posts what a training posts for the local shards and returns V of all, [K·B], which the lead collects.
func (m *swapMember) exchangeEnergies(scan uint64) ([]float64, error) {
	b := m.bench.Chains
	rates := 1
	if m.bench.Exchange == "label" {
		rates = b
	}
	for _, shard := range m.local {
		found := make([]float32, 2*b+rates+3) // with a count, and a hash of eight bytes
		m.energies(shard, found[:b])
		copy(found[b:2*b], found[:b])
		m.mesh.Post(engine.Key{Shard: shard, Kind: engine.EnergiesBlob, Scan: scan}, engine.Bytes(found))
	}
	key := engine.Key{Shard: m.lead(), Kind: engine.GatheredBlob, Scan: scan}
	if m.Lead() {
		for _, p := range m.places {
			data, err := m.mesh.Pull(context.Background(), engine.Key{Shard: p.ID, Kind: engine.EnergiesBlob, Scan: scan})
			if err != nil {
				return nil, err
			}
			found, err := engine.Numbers[float32](data)
			if err != nil {
				return nil, err
			}
			copy(m.at[int(p.ID)*b:][:b], found)
		}
		all := make([]float32, len(m.at)+m.bench.Rungs+1) // with the acceptance of the rungs and a count
		for i, place := range m.labels {
			all[i] = m.at[place]
		}
		m.mesh.Post(key, engine.Bytes(all))
	}
	data, err := m.mesh.Pull(context.Background(), key)
	if err != nil {
		return nil, err
	}
	all, err := engine.Numbers[float32](data)
	if err == nil && len(all) < len(m.v) { // followed by acceptances and a count
		err = fmt.Errorf("%d energies, want those of %d chains", len(all), len(m.v))
	}
	if err != nil {
		return nil, err
	}
	v := m.v
	for i, e := range all[:len(v)] {
		v[i] = float64(e)
	}
	return v, nil
}

// lead is the shard that gathers the energies.
func (m *swapMember) lead() uint32 { return m.places[m.bench.layout().Lead()].ID }

// exchangeRows moves the states of accepted swaps, each of which is between neighbours.
func (m *swapMember) exchangeRows(scan uint64, perm []int32) error {
	b, dim := m.bench.Chains, m.bench.Dim
	moved := make([][]int, len(m.places)-1) // ladders whose pair i swapped
	for i := range moved {
		for j := range b {
			if int(perm[i*b+j]) == (i+1)*b+j {
				moved[i] = append(moved[i], j)
			}
		}
	}
	each := func(f func(key engine.Key, ladders []int) error) error { // every direction of a pair with swaps
		for i, ladders := range moved {
			for _, way := range [][2]uint32{{uint32(i), uint32(i + 1)}, {uint32(i + 1), uint32(i)}} {
				if len(ladders) > 0 {
					if err := f(engine.Key{Shard: way[0], Kind: engine.RowsBlob, Scan: scan, To: way[1]}, ladders); err != nil {
						return err
					}
				}
			}
		}
		return nil
	}
	err := each(func(key engine.Key, ladders []int) error {
		if m.rows[key.Shard] == nil {
			return nil
		}
		rows := make([]float32, 0, len(ladders)*dim)
		for _, j := range ladders {
			rows = append(rows, m.rows[key.Shard][j*dim:(j+1)*dim]...)
		}
		m.mesh.Post(key, engine.Bytes(rows))
		return nil
	})
	if err != nil {
		return err
	}
	return each(func(key engine.Key, ladders []int) error {
		if m.rows[key.To] == nil {
			return nil
		}
		data, err := m.mesh.Pull(context.Background(), key)
		if err != nil {
			return err
		}
		rows, err := engine.Numbers[float32](data)
		if err == nil && len(rows) != len(ladders)*dim {
			err = fmt.Errorf("%v: %d numbers, want %d states of %d", key, len(rows), len(ladders), dim)
		}
		if err != nil {
			return err
		}
		for n, j := range ladders {
			copy(m.rows[key.To][j*dim:(j+1)*dim], rows[n*dim:(n+1)*dim])
		}
		return nil
	})
}

// Lead and the following methods implement [replica.Member] without learning or saving anything.
func (m *swapMember) Lead() bool                            { return m.rows[m.bench.Rungs-1] != nil }
func (m *swapMember) Start() error                          { return nil }
func (m *swapMember) StartAt([]float32) error               { return nil }
func (m *swapMember) Step() int                             { return m.step }
func (m *swapMember) Weights() ([]float32, error)           { return nil, nil }
func (m *swapMember) SetTheta([]float32) error              { return nil }
func (m *swapMember) Theta() ([]float32, error)             { return nil, nil }
func (m *swapMember) Close()                                {}
func (m *swapMember) Params() ([]checkpoint.Tensor, error)  { return nil, nil }
func (m *swapMember) Energies([]float32) ([]float64, error) { return nil, engine.ErrNoEnergy }

// Cut implements [engine.Learner]; it is empty.
func (m *swapMember) Cut() (checkpoint.Cut, error) {
	if !m.Lead() {
		return checkpoint.Cut{}, engine.ErrNotLead
	}
	return checkpoint.Cut{Step: m.step, Meta: json.RawMessage("{}")}, nil
}

// Restore implements [engine.Learner]: a sweep cannot be made again.
func (m *swapMember) Restore(*checkpoint.Cut) error {
	return fmt.Errorf("bench swap: a replica was lost after %d sweeps", m.step)
}
