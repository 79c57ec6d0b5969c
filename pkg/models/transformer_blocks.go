package models

import (
	"fmt"
	"math"

	. "github.com/gomlx/gomlx/core/graph"
)

// MultiheadSelfAttention is softmax(q kᵀ/√h) v over the tokens of a state, h the width of a head, without a mask (Vaswani
// et al. 2017). qkv computes [queries | keys | values], each ordered by head; out_proj combines the heads.
type MultiheadSelfAttention struct {
	EmbedDim int // D
	NumHeads int // divides D
}

func (a MultiheadSelfAttention) parts() []layer {
	return []layer{xavierLinear(a.EmbedDim, 3*a.EmbedDim), xavierLinear(a.EmbedDim, a.EmbedDim)}
}

// Params lists qkv and out_proj.
func (a MultiheadSelfAttention) Params() []Param {
	p := a.parts()
	return append(under("qkv", p[0]), under("out_proj", p[1])...)
}

// Apply builds the attention of tokens x [batch, tokens, D].
func (a MultiheadSelfAttention) Apply(x *Node, weights []*Node) *Node {
	if a.NumHeads < 1 || a.EmbedDim%a.NumHeads != 0 {
		panic(fmt.Errorf("models: num_heads: %d, want a divisor of %d, the width", a.NumHeads, a.EmbedDim))
	}
	w := deal(weights, a.parts()...)
	batch, tokens, width := x.Shape().Dimensions[0], x.Shape().Dimensions[1], a.EmbedDim/a.NumHeads
	heads := func(k int) *Node { return Reshape(apply(x, chunk(w[0], k, 3)), batch, tokens, a.NumHeads, width) }
	q, k, v := heads(0), heads(1), heads(2)
	scores := DotGeneral(q, []int{3}, []int{0, 2}, k, []int{3}, []int{0, 2}) // [batch, heads, tokens, tokens]
	attention := softmax(MulScalar(scores, 1/math.Sqrt(float64(width))))
	mixed := DotGeneral(attention, []int{3}, []int{0, 1}, v, []int{1}, []int{0, 2}) // [batch, heads, tokens, width]
	return apply(Reshape(Transpose(mixed, 1, 2), batch, tokens, a.EmbedDim), w[1])
}

// modulation is the layer Linear(cond, n·D) that computes shifts, scales and gates from SiLU(c). It starts at 0.
type modulation struct{ cond, n, dim int }

func (m modulation) Params() []Param { return under("1", zeroLinear(m.cond, m.n*m.dim)) } // index 0 is the SiLU

// apply builds the n vectors, [batch, D], or with tokens [batch, 1, D].
func (m modulation) apply(c *Node, tokens bool, weights []*Node) []*Node {
	out := splitLast(apply(silu(c), weights), m.n)
	if tokens {
		for k := range out {
			out[k] = ExpandAxes(out[k], 1)
		}
	}
	return out
}

// modulate is h(1 + scale) + shift.
func modulate(h, shift, scale *Node) *Node { return Add(Mul(h, AddScalar(scale, 1)), shift) }

// AdaLNZeroBlock is a transformer block that is conditioned on a vector c (Peebles and Xie 2023, adaLN-Zero). c determines a shift b, a
// scale s and a gate g for each of its two halves,
//
//	x ← x + g₁·Attention(LN(x)(1 + s₁) + b₁)
//	x ← x + g₂·FeedForward(LN(x)(1 + s₂) + b₂)
//
// with (b₁, s₁, g₁, b₂, s₂, g₂) = Linear(SiLU(c)). That layer starts at 0, so the block starts as the identity.
type AdaLNZeroBlock struct {
	EmbedDim int     // D
	NumHeads int     // divides D
	CondDim  int     // width of c
	MLPRatio float64 // width of the feed-forward's hidden layer, in units of D
	Eps      float64 // added to the variance of the layer norms; 0 means 1e-6
}

func (b AdaLNZeroBlock) parts() (MultiheadSelfAttention, FeedForward, modulation) {
	return MultiheadSelfAttention{b.EmbedDim, b.NumHeads}, FeedForward{EmbedDim: b.EmbedDim, Ratio: b.MLPRatio}, modulation{b.CondDim, 6, b.EmbedDim}
}

// Params lists attn, mlp and modulation.
func (b AdaLNZeroBlock) Params() []Param {
	attn, mlp, m := b.parts()
	return append(append(under("attn", attn), under("mlp", mlp)...), under("modulation", m)...)
}

// Apply builds the block for tokens x [batch, tokens, D] and c [batch, CondDim], or [1, CondDim] if all share one.
func (b AdaLNZeroBlock) Apply(x, c *Node, weights []*Node) *Node {
	attn, mlp, m := b.parts()
	w := deal(weights, attn, mlp, m)
	v := m.apply(c, true, w[2])
	x = Add(x, Mul(v[2], attn.Apply(modulate(layerNorm(x, b.Eps), v[0], v[1]), w[0])))
	return Add(x, Mul(v[5], mlp.Apply(modulate(layerNorm(x, b.Eps), v[3], v[4]), w[1])))
}

// AdaLNZeroMLPBlock is the second half of an AdaLNZeroBlock on plain vectors, x + g·FeedForward(LN(x)(1 + s) + b).
type AdaLNZeroMLPBlock struct {
	EmbedDim   int
	CondDim    int
	MLPRatio   float64
	Activation string  // of the feed-forward
	Eps        float64 // 0 means 1e-6
}

func (b AdaLNZeroMLPBlock) parts() (FeedForward, modulation) {
	return FeedForward{b.EmbedDim, b.MLPRatio, b.Activation}, modulation{b.CondDim, 3, b.EmbedDim}
}

// Params lists mlp and modulation.
func (b AdaLNZeroMLPBlock) Params() []Param {
	mlp, m := b.parts()
	return append(under("mlp", mlp), under("modulation", m)...)
}

// Apply builds the block for x [batch, D] and c [batch or 1, CondDim].
func (b AdaLNZeroMLPBlock) Apply(x, c *Node, weights []*Node) *Node {
	mlp, m := b.parts()
	w := deal(weights, mlp, m)
	v := m.apply(c, false, w[1])
	return Add(x, Mul(v[2], mlp.Apply(modulate(layerNorm(x, b.Eps), v[0], v[1]), w[0])))
}

// AdaLNZeroLinearHead is the last layer on vectors or tokens, Linear(LN(x)(1 + s) + b). It starts at 0, and so does its output.
type AdaLNZeroLinearHead struct {
	EmbedDim int // D
	CondDim  int
	OutDim   int
	Eps      float64 // 0 means 1e-6
}

func (h AdaLNZeroLinearHead) parts() (modulation, linear) {
	return modulation{h.CondDim, 2, h.EmbedDim}, zeroLinear(h.EmbedDim, h.OutDim)
}

// Params lists modulation and proj.
func (h AdaLNZeroLinearHead) Params() []Param {
	m, proj := h.parts()
	return append(under("modulation", m), under("proj", proj)...)
}

// Apply builds the layer for x [batch, D] or [batch, tokens, D] and c [batch or 1, CondDim].
func (h AdaLNZeroLinearHead) Apply(x, c *Node, weights []*Node) *Node {
	m, proj := h.parts()
	w := deal(weights, m, proj)
	v := m.apply(c, x.Rank() == 3, w[0])
	return apply(modulate(layerNorm(x, h.Eps), v[0], v[1]), w[1])
}

// AdaLNZeroPatchHead turns the tokens of a grid into an image: an AdaLNZeroLinearHead computes the p²·channels values of each patch.
type AdaLNZeroPatchHead struct {
	EmbedDim    int
	CondDim     int
	PatchSize   int // p
	OutChannels int
	Grid        [2]int  // rows and columns of patches
	Eps         float64 // 0 means 1e-6
}

func (h AdaLNZeroPatchHead) linear() AdaLNZeroLinearHead {
	return AdaLNZeroLinearHead{h.EmbedDim, h.CondDim, h.PatchSize * h.PatchSize * h.OutChannels, h.Eps}
}

// Params lists modulation and proj.
func (h AdaLNZeroPatchHead) Params() []Param { return h.linear().Params() }

// Apply builds the image [batch, channels, height, width] of tokens [batch, rows·columns, D].
func (h AdaLNZeroPatchHead) Apply(tokens, c *Node, weights []*Node) *Node {
	return Unpatchify2D(h.linear().Apply(tokens, c, weights), h.PatchSize, h.Grid)
}

// ConvPatchEmbed2D converts each p×p patch of an image to a token, by a convolution with kernel and stride p. Patches do not
// overlap, so it is one product. Its parameters are proj.weight [D, channels, p, p] and proj.bias [D].
type ConvPatchEmbed2D struct {
	InChannels int
	EmbedDim   int // D
	PatchSize  int // p
}

// Params lists proj.
func (e ConvPatchEmbed2D) Params() []Param {
	fanIn := e.InChannels * e.PatchSize * e.PatchSize
	return []Param{
		{Name: "proj.weight", Shape: []int{e.EmbedDim, e.InChannels, e.PatchSize, e.PatchSize}, Init: xavierInit(fanIn, e.EmbedDim)},
		{Name: "proj.bias", Shape: []int{e.EmbedDim}, Init: zeroInit},
	}
}

// Apply builds the tokens [batch, rows·columns, D] of an image [batch, channels, height, width], row by row.
func (e ConvPatchEmbed2D) Apply(image *Node, weights []*Node) *Node {
	x := patchGrid(image, e.PatchSize)
	d := x.Shape().Dimensions // batch, channels, rows, p, columns, p
	x = Reshape(TransposeAllAxes(x, 0, 2, 4, 1, 3, 5), d[0], d[2]*d[4], d[1]*d[3]*d[5])
	return addBias(times(x, Reshape(weights[0], e.EmbedDim, -1)), weights[1])
}

// Patchify2D cuts an image [batch, channels, height, width] into p×p patches, [batch, rows·columns, p·p·channels]: row by
// row, and in a patch too, the channel fastest. It panics if p does not divide height and width.
func Patchify2D(image *Node, p int) *Node {
	x := patchGrid(image, p)
	d := x.Shape().Dimensions
	return Reshape(TransposeAllAxes(x, 0, 2, 4, 3, 5, 1), d[0], d[2]*d[4], d[3]*d[5]*d[1])
}

// Unpatchify2D is the inverse of [Patchify2D] for a grid of rows and columns of patches.
func Unpatchify2D(patches *Node, p int, grid [2]int) *Node {
	d := patches.Shape().Dimensions
	if patches.Rank() != 3 || d[1] != grid[0]*grid[1] || d[2]%(p*p) != 0 {
		panic(fmt.Errorf("models: patches %s, want [batch, %d, a multiple of %d]", patches.Shape(), grid[0]*grid[1], p*p))
	}
	channels := d[2] / (p * p)
	x := Reshape(patches, d[0], grid[0], grid[1], p, p, channels)
	return Reshape(TransposeAllAxes(x, 0, 5, 1, 3, 2, 4), d[0], channels, grid[0]*p, grid[1]*p)
}

// patchGrid reshapes an image to [batch, channels, rows, p, columns, p].
func patchGrid(image *Node, p int) *Node {
	d := image.Shape().Dimensions
	if image.Rank() != 4 || d[2]%p != 0 || d[3]%p != 0 {
		panic(fmt.Errorf("models: image %s, want [batch, channels, height, width] with sides that patches of %d divide", image.Shape(), p))
	}
	return Reshape(image, d[0], d[1], d[2]/p, p, d[3]/p, p)
}

// SinCosPositions2D is the table [rows·columns, dim] with the positions of the tokens of a grid: the first half of a row
// for the column, the second for the row, each the sines and then the cosines of pos·10000^(−4k/dim), k < dim/4. dim is a
// multiple of 4. TorchEBM calls it build_2d_sincos_pos_embed.
func SinCosPositions2D(dim, rows, columns int) []float64 {
	quarter := dim / 4
	table := make([]float64, 0, rows*columns*dim)
	for row := range rows {
		for column := range columns {
			for _, pos := range []int{column, row} {
				for _, f := range []func(float64) float64{math.Sin, math.Cos} {
					for k := range quarter {
						table = append(table, f(float64(pos)*math.Pow(10000, -float64(k)/float64(quarter))))
					}
				}
			}
		}
	}
	return table
}
