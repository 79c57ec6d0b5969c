// Package subfamily samples Potts models whose chains do not pass between the subfamilies of an alignment. It divides all sequences into a
// cell for each subfamily, and gives each cell a ladder that never leaves it, from a profile of the cell to the model. Z is the sum over the
// cells, so they never compete on the middle rungs. internal/sampling/DESIGN.md has the reasons.
//
//	s, err := subfamily.Find(ctx, family, seed) // nil if the chains mix
//	m, err := s.Measure(ctx, subfamily.Lengths{Adapt: 62, Scans: 100, Longest: 1000, Draws: 512}, nil)
//	fmt.Println(m.Tempering.Final().Verdict())
//
// Everything is computed on the CPU, whatever the backend of the run.
package subfamily

import (
	"context"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/potts"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Family is a Potts model with its training rows.
type Family struct {
	Network *models.Pairwise // of sites with at least three values
	Base    *models.Sites    // E = f − log Base; may be nil
	Theta   []float32        // the fields, and then the couplings
	Rows    []uint8          // [n·sites]
	Weights []float64        // [n], with the effective number of rows as their sum
}

func (f Family) space() states.Space { return f.Network.Space() }

func (f Family) row(i int) []uint8 { return f.Rows[i*f.space().Sites:][:f.space().Sites] }

// model returns the model with its base. Its fields are a copy.
func (f Family) model() potts.Model {
	var logs []float64
	if f.Base != nil {
		logs = f.Base.Logs
	}
	return potts.New(f.space(), f.Theta).Plus(logs)
}

// Subfamilies is a family whose sequences are divided into cells.
type Subfamilies struct {
	family    Family
	seed      uint64
	partition *potts.Partition
	table     *potts.Sweeps
	members   [][]int   // the training rows in each cell
	shares    []float64 // of their weights
}

// newSubfamilies sorts the rows into the cells of a partition. table has the couplings of the family's model.
func newSubfamilies(f Family, seed uint64, p *potts.Partition, table *potts.Sweeps) *Subfamilies {
	s := &Subfamilies{family: f, seed: seed, partition: p, table: table, members: make([][]int, p.Cells()), shares: make([]float64, p.Cells())}
	total := floats.Sum(f.Weights)
	for i, w := range f.Weights {
		k, _ := p.Of(f.row(i))
		s.members[k] = append(s.members[k], i)
		s.shares[k] += w / total
	}
	return s
}

func (s *Subfamilies) cell(k int) *potts.Cell {
	return &potts.Cell{Partition: s.partition, Number: k, Table: s.table}
}

// The uses of the seed. With the number of a cell, each gives a seed of its own.
const (
	seedProfiles = iota
	seedProbe
	seedPilot
	seedLadder
	seedCorrection
	seedStarts
)

func derive(seed, use uint64, cell int) uint64 {
	return rng.Uint64(seed, rng.Sample, use, uint32(cell), 1)
}

func stream(seed uint64) *rng.Stream { return rng.New(seed, rng.Sample, 0, 0) }

// systematic returns n indices in increasing order, each as often as its weight says, up to rounding. u is in [0, 1).
func systematic(weights []float64, n int, u float64) []int {
	shares := floats.ScaleTo(make([]float64, len(weights)), 1/floats.Sum(weights), weights)
	return importance.Systematic(shares, n, 1-u) // as uniform as u, and the offset with which stored samplings drew their cells
}

// drawRows returns n training rows of a cell that has some, [n·sites].
func (s *Subfamilies) drawRows(k, n int, seed uint64) (rows []uint8) {
	weights := make([]float64, len(s.members[k]))
	for j, i := range s.members[k] {
		weights[j] = s.family.Weights[i]
	}
	for _, j := range systematic(weights, n, stream(seed).Float64()) {
		rows = append(rows, s.family.row(s.members[k][j])...)
	}
	return rows
}

// chains follow the model itself, at β = 1.
type chains struct {
	rows  []uint8
	sites int
	seed  uint64
	scan  uint64
}

// run makes scans of two sweeps, and returns the rows after each of them, [scans·len(rows)].
func (c *chains) run(ctx context.Context, sweeps potts.Sweeps, scans int) (visited []uint8, err error) {
	const sweepsPerScan = 2
	betas := slices.Repeat([]float32{1}, len(c.rows)/c.sites)
	for range scans {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		if err := sweeps.Run(c.rows, betas, sweepsPerScan, c.seed, c.scan, 0); err != nil {
			return nil, err
		}
		c.scan++
		visited = append(visited, c.rows...)
	}
	return visited, nil
}
