package potts

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Counts gives the weighted frequencies of values and of pairs of values in some rows. A value at a site has the index k = site·Values + value.
type Counts struct {
	space   states.Space
	rows    []uint8
	weights []float32
	singles []float32   // [dim]
	members []int32     // the rows that have each k, one list after another
	starts  []int       // [dim + 1], where these lists begin
	kept    [][]float32 // the result of pairs for each k; nil before Keep
}

// Count prepares the frequencies of rows, which must not change afterwards. weights [n] are not normalised; nil gives each row 1/n.
func Count(space states.Space, rows []uint8, weights []float32) *Counts {
	n, dim := len(rows)/space.Sites, space.Dim()
	if weights == nil {
		weights = slices.Repeat([]float32{1 / float32(n)}, n)
	}
	c := &Counts{space: space, rows: rows, weights: weights, singles: make([]float32, dim), members: make([]int32, len(rows)), starts: make([]int, dim+1)}
	sums := make([]float64, dim)
	for r, w := range weights {
		for i, v := range rows[r*space.Sites:][:space.Sites] {
			sums[i*space.Values+int(v)] += float64(w)
			c.starts[i*space.Values+int(v)+1]++
		}
	}
	for k, sum := range sums {
		c.singles[k] = float32(sum)
		c.starts[k+1] += c.starts[k]
	}
	next := slices.Clone(c.starts)
	for r := range n {
		for i, v := range rows[r*space.Sites:][:space.Sites] {
			k := i*space.Values + int(v)
			c.members[next[k]] = int32(r)
			next[k]++
		}
	}
	return c
}

// Keep counts all pairs once, for rows that every step uses. They take half of the memory of the couplings.
func (c *Counts) Keep() {
	dim, values := c.space.Dim(), c.space.Values
	c.kept = make([][]float32, dim)
	parallel(c.space.Sites, c.work(), func(i int) {
		sums := make([]float64, dim-(i+1)*values) // float32 would lose the weights of many rows
		all := make([]float32, values*len(sums))
		for a := range values {
			countPairs(c, i*values+a, sums)
			row := all[a*len(sums):][:len(sums)]
			for l, sum := range sums {
				row[l] = float32(sum)
			}
			c.kept[i*values+a] = row
		}
	})
	c.rows, c.weights, c.members = nil, nil, nil
}

// work is the number of additions that counting all pairs takes.
func (c *Counts) work() int { return len(c.rows) * c.space.Sites / 2 }

// pairs returns the frequencies of k together with each value of the later sites. Unless they are kept, they are written to room.
func (c *Counts) pairs(k int, room []float32) []float32 {
	if c.kept != nil {
		return c.kept[k]
	}
	countPairs(c, k, room)
	return room
}

func countPairs[T float32 | float64](c *Counts, k int, out []T) {
	clear(out)
	sites, values := c.space.Sites, c.space.Values
	later := k/values + 1
	for _, r := range c.members[c.starts[k]:c.starts[k+1]] {
		addAt(out, c.rows[int(r)*sites:][later:sites], values, T(c.weights[r]))
	}
}

// addAt adds w to one number of each block of the given length. Inlined, its loop would run out of registers.
//
//go:noinline
func addAt[T float32 | float64](blocks []T, index []uint8, length int, w T) {
	at := 0
	for _, v := range index {
		blocks[at+int(v)] += w
		at += length
	}
}
