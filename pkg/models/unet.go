package models

import (
	"fmt"
	"math"

	. "github.com/gomlx/gomlx/core/graph"
)

// unet is the body of model.kind: unet, a small U-Net (Ronneberger et al. 2015) whose layers the noise level modulates:
//
//	h ← patches of the image as channels               padded with zeros to a size that all stages can halve
//	h ← φ(down.s ∗ h), halved between two stages       each stage s, whose h is kept
//	h ← h + spread · MLP(h)                            all pixels of the last stage at once
//	h ← h + dropout(φ(up.s.b ∗ norm(h)))               each block b of each stage, from the last to the first
//	h ← h + attention.s(norm(h))                       with heads, in the last stage and those of at most 256 pixels
//	h ← doubled(narrow.s ∗ h) + the h that was kept    between two stages
//
// Kernels are 3×3, those of narrow and of the heads 1×1. The MLP sees the whole image, which convolutions alone would need many layers for.
type unet struct {
	image    [3]int // channels, height, width
	patch    int
	channels []int
	blocks   int
	middle   filmMLP

	normalised bool    // blocks normalise the channels of each pixel of their input
	numHeads   int     // of the attention; 0 for none
	dropout    float64 // probability that a training step drops a channel of a block
}

// whitened reports whether the input is whitened. κ then belongs to axes, so that it comes from the MLP.
func (u unet) whitened() bool { return u.middle.bands }

// maxTokens is the number of pixels up to which a stage has attention: 16×16, as in Ho et al. 2020.
const maxTokens = 256

func (c Config) makeUNet(in Input) (Network, error) {
	image, err := imageOf(c.Image, in.Dim)
	if err != nil {
		return nil, err
	}
	u := unet{image: image, patch: *c.PatchSize, channels: c.Channels, blocks: c.Blocks, middle: filmMLP{hidden: c.Hidden, features: c.filmFeatures(in), bands: in.Covariance != nil},
		normalised: c.LayerNorm, numHeads: or(c.NumHeads, 0), dropout: c.Dropout}
	if err := u.check(); err != nil {
		return nil, err
	}
	last := len(u.channels) - 1
	height, width := u.size(last)
	u.middle.in = height * width * u.channels[last]
	return networkOr(c.newDenoiser(in, u))
}

func (u unet) check() error {
	var f faults
	u.middle.check(&f)
	if len(u.channels) == 0 || len(u.channels) > 16 {
		f.add("channels", "%d stages, want 1 to 16", len(u.channels))
	}
	for i, c := range u.channels {
		if c < 1 {
			f.add("channels", "stage %d has %d, want at least 1", i, c)
		}
	}
	if u.blocks < 1 {
		f.add("blocks", "%d, want at least 1", u.blocks)
	}
	if u.patch < 1 || u.patch > 1<<16 {
		f.add("patch_size", "%d, want 1 to %d", u.patch, 1<<16)
	}
	f.atLeast("num_heads", u.numHeads, 0)
	if !(u.dropout >= 0 && u.dropout < 1) {
		f.add("dropout", "%g, want a probability in [0, 1)", u.dropout)
	}
	if len(f) > 0 {
		return f.err()
	}
	if by := u.patch << (len(u.channels) - 1); min(u.image[0], u.image[1], u.image[2]) < 1 || max(u.image[1], u.image[2]) < by {
		f.add("image", "%v, want a height or a width of at least %d, for patch_size: %d and %d stages of channels; or use smaller patches or fewer stages",
			u.image, by, u.patch, len(u.channels))
	}
	for s, channels := range u.channels {
		if u.attends(s) && channels%u.numHeads != 0 {
			f.add("num_heads", "%d, want a divisor of %d, the channels of stage %d", u.numHeads, channels, s)
		}
	}
	return f.err()
}

// size returns the height and the width of a stage, with the padding.
func (u unet) size(stage int) (height, width int) {
	last := len(u.channels) - 1
	by := u.patch << last
	return (u.image[1] + by - 1) / by << (last - stage), (u.image[2] + by - 1) / by << (last - stage)
}

// attends reports whether a stage has attention.
func (u unet) attends(stage int) bool {
	height, width := u.size(stage)
	return u.numHeads > 0 && (height*width <= maxTokens || stage == len(u.channels)-1)
}

// attention returns the attention of a stage, and its parameters. Its output starts at 0.
func (u unet) attention(stage int) (MultiheadSelfAttention, []Param) {
	a := MultiheadSelfAttention{EmbedDim: u.channels[stage], NumHeads: u.numHeads}
	params := under(fmt.Sprintf("attention.%d", stage), a)
	params[len(params)-2].Init = zeroInit // out_proj.weight
	return a, params
}

// dropoutUnits is the number of channels that may be dropped.
func (u unet) dropoutUnits() (n int) {
	if u.dropout == 0 {
		return 0
	}
	for _, channels := range u.channels {
		n += u.blocks * channels
	}
	return n
}

// inPatch is the number of values in a patch.
func (u unet) inPatch() int { return u.image[0] * u.patch * u.patch }

func (u unet) Params() (params []Param) {
	kernel := func(name string, in, out, side int) {
		params = append(params, Param{name + ".weight", []int{out, in, side, side}, uniformInit(math.Sqrt(3 / float64(in*side*side)))})
	}
	conv := func(name string, in, out int) {
		kernel(name, in, out, kernelSize)
		params = append(params, filmParams(name, out, u.middle.features)...)
	}
	in := u.inPatch()
	for s, out := range u.channels {
		conv(fmt.Sprintf("down.%d", s), in, out)
		for b := range u.blocks {
			conv(fmt.Sprintf("up.%d.%d", s, b), out, out)
		}
		if s > 0 {
			kernel(fmt.Sprintf("narrow.%d", s), out, in, 1)
		}
		if u.attends(s) {
			_, own := u.attention(s)
			params = append(params, own...)
		}
		in = out
	}
	params = append(params, u.middle.Params()...)
	params = append(params, Param{"spread.weight", []int{u.middle.in, u.middle.width()}, uniformInit(1 / math.Sqrt(float64(u.middle.width())))})
	heads := headWeights(u.inPatch(), u.channels[0], 1, 1)
	if u.whitened() {
		conv("energy", u.inPatch(), u.channels[0])
		kernel("colour", u.inPatch(), u.channels[0], 1)
		heads[len(heads)-1].Shape = []int{u.image[0] * u.image[1] * u.image[2], u.middle.width()} // of κ
	}
	return append(params, heads...)
}

func (u unet) heads(in bodyInput) heads {
	batch, w := in.states.Shape().Dimensions[0], in.weights
	mix := func(name string, h *Node) *Node { return mixChannels(h, kernelMatrix(w[name+".weight"])) }
	linear := func(name string, h *Node) *Node {
		gain, shift := film(name, in.level, w)
		return Add(Mul(convolve(h, kernelMatrix(w[name+".weight"])), asImages(gain, 1, 1)), asImages(shift, 1, 1))
	}
	conv := func(name string, h *Node) *Node { return siluTwice(linear(name, h)) }

	patches := u.toPatches(in.states)
	h := linear("down.0", patches)
	if u.whitened() {
		// Whitening hides the colour of a region. The logarithm of a squared filter measures local contrast, which SiLUs learn slowly.
		h = siluTwice(Add(h, MulScalar(mix("colour", u.toPatches(in.denoised)), 2)))
		h = Add(h, Log(OnePlus(Square(linear("energy", patches)))))
	} else {
		h = siluTwice(h)
	}
	kept := []*Node{h}
	for s := 1; s < len(u.channels); s++ {
		h = conv(fmt.Sprintf("down.%d", s), halved(h))
		kept = append(kept, h)
	}
	last, scalar := u.middle.apply(asRows(h, batch), in.bands, in.level, w)
	h = Add(h, asImages(times(last, w["spread.weight"]), h.Shape().Dimensions[1], h.Shape().Dimensions[2]))
	drop := u.dropper(in.dropout)
	for s := len(u.channels) - 1; s >= 0; s-- {
		for b := range u.blocks {
			input := h
			if u.normalised {
				input = normalise(h, channelAxis, 0)
			}
			h = Add(h, drop(conv(fmt.Sprintf("up.%d.%d", s, b), input)))
		}
		if u.attends(s) {
			h = Add(h, u.attend(s, asRows(h, batch), w))
		}
		if s > 0 {
			h = Add(doubled(mix(fmt.Sprintf("narrow.%d", s), h)), kept[s-1])
		}
	}
	out := heads{mean: u.fromPatches(mix("mean", h), batch), variance: u.fromPatches(mix("variance", h), batch), scalar: scalar, last: last}
	if u.whitened() {
		out.kappa = times(StopGradient(last), w["kappa.weight"])
	} else {
		out.kappa = u.fromPatches(mix("kappa", StopGradient(h)), batch)
	}
	return out
}

// channelAxis is the axis of the channels in both arrangements of [asImages].
const channelAxis = 3

// dropper returns a function that drops whole channels of images (Tompson et al. 2015). Each call takes the next columns of uniforms
// [batch, dropoutUnits]; for nil it drops nothing.
func (u unet) dropper(uniforms *Node) func(h *Node) *Node {
	used := 0
	return func(h *Node) *Node {
		if uniforms == nil {
			return h
		}
		own := columns(uniforms, used, used+h.Shape().Dimensions[channelAxis])
		used += h.Shape().Dimensions[channelAxis]
		mask := Where(above(AddScalar(own, -u.dropout)), MulScalar(OnesLike(own), 1/(1-u.dropout)), ZerosLike(own))
		return Mul(h, asImages(mask, 1, 1))
	}
}

// attend builds the self-attention among the pixels of a stage, as images, from rows [batch, height·width·channels].
func (u unet) attend(stage int, rows *Node, w map[string]*Node) *Node {
	attention, params := u.attention(stage)
	var weights []*Node
	for _, p := range params {
		weights = append(weights, w[p.Name])
	}
	height, width := u.size(stage)
	tokens := layerNorm(Reshape(rows, -1, height*width, u.channels[stage]), 0)
	return asImages(Reshape(attention.Apply(tokens, weights), rows.Shape().Dimensions...), height, width)
}

// toPatches arranges states [batch, dim] as padded images whose channels are the values of a patch.
func (u unet) toPatches(x *Node) *Node {
	batch, p := x.Shape().Dimensions[0], u.patch
	height, width := u.size(0)
	x = withSides(x, u.image[1], u.image[2], height*p, width*p)
	patches := TransposeAllAxes(Reshape(x, batch, u.image[0], height, p, width, p), 0, 2, 4, 1, 3, 5)
	return asImages(Reshape(patches, batch, -1), height, width)
}

// fromPatches is the inverse of toPatches.
func (u unet) fromPatches(h *Node, batch int) *Node {
	p := u.patch
	height, width := u.size(0)
	patches := Reshape(asRows(h, batch), batch, height, width, u.image[0], p, p)
	x := Reshape(TransposeAllAxes(patches, 0, 3, 1, 4, 2, 5), batch, -1)
	return withSides(x, height*p, width*p, u.image[1], u.image[2])
}

// withSides pads images [batch, channels·height·width] with zeros at the bottom and on the right, or crops them there.
func withSides(x *Node, height, width, newHeight, newWidth int) *Node {
	if height == newHeight && width == newWidth {
		return x
	}
	batch := x.Shape().Dimensions[0]
	x = Reshape(x, batch, -1, height, width)
	return Reshape(withLength(withLength(x, 2, newHeight), 3, newWidth), batch, -1)
}

// kernelMatrix turns a kernel [out, in, side, side] into the matrix [side²·in, out] that a convolution multiplies by.
func kernelMatrix(w *Node) *Node {
	out, in := w.Shape().Dimensions[0], w.Shape().Dimensions[1]
	return Reshape(TransposeAllAxes(Reshape(w, out, in, -1), 2, 1, 0), -1, out)
}

// asImages arranges rows [batch, height·width·channels], whose channels are last, as convolutions take them, see [Conv.images].
func asImages(rows *Node, height, width int) *Node {
	batch, channels := rows.Shape().Dimensions[0], rows.Shape().Dimensions[1]/(height*width)
	if !sideBySide(rows) {
		return Reshape(rows, batch, height, width, channels)
	}
	h := Reshape(moreRows(rows, (batch+together-1)/together*together), -1, together, height, width, channels)
	return TransposeAllAxes(h, 0, 2, 3, 4, 1)
}

// asRows is the inverse of asImages.
func asRows(h *Node, batch int) *Node {
	if h.Rank() == 4 {
		return Reshape(h, batch, -1)
	}
	return firstRows(Reshape(TransposeAllAxes(h, 0, 4, 1, 2, 3), h.Shape().Dimensions[0]*together, -1), batch)
}

// doubled repeats every pixel of images 2×2 times.
func doubled(h *Node) *Node {
	d := h.Shape().Dimensions
	with := func(dims ...int) []int { return append(dims, d[3:]...) }
	return Reshape(BroadcastToDims(Reshape(h, with(d[0], d[1], 1, d[2], 1)...), with(d[0], d[1], 2, d[2], 2)...), with(d[0], 2*d[1], 2*d[2])...)
}
