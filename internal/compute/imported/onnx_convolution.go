package imported

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/derivatives"
)

// window describes how a kernel moves along the spatial axes.
type window struct {
	size, strides, dilations []int
	pads                     [][2]int
	out                      []int // number of positions on each axis
}

// window reads the attributes that convolutions and pooling have in common; dims are the sizes of the spatial axes.
func (c *onnxCall) window(dims []int, kernel ...int) window {
	n := len(dims)
	ones := slices.Repeat([]int{1}, n)
	or := func(name string, otherwise []int) []int {
		v := c.list(name)
		if v == nil {
			v = otherwise
		}
		if len(v) != len(otherwise) {
			panic(fmt.Errorf("%s %v for %d axes", name, v, n))
		}
		for _, k := range v {
			if name != "pads" && (k < 1 || k > maxHost) || k < 0 || k > maxHost {
				panic(fmt.Errorf("%s %v", name, v))
			}
		}
		return v
	}
	w := window{size: kernel, strides: or("strides", ones), dilations: or("dilations", ones)}
	if own := or("kernel_shape", ones); kernel == nil {
		w.size = own
	}
	pads := or("pads", make([]int, 2*n))
	for i, d := range dims {
		reach := w.dilations[i]*(w.size[i]-1) + 1
		p := [2]int{pads[i], pads[i+n]}
		switch mode := c.text("auto_pad", "NOTSET"); mode {
		case "NOTSET", "":
		case "VALID":
			p = [2]int{}
		case "SAME_UPPER", "SAME_LOWER":
			total := max(0, ((d+w.strides[i]-1)/w.strides[i]-1)*w.strides[i]+reach-d)
			if p = [2]int{total / 2, total - total/2}; mode == "SAME_LOWER" {
				p = [2]int{total - total/2, total / 2}
			}
		default:
			panic(fmt.Errorf("auto_pad %s", mode))
		}
		room := d + p[0] + p[1] - reach
		if room < 0 {
			panic(fmt.Errorf("a window of %v on %v", w.size, dims))
		}
		out := room/w.strides[i] + 1
		if c.int("ceil_mode", 0) == 1 && room%w.strides[i] != 0 && out*w.strides[i] < d+p[0] { // one more window that starts inside
			out++
		}
		w.pads, w.out = append(w.pads, p), append(w.out, out)
	}
	return w
}

func (w window) convolution(groups int) derivatives.Convolution {
	return derivatives.Convolution{Strides: w.strides, Dilations: w.dilations, Pads: w.pads, Groups: groups}
}

func (c *onnxCall) kernel() (x, w value) {
	x, w = c.arg(0), c.arg(1)
	if x.rank() < 3 || w.rank() != x.rank() || c.int("group", 1) < 1 {
		panic(fmt.Errorf("images of %v and kernels of %v", x.dims(), w.dims()))
	}
	return x, w
}

func (c *onnxCall) conv() value {
	x, w := c.kernel()
	spec := c.window(x.dims()[2:], w.dims()[2:]...).convolution(c.int("group", 1))
	return c.biased(c.b.made(derivatives.Correlate(c.b.on(x), c.b.on(w), spec)))
}

func (c *onnxCall) biased(y value) value {
	if !c.has(2) {
		return y
	}
	return c.b.add(y, c.b.channels(c.in[2], y.rank()))
}

func (c *onnxCall) convTranspose() value {
	x, w := c.kernel()
	n := x.rank() - 2
	zeros := make([]int, n)
	if own := c.list("kernel_shape"); own != nil && !slices.Equal(own, w.dims()[2:]) {
		panic(fmt.Errorf("kernel_shape %v for kernels of %v", own, w.dims()))
	}
	list := func(name string, otherwise []int) []int {
		if v := c.list(name); len(v) == len(otherwise) {
			return v
		}
		return otherwise
	}
	ones := slices.Repeat([]int{1}, n)
	spec := derivatives.Convolution{Strides: list("strides", ones), Dilations: list("dilations", ones), Groups: c.int("group", 1)}
	more, pads, wanted := list("output_padding", zeros), list("pads", make([]int, 2*n)), list("output_shape", zeros)
	to := make([]int, n)
	mode := c.text("auto_pad", "NOTSET")
	for i := range n {
		whole := spec.Strides[i]*(x.dims()[i+2]-1) + more[i] + (w.dims()[i+2]-1)*spec.Dilations[i] + 1
		p := [2]int{pads[i], pads[i+n]}
		if wanted[i] == 0 && (mode == "SAME_UPPER" || mode == "SAME_LOWER") {
			wanted[i] = x.dims()[i+2] * spec.Strides[i]
		}
		if wanted[i] > 0 {
			total := whole - wanted[i]
			half := total >> 1 // rounded down: the rest of the padding is at the end
			if p = [2]int{total - half, half}; mode == "SAME_UPPER" {
				p = [2]int{half, total - half}
			}
		}
		to[i] = whole - p[0] - p[1]
		p[1] -= more[i] // output_padding adds entries at the end of the result
		spec.Pads = append(spec.Pads, [2]int{p[0], p[1]})
		if to[i] < 1 {
			panic(fmt.Errorf("pads %v", pads))
		}
	}
	return c.biased(c.b.made(derivatives.CorrelateBack(c.b.on(x), c.b.on(w), spec, to)))
}

// pool combines the numbers in each window, one axis after another, starting with the last. fill is the padding. Among equal numbers the
// first one, row by row, is the largest, as in PyTorch.
func (b *builder) pool(name string, x value, w window, fill value) value {
	low, high := make([]int, x.rank()), make([]int, x.rank())
	for i, p := range w.pads {
		last := (w.out[i]-1)*w.strides[i] + (w.size[i]-1)*w.dilations[i] + 1
		low[i+2], high[i+2] = p[0], last-p[0]-x.dims()[i+2] // negative if no window covers the end
	}
	x = b.pad(x, fill, low, high, nil)
	for i := len(w.size) - 1; i >= 0; i-- {
		x = b.slide(b.pooling(name), x, i+2, w.size[i], w.out[i], w.strides[i], w.dilations[i])
	}
	return x
}

// pooling returns the function of [binaries] that combines two numbers. Among equal numbers the first is the largest.
func (b *builder) pooling(name string) func(sum, part value) value {
	return func(sum, part value) value {
		if name == "max" {
			return b.where(b.logic("or", b.compare("le", part, sum), b.compare("ne", sum, sum)), sum, part) // NaN stays
		}
		return b.combine(name, sum, part)
	}
}

// slide combines the entries in a window that moves along one axis to n positions.
func (b *builder) slide(combine func(sum, part value) value, x value, axis, size, n, stride, dilation int) value {
	var sum value
	for k := range size {
		part := b.cut(x, axis, k*dilation, n, stride)
		if k == 0 {
			sum = part
		} else {
			sum = combine(sum, part)
		}
	}
	return sum
}

func (c *onnxCall) maxPool() value {
	x := c.arg(0)
	return c.b.pool("max", x, c.window(x.dims()[2:]), num(-math.MaxFloat32))
}

// averagePool divides the sum by the count of numbers in the window. The padding only counts with count_include_pad.
func (c *onnxCall) averagePool() value {
	x := c.arg(0)
	w := c.window(x.dims()[2:])
	sum, every := c.b.pool("add", x, w, num(0)), c.int("count_include_pad", 0) == 1
	for i, d := range x.dims()[2:] {
		if beyond := (w.out[i]-1)*w.strides[i] + (w.size[i]-1)*w.dilations[i] + 1 - w.pads[i][0] - w.pads[i][1] - d; every && beyond > 0 && w.dilations[i] > 1 {
			panic(errors.New("ceil_mode, count_include_pad and dilations together, of which runtimes make different averages"))
		}
		count := &array{float, slices.Repeat([]int{1}, x.rank()), make([]float64, w.out[i])}
		count.dims[i+2] = w.out[i]
		first, last := 0, d
		if every {
			first, last = -w.pads[i][0], d+w.pads[i][1]
		}
		for j := range count.data {
			for k := range w.size[i] {
				at := j*w.strides[i] + k*w.dilations[i] - w.pads[i][0]
				count.data[j] += truth(at >= first && at < last)
			}
		}
		sum = c.b.mul(sum, constant(count.each(float, func(v float64) float64 { return 1 / max(v, 1) })))
	}
	return sum
}

// col2Im puts patches [batch, channels·Π block, patches] back into images and adds them up where they overlap, as F.fold does.
func (c *onnxCall) col2Im() value {
	x, b := c.arg(0), c.b
	image, block := c.ints(1, "image_shape"), c.ints(2, "block_shape")
	if x.rank() != 3 || len(image) != len(block) || size(block) < 1 || x.dims()[1]%size(block) != 0 {
		panic(fmt.Errorf("patches %v of %v for an image of %v", block, x.dims(), image))
	}
	w := c.window(image, block...)
	if size(w.out) != x.dims()[2] {
		panic(fmt.Errorf("%d patches of %v for an image of %v, want %d", x.dims()[2], block, image, size(w.out)))
	}
	batch, channels, n := x.dims()[0], x.dims()[1]/size(block), len(image)
	x = b.reshape(x, slices.Concat([]int{batch, channels, size(block)}, w.out)...)
	var sum value
	for k, step := 0, strides(block); k < size(block); k++ {
		low, high, gaps := make([]int, n+2), make([]int, n+2), make([]int, n+2)
		for i := range n {
			low[i+2], gaps[i+2] = k/step[i]%block[i]*w.dilations[i], w.strides[i]-1
			high[i+2] = w.pads[i][0] + image[i] + w.pads[i][1] - low[i+2] - (w.out[i]-1)*w.strides[i] - 1
		}
		part := b.pad(b.reshape(b.cut(x, 2, k, 1, 1), slices.Concat([]int{batch, channels}, w.out)...), num(0), low, high, gaps)
		if k == 0 {
			sum = part
		} else {
			sum = b.add(sum, part)
		}
	}
	for i := range n {
		sum = b.cut(sum, i+2, w.pads[i][0], image[i], 1)
	}
	return sum
}
