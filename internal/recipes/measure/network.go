package measure

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/imported"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/energy/terms"
	"github.com/kelvin-ebm/kelvin/internal/energy/whiten"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Network describes the network of an experiment. What could not be measured is zero.
type Network struct {
	IsEnergy         bool // it is the user's, and an energy of x alone
	Weights          int  // its parameters, without those for contexts; of a built-in energy only after [Probe]
	TermsOfNegatives int  // the terms of the loss that take the negatives

	// [Probe] measures these.
	IsStructured  bool    // it is a formula, or for rows that are no images a potential with shared layers
	SharesLayers  bool    // see [flat.IsStructured]
	Confines      bool    // it holds its chains on the flat base of the rows, see [flat.Confines]; only measured where that may be its base
	HasOtherUnits bool    // the rows are too far from 0 for float32, and its first weights do not suit them, see [whiten.MaxMismatch]
	Steepness     float64 // of a structured one at points like those of the reference, see [flat.Steepness]

	Failure error // of the first probe that could not run the network
}

// Questions say how [Probe] looks at a network.
type Questions struct {
	InSubspace bool // the states stay in the subspace of the rows
	OfImages   bool // shared layers are those of a CNN or a transformer, and not those of a potential
}

// MaxFlatDim is the largest dimension in which a dense network learns the spread of the rows by itself, unless these are few.
const MaxFlatDim = 32

// Probe returns the network of [Measure] with the results of running it at the rows.
func Probe(c *experiment.Config, o Options, rows Rows, n Network, q Questions) Network {
	if o.Cache == nil || rows.Dim == 0 || c.Data.Discrete() {
		return n
	}
	p := measurer{c, o}.newProber(rows)
	if !c.Model.FromFile() && o.Own.Energy == nil {
		n.Weights = ask(p, func(e models.Energy) (int, error) { return models.NumParams(e), nil }, "weights")
	}
	if rows.Spread == nil {
		return n
	}
	if !q.OfImages || !c.Model.TakesImages() {
		n.SharesLayers = ask(p, func(e models.Energy) (bool, error) { return flat.IsStructured(e, rows.Spread) }, "structured")
		n.IsStructured = n.SharesLayers
	}
	if q.OfImages && !c.Model.TakesImages() {
		n.IsStructured = ask(p, func(e models.Energy) (bool, error) { return flat.IsFormula(e, rows.Spread) }, "formula")
	}
	if n.IsStructured || rows.IsPotential || rows.Dim <= MaxFlatDim && !rows.AreFew() {
		n.Confines = p.probeConfinement(q.InSubspace)
	}
	if n.IsStructured && rows.Dim <= maxTailsDim {
		n.Steepness = p.measureSteepness(c.Model.HasOnlyClosedBounds())
	}
	if !n.IsStructured && rows.offset.Exceeds(whiten.MaxLayerOffset) {
		n.HasOtherUnits = ask(p, func(e models.Energy) (bool, error) {
			layers, err := whiten.FindLayers(e, rows.Spread)
			return layers.MeasureMismatch(e, models.InitParams(e, 0), rows.probed) > whiten.MaxMismatch, err
		}, "mismatch")
	}
	n.Failure = cmp.Or(n.Failure, p.failure)
	return n
}

// measureSize describes a network of the user's, from a program or a file.
func (m measurer) measureSize() (n Network) {
	section := m.config.Model
	if section.FromFile() {
		n = cached(m.Cache, m.readSize, m.config.Dir, section.Path, section.Kind, section.Params)
	}
	if m.Own.Network != nil {
		n = Network{IsEnergy: m.Own.Energy != nil, Weights: models.NumParams(m.Own.Network)}
	}
	n.IsEnergy = n.IsEnergy && cmp.Or(section.Energy, "own") == "own" && !section.HasClasses()
	return n
}

func (m measurer) readSize() (n Network) {
	network, err := readImported(m.config)
	if err != nil {
		return n
	}
	roles, err := network.Roles()
	n.IsEnergy = err == nil && len(roles) == 1 && !network.Categories()
	for _, p := range network.Params() {
		size := 1
		for _, side := range p.Shape {
			size *= side
		}
		n.Weights += size
	}
	return n
}

func readImported(c *experiment.Config) (*imported.Model, error) {
	content, err := c.ReadFile(c.Model.Path)
	if err != nil {
		return nil, err
	}
	if c.Model.Kind == "onnx" {
		return imported.ReadONNX(content)
	}
	weights, err := c.ReadFile(c.Model.Params)
	if err != nil {
		return nil, err
	}
	first, err := imported.ReadWeights(weights)
	if err != nil {
		return nil, err
	}
	return imported.ReadStableHLO(content, first)
}

// build returns the network of a section for some rows; nil if it has none.
func (m measurer) build(section models.Config, rows Rows) models.Network {
	if section.TakesImages() && section.Image == nil {
		section.Image = rows.Image
	}
	return cached(m.Cache, func() models.Network {
		standard := models.Gaussian{Mean: make([]float64, rows.Dim), Std: slices.Repeat([]float64{1}, rows.Dim)}
		network, err := section.BuildFitted(m.config.ReadFile, rows.Dim, 0, models.Fit{Gaussian: &standard})
		if err != nil {
			return nil
		}
		return network
	}, section, rows.Dim)
}

// A prober runs the energy of an experiment at its rows.
type prober struct {
	measurer
	rows    Rows
	section models.Config // without what surrounds the network
	failure error
}

func (m measurer) newProber(rows Rows) *prober {
	section := m.config.Model
	section.Kind, section.Base, section.Subspace, section.Blend = cmp.Or(section.Kind, "mlp"), "", nil, false
	if section.FromFile() {
		section.Energy = "own"
	}
	return &prober{measurer: m, rows: rows, section: section}
}

// ask returns the answer of a probe, which runs once for a question. It is zero if there is no energy, or if the probe fails.
func ask[T any](p *prober, probe func(models.Energy) (T, error), question ...any) (none T) {
	type result struct {
		answer T
		err    error
	}
	energy, cache := p.Own.Energy, p.Own.Cache
	if energy == nil {
		energy, _ = p.build(p.section, p.rows).(models.Energy)
		cache = p.Cache
	}
	if energy == nil {
		return none
	}
	r := cached(cache, func() (r result) {
		r.answer, r.err = probe(energy)
		return r
	}, p.section, p.rows.Dim, fmt.Sprintf("%T %v %t", none, p.rows.offset, p.rows.IsPotential), question) // The offset tells rows in other units apart.
	if r.err != nil {
		p.failure = cmp.Or(p.failure, r.err)
		return none
	}
	return r.answer
}

// findIgnored returns the subspace across the translations that the energy ignores; nil for none.
func (p *prober) findIgnored() *domain.Domain {
	rows, dim := p.rows.probed, p.rows.Dim
	return ask(p, func(e models.Energy) (*domain.Domain, error) {
		return flat.FindIgnored(e, rng.Evenly(rows, dim, min(len(rows)/dim, flat.RowsOfIgnored)))
	}, "ignored")
}

func (p *prober) countTermsOfNegatives() (n int) {
	for _, term := range p.config.Loss.Terms {
		if ask(p, func(e models.Energy) (bool, error) {
			content, err := p.config.ReadFile(term.Path)
			if err != nil {
				return false, nil // The model reports the faults of a term.
			}
			takesThem, err := terms.TakesNegatives(content, e)
			return takesThem && err == nil, nil
		}, "negatives", term.Path) {
			n++
		}
	}
	return n
}

func (p *prober) probeConfinement(inSubspace bool) bool {
	subspace, radius := p.rows.subspace, p.rows.radius
	if !inSubspace {
		subspace = nil
	}
	if p.rows.heavyTails {
		radius = 0
	}
	return ask(p, func(e models.Energy) (bool, error) { return flat.Confines(e, p.rows.Spread, subspace, radius) }, "confines", radius, subspace.Constraints())
}

// measureSteepness compares the energies of the rows with those of uniform points within their range, or else of rows whose columns are shuffled.
func (p *prober) measureSteepness(uniform bool) float64 {
	rows, dim := p.rows.probed, p.rows.Dim
	return ask(p, func(e models.Energy) (float64, error) {
		points, random := make([]float64, len(rows)), rng.New(0, rng.InitChains, 0, 0)
		low, high := slices.Min(rows), slices.Max(rows)
		for i := range points {
			if points[i] = rows[random.IntN(len(rows)/dim)*dim+i%dim]; uniform {
				points[i] = low + (high-low)*random.Float64()
			}
		}
		return flat.Steepness(e, rows, points)
	}, "steepness", uniform, rows)
}

// StopsGradients reports whether a term of the loss does. The model reports files that cannot be read.
func StopsGradients(c *experiment.Config) bool {
	for _, term := range c.Loss.Terms {
		if content, err := c.ReadFile(term.Path); err == nil && imported.StopsGradients(content) {
			return true
		}
	}
	return false
}
