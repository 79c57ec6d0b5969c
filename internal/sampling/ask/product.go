package ask

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/kelvin-ebm/kelvin/internal/compute/scales"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/normals"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Factor is a model's density to the power of a weight.
type Factor struct {
	Model  *Model
	Weight float64
	// AnyUnits accepts a model whose columns have a spread that suggests other units than those of the first model.
	AnyUnits bool
}

// Product is the distribution ∏ pᵢ(x)^wᵢ of rows, in the units of the data: one model, or several, perhaps given a label. Its rows have the
// cells of the first model. One goroutine may use it.
type Product struct {
	backend *backend.Backend
	first   rowForm
	// terms has the factors. The first one leads: states are its states, and proposals come from it.
	terms []*term
	label *label // nil for none

	mixture *normals.Mixture            // the proposal for real states; made when it is needed
	gaps    atomic.Pointer[scales.Gaps] // the same for a scale mixture, with the gaps of the latest row
	spread  *models.Gaussian            // of the real states of the product, or of the leading model; nil until it is known

	proposal func() *students.Mixture // see [Model.newProposal]
	atDevice sync.Mutex               // is held by the row that uses the programs

	// For denoising: the product without known cells, and its programs.
	whole       *conditioned
	wholeEnergy *models.Noisy
	gradients   engine.Programs
}

// term is a factor in a product.
type term struct {
	rowForm
	weight   float64
	cellOf   []int // for each of its cells the index of that of the first model
	from     []int // for each of its coordinates that of the leading model
	programs engine.Programs
	network  engine.Programs // of its Network
}

// NewProduct returns the product of some factors. The error names a model whose columns, values or units do not fit those of the first.
// The caller closes the product.
func NewProduct(b *backend.Backend, factors ...Factor) (*Product, error) {
	p := &Product{backend: b, first: formOf(factors[0].Model)}
	for _, f := range factors {
		if f.Weight == 0 || math.IsNaN(f.Weight) || math.IsInf(f.Weight, 0) {
			return nil, fmt.Errorf("%s: the weight is %g, want a finite number other than 0", f.Model.Name, f.Weight)
		}
		t := &term{rowForm: formOf(f.Model), weight: f.Weight}
		if err := t.match(p.first, f.AnyUnits); err != nil {
			return nil, fmt.Errorf("%s does not fit %s: %w", t.Name, p.first.Name, err)
		}
		p.terms = append(p.terms, t)
	}
	best := 0
	for i, t := range p.terms {
		if t.leads() > p.terms[best].leads() {
			best = i
		}
	}
	p.terms[0], p.terms[best] = p.terms[best], p.terms[0]
	lead := p.lead()
	if lead.weight < 0 && !lead.discrete() {
		return nil, fmt.Errorf("%s: the weight is %g and no model has a positive one, so the product cannot be normalised: want at least one", lead.Name, lead.weight)
	}
	p.spread, p.proposal = lead.Spread, sync.OnceValue(lead.newProposal)
	for _, t := range p.terms {
		t.from = make([]int, t.Data.Dim)
		for i, c := range t.cells {
			own := lead.cells[slices.Index(lead.cellOf, t.cellOf[i])]
			for j := range c.Width {
				t.from[c.At+j] = own.At + j
			}
		}
		if err := t.fitsStates(lead); err != nil {
			return nil, fmt.Errorf("%s does not fit %s: %w", t.Name, lead.Name, err)
		}
	}
	return p, nil
}

// Close frees the compiled programs.
func (p *Product) Close() {
	p.gradients.Close()
	for _, t := range p.terms {
		t.programs.Close()
		t.network.Close()
	}
}

func (p *Product) lead() *term { return p.terms[0] }

// Cells returns the cells of the rows.
func (p *Product) Cells() []Cell { return p.first.cells }

// leads ranks a factor by how good a start it is for sampling the product.
func (t *term) leads() float64 {
	rank := t.weight / (1 + math.Abs(t.weight))
	switch {
	case t.weight < 0:
	case t.Ladder != nil:
		rank += 3
	case t.Mixture != nil:
		rank += 2
	case t.Spread != nil || t.Sites != nil:
		rank++
	}
	return rank
}

// match sets cellOf: columns are matched by their names if both models have some, else by their order.
func (t *term) match(first rowForm, anyUnits bool) error {
	if t.discrete() != first.discrete() || len(t.cells) != len(first.cells) {
		return fmt.Errorf("it has %s, want %s", t.describe(), first.describe())
	}
	for i, c := range t.cells {
		at := i
		if t.named() && first.named() {
			if at = slices.IndexFunc(first.cells, func(own Cell) bool { return own.Name == c.Name }); at < 0 {
				return fmt.Errorf("it has a column %s, want %s", c.Name, listed(namesOf(first.cells)))
			}
		}
		own := first.cells[at]
		if imported := t.Labelled == nil || first.Labelled == nil; c.Width != own.Width || len(c.Values) != len(own.Values) || !imported && !slices.Equal(c.Values, own.Values) {
			return fmt.Errorf("column %s has %s, want %s", c.Name, valuesOf(c), valuesOf(own))
		}
		if c.Time != nil && own.Time != nil && c.Time.Unit != own.Time.Unit {
			return fmt.Errorf("column %s counts %v, want %v: train both on times of the same precision", c.Name, c.Time, own.Time)
		}
		t.cellOf = append(t.cellOf, at)
		if c.Values != nil || t.Spread == nil || first.Spread == nil || t.Ladder != nil || anyUnits {
			continue
		}
		// Another unit changes the spread and the size of the values alike; a sharper model changes only the spread.
		const unlike = 8
		size, spread := t.scaleOf(c.At)
		ownSize, ownSpread := first.scaleOf(own.At)
		if a, b := size/ownSize, spread/ownSpread; min(a, b) > unlike || max(a, b) < 1.0/unlike {
			return fmt.Errorf("column %s is %.3g times as large there, with a spread of %.3g against %.3g: train both in the same units, or say that they are (--any-units)", c.Name, a, spread, ownSpread)
		}
	}
	return nil
}

// named reports whether the columns have names of their own.
func (f rowForm) named() bool {
	return f.Data.Columns != nil && slices.ContainsFunc(f.cells, func(c Cell) bool {
		return slices.ContainsFunc([]rune(c.Name), func(r rune) bool { return r < '0' || r > '9' })
	})
}

func (f rowForm) describe() string {
	if f.discrete() {
		return f.Data.Space.String()
	}
	return fmt.Sprintf("%d columns (%s)", len(f.cells), listed(namesOf(f.cells)))
}

func valuesOf(c Cell) string {
	if c.Values == nil {
		return "numbers"
	}
	return "the values " + listed(c.Values)
}

// scaleOf returns about the root mean square and the standard deviation of coordinate j, in the units of the data.
func (f rowForm) scaleOf(j int) (size, spread float64) {
	mean, std := f.Spread.Mean[j], f.Spread.Std[j]
	spread = math.Abs(f.value(j, mean+std)-f.value(j, mean-std)) / 2
	return math.Hypot(f.value(j, mean), spread), spread
}

// fitsStates returns an error if the factor cannot be evaluated along the ladder of the leading one, or has other walls.
func (t *term) fitsStates(lead *term) error {
	near := func(a, b float64) bool { return math.Abs(a-b) <= 0.02*math.Abs(b) }
	if t.Box != nil && t != lead && (lead.Box == nil || *t.Box != *lead.Box || !slices.Equal(t.Data.Scale, lead.Data.Scale) || !slices.Equal(t.Data.Shift, lead.Data.Shift)) {
		return fmt.Errorf("it was trained within sampler.box: [%g, %g], want the same box and scaling in both", t.Box.Lo, t.Box.Hi)
	}
	if t.Domain != nil && t != lead && !t.sharesDomain(lead) {
		return errors.New("it has model.bounds, model.periodic or a subspace, want the same in both, with the same order and scaling of the columns")
	}
	if t.Ladder == nil {
		if lead.Ladder != nil && t.Transform != nil {
			return errors.New("it is a model of tables, and the other one has noise levels: want tempering.path: noise in both, or in neither")
		}
		return nil
	}
	if lead.Ladder == nil {
		return fmt.Errorf("it has noise levels and the weight %g: want another model with noise levels and a larger, positive weight", t.weight)
	}
	own, want := t.noisy(), lead.noisy()
	if !slices.Equal(t.Data.Shape, lead.Data.Shape) {
		return fmt.Errorf("its rows have the shape %v, want %v", t.Data.Shape, lead.Data.Shape)
	}
	for j, at := range t.from {
		state := func(z float64) float64 {
			z, _ = t.coordinate(j, lead.value(at, z))
			return z
		}
		width := want.High - want.Low
		if math.Abs(state(want.Low)-want.Low) > 0.02*width || !near(state(want.High)-state(want.Low), width) ||
			!near(own.SigmaMin, want.SigmaMin) || !near(own.SigmaMax, want.SigmaMax) {
			return fmt.Errorf("its data reach from %.4g to %.4g with the noise %.3g, want %.4g to %.4g with %.3g: train both with the same units, scaling and levels",
				t.value(j, own.Low), t.value(j, own.High), own.SigmaMin, lead.value(at, want.Low), lead.value(at, want.High), want.SigmaMin)
		}
	}
	return nil
}

func (f rowForm) noisy() *models.Noisy { return f.Ladder.Spec.Network.(*models.Noisy) }

// Normalised reports whether every model has a log Z, so that the product is one of normalised densities.
func (p *Product) Normalised() bool {
	return !slices.ContainsFunc(p.terms, func(t *term) bool { return t.LogZ == nil })
}

// logNormaliser is Σ wᵢ log Zᵢ if all are known, else 0.
func (p *Product) logNormaliser() (sum float64) {
	for _, t := range p.terms {
		if p.Normalised() {
			sum += t.weight * *t.LogZ
		}
	}
	return sum
}

// inLead returns a row with its cells in the order of the leading model.
func (p *Product) inLead(row []float64) []float64 {
	out := make([]float64, len(row))
	for i, at := range p.lead().cellOf {
		out[i] = row[at]
	}
	return out
}

// rowOf returns the row of a state, with the known cells of given as they are.
func (p *Product) rowOf(z, given []float64) []float64 {
	out := slices.Clone(given)
	for i, v := range p.cellsOf(z, given) {
		if at := p.lead().cellOf[i]; math.IsNaN(out[at]) {
			out[at] = v
		}
	}
	return out
}

// completions are versions of a row with values in its gaps.
type completions struct {
	given   []float64
	columns [][]float64 // [cells][n]; nil for a known cell
}

// row returns completion k.
func (c completions) row(k int) []float64 {
	row := slices.Clone(c.given)
	for j, column := range c.columns {
		if column != nil {
			row[j] = column[k]
		}
	}
	return row
}

// rows returns all completions of a row with gaps.
func (c completions) rows() (rows [][]float64) {
	for k := range c.columns[slices.IndexFunc(c.given, math.IsNaN)] {
		rows = append(rows, c.row(k))
	}
	return rows
}

// newCompletions returns n copies of a row, which keep its gaps.
func newCompletions(given []float64, n int) completions {
	c := completions{given, make([][]float64, len(given))}
	for j, v := range given {
		if math.IsNaN(v) {
			c.columns[j] = slices.Repeat([]float64{v}, n)
		}
	}
	return c
}

// complete returns [Product.rowOf] of states [n·dim].
func (p *Product) complete(states, given []float64) completions {
	lead, dim := p.lead(), p.lead().Data.Dim
	c := newCompletions(given, len(states)/dim)
	for k := range len(states) / dim {
		var cells []float64
		if lead.Transform != nil {
			cells = p.cellsOf(states[k*dim:][:dim], given)
		}
		for i, at := range lead.cellOf {
			switch {
			case c.columns[at] == nil:
			case cells != nil:
				c.columns[at][k] = cells[i]
			default:
				c.columns[at][k] = lead.recordCell(lead.cells[i], states[k*dim:])
			}
		}
	}
	return c
}

// energies returns E of states z [n·dim] of a factor.
func (p *Product) energies(ctx context.Context, t *term, z []float64) ([]float64, error) {
	e, _, err := engine.AtPointsAgain(ctx, p.backend, &t.programs, t.Energy, t.Weights, z, false)
	return e, err
}

// others returns, for states z [n·dim], what the product adds to the energy of the leading model, [n]; nil if it adds nothing.
func (p *Product) others(ctx context.Context, z []float64, stream *rng.Stream) (sum []float64, err error) {
	lead, dim := p.lead(), p.lead().Data.Dim
	if p.label != nil {
		if sum, err = p.label.energies(ctx, p.backend, z); err != nil {
			return nil, err
		}
	}
	if len(p.terms) == 1 && lead.weight == 1 {
		return sum, nil
	}
	if sum == nil {
		sum = make([]float64, len(z)/dim)
	}
	x := lead.unrounded(z)
	for _, t := range p.terms {
		weight := t.weight
		if t == lead {
			weight--
		}
		if weight == 0 {
			continue
		}
		states, jacobians := t.statesOf(x, stream)
		e, err := p.energies(ctx, t, states)
		if err != nil {
			return nil, err
		}
		for i := range sum {
			sum[i] += weight * (e[i] - jacobians[i] - p.ruleFactor(t, z[i*dim:][:dim]) - t.Transform.LogCorrection(states[i*dim:][:dim]))
		}
	}
	return sum, nil
}

// unrounded returns the expanded rows of states [n·dim], whose numbers keep their places within the steps.
func (f rowForm) unrounded(z []float64) []float64 {
	x, dim := make([]float64, len(z)), f.Data.Dim
	for at := 0; at < len(z); at += dim {
		if f.Data.Categories != nil || f.rules() != nil {
			own, _ := f.expand(f.record(z[at : at+dim]))
			copy(x[at:], own)
		}
		for _, c := range f.cells {
			for j := c.At; j < c.At+c.Width && (c.Values == nil || f.discrete()); j++ {
				if n := f.number(j); n == nil || !n.Derived {
					x[at+j] = f.value(j, z[at+j])
				}
			}
		}
	}
	return x
}

// statesOf returns the factor's states of expanded rows of the leading model [n·dim], and log |det ∂z/∂x| of each. The density of a
// category is its probability only on average over its cell, so with the weight 1 it is taken at a random place, else at the middle.
func (t *term) statesOf(x []float64, stream *rng.Stream) (z, jacobians []float64) {
	dim := t.Data.Dim
	z = make([]float64, len(x))
	own, noise := make([]float64, dim), slices.Repeat([]float64{0.5}, dim)
	for at := 0; at < len(x); at += dim {
		for j, from := range t.from {
			own[j] = x[at+from]
		}
		for _, c := range t.Data.Categories {
			for j := 0; j < len(c.Values) && t.weight == 1; j++ {
				noise[c.At+j] = stream.Float64()
			}
		}
		jacobians = append(jacobians, t.state(z[at:at+dim], own, noise))
	}
	return z, jacobians
}

// Energies are those of n rows, in nats.
type Energies struct {
	Energy []float64      // [n]; NaN for a row with a doubt
	StdErr []float64      // [n]; 0 for an exact energy, NaN for a row with a doubt
	Doubts map[int]string // why the energy of a row could not be measured, by its index
}

// Energies returns the energy of rows: Σ wᵢEᵢ, each as `coordinator energies` gives it. For a row with gaps that is −log ∫ exp(−E) over them.
func (p *Product) Energies(ctx context.Context, rows [][]float64, seed uint64) (*Energies, error) {
	nans := slices.Repeat([]float64{math.NaN()}, len(rows))
	out := &Energies{Energy: nans, StdErr: slices.Clone(nans), Doubts: map[int]string{}}
	constant := 0.0 // the energy of a scaled model is that of its states
	for _, t := range p.terms {
		for j := 0; j < len(t.Data.Scale) && t.Transform == nil; j++ {
			constant += t.weight * math.Log(math.Abs(t.Data.Scale[j]))
		}
	}
	if slices.ContainsFunc(rows, func(row []float64) bool { return slices.ContainsFunc(row, math.IsNaN) }) {
		if err := p.findSpread(ctx, seed); err != nil {
			return nil, err
		}
	}
	var asked []int
	for i, row := range rows {
		if p.proposes(row) {
			asked = append(asked, i)
		} else {
			out.Doubts[i] = "its missing values need a ladder: `coordinator sample --given` measures the likelihood of one row"
		}
	}
	e := effort{first: 256, maxDraws: 1 << 14, ess: 100, seed: seed}
	if p.hasProposal() { // Its draws are cheap.
		e.first, e.ess, e.annealedESS = 512, 300, 100
	}
	return out, p.weigh(ctx, rows, asked, e, func(i int, w *weighted) {
		switch {
		case w.doubt != "":
			out.Doubts[i] = w.doubt
		case math.IsInf(w.ess, 1):
			out.Energy[i], out.StdErr[i] = constant-w.logMass, 0
		default:
			out.Energy[i], out.StdErr[i] = constant-w.logMass, w.logMassErr
		}
	})
}
