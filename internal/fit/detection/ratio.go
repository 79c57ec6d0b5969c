package detection

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/fit/importance"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file estimates the log ratio of the densities of data and of a model's samples, as the logit of a classifier between them
// (noise-contrastive estimation, Gutmann and Hyvärinen 2010). The model times the ratio is a better model.

var ratioSettings = settings{rate: 0.35, ridge: 4, minLeafRows: 30, maxStep: 3}

const (
	// firstSplitGain is what splits must gain at first. A gain is about χ² with one degree of freedom, and the best of a thousand reaches 11.
	// So clear faults are corrected before any noise is fitted; the limit is halved twice, and then dropped for the many faint ones.
	firstSplitGain = 12.0
	// Limits of a log ratio, in nats. The upper one keeps importance resampling from repeating rows.
	minLogRatio, maxLogRatio = -6.0, 2.5
	// maxRootBins is the largest number of bins of a column that gets trees of its own.
	maxRootBins = 40
	// ratioPatience is the number of trees without a better held-out gain that end a validation, beside one for each root.
	ratioPatience = 15
)

// Contrast has rows of data and samples of a model, [n·dim] and [m·dim]. There should be several times as many samples.
type Contrast struct {
	Data, Samples []float64
	// NumValues [dim] has the number of values of each category, whose cells are their indices, and 0 for a column of numbers.
	NumValues []int
	Blocks    *dependence.Blocks // of the data; nil for independent rows
}

// Validation is what a ratio gains on held-out rows.
type Validation struct {
	Trees        int
	Gain, StdErr float64 // of the mean log-likelihood, in nats
}

// ValidateRatio fits up to maxTrees trees to train, and returns the fewest that raise the likelihood of held nearly as much as any number:
// within a standard error, and within a tenth of the gain. Further trees mostly memorise rows, which samples would then copy.
func ValidateRatio(train, held Contrast, maxTrees int, stream *rng.Stream) Validation {
	const maxLoss = 0.1
	var best Validation
	var records []Validation // each better than the one before
	r := newRatio(train, stream)
	held = held.extended(r.pairs)
	onData, onSamples := make([]float64, len(held.Data)/len(r.bins)), make([]float64, len(held.Samples)/len(r.bins))
	for n := 1; n <= maxTrees && n-best.Trees <= ratioPatience+len(r.roots); n++ {
		tree := r.next()
		if tree == nil {
			break
		}
		gains := addTree(onData, tree, held.Data)
		mean, std := stat.MeanStdDev(gains, nil)
		std *= held.Blocks.Inflation(gains, nil)
		if gain := mean - importance.LogMean(addTree(onSamples, tree, held.Samples)); gain > best.Gain {
			best = Validation{Trees: n, Gain: gain, StdErr: std * math.Sqrt(1/float64(len(onData))+1/float64(len(onSamples)))}
			records = append(records, best)
		}
	}
	for _, v := range records {
		if v.Gain >= best.Gain-min(best.StdErr, maxLoss*best.Gain) {
			return v
		}
	}
	return best
}

// addTree adds a tree's values at rows [n·dim] to sums [n], and returns a clipped copy of them.
func addTree(sums []float64, tree columns.Tree, rows []float64) []float64 {
	clipped, dim := make([]float64, len(sums)), len(rows)/len(sums)
	for i := range sums {
		sums[i] += tree.At(rows[i*dim:])
		clipped[i] = min(max(sums[i], minLogRatio), maxLogRatio)
	}
	return clipped
}

// FitRatio returns a log ratio of up to so many trees, without its LogMean; nil if no split lowers the loss.
func FitRatio(train Contrast, maxTrees int, stream *rng.Stream) *columns.Ensemble {
	r := newRatio(train, stream)
	out := &columns.Ensemble{Pairs: r.pairs, Min: minLogRatio}
	for range maxTrees {
		tree := r.next()
		if tree == nil {
			break
		}
		out.Trees = append(out.Trees, tree)
	}
	if out.Trees == nil {
		return nil
	}
	out.Max = float64(float32(min(maxLogRatio, slices.Max(r.logits))))
	if out.Prepare(len(train.NumValues)) != nil { // a value is not a number
		return nil
	}
	return out
}

// ratio is a fit in progress.
type ratio struct {
	booster
	pairs   [][2]int // see [columns.Ensemble]
	bins    Bins
	all     []column
	rows    []int
	samples int // the first rows; the others are data
	roots   []root
	minGain float64 // of a split
	stream  *rng.Stream
}

// root is a way to begin a tree. A mixture matches the frequencies of categories, so a greedy tree sees no gain in splitting by one, and
// misses what is wrong within a class. So each column with few values also gets trees whose first split is by it.
type root struct {
	columns []column // among which the first split is chosen; nil for all
	gain    float64  // of its last tree; +Inf before the first
}

func newRatio(train Contrast, stream *rng.Stream) *ratio {
	pairs := train.relatedPairs()
	train = train.extended(pairs)
	bins := train.bins()
	n := (len(train.Samples) + len(train.Data)) / len(bins)
	r := &ratio{booster: newBooster(ratioSettings, n), bins: bins, all: bins.encode(train.Samples, train.Data), rows: make([]int, n),
		samples: len(train.Samples) / len(bins), roots: []root{{gain: math.Inf(1)}}, pairs: pairs, minGain: firstSplitGain, stream: stream}
	for i := range r.rows {
		r.rows[i] = i
	}
	for j, c := range r.all {
		if c.numBins <= maxRootBins && len(r.roots) < maxColumns {
			r.roots = append(r.roots, root{columns: r.all[j : j+1], gain: math.Inf(1)})
		}
	}
	return r
}

// next adds a tree, from the root whose last one gained most. It returns nil if none has a split left.
func (r *ratio) next() columns.Tree {
	r.beginTree(r.all, r.samples, r.stream)
	for {
		from := &r.roots[0]
		for i := range r.roots {
			if r.roots[i].gain > from.gain {
				from = &r.roots[i]
			}
		}
		if from.gain <= 0 && r.minGain == 0 {
			return nil
		}
		if from.gain <= 0 {
			r.relax()
			continue
		}
		top := r.grow(r.rows, from.columns)
		if from.gain = top.prune(r.minGain); from.gain > 0 {
			r.add(top)
			return r.export(nil, top)
		}
	}
}

// relax lowers the gain that a split needs, and gives every root another chance.
func (r *ratio) relax() {
	if r.minGain /= 2; r.minGain < firstSplitGain/4 {
		r.minGain = 0
	}
	for i := range r.roots {
		r.roots[i].gain = math.Inf(1)
	}
}

// prune removes the subtrees whose splits gain less than minGain on average, and returns what the others gain beyond that.
func (n *node) prune(minGain float64) float64 {
	if n.split == nil {
		return 0
	}
	gain := n.split.gain - minGain + n.left.prune(minGain) + n.right.prune(minGain)
	if gain <= 0 {
		n.split = nil
		return 0
	}
	return gain
}

// export appends the nodes of a tree in preorder. Values are float32, since their last bits depend on the architecture.
func (r *ratio) export(tree columns.Tree, n *node) columns.Tree {
	if n.split == nil {
		return append(tree, columns.TreeNode{Value: float64(float32(r.step(n.total)))})
	}
	at, out, of := len(tree), columns.TreeNode{Column: n.split.index}, r.bins[n.split.index]
	for bin, left := range n.split.left[:n.split.numBins] {
		switch {
		case left && of.unordered:
			out.Categories = append(out.Categories, bin)
		case left:
			out.Threshold = of.thresholds[bin]
		}
	}
	tree = r.export(append(tree, out), n.left)
	tree[at].Right = len(tree)
	return r.export(tree, n.right)
}
