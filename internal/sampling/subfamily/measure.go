package subfamily

import (
	"bytes"
	"context"
	"errors"
	"math"

	"github.com/fxamacker/cbor/v2"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/potts"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Measurement is the result of the ladders of all cells.
type Measurement struct {
	// Tempering has the rounds of the cell with most of the model's mass. Its last round has the log Z of the whole model, and its
	// Subfamilies.
	Tempering *sampling.Tempering

	states [][]uint8 // of each cell, [n·sites]
	sites  int
	seed   uint64
}

// maxThreads limits the cells that one process tempers at once, since each has a copy of the parameters.
const maxThreads = 4

// Measure tempers each cell as a part of the job of ctx, see [sampling.InParts]: on its replicas, and with its checkpoint. The result does
// not depend on these. done, which may be nil, is called after each cell.
func (s *Subfamilies) Measure(ctx context.Context, l Lengths, done func(cells, of int)) (*Measurement, error) {
	f, n := s.family, s.partition.Cells()
	encoded, err := cbor.Marshal(setup{engine.Bytes(f.Theta), f.Rows, f.Weights, s.partition, s.seed, l})
	if err != nil {
		return nil, err
	}
	var cells []measured
	err = sampling.InParts(sampling.OnThreads(ctx, maxThreads), append([]byte(setupMagic), encoded...), n, s.part(l), func(result []byte) error {
		var cell measured
		if err := sampling.Decode(result, &cell); err != nil {
			return err
		}
		if cells = append(cells, cell); done != nil {
			done(len(cells), n)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	return s.combine(cells)
}

// combine adds up Z of the cells.
func (s *Subfamilies) combine(cells []measured) (*Measurement, error) {
	m := &Measurement{sites: s.family.space().Sites, seed: s.seed}
	parts := make([]tempering.Subfamily, len(cells))
	var bridge, forward, reverse, thermodynamic []float64
	var heaviest []*tempering.Round
	for k, cell := range cells {
		m.states = append(m.states, cell.States)
		parts[k] = tempering.Subfamily{Rows: len(s.members[k]), Data: s.shares[k], Ladders: ladders, LogZ: math.NaN(), Err: math.NaN(), RHat: math.NaN()}
		if cell.Rounds == nil {
			continue
		}
		r, p := cell.Rounds[len(cell.Rounds)-1], &parts[k]
		p.Rungs, p.Scans, p.Restarts, p.RHat = len(r.Betas), r.Scans, r.Restarts, ladder.MaxRHat(r.RHat)
		if z := r.LogZ; z != nil && !math.IsNaN(z.Bridge) && !math.IsInf(z.Bridge, 0) {
			// The jackknife over so few ladders can be small by chance, but no error is below that of independent states.
			independent := r.Barrier * math.Sqrt(math.Pi/float64(p.Rungs*p.Scans*ladders))
			p.LogZ, p.Err = z.Bridge, math.Hypot(max(z.BridgeErr, independent), cell.InsideErr)
			if heaviest == nil || z.Bridge > floats.Max(bridge) {
				heaviest = cell.Rounds
			}
			bridge, forward = append(bridge, z.Bridge), append(forward, z.Forward)
			reverse, thermodynamic = append(reverse, z.Reverse), append(thermodynamic, z.Thermodynamic)
		}
	}
	if heaviest == nil {
		return nil, errors.New("no subfamily has a log Z: check that the parameters are finite")
	}
	m.Tempering = &sampling.Tempering{Backend: backend.Go, Rounds: heaviest, Ended: "log_z"}
	r := m.Tempering.Final()
	z := r.LogZ
	z.Bridge, z.Forward, z.Reverse, z.Thermodynamic = floats.LogSumExp(bridge), floats.LogSumExp(forward), floats.LogSumExp(reverse), floats.LogSumExp(thermodynamic)
	z.BridgeErr, z.ForwardErr, z.ReverseErr, z.Without = 0, math.NaN(), math.NaN(), nil
	for k, p := range parts {
		if !math.IsNaN(p.LogZ) {
			parts[k].Model = math.Exp(p.LogZ - z.Bridge)
			z.BridgeErr = math.Hypot(z.BridgeErr, parts[k].Model*p.Err)
		}
	}
	r.Subfamilies = parts
	return m, nil
}

// States returns n states of the model in random order, [n·sites]: of each cell as many as its mass says. They repeat if a cell has fewer.
func (m *Measurement) States(n int) []uint8 {
	var shares []float64
	for _, p := range m.Tempering.Final().Subfamilies {
		shares = append(shares, p.Model)
	}
	z := stream(derive(m.seed, seedStarts, 0))
	counts := make([]int, len(shares))
	for _, k := range systematic(shares, n, z.Float64()) {
		counts[k]++
	}
	var ordered []uint8
	for k, count := range counts {
		ordered = append(ordered, m.statesOf(k, count)...)
	}
	return rng.Rows(ordered, m.sites, z.Perm(n))
}

// statesOf returns n states of cell k that are evenly spaced in time, from its ladders in turn, [n·sites].
func (m *Measurement) statesOf(k, n int) (rows []uint8) {
	all := len(m.states[k]) / m.sites
	for j := range n {
		i := min(j*all/n/ladders*ladders+j%ladders, all-1)
		rows = append(rows, m.states[k][i*m.sites:][:m.sites]...)
	}
	return rows
}

// setupMagic begins the setup of the stage of [Subfamilies.Measure]. A setup follows, in CBOR.
const setupMagic = "subfamilies\n"

// setup has what a replica needs besides the network and its base.
type setup struct {
	Theta     []byte
	Rows      []uint8
	Weights   []float64
	Partition *potts.Partition
	Seed      uint64
	Lengths   Lengths
}

// part returns the function that tempers the cell with a number.
func (s *Subfamilies) part(l Lengths) sampling.Part {
	return func(ctx context.Context, k int) ([]byte, error) {
		cell, err := s.temper(ctx, k, l)
		if err != nil {
			return nil, err
		}
		return cbor.Marshal(cell)
	}
}

// Helper returns the part of a replica in [Subfamilies.Measure], for a network and its base, which may be nil. It leaves all other stages to
// next.
func Helper(network *models.Pairwise, base *models.Sites, next sampling.Helper) sampling.Helper {
	return func(data []byte) (sampling.Worker, func(), error) {
		encoded, ok := bytes.CutPrefix(data, []byte(setupMagic))
		if !ok {
			return next(data)
		}
		var got setup
		if err := sampling.Decode(encoded, &got); err != nil {
			return nil, nil, err
		}
		theta, err := engine.Numbers[float32](got.Theta)
		if err != nil {
			return nil, nil, err
		}
		if len(theta) != models.NumParams(network) {
			return nil, nil, sampling.ErrOtherModel
		}
		f, table := Family{network, base, theta, got.Rows, got.Weights}, new(potts.Sweeps)
		table.Set(f.model(), nil)
		return sampling.PartWorker(newSubfamilies(f, got.Seed, got.Partition, table).part(got.Lengths)), func() {}, nil
	}
}
