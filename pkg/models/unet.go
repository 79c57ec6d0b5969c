package models

import (
	"fmt"
	"math"

	. "github.com/gomlx/gomlx/pkg/core/graph"
)

// unet is the body of model.kind: unet, a small U-Net (Ronneberger et al. 2015) whose layers the noise level modulates:
//
//	h ← patches of the image as channels
//	h ← φ(down.s ∗ h), halved between two stages       each stage s, whose h is kept
//	h ← h + spread · MLP(h)                            all pixels of the last stage at once
//	h ← h + φ(up.s.b ∗ h)                              each block b of each stage, from the last to the first
//	h ← doubled(narrow.s ∗ h) + the h that was kept    between two stages
//
// Kernels are 3×3, those of narrow and of the heads 1×1. The MLP sees the whole image, which convolutions alone would need many layers for.
type unet struct {
	image    [3]int // channels, height, width
	patch    int
	channels []int
	blocks   int
	middle   filmMLP
}

func (c Config) makeUNet(in Input) (Network, error) {
	image, err := imageOf(c.Image, in.Dim)
	if err != nil {
		return nil, err
	}
	u := unet{image: image, patch: *c.PatchSize, channels: c.Channels, blocks: c.Blocks, middle: filmMLP{hidden: c.Hidden}}
	if err := u.check(); err != nil {
		return nil, err
	}
	height, width, channels := u.bottom()
	u.middle.in = height * width * channels
	return networkOr(newDenoiser(c.Kind, in, u))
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
	if len(f) > 0 {
		return f.err()
	}
	if by := u.patch << (len(u.channels) - 1); u.image[0] < 1 || u.image[1] < 1 || u.image[2] < 1 || u.image[1]%by != 0 || u.image[2]%by != 0 {
		f.add("image", "%v, want a height and a width that are multiples of %d, for patch_size: %d and %d stages of channels; or use smaller patches or fewer stages",
			u.image, by, u.patch, len(u.channels))
	}
	return f.err()
}

// bottom returns the size of the last stage.
func (u unet) bottom() (height, width, channels int) {
	by := u.patch << (len(u.channels) - 1)
	return u.image[1] / by, u.image[2] / by, u.channels[len(u.channels)-1]
}

// inPatch is the number of values in a patch.
func (u unet) inPatch() int { return u.image[0] * u.patch * u.patch }

func (u unet) Params() (params []Param) {
	kernel := func(name string, in, out, side int) {
		params = append(params, Param{name + ".weight", []int{out, in, side, side}, uniformInit(math.Sqrt(3 / float64(in*side*side)))})
	}
	conv := func(name string, in, out int) {
		kernel(name, in, out, kernelSize)
		params = append(params, filmParams(name, out)...)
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
		in = out
	}
	params = append(params, u.middle.Params()...)
	params = append(params, Param{"spread.weight", []int{u.middle.in, u.middle.width()}, uniformInit(1 / math.Sqrt(float64(u.middle.width())))})
	return append(params, headWeights(u.inPatch(), u.channels[0], 1, 1)...)
}

func (u unet) heads(input, level *Node, w map[string]*Node) heads {
	batch, p := input.Shape().Dimensions[0], u.patch
	channels, height, width := u.image[0], u.image[1]/p, u.image[2]/p
	conv := func(name string, h *Node) *Node {
		gain, shift := film(name, level, w)
		return siluTwice(Add(Mul(convolve(h, kernelMatrix(w[name+".weight"])), asImages(gain, 1, 1)), asImages(shift, 1, 1)))
	}
	mix := func(name string, h *Node) *Node { return mixChannels(h, kernelMatrix(w[name+".weight"])) }

	h := asImages(Reshape(TransposeAllAxes(Reshape(input, batch, channels, height, p, width, p), 0, 2, 4, 1, 3, 5), batch, -1), height, width)
	kept := make([]*Node, len(u.channels))
	for s := range u.channels {
		if s > 0 {
			h = halved(h)
		}
		h = conv(fmt.Sprintf("down.%d", s), h)
		kept[s] = h
	}
	last, scalar := u.middle.apply(asRows(h, batch), level, w)
	h = Add(h, asImages(times(last, w["spread.weight"]), h.Shape().Dimensions[1], h.Shape().Dimensions[2]))
	for s := len(u.channels) - 1; s >= 0; s-- {
		for b := range u.blocks {
			h = Add(h, conv(fmt.Sprintf("up.%d.%d", s, b), h))
		}
		if s > 0 {
			h = Add(doubled(mix(fmt.Sprintf("narrow.%d", s), h)), kept[s-1])
		}
	}
	head := func(name string, h *Node) *Node {
		patches := Reshape(asRows(mix(name, h), batch), batch, height, width, channels, p, p)
		return Reshape(TransposeAllAxes(patches, 0, 3, 1, 4, 2, 5), batch, -1)
	}
	return heads{head("mean", h), head("variance", h), head("kappa", StopGradient(h)), scalar}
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
