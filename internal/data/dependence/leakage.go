package dependence

import (
	"math"
	"slices"
	"strconv"
	"strings"
)

// This file finds copies among rows, and remembers the rows that a model was trained on, so that held-out rows are never trained ones.
//
//	if found := dependence.FindLeak(train, test); found.Equal > 0 {
//		fmt.Println(found.Equal, "test rows are training rows too")
//	}
//
// Equal rows are natural in bits, categories and rounded numbers. But if chance repeats a row, it also makes rows that differ from it in
// only a few numbers. So the evidence against chance is the surprisal of those numbers in which a row differs from the most similar other
// training row. Unlike the surprisal of the whole row, it does not assume that the columns are independent. The test rows then count as
// copies if the procedure of Benjamini and Hochberg (1995) rejects chance for any of them.

// The values of data.copies. A stored experiment without the key splits like Apart, but does not vouch for its test rows.
const (
	CopiesAuto     = "auto"
	CopiesTogether = "together"
	CopiesApart    = "apart"
)

// KeyedRows are N rows of Dim numbers. Read writes one, with NaN for a missing number.
type KeyedRows struct {
	N, Dim int
	Read   func(out []float64, i int)
}

// Leak is what [FindLeak] has found.
type Leak struct {
	Equal   int  // test rows that equal a training row; 0 if chance explains them
	Sampled bool // only some rows were compared, so there may be more
}

const (
	maxReadNumbers = 1 << 24 // of each set
	maxKeptNumbers = 1 << 21 // of the training rows among which similar ones are searched
	maxKeyColumns  = 256     // that judge a row; leaving some out only weakens the evidence
	maxJudgedRows  = 64

	falseDiscoveryRate = 0.01

	// Data consist of a few patterns, which have no similar rows, if each is repeated often. Discrete data may have any number of them.
	maxPatterns, minPatternRepeats        = 50, 10
	maxDiscreteValues, minDiscreteRepeats = 16, 3
)

// FindLeak compares test rows with training rows. Of large sets it reads evenly spaced rows.
func FindLeak(train, test KeyedRows) Leak {
	limit := max(1, maxReadNumbers/train.Dim)
	result := Leak{Sampled: max(train.N, test.N) > limit}
	seen := map[uint64]bool{}
	var distinct []int // the first training row of each kind
	train.each(limit, func(i int, row []float64) {
		if key := hash(row); !seen[key] {
			seen[key], distinct = true, append(distinct, i)
		}
	})
	var equal []int
	test.each(limit, func(i int, row []float64) {
		if seen[hash(row)] {
			equal = append(equal, i)
		}
	})
	if equal == nil {
		return result
	}
	c := newChance(train, distinct)
	if !c.arePatterns(len(distinct), min(train.N, limit)/len(distinct)) && c.rejects(test, equal, min(test.N, limit), train.N) {
		result.Equal = len(equal)
	}
	return result
}

// chance judges whether independent draws would repeat rows.
type chance struct {
	others     [][]float64 // different rows
	columns    []keyColumn
	isDiscrete bool
}

func newChance(rows KeyedRows, distinct []int) chance {
	c := chance{others: rows.kept(distinct, maxKeptNumbers/min(rows.Dim, maxKeyColumns))}
	c.columns = describe(c.others)
	c.isDiscrete = !slices.ContainsFunc(c.columns, func(c keyColumn) bool { return c.values > maxDiscreteValues })
	return c
}

// arePatterns reports whether so many different rows, which each occur so often on average, are the patterns of which the data consist.
func (c chance) arePatterns(distinct, repeats int) bool {
	return distinct < maxPatterns && repeats >= minPatternRepeats || c.isDiscrete && repeats >= minDiscreteRepeats
}

// rejects reports whether chance fails to explain that the rows with the indices equal, out of so many candidates, each equal one of so
// many draws.
func (c chance) rejects(rows KeyedRows, equal []int, candidates, draws int) bool {
	var chances []float64
	for _, row := range rows.kept(equal, maxJudgedRows) {
		chances = append(chances, float64(draws)*math.Exp(-isolation(row, c.others, c.columns)))
	}
	slices.Sort(chances)
	for k, chance := range chances {
		rank := float64(k+1) * float64(len(equal)) / float64(len(chances))
		if chance <= falseDiscoveryRate*rank/float64(candidates) {
			return true
		}
	}
	return false
}

// each visits at most limit evenly spaced rows.
func (r KeyedRows) each(limit int, visit func(i int, row []float64)) {
	n, row := min(r.N, limit), make([]float64, r.Dim)
	for k := range n {
		r.Read(row, k*r.N/n)
		visit(k*r.N/n, row)
	}
}

// kept returns evenly spaced columns of at most limit of the rows with the given indices.
func (r KeyedRows) kept(indices []int, limit int) [][]float64 {
	out, row := make([][]float64, min(len(indices), limit)), make([]float64, r.Dim)
	for k := range out {
		r.Read(row, indices[k*len(indices)/len(out)])
		out[k] = make([]float64, min(r.Dim, maxKeyColumns))
		for j := range out[k] {
			out[k][j] = row[j*r.Dim/len(out[k])]
		}
	}
	return out
}

// hash is FNV-1a over whole numbers, with a rotation that lets their high bits reach the low ones.
func hash(row []float64) uint64 {
	h := uint64(14695981039346656037)
	for _, v := range row {
		h = (h ^ math.Float64bits(v+0)) * 1099511628211 // adding 0 turns −0 into 0
		h = h<<29 | h>>35
	}
	return h
}

// keyColumn has the known values of a column in the different training rows.
type keyColumn struct {
	sorted []float64
	values int     // different ones
	step   float64 // of the grid on which they lie; 0 if there is none
}

func describe(rows [][]float64) []keyColumn {
	const minSteps, tolerance = 3, 1.01 // the smallest distance of continuous values occurs only once
	out := make([]keyColumn, len(rows[0]))
	for j := range out {
		c := &out[j]
		for _, row := range rows {
			if !math.IsNaN(row[j]) {
				c.sorted = append(c.sorted, row[j])
			}
		}
		slices.Sort(c.sorted)
		var gaps []float64
		for i := 1; i < len(c.sorted); i++ {
			if gap := c.sorted[i] - c.sorted[i-1]; gap > 0 {
				gaps = append(gaps, gap)
			}
		}
		slices.Sort(gaps)
		c.values = len(gaps) + 1
		if len(gaps) >= minSteps && gaps[minSteps-1] <= tolerance*gaps[0] {
			c.step = gaps[0]
		}
	}
	return out
}

// surprisal returns −log of the probability that another row has this value, in nats. That is its share of the other rows, and at
// least the density around it times its precision.
func (c keyColumn) surprisal(v float64) float64 {
	const neighbours = 5 // on each side
	n := len(c.sorted)
	if math.IsNaN(v) || n < 2 {
		return 0
	}
	first, _ := slices.BinarySearch(c.sorted, v)
	end, _ := slices.BinarySearch(c.sorted, math.Nextafter(v, math.Inf(1)))
	share := float64(end-first-1) / float64(n)
	lo, hi := max(0, first-neighbours), min(n-1, end-1+neighbours)
	density := float64(hi-lo) / float64(n) / (c.sorted[hi] - c.sorted[lo])
	if end-first > neighbours { // the share is known well
		return -math.Log(share)
	}
	return -math.Log(min(1, max(share, density*max(c.step, lastDigit(v)))))
}

// lastDigit returns the unit of the last digit of a number in float32, and at most 1: 0.01 for 3.25.
func lastDigit(v float64) float64 {
	_, decimals, _ := strings.Cut(strconv.FormatFloat(float64(float32(v)), 'f', -1, 32), ".")
	return math.Pow10(-len(decimals))
}

// isolation returns the smallest surprisal of the numbers in which a row differs from another one; 0 if there is no other.
func isolation(row []float64, others [][]float64, columns []keyColumn) float64 {
	surprisals := make([]float64, len(row))
	for j, v := range row {
		surprisals[j] = columns[j].surprisal(v)
	}
	nearest := math.Inf(1)
	for _, other := range others {
		sum, differs := 0.0, false
		for j := 0; j < len(row) && sum < nearest; j++ {
			if row[j] != other[j] && !(math.IsNaN(row[j]) && math.IsNaN(other[j])) {
				sum, differs = sum+surprisals[j], true
			}
		}
		if differs {
			nearest = min(nearest, sum)
		}
	}
	if math.IsInf(nearest, 1) {
		return 0
	}
	return nearest
}
