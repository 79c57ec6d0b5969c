// Package measure finds what the defaults of an experiment take from its rows and from its network.
//
//	rows, network := measure.Measure(config, measure.Options{Cache: &sync.Map{}})
//	network = measure.Probe(config, options, rows, network, measure.Questions{}) // runs the network
//
// The results are plain values. Rows and files that cannot be read leave them zero, since the training reports these faults.
package measure

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Options say what is measured.
type Options struct {
	Cache *sync.Map        // keeps the results; nil if no file may be read
	Own   experiment.Parts // that replace the network and the rows of the sections

	SkipsRows         bool
	NeedsRange        bool // see [Rows.Low]
	ProbesSmallImages bool // their spread and their subspace are measured, like those of other rows
	HasField          bool // the loss trains a field
}

// Measure reads the rows and the size of the network. It runs a user's energy only to find the translations that it ignores, across which
// the rows are then centred, and to see which terms of the loss take negatives.
func Measure(c *experiment.Config, o Options) (rows Rows, network Network) {
	if o.Cache == nil {
		return rows, network
	}
	m := measurer{c, o}
	network = m.measureSize()
	if !o.SkipsRows {
		rows = m.measureRows(nil)
	}
	p := m.newProber(rows)
	if network.IsEnergy && rows.probed != nil && rows.Image == nil && rows.ContextAxes == 0 && !c.HasBounds() {
		if ignored := p.findIgnored(); ignored != nil {
			rows = m.measureRows(ignored)
		}
	}
	if c.HasBounds() && len(c.Model.Periodic) > 0 { // A lattice of angles is no image.
		rows.Image, rows.Photographs = nil, nil
	}
	if o.HasField && !c.Model.FromFile() && o.Own.Network == nil && rows.Dim > 0 {
		section := c.Model
		section.Kind, section.Transform, section.Bounds = cmp.Or(section.Kind, "time_mlp"), "", nil
		if field := m.build(section, rows); field != nil {
			network.Weights = models.NumParams(field)
		}
	}
	network.TermsOfNegatives, network.Failure = p.countTermsOfNegatives(), p.failure
	return rows, network
}

// A measurer measures one experiment.
type measurer struct {
	config *experiment.Config
	Options
}

// cached returns the result of read, which runs once for a question. That must have all that the answer depends on.
func cached[T any](cache *sync.Map, read func() T, question ...any) T {
	key, _ := json.Marshal(question) // It fails only for numbers that are not finite, with which nothing can be read.
	answer, _ := cache.LoadOrStore(fmt.Sprintf("%T %s", read, key), sync.OnceValue(read))
	return answer.(func() T)()
}

// FindCategories returns the columns of a table that look like categories; nil if there are none, or if no file may be read.
func FindCategories(c *experiment.Config) []string {
	if c.Inputs().Cache == nil {
		return nil
	}
	return slices.Clone(cached(c.Inputs().Cache, func() []string { return datasets.FindCategories(c.Data, c.Dir) }, c.Data))
}

// CountLetters returns the size of the alphabet of an alignment; 0 if it cannot be read.
func CountLetters(c *experiment.Config) int {
	if c.Inputs().Cache == nil {
		return 0
	}
	quick := c.Data // without comparing the sequences
	quick.Reweight, quick.Split, quick.ValidationFraction = new(0.0), "random", nil
	return cached(c.Inputs().Cache, func() int {
		d, _, err := datasets.Open(quick, c.Seed, c.Dir, datasets.View{FitNone: true})
		if err != nil {
			return 0
		}
		return d.Space.Values
	}, quick, c.Seed)
}

// RoundToTwoDigits rounds a default, so that it is easy to read and the same on all machines.
func RoundToTwoDigits(v float64) float64 {
	rounded, _ := strconv.ParseFloat(strconv.FormatFloat(v, 'g', 2, 64), 64) // it parses what it has formatted
	return rounded
}
