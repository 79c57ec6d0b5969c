package students

import (
	"math"
	"slices"
	"sync"

	"github.com/gomlx/compute/dtypes"
	"github.com/gomlx/compute/shapes"
	. "github.com/gomlx/gomlx/core/graph"
	"github.com/gomlx/gomlx/core/tensors"
	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute"
	"github.com/kelvin-ebm/kelvin/internal/compute/dense"
	"github.com/kelvin-ebm/kelvin/internal/compute/fixed"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file draws from a mixture in a program. A draw of a Student or a normal component k is mₖ + s·Lₖz, with standard normal numbers z
// and a random spread s. The host chooses k and s, and the device does all that grows with the dimension.

// GroupSize is the number of consecutive draws that share a component, and so one matrix product.
const GroupSize = 16

// A Drawer draws the coordinates of a mixture. It is safe for concurrent use.
type Drawer struct {
	shares     []float64 // [K]
	means      []float32 // [K·rank]
	factors    []float32 // each L, [K·rank·rank], or its diagonal, [K·rank]
	input      func() *fixed.Array
	tour       func() []int // see [findTour]
	drawSpread func(stream *rng.Stream, k int) float64
}

// Drawer returns that of the mixture, whose first use inverts the matrices of all components.
func (q *Mixture) Drawer() *Drawer {
	d := *q.drawer()
	d.shares = q.shares() // It may have been reweighed since.
	return &d
}

func (q *Mixture) prepareDrawer() *Drawer {
	factors := make([][]float64, q.Components())
	compute.Parallel(len(factors), func(k int) { factors[k] = dense.InvertLower(q.unpackWhitening(k), len(q.Columns)) })
	return newDrawer(q.shares(), q.Means, factors, q.drawSpread)
}

// NewNormalDrawer returns that of a normal mixture without discrete columns. Its widths are the spreads.
func NewNormalDrawer(q *models.NormalMixture) *Drawer {
	drawWidth := func(stream *rng.Stream, _ int) float64 {
		return q.Widths[importance.Systematic(q.Shares, 1, stream.Float64())[0]]
	}
	return newDrawer(q.Weights, slices.Concat(q.Means...), q.Factors, drawWidth)
}

func newDrawer(shares, means []float64, factors [][]float64, drawSpread func(*rng.Stream, int) float64) *Drawer {
	d := &Drawer{shares: shares, means: backend.To32(means), drawSpread: drawSpread, factors: make([]float32, 0, len(factors)*len(factors[0]))}
	for _, factor := range factors {
		d.factors = append(d.factors, backend.To32(factor)...)
	}
	d.input = sync.OnceValue(func() *fixed.Array {
		return fixed.New(shapes.Make(dtypes.Float32, len(shares), len(factors[0])), func() any { return d.factors })
	})
	d.tour = sync.OnceValue(func() []int { return findTour(means, len(shares)) })
	return d
}

// findTour returns an order of n points [n·rank] in which the nearest remaining one follows each.
func findTour(points []float64, n int) []int {
	rank, tour := len(points)/n, make([]int, n)
	for i := range tour {
		tour[i] = i
	}
	for i := 1; i < n; i++ {
		last, distances := points[tour[i-1]*rank:][:rank], make([]float64, n-i)
		for j, k := range tour[i:] {
			for c, v := range points[k*rank:][:rank] {
				distances[j] += float64((v - last[c]) * (v - last[c]))
			}
		}
		next := i + floats.MinIdx(distances)
		tour[i], tour[next] = tour[next], tour[i]
	}
	return tour
}

// drawSpread draws s of component k, which is √(ν/χ²).
func (q *Mixture) drawSpread(stream *rng.Stream, k int) float64 {
	return math.Sqrt(q.Degrees[k] / (2 * drawGamma(stream, q.Degrees[k]/2)))
}

// DrawSpreadNoise returns what [BuildSpreadGrowth] needs for groups of these components: ν and a χ² with ν + rank degrees, [groups·GroupSize·2].
func (q *Mixture) DrawSpreadNoise(stream *rng.Stream, components []int32) []float32 {
	noise := make([]float32, 0, 2*GroupSize*len(components))
	for _, k := range components {
		for range GroupSize {
			noise = append(noise, float32(q.Degrees[k]), float32(2*drawGamma(stream, (q.Degrees[k]+float64(len(q.Columns)))/2)))
		}
	}
	return noise
}

// BuildSpreadGrowth builds the factors [n, 1] from some spreads [n, 1] to new draws of them, given the same s·z. z is [n, rank], and noise [n, 2].
func BuildSpreadGrowth(z, spreads, noise *Node) *Node {
	degrees, chiSquare := Slice(noise, AxisRange(), AxisElem(0)), Slice(noise, AxisRange(), AxisElem(1))
	return Sqrt(Div(Add(Div(degrees, Square(spreads)), ExpandAxes(ReduceSum(Square(z), 1), -1)), chiSquare))
}

// Components returns their number.
func (d *Drawer) Components() int { return len(d.shares) }

// Rank returns the number of coordinates.
func (d *Drawer) Rank() int { return len(d.means) / len(d.shares) }

// Choose returns the component of each of some groups, [groups]. They are allotted systematically, by a uniform draw u in [0, 1).
// Neighbours follow each other, so that their roundings cancel in the share of a region.
func (d *Drawer) Choose(groups int, u float64) (components []int32) {
	tour, shares := d.tour(), make([]float64, len(d.shares))
	for i, k := range tour {
		shares[i] = d.shares[k]
	}
	for _, i := range importance.Systematic(shares, groups, u) {
		components = append(components, int32(tour[i]))
	}
	return components
}

// Cover is [Drawer.Choose] for groups that must measure every component: each gets one before any gets a second, unless its share is
// negligible. The draws of a component then need a log weight, [K], which is 0 if it has exactly its share of the groups.
func (d *Drawer) Cover(groups int) (components []int32, logWeights []float64) {
	const negligible = 1e-5
	counts, loads := make([]float64, len(d.shares)), slices.Clone(d.shares)
	for k, share := range d.shares {
		if share > negligible {
			loads[k]++ // beyond any share
		}
	}
	for range groups {
		k := floats.MaxIdx(loads)
		components, counts[k] = append(components, int32(k)), counts[k]+1
		loads[k] = d.shares[k] / (counts[k] + 0.5)
	}
	for k, share := range d.shares {
		logWeights = append(logWeights, math.Log(share*float64(groups)/max(1, counts[k])))
	}
	return components, logWeights
}

// DrawSpreads returns those of the draws of groups with these components, [groups·GroupSize].
func (d *Drawer) DrawSpreads(stream *rng.Stream, components []int32) []float32 {
	spreads := make([]float32, 0, len(components)*GroupSize)
	for _, k := range components {
		for range GroupSize {
			spreads = append(spreads, float32(d.drawSpread(stream, int(k))))
		}
	}
	return spreads
}

// Colour builds the coordinates of draws, [n, rank], from their s·z, [n, rank], and the components of their equal groups, [groups, 1].
func (d *Drawer) Colour(scaled, components *Node) *Node {
	g, n, groups, rank := scaled.Graph(), scaled.Shape().Dim(0), components.Shape().Dim(0), d.Rank()
	var factors *Node
	if fixed.IsCollected(g) && len(d.factors) >= fixed.MinSize {
		factors = d.input().In(g)
	} else {
		factors = buildConstant(scaled, d.factors, len(d.shares), len(d.factors)/len(d.shares))
	}
	factors, scaled = Gather(factors, components), regroupNegated(scaled, groups, n/groups, rank)
	if len(d.factors) == len(d.means) {
		scaled = Mul(scaled, ExpandAxes(factors, 1))
	} else {
		scaled = DotGeneral(scaled, []int{2}, []int{0}, Reshape(factors, groups, rank, rank), []int{2}, []int{0})
	}
	means := Gather(buildConstant(scaled, d.means, len(d.shares), rank), components)
	return regroupNegated(Sub(scaled, ExpandAxes(means, 1)), n, rank)
}

// regroupNegated builds −x in another shape. After a plain reshape, the backend in Go would take all rows of 16 groups as one block for
// the network and the density too, which no cache holds. An operation on the flat array hides that the rows are the same.
func regroupNegated(x *Node, dims ...int) *Node {
	return Reshape(Neg(Reshape(x, x.Shape().Size())), dims...)
}

// LogOwnTerms builds the logarithm of each draw's own term in q, [groups, GroupSize], from the arguments of [Drawer.Colour]. That lower
// bound of log q needs no matrix.
func (q *Mixture) LogOwnTerms(scaled, components *Node) *Node {
	ofGroups := func(numbers []float64) *Node {
		return Gather(buildConstant(scaled, backend.To32(numbers), len(numbers), 1), components)
	}
	squares := Reshape(ReduceSum(Square(scaled), 1), components.Shape().Dim(0), GroupSize)
	return q.buildTerms(squares, ofGroups(q.peaks), ofGroups(q.Degrees))
}

// buildTerms builds the logarithms of terms at squared distances, for components with these peaks and degrees of freedom.
func (q *Mixture) buildTerms(squares, peaks, degrees *Node) *Node {
	return Sub(peaks, Mul(Log1p(Div(squares, degrees)), MulScalar(AddScalar(degrees, float64(len(q.Columns))), 0.5)))
}

// buildConstant builds an array with the type of another node.
func buildConstant(like *Node, numbers []float32, dims ...int) *Node {
	return ConvertDType(ConstTensor(like.Graph(), tensors.FromFlatDataAndDimensions(numbers, dims...)), like.DType())
}
