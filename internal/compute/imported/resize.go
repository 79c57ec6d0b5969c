package imported

import (
	"errors"
	"fmt"
	"math"
	"slices"
)

// resize multiplies each axis by a matrix with the weight of each old pixel for each new one.
func (c *onnxCall) resize() value {
	x := c.arg(0)
	rank := x.rank()
	axes := span(0, rank)
	if a := c.list("axes"); a != nil {
		axes = axesOf(a, rank)
	}
	scales, sizes := 2, 3
	if c.op == "Upsample" || c.scope.opset < 11 {
		scales, sizes = 1, -1
	}
	to, by := slices.Clone(x.dims()), slices.Repeat([]float64{1}, rank)
	switch {
	case sizes > 0 && c.has(sizes) && size(c.in[sizes].dims()) > 0:
		if p := c.text("keep_aspect_ratio_policy", "stretch"); p != "stretch" {
			panic(fmt.Errorf("keep_aspect_ratio_policy %s, want stretch", p))
		}
		for i, n := range c.ints(sizes, "sizes") {
			if i < len(axes) {
				to[axes[i]] = n
				by[axes[i]] = float64(n) / float64(x.dims()[axes[i]])
			}
		}
	default:
		var factors []float64
		if a := c.attr("scales"); a != nil {
			factors = a.floats
		} else if v := c.arg(scales); v.known != nil {
			factors = v.known.data
		}
		if len(factors) != len(axes) {
			panic(fmt.Errorf("%d scales for %d axes", len(factors), len(axes)))
		}
		for i, f := range factors {
			by[axes[i]] = f
			to[axes[i]] = int(math.Floor(float64(x.dims()[axes[i]])*f + 1e-9))
		}
	}
	for axis, n := range to {
		if d := x.dims()[axis]; n < 1 || n > maxHost {
			panic(fmt.Errorf("%d pixels of %d", n, d))
		}
		if n == x.dims()[axis] && by[axis] == 1 {
			continue
		}
		x = c.resizeAxis(x, axis, n, by[axis])
	}
	return x
}

func (c *onnxCall) resizeAxis(x value, axis, n int, scale float64) value {
	d := x.dims()[axis]
	mode, where, round := c.text("mode", "nearest"), c.text("coordinate_transformation_mode", "half_pixel"), c.text("nearest_mode", "round_prefer_floor")
	if c.op == "Upsample" || c.scope.opset < 11 {
		where, round = "asymmetric", "floor"
	}
	places := make([]float64, n) // positions of the new pixels on the old axis
	for i := range places {
		at := float64(i)
		switch where {
		case "half_pixel":
			at = (at+0.5)/scale - 0.5
		case "half_pixel_symmetric":
			adjust := float64(n) / (scale * float64(d))
			at = float64(d)/2*(1-adjust) + (at+0.5)/scale - 0.5
		case "pytorch_half_pixel":
			if at = (at+0.5)/scale - 0.5; n == 1 {
				at = 0
			}
		case "align_corners":
			if at *= float64(d-1) / float64(max(n-1, 1)); n == 1 {
				at = 0
			}
		case "asymmetric":
			at /= scale
		default:
			panic(fmt.Errorf("coordinate_transformation_mode %s", where))
		}
		places[i] = at
	}
	if mode == "nearest" {
		at := make([]int, n)
		for i, p := range places {
			switch round {
			case "floor":
				p = math.Floor(p)
			case "ceil":
				p = math.Ceil(p)
			case "round_prefer_ceil":
				p = math.Floor(p + 0.5)
			default:
				p = math.Ceil(p - 0.5)
			}
			at[i] = int(min(max(p, 0), float64(d-1)))
		}
		if times := n / d; n == times*d && !slices.ContainsFunc(span(0, n), func(i int) bool { return at[i] != i/times }) {
			return c.b.reshape(c.b.repeat(c.b.reshape(x, slices.Insert(slices.Clone(x.dims()), axis+1, 1)...), axis+1, times), replaced(x.dims(), axis, n)...)
		}
		return c.b.take(x, constant(integers(at...)), axis)
	}
	weights := &array{float, []int{d, n}, make([]float64, size([]int{d, n}))}
	shrunk := c.int("antialias", 0) == 1 && scale < 1
	for i, p := range places {
		reach, kernel := 1.0, func(t float64) float64 { return max(0, 1-math.Abs(t)) }
		switch mode {
		case "linear":
		case "cubic":
			a := c.float("cubic_coeff_a", -0.75)
			reach, kernel = 2, func(t float64) float64 {
				switch t = math.Abs(t); {
				case t <= 1:
					return (a+2)*t*t*t - (a+3)*t*t + 1
				case t < 2:
					return a*t*t*t - 5*a*t*t + 8*a*t - 4*a
				}
				return 0
			}
		default:
			panic(errors.New("mode " + mode))
		}
		squeeze := 1.0
		if shrunk {
			squeeze = scale
		}
		outside := c.int("exclude_outside", 0) == 1 // otherwise the pixels at the edge are repeated
		sum := 0.0
		for k := int(math.Ceil(p - reach/squeeze)); float64(k) <= p+reach/squeeze; k++ {
			w := kernel((float64(k) - p) * squeeze)
			if outside && (k < 0 || k >= d) {
				continue
			}
			weights.data[min(max(k, 0), d-1)*n+i] += w
			sum += w
		}
		if outside || shrunk {
			for k := range d {
				weights.data[k*n+i] /= sum
			}
		}
	}
	return c.b.along(x, constant(weights), axis)
}

// replaced returns dims with another size for one axis.
func replaced(dims []int, axis, n int) []int {
	dims = slices.Clone(dims)
	dims[axis] = n
	return dims
}
