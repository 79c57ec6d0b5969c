package model

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/compute/interval"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/recipes/measure"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file makes the domain of a plain energy from model.bounds, model.periodic and model.subspace.

// DomainOf returns the domain of a model's states; nil for all of space.
func DomainOf(m *Model) *domain.Domain { return m.domain }

// CoordinatesOf returns those of a model's subspace.
func CoordinatesOf(m *Model) domain.Coordinates { return m.coordinates }

// BoundsOf returns the domain of a model's states, or that of sampler.box; nil for all of space.
func BoundsOf(m *Model) *domain.Domain { return m.bounds() }

func (m *Model) bounds() *domain.Domain {
	if box, walled := m.Config.Sampler.Bounds(); walled {
		return domain.NewBox(box.Lo, box.Hi, m.Data.Dim)
	}
	return m.domain
}

// setDomain takes the domain of a trained model, or makes that of the experiment, and checks the rows against its bounds.
func (m plainRecipe) setDomain(stored *Constants) error {
	if m.model.Kind() != Plain { // Other recipes embed this one, and the bounds of a conditional model belong to its transform.
		return nil
	}
	m.model.periodsNotes = sync.OnceValue(m.model.inspect().noteMissingPeriods)
	given, err := m.model.givenIntervals()
	if err != nil {
		return err
	}
	if err := m.model.checkRowsWithin(given, m.model.coordinateNames()); err != nil {
		return advice.Keyf("model.bounds", "%w", err)
	}
	switch asked := m.model.Config.Model.Subspace; {
	case stored != nil && !stored.refit:
		m.model.domain, m.model.molecule = stored.domain, stored.molecule
		m.model.projectRows(stored.domain)
	case asked != nil && *asked:
		bounds := domain.New(given).Rescaled(datasets.Affine{}, m.model.Constants().Data)
		var ofPotential *domain.Domain
		if bounds == nil {
			ofPotential = m.model.findIgnored()
		}
		m.model.projectRows(ofPotential)
		m.model.domain, _ = domain.Intersect(bounds, ofPotential.AddConstraints(measure.FindSubspace(m.model.Data).Subspace())) // [Model.Conditioning] warns of a subspace that is not used.
		if err := m.model.moleculeFitter().findTree(ofPotential); err != nil {
			return err
		}
	default:
		m.model.domain = domain.New(given).Rescaled(datasets.Affine{}, m.model.Constants().Data)
	}
	m.model.moleculeFitter().turnRows()
	q, err := m.model.gaussian(1)
	m.model.coordinates = m.model.domain.Coordinates(q.Std)
	return err
}

// findIgnored returns the subspace across the translations that a user's energy ignores; nil for none.
func (m *Model) findIgnored() *domain.Domain {
	network, isEnergy := flat.Unwrap(m.Network).(models.Energy)
	if !isEnergy || !m.Own && !m.Config.Model.FromFile() || m.Data.N() == 0 {
		return nil
	}
	found, _ := flat.FindIgnored(network, subset.Evenly(m.Data, min(m.Data.N(), flat.RowsOfIgnored))) // The training reports what the network cannot do.
	return found
}

// coordinateNames returns the names of the columns, or else x[0], x[1], … by the positions of model.periodic.
func (m *Model) coordinateNames() []string {
	if HasNames(m.Data) {
		return m.Data.Columns
	}
	names := make([]string, m.Data.Dim)
	for j := range names {
		names[j] = fmt.Sprintf("x[%d]", j)
	}
	return names
}

// givenIntervals returns those of model.bounds and model.periodic, [dim] in the units of the data; nil without bounds.
func (m *Model) givenIntervals() ([]interval.Interval, error) {
	section, names := m.Config.Model, m.coordinateNames()
	intervals, err := parseIntervals(section.Bounds, names, "a row")
	if err != nil {
		return nil, advice.Keyf("model.bounds", "%w", err)
	}
	for _, entry := range section.Periodic {
		first, err := strconv.Atoi(entry)
		if err != nil {
			first = slices.Index(names, entry)
		}
		last := first
		if entry == "*" {
			first, last = 0, len(intervals)-1
		}
		if first < 0 || last >= len(intervals) {
			return nil, advice.Keyf("model.periodic", "%q, want a position from 0 to %d, the name of a column, or \"*\" for all", entry, len(names)-1)
		}
		for j := first; j <= last; j++ {
			if intervals[j].Periodic = true; !intervals[j].Closed() {
				return nil, advice.Keyf("model.periodic", "%s reaches from %g to %g, want two finite ends in model.bounds", names[j], intervals[j].Lo, intervals[j].Hi)
			}
		}
	}
	return intervals, nil
}

// parseIntervals reads the entries of model.bounds for the named columns of something, such as y; nil without entries.
func parseIntervals(entries, names []string, of string) ([]interval.Interval, error) {
	if len(entries) == 0 {
		return nil, nil
	}
	intervals := slices.Repeat([]interval.Interval{interval.Free()}, len(names))
	for k, entry := range entries {
		equals := strings.LastIndex(entry, "=")
		in, err := interval.ParseInterval(entry[equals+1:])
		switch {
		case err != nil:
			return nil, fmt.Errorf("%q, %w", entry, err)
		case equals >= 0:
			j := slices.Index(names, strings.TrimSpace(entry[:equals]))
			if j < 0 {
				return nil, fmt.Errorf("%q names no column of %s, want one of %s", entry, of, strings.Join(names, ", "))
			}
			intervals[j] = in
		case len(entries) == 1:
			intervals = slices.Repeat([]interval.Interval{in}, len(names))
		case len(entries) != len(names):
			return nil, fmt.Errorf("%d entries without names, want 1, or %d as %s has columns", len(entries), len(names), of)
		default:
			intervals[k] = in
		}
	}
	return intervals, nil
}

// checkRowsWithin returns an error that names the first row of the data outside of intervals in their units, [dim] or nil.
func (m *Model) checkRowsWithin(intervals []interval.Interval, names []string) (err error) {
	bounds, first := domain.New(intervals), math.MaxInt
	for _, d := range []*datasets.Dataset{m.Data, m.Data.Validation, m.Test} {
		for i := 0; bounds != nil && d != nil && i < d.N() && d.RowNumber(i) < first; i++ {
			point := m.pointsOfRows(d.Row(i))
			bounds.Wrap(point)
			j := bounds.Outside(point)
			if j < 0 || d.Weights != nil && d.Weights[i] == 0 {
				continue
			}
			first = d.RowNumber(i)
			err = fmt.Errorf("%s: row %d has %s = %g, outside of %g to %g: use wider bounds, or remove such rows", d.Name, first, names[j], point[j], intervals[j].Lo, intervals[j].Hi)
		}
	}
	return err
}

// addSubspaceRemedies completes the finding of rows in a subspace that the model does not use.
func (ins inspector) addSubspaceRemedies(f advice.Finding) advice.Finding {
	m := ins.model
	fewerColumns := advice.Say("leave out constant columns and those that follow from others")
	noise := advice.Set("loss.data_noise", nil).Say("set {}")
	if asked := m.Config.Model.Subspace; asked != nil && *asked {
		return f.With("; model.subspace cannot use it, since it involves coordinates with bounds, or outliers lie outside of it: ", fewerColumns, noise)
	}
	if m.Kind() != Plain || !m.Config.Model.Takes("subspace") || m.Config.Model.Base == "mixture" {
		return f.With("; ", fewerColumns, noise)
	}
	return f.With("; ", advice.Set("model.subspace", true).Say("set {} to model them within it"), fewerColumns, noise)
}

// noteMissingPeriods returns a finding if a user's energy is periodic over the range of the rows along a coordinate without two bounds.
// Its chains would then spread over other periods than that of the rows. Nothing tells where the user's period begins, so Kelvin cannot
// give it these bounds. Large networks are not probed.
func (ins inspector) noteMissingPeriods() []advice.Finding {
	const (
		maxWork, inspectedRows = 1 << 24, 2000 // maxWork limits weights times coordinates.
		maxDim, maxOfFormula   = 256, 64       // Beyond maxDim, only an energy with at most maxOfFormula weights is probed.
	)
	m := ins.model
	network, isEnergy := flat.Unwrap(m.Network).(models.Energy)
	d := m.Data
	if !isEnergy || !m.Own && !m.Config.Model.FromFile() || len(m.Config.Sampler.Box) > 0 || m.domain.Angles() == d.Dim {
		return nil
	}
	if weights := models.NumParams(network); d.Dim*weights > maxWork || d.Dim > maxDim && weights > maxOfFormula {
		return nil
	}
	periods, err := flat.Periods(network, subset.Shown(d, min(inspectedRows, 1+subset.MaxBlock/d.Dim), m.Config.Seed))
	if err != nil { // The training reports what the network cannot do.
		return nil
	}
	var positions []int
	period, scale := 0.0, m.Constants().Data.Scale
	for j, p := range periods {
		if p > 0 && !m.domain.Interval(j).Closed() {
			positions, period = append(positions, j), cmp.Or(period, p/math.Abs(scale[j]))
		}
	}
	if positions == nil {
		return nil
	}
	var which any = positions
	if len(positions) == len(periods) {
		which = []string{"*"}
	}
	f := advice.Warnf(CodePeriodic, "the energy is periodic over the range of the rows in %d of %d probed coordinates, the first with a period of %.4g, "+
		"and the model does not know it, so its parameters and its likelihood are wrong", len(positions), len(periods), period)
	return []advice.Finding{f.With(": give ", advice.Set("model.bounds", nil).Say("{} of one period"), advice.Set("model.periodic", which).After(" and "))}
}
