// Package ask answers questions to energy-based models: it fills gaps, samples given some cells or a label, multiplies models, and finds
// the odd cell of a row.
//
//	p, err := ask.NewProduct(b, ask.Factor{Model: m, Weight: 1})
//	defer p.Close()
//	filled, err := p.Fill(ctx, rows, ask.FillOptions{Interval: 0.9})
//	samples, err := p.Sample(ctx, given, ask.SampleOptions{Samples: 1000})
//
// Every question is about one distribution: a weighted sum of energies with some coordinates fixed. A label is one more term of the sum,
// −log p(label | x). Where the first model has a good proposal, such as its mixture given the known cells, the answer comes from importance
// sampling. Where it has none, or the weights are too uneven, it comes from the ladders of package sampling.
//
// A row has one number for each [Cell]: a number in the units of the data, or the index of a value. NaN is a gap.
package ask

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/data/cells"
	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/energy/tails"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/fit/imagefit"
	"github.com/kelvin-ebm/kelvin/internal/fit/students"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Model is a trained or an imported energy, with what relates its states to rows.
type Model struct {
	Name string // in messages
	// Data describes the rows: their length, columns, categories, sites and scaling. It need not have any.
	Data    *datasets.Dataset
	Energy  models.Energy // of states
	Weights []float32
	// Tails make the delivered energy of Energy, which chains sample; nil if the two are the same.
	Tails *tails.Tails
	// LogZ is log ∫ exp(−E) over the states; nil if it is not known.
	LogZ *float64

	Spins     bool                  // the bits of a state are written as −1 and 1
	Pairwise  bool                  // see [IsPairwise]
	Transform *columns.Transform    // maps rows to states; nil for the scaling of Data
	Channels  *imagefit.ChannelMaps // maps scaled rows to states; nil for most models
	Whole     []bool                // [dim], without a Transform: a state is a whole number plus noise from 0 to 1; nil for none
	Box       *samplers.Box         // of the states; nil for all of space
	Domain    *domain.Domain        // the same for bounds of single coordinates, periods and a subspace

	Mixture *models.NormalMixture // E = Network − log Mixture; nil for other models
	Network models.Energy
	// MixtureRows is the number of rows that Mixture was fitted to; 0 if it is exact.
	MixtureRows int
	Levels      *models.NoiseLevels // of the states, if Mixture is a scale mixture

	// Large is the large mixture of a plain energy, which proposes the values of gaps. If it is nil, the Reference of its ladder does, unless
	// that is nil too. Both describe all coordinates.
	Large     *students.Mixture
	Reference *models.NormalMixture
	Blend     *Blend // nil unless Energy is a blend with Large
	// LacksBase says that nothing confines Energy, so its integral over gaps may be infinite.
	LacksBase bool
	// Programs keeps those of the network for the next question about gaps; nil compiles them for each product.
	Programs *engine.Programs

	Spread *models.Gaussian      // fitted to the real states of the training; nil for an imported model
	Sites  *models.Sites         // fitted to discrete ones
	Ladder *engine.SamplerConfig // of the training, if its rungs are noise levels; else nil

	// Labelled returns the labelled training rows; it is nil for an imported model.
	Labelled func() (*Labelled, error)
}

// Blend has the parts of the energy E = Beta·Network − Power·log Large.Reweigh(LogFactors).
type Blend struct {
	Network models.Energy
	flat.Blending
	Power float64 // above 0
}

// WithTails returns the model with its delivered energy.
func (m *Model) WithTails() *Model {
	if m.Tails == nil {
		return m
	}
	out := *m
	out.Energy, out.Tails = m.Tails.Energy(), nil
	out.Mixture, out.Blend, out.Programs = nil, nil, nil
	return &out
}

// IntegrateFloor returns the highest energy that the Tails allow a row [dim] in the units of the data, whose gaps are NaN.
func (m *Model) IntegrateFloor(row []float64) float64 {
	highest := m.Tails.IntegrateFloor(m.Data.Affine.Scaled(row))
	for j, scale := range m.Data.Scale {
		if math.IsNaN(row[j]) {
			highest += math.Log(math.Abs(scale))
		}
	}
	return highest
}

// Imported returns the model of an energy that was not trained on rows. Its coordinates are called x1, x2, ….
func Imported(name string, e models.Energy, spins bool) *Model {
	m := &Model{Name: name, Data: &datasets.Dataset{Name: name, Dim: e.Dim(), Shape: []int{e.Dim()}}, Energy: e, Spins: spins, Pairwise: IsPairwise(e)}
	for _, w := range models.InitParams(e, 0) { // those of its file
		m.Weights = append(m.Weights, float32(w))
	}
	if d, ok := e.(models.Discrete); ok {
		m.Data.Space = d.Space()
	}
	if k, ok := e.(models.Known); ok {
		m.LogZ = k.Known().LogZ
	}
	return m
}

// Cell is a column of a table, a pixel, or a site.
type Cell struct {
	Name      string
	At, Width int      // its coordinates in a state
	Values    []string // of a category or a site; nil for a number

	Time *cells.TimeFormat // of a number that stands for a date or a time; else nil

	rare      []string  // the values that share the last of Values; nil for none
	rareEdges []float64 // their cumulative shares from 0 to 1, [len(rare)+1]
}

// IsText reports whether a table has something else than a number in the cell.
func (c Cell) IsText() bool { return c.Values != nil || c.Time != nil }

// Cells returns the cells of a row.
func (m *Model) Cells() (cells []Cell) {
	d := m.Data
	name := func(j, of int) string {
		if len(d.Columns) == of {
			return d.Columns[j]
		}
		return "x" + strconv.Itoa(j+1)
	}
	for site := range d.Space.Sites {
		c := Cell{Name: name(site, d.Space.Sites), At: site * d.Space.Width(), Width: d.Space.Width()}
		for v := range d.Space.ValuesOf(site) {
			word := strconv.Itoa(v)
			switch {
			case m.Spins:
				word = strconv.Itoa(2*v - 1)
			case v < len(d.Letters):
				word = d.Letters[v : v+1]
			case d.ValueNames != nil && v < len(d.ValueNames[site]):
				word = d.ValueNames[site][v]
			}
			c.Values = append(c.Values, word)
		}
		cells = append(cells, c)
	}
	for j := 0; j < d.Dim && !d.Space.Discrete(); j += cells[len(cells)-1].Width {
		c := Cell{Name: name(j, d.Dim), At: j, Width: 1}
		if at := slices.IndexFunc(d.Categories, func(c datasets.Category) bool { return c.At == j }); at >= 0 {
			c.Name, c.Values, c.Width = d.Categories[at].Name, d.Categories[at].Values, len(d.Categories[at].Values)
			c.setRare(d.Categories[at].Rare, d.Categories[at].RareRows)
		} else if format, ok := d.Times[c.Name]; ok {
			c.Time = &format
		}
		cells = append(cells, c)
	}
	return cells
}

// Text returns a value of the cell as a file has it.
func (c Cell) Text(v float64) string {
	switch {
	case math.IsNaN(v) || v < 0 && c.Values != nil:
		return ""
	case c.Time != nil:
		return c.Time.Text(v)
	case c.rare != nil && v != math.Trunc(v):
		return c.rare[c.rareIndex(v)]
	case c.Values != nil:
		return c.Values[int(v)]
	case v == math.Trunc(v) && math.Abs(v) < 1<<53:
		return strconv.FormatInt(int64(v), 10)
	}
	return strconv.FormatFloat(v, 'g', -1, 64)
}

// rowForm converts the rows of a model.
type rowForm struct {
	*Model
	cells []Cell
}

func formOf(m *Model) rowForm { return rowForm{m, m.Cells()} }

func (f rowForm) discrete() bool { return f.Data.Space.Discrete() }

// isBit reports whether a cell has two values in one coordinate.
func (f rowForm) isBit(c Cell) bool { return f.Data.Space.Binary() && c.Values != nil }

// compact returns the row of numbers that have an indicator for each value, [dim], as data sets have them. gaps [dim] may be nil. A value
// without an indicator above ½ is one that the training has not seen, −1.
func (f rowForm) compact(x []float64, gaps []bool) []float64 {
	row := make([]float64, len(f.cells))
	for i, c := range f.cells {
		own := x[c.At : c.At+c.Width]
		switch top := slices.Max(own); {
		case gaps != nil && gaps[c.At] || math.IsNaN(top):
			row[i] = math.NaN()
		case c.Values == nil || f.isBit(c):
			row[i] = top
		case top < 0.5:
			row[i] = -1
		default:
			row[i] = float64(slices.Index(own, top))
		}
	}
	return row
}

// expand is the inverse of compact, with 0 in gaps and with bits for spins. gaps is nil for a complete row.
func (f rowForm) expand(row []float64) (x []float64, gaps []bool) {
	x = make([]float64, f.Data.Dim)
	for i, c := range f.cells {
		switch v := row[i]; {
		case math.IsNaN(v):
			if gaps == nil {
				gaps = make([]bool, len(x))
			}
			for j := range c.Width {
				gaps[c.At+j] = true
			}
		case c.Values == nil || f.isBit(c):
			x[c.At] = v
		case v >= 0:
			x[c.At+int(v)] = 1
		}
	}
	return x, gaps
}

// coordinate returns the state of number x in coordinate j, and the slope there.
func (f rowForm) coordinate(j int, x float64) (z, slope float64) {
	if n := f.number(j); n != nil {
		return n.Forward(x, nil)
	}
	if f.Whole != nil && f.Whole[j] {
		x += 0.5
	}
	z, slope = x, 1
	if d := f.Data; d.Scale != nil {
		z, slope = (x-d.Shift[j])*d.Scale[j], d.Scale[j]
	}
	z = f.Domain.Interval(j).Wrap(z)
	if f.Channels != nil {
		state, inner, _ := f.Channels.Of(j).At(z)
		return state, slope * inner
	}
	return z, slope
}

// value is the inverse of coordinate.
func (f rowForm) value(j int, z float64) float64 {
	if n := f.number(j); n != nil {
		return n.Inverse(z)
	}
	if f.Channels != nil {
		z = f.Channels.Of(j).Inverse(z)
	}
	if d := f.Data; d.Scale != nil {
		z = z/d.Scale[j] + d.Shift[j]
	}
	if f.Whole != nil && f.Whole[j] {
		z -= 0.5
	}
	return z
}

// number returns the column of the transform at coordinate j; nil for an indicator, and without a transform.
func (f rowForm) number(j int) *columns.Number {
	if f.Transform == nil {
		return nil
	}
	if at, found := slices.BinarySearchFunc(f.Transform.Numbers, j, func(n columns.Number, j int) int { return cmp.Compare(n.At, j) }); found {
		return &f.Transform.Numbers[at]
	}
	return nil
}

// state writes the state z [dim] of an expanded row, and returns log |det ∂z/∂x|. noise is that of [columns.Transform.Forward].
func (f rowForm) state(z, x, noise []float64) (logJacobian float64) {
	if f.Transform != nil {
		return f.Transform.Forward(z, x, noise)
	}
	for j, v := range x {
		var slope float64
		if z[j], slope = f.coordinate(j, v); slope != 1 {
			logJacobian += math.Log(math.Abs(slope))
		}
	}
	return logJacobian
}

// record returns the row that the file would have for a state.
func (f rowForm) record(z []float64) []float64 {
	if f.Transform != nil {
		x := make([]float64, len(z))
		f.Transform.Record(x, z)
		return f.compact(x, nil)
	}
	row := make([]float64, len(f.cells))
	for i, c := range f.cells {
		row[i] = f.recordCell(c, z)
	}
	return row
}

// recordCell is record for one cell of a model without a transform.
func (f rowForm) recordCell(c Cell, z []float64) float64 {
	best, top := 0, math.Inf(-1)
	for j := c.At; j < c.At+c.Width; j++ {
		x := f.value(j, z[j])
		if f.Whole != nil && f.Whole[j] {
			x = math.Round(x)
		}
		if c.Values == nil || f.isBit(c) {
			return x
		}
		if x > top {
			best, top = j-c.At, x
		}
	}
	return float64(best)
}

// Rows returns the rows of numbers x [n·width] as a data set has them: with an indicator for each value of a category or a site, or with
// the index of each site's value. NaN and gaps, [n][width] or nil, mark what is missing. The error names a wrong width, or the first
// number that is no value of its site.
func (m *Model) Rows(x []float64, width int, gaps [][]bool) (rows [][]float64, err error) {
	f := formOf(m)
	bySite := f.discrete() && width == len(f.cells)
	if width != m.Data.Dim && !bySite {
		return nil, fmt.Errorf("rows of %d numbers, want %d as %s has", width, m.Data.Dim, m.Name)
	}
	for one := range slices.Chunk(x, width) {
		var missing []bool
		if gaps != nil {
			missing = gaps[len(rows)]
		}
		if !bySite {
			rows = append(rows, f.compact(one, missing))
			continue
		}
		row := slices.Repeat([]float64{math.NaN()}, width)
		for j, v := range one {
			if math.IsNaN(v) || missing != nil && missing[j] {
				continue
			}
			if row[j] = v; m.Spins {
				row[j] = (v + 1) / 2
			}
			if c := f.cells[j]; row[j] != math.Trunc(row[j]) || row[j] < 0 || int(row[j]) >= len(c.Values) {
				return nil, fmt.Errorf("row %d: %s is %g, want the number of one of its values, %s", len(rows)+1, c.Name, v, listed(c.Values))
			}
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// PerNumber returns something that rows have for each cell, such as [Filled.Lower], for each number of [Model.Numbers], or for each cell
// if perCell is set; [n·dim] or [n·cells]. A nil row gives NaN.
func (m *Model) PerNumber(rows [][]float64, perCell bool) (out []float64) {
	cells := m.Cells()
	for _, row := range rows {
		for j, c := range cells {
			v := math.NaN()
			if row != nil {
				v = row[j]
			}
			if perCell {
				c.Width = 1
			}
			out = append(out, slices.Repeat([]float64{v}, c.Width)...)
		}
	}
	return out
}

// Numbers is the inverse of [Model.Rows]: [n·dim], with NaN in gaps.
func (m *Model) Numbers(rows [][]float64) (out []float64) {
	f := formOf(m)
	for _, row := range rows {
		x, gaps := f.expand(row)
		for j, v := range x {
			if gaps != nil && gaps[j] {
				x[j] = math.NaN()
			} else if m.Spins {
				x[j] = 2*v - 1
			}
		}
		out = append(out, x...)
	}
	return out
}

// Given returns the row in which the cells of some texts column=value are known. A column is a name, a number from 1 on, or a range of
// numbers such as 3-7, whose value is one for all, or a letter for each site of a sequence.
func (m *Model) Given(texts []string) ([]float64, error) {
	cells := m.Cells()
	row := slices.Repeat([]float64{math.NaN()}, len(cells))
	for _, text := range texts {
		from, to, value, err := m.columnsOf(cells, text)
		if err != nil {
			return nil, err
		}
		for i := from; i <= to; i++ {
			own := value
			if m.Data.Letters != "" && len(value) == to-from+1 {
				own = strings.ToUpper(value[i-from : i-from+1])
			}
			if !math.IsNaN(row[i]) {
				return nil, fmt.Errorf("%q: %s is given twice, want one value", text, cells[i].Name)
			}
			if row[i], err = cells[i].parse(own); err != nil {
				return nil, fmt.Errorf("%q: %w", text, err)
			}
		}
	}
	return row, nil
}

// columnsOf splits column=value. Names and values may both have an equals sign, so every place is tried.
func (m *Model) columnsOf(cells []Cell, text string) (from, to int, value string, err error) {
	for at, r := range text {
		if i := slices.IndexFunc(cells, func(c Cell) bool { return r == '=' && c.Name == strings.TrimSpace(text[:at]) }); i >= 0 {
			return i, i, text[at+1:], nil
		}
	}
	column, value, ok := strings.Cut(text, "=")
	if !ok {
		return 0, 0, "", fmt.Errorf("%q, want column=value", text)
	}
	first, last, isRange := strings.Cut(column, "-")
	if !isRange {
		last = first
	}
	from, err = strconv.Atoi(first)
	to, again := strconv.Atoi(last)
	if err != nil || again != nil || from < 1 || to < from || to > len(cells) {
		return 0, 0, "", fmt.Errorf("%q: %s has no column %q, want a number from 1 to %d, or one of %s", text, m.Name, column, len(cells), listed(namesOf(cells)))
	}
	return from - 1, to - 1, value, nil
}

// parse returns the number of a text in a row.
func (c Cell) parse(text string) (float64, error) {
	if c.Values != nil {
		if i := max(slices.Index(c.Values, text), slices.Index(c.Values, strings.TrimPrefix(strings.TrimSpace(text), "+"))); i >= 0 {
			return float64(i), nil
		}
		if i := slices.Index(c.rare, text); i >= 0 {
			return c.rareValue(i), nil
		}
		if plain := usertext.UnescapeFormula(text); plain != text {
			return c.parse(plain)
		}
		return 0, fmt.Errorf("%s has no value %q, want one of %s", c.Name, text, listed(c.Values))
	}
	if c.Time != nil {
		format, _, err := c.Time.Adapt([]string{strings.TrimSpace(text)})
		if err != nil {
			return 0, fmt.Errorf("%s: %w", c.Name, err)
		}
		v, ok := format.Parse(strings.TrimSpace(text))
		if !ok {
			return 0, fmt.Errorf("%s is %q, want a date or time such as %s", c.Name, text, c.Time.Text(0))
		}
		return v, nil
	}
	v, err := strconv.ParseFloat(strings.TrimSpace(text), 64)
	if err != nil || !(math.Abs(v) <= math.MaxFloat32) {
		return 0, fmt.Errorf("%s is %q, want a finite number", c.Name, text)
	}
	return v, nil
}

func namesOf(cells []Cell) (names []string) {
	for _, c := range cells {
		names = append(names, c.Name)
	}
	return names
}

// listed names up to twelve things.
func listed(names []string) string {
	if len(names) > 12 {
		return strings.Join(names[:12], ", ") + fmt.Sprintf(", … (%d)", len(names))
	}
	return strings.Join(names, ", ")
}
