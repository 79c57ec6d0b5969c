package model

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute"
	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
)

// This file gives a row of a table the probability of its cell. The density at the centre is too high where columns nearly determine each
// other, as two counts that are mostly equal do.

// maxCellNetworkDim is the largest dimension in which the network is averaged over a cell too. In more it has no waves, and hardly varies there.
const maxCellNetworkDim = 3

// hasCells reports whether some numbers of a table's rows stand for intervals, over which the energy is to be integrated.
func (tb Tabular) hasCells() bool {
	t := tb.transform
	if !t.HasCells() || tb.model.Mixture == nil || t.Categories != nil && tb.model.Mixture.Discrete == nil {
		return false
	}
	return slices.ContainsFunc(t.Numbers, func(n columns.Number) bool { return n.Levels == nil && (n.Step > 0 || n.Digits > 0 || n.Masses != nil) })
}

// spreadOverCells replaces the energies [n] at the centres of the points x [n·dim] by those of their cells. ofStates evaluates the chains' energy.
func (tb Tabular) spreadOverCells(energy, x []float64, ofStates func(states []float64) ([]float64, error)) error {
	m := tb.model
	if !tb.hasCells() {
		return nil
	}
	const block = 4096 // rows
	dim, mixture := m.Data.Dim, normals.NewMixture(m.Mixture)
	for from := 0; from < len(energy); from += block {
		own := energy[from:min(from+block, len(energy))]
		cells, centres := make([]normals.Cell, len(own)), make([]float64, len(own)*dim)
		compute.Parallel(len(own), func(i int) {
			row, centre := x[(from+i)*dim:][:dim], centres[i*dim:][:dim]
			atCentre := tb.transform.Forward(centre, row, nil)
			atCentre += m.Mixture.LogProb(centre)
			lo, hi, logScale := tb.transform.Box(row, nil)
			cells[i] = mixture.Cell(normals.Box{Lo: lo, Hi: hi})
			if change := atCentre - cells[i].LogMass - logScale; !math.IsNaN(change) && !math.IsInf(change, 0) {
				own[i] += change
			}
		})
		if dim <= maxCellNetworkDim && m.Mixture.Discrete == nil {
			if err := tb.averageNetwork(own, centres, cells, ofStates); err != nil {
				return err
			}
		}
	}
	return nil
}

// averageNetwork replaces the network's part of energies [n], which is that at the centres [n·dim], by that over the cells.
func (tb Tabular) averageNetwork(energy, centres []float64, cells []normals.Cell, ofStates func([]float64) ([]float64, error)) error {
	dim, states := tb.model.Data.Dim, slices.Clone(centres)
	for _, cell := range cells {
		states = append(states, cell.States...)
	}
	network, err := ofStates(states)
	if err != nil {
		return err
	}
	for k := range network {
		network[k] += tb.model.Mixture.LogProb(states[k*dim:][:dim])
	}
	for i, cell := range cells {
		factors := network[len(cells)+i*normals.CellPaths:][:normals.CellPaths]
		for p, f := range factors {
			factors[p] = math.Exp(network[i] - f)
		}
		if change := -math.Log(floats.Dot(factors, cell.Shares)); !math.IsNaN(change) && !math.IsInf(change, 0) {
			energy[i] += change
		}
	}
	return nil
}
