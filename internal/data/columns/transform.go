package columns

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/mathext"

	"github.com/kelvin-ebm/kelvin/internal/data/rules"
)

// Transform maps the rows of a table, in the units of its file, to the coordinates of a model, one to one. A row has one number for each
// of Numbers, and one indicator for each value of Categories.
type Transform struct {
	Numbers    []Number   `json:"numbers"`
	Categories []Category `json:"categories,omitempty"`
	// Missing says which cells the file would lack; nil if it lacks none. No density depends on it.
	Missing Missingness `json:"missing,omitempty"`
	// ShownGaps has the first indices of the columns whose samples are written with these gaps by default.
	ShownGaps []int `json:"shown_gaps,omitempty"`
	// Rules are kept by all rows of the model; nil for none.
	Rules *rules.Set `json:"rules,omitempty"`
	// Correction is a function of [Transform.Features] that is added to the log density; nil for none.
	Correction *Ensemble `json:"correction,omitempty"`
	// Optimism is by how many nats the base overrates the validation rows, if it was fitted to these too. No density depends on it.
	Optimism float64 `json:"optimism,omitempty"`
	// Revision is [CellRevision] in new models of tables, and 0 in earlier ones, which keep their answers.
	Revision int `json:"revision,omitempty"`
}

// CellRevision is the first [Transform.Revision] in which the energy of a row is that of its whole cell instead of the centre, and in which a
// model without a network is sampled without chains.
const CellRevision = 1

// HasCells reports whether the transform, which may be nil, is of [CellRevision] or later.
func (t *Transform) HasCells() bool { return t != nil && t.Revision >= CellRevision }

// Number is a column of numbers.
type Number struct {
	At  int     `json:"at"`  // index in a row
	Std float64 `json:"std"` // of the training rows, see [Std]
	Form
	Map
	// Levels has the values of a flag or a code, increasing; nil for other columns. Its coordinate is then their index, not Map's.
	Levels []float64 `json:"levels,omitempty"`
	// Edges makes the levels bins, [len(Levels)+1], increasing; Levels then has their medians. It is nil for other columns.
	Edges []float64 `json:"edges,omitempty"`
	// Derived says that a rule computes the column, see [DerivedNumber].
	Derived bool `json:"derived,omitempty"`
}

// Category is a column of categories, which a row has as indicators: 1 for its value and 0 for the others, perhaps with noise of up to ½.
// With no indicator above ½, the value is one that the training has not seen.
//
// The coordinates come from stick breaking. Values are asked for in Order, and a coordinate above its threshold says that the row has this
// value, unless an earlier one did. The thresholds give standard normal coordinates the shares of the data. So every point is a valid row,
// and rare values stay rare. The noise of an indicator is the place within the range of its coordinate.
type Category struct {
	At     int       `json:"at"`     // index of the first indicator in a row
	Order  []int     `json:"order"`  // the values, the rarest first
	Shares []float64 `json:"shares"` // of the values in this order, each among the rows that have none of the earlier ones
	// Discrete says that the coordinates are the indicators themselves, as package categorical describes, without stick breaking.
	Discrete bool `json:"discrete,omitempty"`
}

// FitCategory describes a column of categories from the number of rows with each value. Unseen values get half a row.
func FitCategory(at int, counts []int) Category {
	c, left := Category{At: at}, 0.5
	for value, count := range counts {
		c.Order, left = append(c.Order, value), left+max(0.5, float64(count))
	}
	slices.SortStableFunc(c.Order, func(a, b int) int { return cmp.Compare(counts[a], counts[b]) })
	for _, value := range c.Order {
		count := max(0.5, float64(counts[value]))
		c.Shares, left = append(c.Shares, count/left), left-count
	}
	return c
}

// Value returns the index of the value that the indicators of a row say; −1 for an unseen one.
func (c *Category) Value(row []float64) int {
	own := row[c.At : c.At+len(c.Order)]
	if top := slices.Max(own); top >= 0.5 {
		return slices.Index(own, top)
	}
	return -1
}

// Dim is the number of coordinates.
func (t *Transform) Dim() int {
	dim := len(t.Numbers)
	for _, c := range t.Categories {
		dim += len(c.Order)
	}
	return dim
}

// Parse reads a transform of dim coordinates from its JSON. The error names the first fault.
func Parse(text []byte, dim int) (*Transform, error) {
	t := &Transform{}
	if err := json.Unmarshal(text, t); err != nil {
		return nil, err
	}
	if t.Dim() != dim {
		return nil, fmt.Errorf("%d coordinates, want %d", t.Dim(), dim)
	}
	if err := t.validate(); err != nil {
		return nil, err
	}
	return t, nil
}

func (t *Transform) validate() error {
	taken := make([]bool, t.Dim())
	take := func(at int) bool {
		free := at >= 0 && at < len(taken) && !taken[at]
		if free {
			taken[at] = true
		}
		return free
	}
	increasing := func(v []float64) bool { return slices.IsSorted(v) && len(slices.Compact(slices.Clone(v))) == len(v) }
	for i, n := range t.Numbers {
		switch {
		case !take(n.At):
			return fmt.Errorf("numbers[%d].at: %d, want each of 0 to %d once", i, n.At, len(taken)-1)
		case len(n.X) < 2 || len(n.X) != len(n.Z) || !increasing(n.X) || !increasing(n.Z):
			return fmt.Errorf("numbers[%d]: %d and %d knots, want as many x as z, at least 2, increasing", i, len(n.X), len(n.Z))
		case n.Levels != nil && (len(n.Levels) == 0 || !increasing(n.Levels)):
			return fmt.Errorf("numbers[%d].levels: %v, want at least one, increasing", i, n.Levels)
		case n.Edges != nil && (n.Levels == nil || len(n.Edges) != len(n.Levels)+1 || !increasing(n.Edges)):
			return fmt.Errorf("numbers[%d].edges: %v, want one more than levels, increasing", i, n.Edges)
		case n.Step < 0 || n.Width < 0 || !(n.Std > 0):
			return fmt.Errorf("numbers[%d]: step %g, width %g and std %g, want at least 0, and the last above", i, n.Step, n.Width, n.Std)
		}
	}
	for i, c := range t.Categories {
		if len(c.Order) == 0 || len(c.Shares) != len(c.Order) {
			return fmt.Errorf("categories[%d]: %d values and %d shares, want as many, at least 1", i, len(c.Order), len(c.Shares))
		}
		for k, value := range c.Order {
			if value < 0 || value >= len(c.Order) || !take(c.At+value) || !(c.Shares[k] > 0 && c.Shares[k] < 1) {
				return fmt.Errorf("categories[%d]: value %d with the share %g, want each value once, with a share between 0 and 1", i, value, c.Shares[k])
			}
		}
	}
	if err := t.Correction.Prepare(t.NumFeatures()); err != nil {
		return fmt.Errorf("correction: %w", err)
	}
	return cmp.Or(t.Missing.Validate(t.Dim()), t.Rules.Validate(t.Dim()))
}

// Forward writes the coordinates z [Dim] of a row, and returns log |det ∂z/∂row|. With noise [Dim], uniform in [0, 1), the row is
// dequantised first: each recorded value moves to this place in its interval. With nil the row is taken as it is, so that a recorded value
// is at the middle.
func (t *Transform) Forward(z, row, noise []float64) (logJacobian float64) {
	for i := range t.Numbers {
		n := &t.Numbers[i]
		var slope float64
		z[n.At], slope = n.Forward(row[n.At], noise)
		logJacobian += math.Log(slope)
	}
	for i := range t.Categories {
		logJacobian += t.Categories[i].Forward(z, row, noise)
	}
	return logJacobian
}

// Forward returns the coordinate of the value x and the slope there. noise is that of [Transform.Forward].
func (n *Number) Forward(x float64, noise []float64) (z, slope float64) {
	if n.Derived {
		x = 0
	}
	if n.Levels != nil {
		return n.forwardLevel(x, noise)
	}
	if noise != nil {
		x += float64(n.Interval(x) * (noise[n.At] - 0.5))
	}
	z, slope, _ = n.Map.At(x)
	return z, slope
}

// Forward is [Transform.Forward] for the coordinates of this column.
func (c *Category) Forward(z, row, noise []float64) (logJacobian float64) {
	if c.Discrete {
		return c.forwardDiscrete(z, row, noise)
	}
	c.each(row, noise, func(at int, coordinate, length float64) {
		z[at] = coordinate
		logJacobian += math.Log(length) + 0.5*(coordinate*coordinate+math.Log(2*math.Pi))
	})
	return logJacobian
}

// each calls visit for every indicator with its coordinate, and the probability of the coordinate's range under a standard normal.
func (c *Category) each(row, noise []float64, visit func(at int, coordinate, length float64)) {
	has, asked := c.Value(row), true
	for k, value := range c.Order {
		at, from, length := c.At+value, 0.0, 1.0
		u := row[at] + 0.5
		if value == has {
			from, length, u, asked = 1-c.Shares[k], c.Shares[k], u-1, false
		} else if asked {
			length = 1 - c.Shares[k]
		}
		if noise != nil {
			u = noise[at]
		}
		const edge = 1e-6 // keeps the coordinate finite
		visit(at, mathext.NormalQuantile(from+float64(length*min(max(u, edge), 1-edge))), length)
	}
}

// Gradient turns the gradient of a log density in the coordinates, g [Dim], into that of the log density of the row, in place.
func (t *Transform) Gradient(g, row []float64) {
	for i := range t.Numbers {
		n := &t.Numbers[i]
		_, slope, bend := n.Map.At(row[n.At])
		g[n.At] = g[n.At]*slope + bend
		if n.Levels != nil {
			g[n.At] = 0
		}
	}
	for i := range t.Categories {
		if c := &t.Categories[i]; c.Discrete {
			clear(g[c.At:][:len(c.Order)])
			continue
		}
		t.Categories[i].each(row, nil, func(at int, z, length float64) {
			g[at] = (g[at] + z) * length * math.Sqrt(2*math.Pi) * math.Exp(0.5*z*z)
		})
	}
}

// Record writes the row [Dim] that the file would have for the coordinates z: on the steps, within the bounds, with exact point masses,
// with derived numbers, and with indicators of 0 and 1. The few points of an unseen value get the most frequent one.
func (t *Transform) Record(row, z []float64) {
	for i := range t.Numbers {
		n := &t.Numbers[i]
		row[n.At] = n.Inverse(z[n.At])
		if n.Levels == nil || n.Edges != nil {
			row[n.At] = n.Recorded(row[n.At])
		}
	}
	for i := range t.Categories {
		c := &t.Categories[i]
		has := c.Order[len(c.Order)-1]
		for k, value := range c.Order {
			threshold := 0.5
			if !c.Discrete {
				threshold = mathext.NormalQuantile(1 - c.Shares[k])
			}
			if z[c.At+value] > threshold {
				has = value
				break
			}
		}
		clear(row[c.At : c.At+len(c.Order)])
		row[c.At+has] = 1
	}
	t.derive(row)
}

// Box returns what a row [Dim] says about its coordinates: each lies in [lo, hi]. A recorded value stands for its interval, a category for
// the ranges of its coordinates, and a number that gaps [Dim] marks for the whole line; gaps may be nil. The probability of the box, with a
// density in place of it where lo equals hi, times exp(logScale) is the density of the known cells in the units of the file.
func (t *Transform) Box(row []float64, gaps []bool) (lo, hi []float64, logScale float64) {
	lo, hi = slices.Repeat([]float64{math.Inf(-1)}, t.Dim()), slices.Repeat([]float64{math.Inf(1)}, t.Dim())
	for i := range t.Numbers {
		n := &t.Numbers[i]
		if gaps != nil && gaps[n.At] {
			continue
		}
		x := row[n.At]
		if n.Derived {
			x = 0
		}
		width := n.Interval(x)
		if n.Levels != nil {
			lo[n.At], hi[n.At] = float64(n.Level(x))-0.5, float64(n.Level(x))+0.5
			logScale += math.Log(n.meanWithinLevel(x))
			continue
		}
		var slope float64
		lo[n.At], slope, _ = n.Map.At(x - width/2)
		if hi[n.At], _, _ = n.Map.At(x + width/2); hi[n.At]-lo[n.At] > 1e-9 { // the length of a shorter one would be mostly rounding
			logScale -= math.Log(width)
		} else {
			hi[n.At], logScale = lo[n.At], logScale+math.Log(slope)
		}
	}
	for _, c := range t.Categories {
		if gaps != nil && gaps[c.At] {
			continue
		}
		if c.Discrete {
			c.forwardDiscrete(hi, row, nil)
			for j := c.At; j < c.At+len(c.Order); j++ {
				lo[j], hi[j] = hi[j]-0.5, hi[j]+0.5
			}
			continue
		}
		has := c.Value(row)
		for k, value := range c.Order {
			threshold := mathext.NormalQuantile(1 - c.Shares[k])
			if value == has {
				lo[c.At+value] = threshold
				break
			}
			hi[c.At+value] = threshold
		}
	}
	return lo, hi, logScale
}

// Covering returns an interval of the coordinate that has the recorded values from lo to hi, and perhaps a few more. Ends may be infinite.
func (n *Number) Covering(lo, hi float64) (from, to float64) {
	if n.Derived {
		return math.Inf(-1), math.Inf(1)
	}
	if n.Levels != nil {
		first, last := segment(n.Edges, lo), segment(n.Edges, hi)
		if n.Edges == nil {
			first, _ = slices.BinarySearch(n.Levels, lo)
			last, _ = slices.BinarySearch(n.Levels, math.Nextafter(hi, math.Inf(1)))
			last = max(first, last-1)
		}
		return float64(first) - 0.5, float64(last) + 0.5
	}
	from, _, _ = n.Map.At(lo - max(n.stepAt(lo), n.Width)/2)
	to, _, _ = n.Map.At(hi + max(n.stepAt(hi), n.Width)/2)
	// Values beyond a bound are reflected into the range.
	if n.Discrete || n.Min != nil && lo <= *n.Min {
		from = math.Inf(-1)
	}
	if n.Discrete || n.Max != nil && hi >= *n.Max {
		to = math.Inf(1)
	}
	return from, to
}
