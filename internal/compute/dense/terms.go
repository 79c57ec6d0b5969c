package dense

import (
	"math"
	"slices"
	"unsafe"

	"github.com/kelvin-ebm/kelvin/internal/compute/lanes"
)

// This file turns the squared distances of rows from all components of a mixture into its density.

// Terms has the terms of a mixture's density as functions of the squared distance s from their component k. A Gaussian component has one
// for each width w, and a Student component one:
//
//	exp(peak[k] + log[w] − s·precision[w]/2)        exp(peak[k])·(1 + rate[k]·s)^−power[k]
//
// Several goroutines may use it.
type Terms struct {
	highest float64   // of the peaks, which are relative to it so that they keep their digits
	peaks   []float32 // spread, like the following ones

	logs, slopes, precisions []float32 // of the widths; nil for Student components
	rates, exponents         []float32 // of Student components; an exponent is −power
}

// GaussianPeaks returns the logarithms of the weighted densities of normal distributions at their means, [K]. They have weights [K], and
// covariances with the lower triangular roots [K][dim·dim], or the diagonal ones [K][dim].
func GaussianPeaks(weights []float64, factors [][]float64, dim int) []float64 {
	peaks := make([]float64, len(weights))
	for k, factor := range factors {
		stride := dim + 1
		if len(factor) == dim {
			stride = 1
		}
		peaks[k] = math.Log(weights[k]) - float64(0.5*float64(dim)*math.Log(2*math.Pi))
		for j := range dim {
			peaks[k] -= math.Log(factor[j*stride])
		}
	}
	return peaks
}

// NewGaussianTerms returns those of components with these [GaussianPeaks]. Each is a scale mixture in dim dimensions, with shares and widths [W].
func NewGaussianTerms(peaks, shares, widths []float64, dim int) *Terms {
	return newTerms(peaks).WithWidths(shares, widths, dim)
}

// WithWidths returns the same Gaussian components with other shares and widths.
func (t Terms) WithWidths(shares, widths []float64, dim int) *Terms {
	var logs, slopes, precisions []float64
	for w, width := range widths {
		logs = append(logs, math.Log(shares[w])-float64(float64(dim)*math.Log(width)))
		slopes, precisions = append(slopes, 0.5/(width*width)), append(precisions, 1/(width*width))
	}
	t.logs, t.slopes, t.precisions = spread(logs...), spread(slopes...), spread(precisions...)
	return &t
}

// NewStudentTerms returns those of Student components in dim dimensions whose weighted densities have these logarithms at their means, [K].
// They have degrees of freedom [K], and scale matrices that are variances [K] times those of the distances; nil for 1.
func NewStudentTerms(peaks, degrees, variances []float64, dim int) *Terms {
	rates, exponents := make([]float64, len(peaks)), make([]float64, len(peaks))
	for k, nu := range degrees {
		rates[k], exponents[k] = 1/nu, -(nu+float64(dim))/2
		if variances != nil {
			rates[k] /= variances[k]
		}
	}
	t := newTerms(peaks)
	t.rates, t.exponents = spread(rates...), spread(exponents...)
	return t
}

func newTerms(peaks []float64) *Terms {
	highest, relative := slices.Max(peaks), make([]float64, len(peaks))
	for k, peak := range peaks {
		relative[k] = peak - highest
	}
	return &Terms{highest: highest, peaks: spread(relative...)}
}

func (t *Terms) components() int { return len(t.peaks) / lanes.Lanes }

// widths returns the number of terms of a component.
func (t *Terms) widths() int { return max(1, len(t.logs)/lanes.Lanes) }

// decay writes the logarithms of the terms of width w at some squares, without their peaks. For Student components the arrays must be [K][rows].
func (t *Terms) decay(c *calculator, out, squares []float32, w int) {
	if t.rates == nil {
		c.apply(lanes.MulSub, out, c.whole(squares), constant(t.slopes[w*lanes.Lanes:]), constant(t.logs[w*lanes.Lanes:]))
		return
	}
	c.apply(lanes.Mul, out, c.whole(squares), perFeature(t.rates))
	c.apply(lanes.Log1p, out, c.whole(out))
	c.apply(lanes.Mul, out, c.whole(out), perFeature(t.exponents))
}

// leastDecay writes the largest [Terms.decay] of all widths. spare is another such array.
func (t *Terms) leastDecay(c *calculator, out, spare, squares []float32) {
	t.decay(c, out, squares, 0)
	for w := 1; w < t.widths(); w++ {
		t.decay(c, spare, squares, w)
		c.apply(lanes.Max, out, c.whole(out), c.whole(spare))
	}
}

// lowestExponent limits the logarithms of terms relative to the largest, since subnormal numbers take ten times as long.
var lowestExponent = spread(-60.0)

func exponentiate(c *calculator, v []float32) {
	c.apply(lanes.Max, v, c.whole(v), constant(lowestExponent))
	c.apply(lanes.Exp, v, c.whole(v))
}

// LogDensities writes the log density of each row into out, [n], given its squared distances, [n·K].
func (t *Terms) LogDensities(out []float64, squares []float32) {
	b := t.NewBlock()
	defer b.Close()
	c, k := &b.memory.calculator, t.components()
	for first := 0; first < len(out); first += BlockRows {
		n := min(BlockRows, len(out)-first)
		b.Load(squares[first*k:][:n*k])
		size := c.shape(k, n)
		terms, tops := grow(&b.memory.terms, t.widths()*size), grow(&b.memory.tops, 2*BlockRows)
		for w := range t.widths() {
			own := terms[w*size:]
			t.decay(c, own, b.memory.squares, w)
			c.apply(lanes.Add, own, c.whole(own), perFeature(t.peaks))
		}
		c.shape(t.widths()*k, n)
		c.reduce(lanes.Most, tops, terms)
		c.apply(lanes.Sub, terms, c.whole(terms), perRow(tops))
		exponentiate(c, terms)
		sums := tops[BlockRows:]
		c.reduce(lanes.Sum, sums, terms)
		c.shape(1, n)
		c.apply(lanes.Log, sums, c.whole(sums))
		for i, top := range tops[:n] {
			if out[first+i] = float64(top); !math.IsInf(float64(top), -1) {
				out[first+i] += t.highest + float64(sums[i])
			}
		}
	}
}

// A Block has the squared distances of at most [BlockRows] rows from all components. One goroutine may use it.
type Block struct {
	terms      *Terms
	memory     *scratch
	rows       int
	hasOffsets bool
}

// NewBlock returns a block without rows. Close it.
func (t *Terms) NewBlock() *Block { return &Block{terms: t, memory: takeScratch()} }

// Close gives back its memory.
func (b *Block) Close() { scratches.Put(b.memory) }

// Measure replaces the rows of the block.
func (b *Block) Measure(m *Mahalanobis, rows Rows) {
	b.rows, b.hasOffsets = rows.Len(), false
	measure(m.components, rows, b.memory)
}

// Load replaces the rows of the block by ones with these squared distances, [n·K].
func (b *Block) Load(squares []float32) {
	k := b.terms.components()
	b.rows, b.hasOffsets = len(squares)/k, false
	b.memory.load(grow(&b.memory.squares, b.memory.shape(k, b.rows)), squares, b.rows, k)
}

// Squares returns the squared distances of the rows from component k, which the caller may change.
func (b *Block) Squares(k int) []float32 { return b.memory.squares[k*padded(b.rows):][:b.rows] }

// A Table has a number for each code and each component, such as the log probability of a category.
type Table struct {
	stride int
	values []float32 // [codes][stride]
}

// NewTable copies the numbers of so many components, [codes·K].
func NewTable(values []float64, components int) *Table {
	t := &Table{stride: padded(components)}
	t.values = aligned(len(values) / components * t.stride)
	for code := range len(values) / components {
		for k, v := range values[code*components:][:components] {
			t.values[code*t.stride+k] = float32(v)
		}
	}
	return t
}

// AddToPairs adds to the offset of each pair the number of its component for the code of its row. codes has one for each row.
func (t *Table) AddToPairs(offsets []float32, pairs Pairs, codes []int32) {
	for k := range len(pairs.Starts) - 1 {
		from, to := pairs.Range(k)
		own, values, stride := offsets[from:to], t.values[k:], t.stride
		for at, row := range pairs.Rows[from:to] {
			own[at] += values[int(codes[row])*stride]
		}
	}
}

// LookUp adds numbers of a table to the logarithms of the terms. Each of the columns has the codes of many rows, and the block begins at the first.
func (b *Block) LookUp(t *Table, columns [][]int32, first int) {
	c := &b.memory.calculator
	size := c.shape(b.rows, t.stride)
	sum, next := grow(&b.memory.terms, size), grow(&b.memory.result, size)
	clear(sum[:size])
	for _, codes := range columns {
		c.run(lanes.Move, lanes.Op{Out: pointer(next), A: pointer(t.values), B: pointer(t.values), C: unsafe.Pointer(&codes[first]), N: int64(b.rows), M: int64(c.vectors)})
		c.apply(lanes.Add, sum, c.whole(sum), c.whole(next))
	}
	c.load(grow(&b.memory.offsets, c.shape(t.stride, b.rows)), sum, b.rows, t.stride)
	b.hasOffsets = true
}

// laneBits has 2 to the power of each lane's number.
var laneBits = func() []float32 {
	bits := aligned(lanes.Lanes)
	for lane := range bits {
		bits[lane] = float32(int(1) << lane)
	}
	return bits
}()

// FindNear writes for each component a set of rows, [K], with bit i for row i. It has all rows in which a term of the component is less than
// cutoff nats below the largest, and the few more that rounding could bring there.
func (b *Block) FindNear(sets []uint64, cutoff float64) {
	const relativeMargin, margin = 1e-3, 0.1
	t, c := b.terms, &b.memory.calculator
	size := c.shape(t.components(), b.rows)
	best, spare, floors := grow(&b.memory.terms, size), grow(&b.memory.result, size), grow(&b.memory.tops, BlockRows)
	t.leastDecay(c, best, spare, b.memory.squares)
	c.apply(lanes.Add, best, c.whole(best), perFeature(t.peaks))
	if b.hasOffsets {
		c.apply(lanes.Add, best, c.whole(best), c.whole(b.memory.offsets))
	}
	c.reduce(lanes.Most, floors, best)
	for i, top := range floors[:b.rows] {
		floors[i] = top - float32(cutoff+margin+float64(relativeMargin*math.Abs(float64(top))))
	}
	c.apply(lanes.GreaterEqual, best, c.whole(best), perRow(floors))
	c.apply(lanes.And, best, c.whole(best), constant(laneBits))
	c.run(lanes.Gather, lanes.Op{Out: pointer(spare), A: pointer(best), N: int64(size / lanes.Lanes)})
	for k := range sets {
		var set uint64
		for v, bits := range spare[k*c.vectors:][:c.vectors] {
			set |= uint64(int32(bits)) << (v * lanes.Lanes)
		}
		sets[k] = set & (math.MaxUint64 >> (BlockRows - b.rows))
	}
}
