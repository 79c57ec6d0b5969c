package tails

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
)

// This file finds out whether a trained formula or potential confines itself.

const (
	// massDraws measure the share of the mass that the wall cuts off.
	massDraws = 1024
	// So many points descend the energy on ellipsoids: firstSteps on the wall, and laterSteps on each wider one.
	descendingPoints, firstSteps, laterSteps = 32, 24, 6
	// slack is by how many nats a descent may miss a minimum.
	slack = 1
)

// chooseShape returns Own if the network rises in every direction, and has little mass beyond the wall. It returns Projected if it falls
// in some direction, and otherwise Softened.
func (m Model) chooseShape(theta []float64) (shape Shape, _ error) {
	widenings := []float64{1, 2, 4, 16, 256, 4096}
	err := flat.Probe(m.Network, theta, func(at flat.Evaluator) error {
		lowest, err := m.findLowest(at, widenings)
		if err != nil {
			return err
		}
		if shape = Softened; floats.Min(lowest[2:]) < floats.Min(lowest[:2])-slack || math.IsInf(floats.Min(lowest), -1) {
			shape = Projected
			return nil
		}
		for k := 1; k < len(lowest); k++ { // A ray has a finite integral only if the density falls faster than 1/r.
			if lowest[k] < lowest[k-1]+math.Log(widenings[k]/widenings[k-1])-slack {
				return nil
			}
		}
		// A wall at the farthest of n rows cuts off about 1/n of the distribution that they come from.
		const negligibleShare, rowsBeyond = 0.01, 4
		share, err := m.measureShareCutOff(at)
		if share <= max(negligibleShare, rowsBeyond/float64(m.Rows)) {
			shape = Own
		}
		return err
	})
	return shape, err
}

// measureShareCutOff returns the share of the network's own mass that the wall removes; NaN if no draw has any.
func (m Model) measureShareCutOff(at flat.Evaluator) (float64, error) {
	q := m.newStudents()
	states := m.drawStates(q, massDraws)
	energies, _, err := at(states)
	if err != nil {
		return math.NaN(), err
	}
	logs := computeLogWeights(energies, q.LogDensities(states))
	whole := floats.LogSumExp(logs)
	for i := range logs {
		logs[i] -= m.Wall.EnergyAt(m.Wall.RadiusOf(states[i*q.Dim:][:q.Dim]))
	}
	return -math.Expm1(floats.LogSumExp(logs) - whole), nil
}

// findLowest returns the lowest energy that a descent finds on the wall's ellipsoid, widened by each factor.
func (m Model) findLowest(at flat.Evaluator, widenings []float64) (lowest []float64, _ error) {
	const firstLength, longer, shorter = 0.3, 1.5, 0.4
	dim := m.Network.Dim()
	points, steps := m.drawStates(m.newStudents(), descendingPoints), firstSteps
	for _, widening := range widenings {
		radius := widening * m.Wall.Radius()
		points = m.moveOnto(points, radius)
		energies, gradients, err := at(points)
		if err != nil {
			return nil, err
		}
		lengths := slices.Repeat([]float64{firstLength}, descendingPoints)
		for range steps {
			tried := slices.Clone(points)
			for i, length := range lengths {
				m.descend(tried[i*dim:][:dim], gradients[i*dim:][:dim], length, radius)
			}
			tried = m.moveOnto(tried, radius)
			there, slopes, err := at(tried)
			if err != nil {
				return nil, err
			}
			for i, energy := range there {
				if !(energy < energies[i]) {
					lengths[i] *= shorter
					continue
				}
				energies[i], lengths[i] = energy, min(1, longer*lengths[i])
				copy(points[i*dim:][:dim], tried[i*dim:])
				copy(gradients[i*dim:][:dim], slopes[i*dim:])
			}
		}
		lowest, steps = append(lowest, slices.Min(append(slices.DeleteFunc(energies, math.IsNaN), math.Inf(1)))), laterSteps
	}
	return lowest, nil
}

// descend moves a state [dim] against its gradient along the ellipsoid with a radius, by a length in units of that radius.
func (m Model) descend(state, gradient []float64, length, radius float64) {
	units, outward := slices.Clone(m.Spread.Std), make([]float64, len(state))
	for j := range state {
		if !m.Domain.Interval(j).Closed() {
			units[j] *= radius
			outward[j] = (state[j] - m.Wall[j]) / units[j]
		}
	}
	direction := floats.MulTo(make([]float64, len(state)), gradient, units)
	floats.AddScaled(direction, -floats.Dot(direction, outward)/floats.Dot(outward, outward), outward)
	if norm := floats.Norm(direction, 2); norm > 0 && !math.IsInf(norm, 1) {
		floats.Mul(direction, units)
		floats.AddScaled(state, -length/norm, direction)
	}
}

// moveOnto returns states [n·dim] of the domain that are scaled around the centre of the wall to about a radius. Coordinates with two
// bounds are not scaled.
func (m Model) moveOnto(states []float64, radius float64) []float64 {
	states = m.fold(states)
	for state := range slices.Chunk(states, m.Network.Dim()) {
		factor := radius / m.Wall.RadiusOf(state)
		for j, v := range state {
			if !m.Domain.Interval(j).Closed() {
				state[j] = m.Wall[j] + factor*(v-m.Wall[j])
			}
		}
	}
	return m.fold(states)
}
