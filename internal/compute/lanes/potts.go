package lanes

import (
	"math"
	"unsafe"
)

// Half is the number of lanes in the kernels that work along an array, and the multiple to which rows of [LookUp] are padded.
const Half = Lanes / 2

// PairRow has the settings and the results of [PairGradient] for one row of the couplings.
type PairRow struct {
	// Sums over the row, by the position modulo Half: of the couplings times each kind of frequencies, of the squared gradient before and
	// after clipping at Limit, and of the gradient times Means.
	Model, Data, Squares, Clipped, Centred [Half]float32

	Means, Excesses *float32 // for centring, [N]: the means of the columns, and the gradients of their fields
	Mean, Excess    float32  // the same of the row
	L1, L2, Limit   float32
}

// Optimizer has the settings of [Descend]. With g the gradient, w the parameter, and m and v the moments:
//
//	g ← Scale·clip(g, ±Limit) + Decay·w
//	m ← Keep1·m + Take1·g,  v ← Keep2·v + Take2·g²
//	w ← w − Rate·(step + Decoupled·w), where step is g, m, or Bias1·m/(√(Bias2·v) + Epsilon), by the moments that there are
//	average ← Keep·average + Take·w
type Optimizer struct {
	Limit, Scale, Decay, Decoupled, Rate              float32
	Keep1, Take1, Keep2, Take2, Bias1, Bias2, Epsilon float32
	Keep, Take                                        float32
}

// tabulate is [Tabulate] in plain Go.
func (o *Op) tabulate() {
	values, width := o.X, o.Y
	from, own, other := numbers(o.A, (values-1)*o.Z+o.N*values), numbers(o.Out, o.N*values*width), numbers(o.D, (o.N-1)*o.M+values*width)
	for j := range o.N {
		for a := range values {
			for b := range values {
				w := from[a*o.Z+j*values+b]
				own[(j*values+b)*width+a] = w
				other[j*o.M+a*width+b] = w
			}
		}
	}
}

// lookUp is [LookUp] in plain Go.
func (o *Op) lookUp() {
	table, out := numbers(o.A, o.Z*o.X*o.Y), numbers(o.Out, o.N*Half*o.Y)
	states := unsafe.Slice((*[Lanes]uint16)(o.B), (o.N+1)/2*o.Z)
	for chain := range o.N * Half {
		sum := out[chain*o.Y:][:o.Y]
		copy(sum, numbers(o.C, o.Y))
		for j := range o.Z {
			at := j*o.X*o.Y + 2*int64(states[chain/Lanes*o.Z+j][chain%Lanes])
			for a, w := range table[at:][:o.Y] {
				sum[a] += w
			}
		}
	}
}

// categorical is [Categorical] in plain Go.
func (o *Op) categorical() {
	fields, logs, x := numbers(o.A, o.N*Lanes*o.Y), numbers(o.B, o.X), numbers(o.D, o.X)
	groups, states := unsafe.Slice((*Chains)(o.C), o.N), unsafe.Slice((*[Lanes]uint16)(o.Out), (o.N-1)*o.Z+1)
	for chain := range o.N * Lanes {
		c, lane := &groups[chain/Lanes], int(chain%Lanes)
		maxLogit, total := float32(-0x1p127), float32(0)
		for k, field := range fields[chain*o.Y:][:o.X] {
			x[k] = fma(c.Beta[lane], field, c.Rest[lane]*logs[k])
			if x[k] > maxLogit {
				maxLogit = x[k]
			}
		}
		for k := range x {
			total += expNormal(x[k] - maxLogit)
			x[k] = total
		}
		u, value := c.uniform(o.M, lane)*total, int64(0)
		for _, sum := range x[:o.X-1] {
			if sum < u {
				value++
			}
		}
		states[chain/Lanes*o.Z][lane] = uint16(value * o.Y / 2)
	}
}

// pairGradient is [PairGradient] in plain Go. The conversions keep compilers for ARM from fusing operations.
func (o *Op) pairGradient() {
	r := (*PairRow)(o.C)
	var zero [Half]float32
	r.Model, r.Data, r.Squares, r.Clipped, r.Centred = zero, zero, zero, zero, zero
	out, data := numbers(o.Out, o.N), numbers(o.A, o.N)
	for i, w := range numbers(o.B, o.N) {
		lane, l1 := i%Half, float32(0)
		if w > 0 {
			l1 += r.L1
		} else if w < 0 {
			l1 -= r.L1
		}
		g := (out[i] - data[i]) + (float32(r.L2*w) + l1)
		r.Model[lane] += float32(out[i] * w)
		r.Data[lane] += float32(data[i] * w)
		if o.D != nil {
			mean := unsafe.Slice(r.Means, o.N)[i]
			g -= float32(r.Mean*unsafe.Slice(r.Excesses, o.N)[i]) + float32(r.Excess*mean)
			r.Centred[lane] += float32(g * mean)
			numbers(o.D, o.N)[i] += float32(g * r.Mean)
		}
		within := max(-r.Limit, min(g, r.Limit))
		r.Squares[lane] += float32(g * g)
		r.Clipped[lane] += float32(within * within)
		out[i] = g
	}
}

// descend is [Descend] in plain Go.
func (o *Op) descend() {
	p, theta := (*Optimizer)(o.C), numbers(o.Out, o.N)
	for i, g := range numbers(o.A, o.N) {
		g = float32(max(-p.Limit, min(g, p.Limit))*p.Scale) + float32(p.Decay*theta[i])
		step := g
		if o.D != nil {
			first := &numbers(o.D, o.N)[i]
			*first = float32(p.Keep1**first) + float32(p.Take1*g)
			step = *first
		}
		if o.E != nil {
			second := &numbers(o.E, o.N)[i]
			*second = float32(p.Keep2**second) + float32(p.Take2*(g*g))
			step = step * p.Bias1 / (float32(math.Sqrt(float64(*second*p.Bias2))) + p.Epsilon)
		}
		theta[i] -= float32(p.Rate * (step + float32(p.Decoupled*theta[i])))
		if o.B != nil {
			average := &numbers(o.B, o.N)[i]
			*average = float32(p.Keep**average) + float32(p.Take*theta[i])
		}
	}
}
