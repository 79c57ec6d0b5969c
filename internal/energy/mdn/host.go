package mdn

import (
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
)

// Products are rounded before they are added, as everywhere on the way of a training, since compilers for ARM would fuse the two.

// Mixture is a network at one context, in the units of y, with the wide component last.
type Mixture struct {
	dim        int
	weights    []float64   // [K+1]
	means      []float64   // [K+1, D]
	precisions []float64   // exp(s)·yScale, [K+1, D]
	lower      [][]float64 // N of each component that has one, [D, D]
	scale      []float64   // yScale, [D]
}

// linear returns weight·in + bias; bias may be nil.
func linear(weight, bias, in []float64) []float64 {
	out := make([]float64, len(weight)/len(in))
	copy(out, bias)
	n, i := len(in), 0
	for ; i+4 <= len(out); i += 4 { // four sums at once, since each addition waits for the one before
		rowA, rowB, rowC, rowD := weight[i*n:][:n], weight[(i+1)*n:][:n], weight[(i+2)*n:][:n], weight[(i+3)*n:][:n]
		var a, b, c, d float64
		for j, v := range in {
			a += float64(rowA[j] * v)
			b += float64(rowB[j] * v)
			c += float64(rowC[j] * v)
			d += float64(rowD[j] * v)
		}
		out[i], out[i+1], out[i+2], out[i+3] = out[i]+a, out[i+1]+b, out[i+2]+c, out[i+3]+d
	}
	for ; i < len(out); i++ {
		sum := 0.0
		for j, w := range weight[i*len(in):][:len(in)] {
			sum += float64(w * in[j])
		}
		out[i] += sum
	}
	return out
}

func siluInPlace(v []float64) []float64 {
	for i, x := range v {
		v[i] = x / (1 + math.Exp(-x))
	}
	return v
}

// hidden returns u [Context] and h [Hidden] of the member with the arrays p, at a context x.
func hidden(p [][]float64, x []float64) (u, h []float64) {
	u = make([]float64, len(p[XShift]))
	for i := range u {
		u[i] = (x[i] - p[XShift][i]) * p[XScale][i]
	}
	return u, siluInPlace(linear(p[SecondWeight], p[SecondBias], siluInPlace(linear(p[FirstWeight], p[FirstBias], u))))
}

// Features returns u and then h of the first member at a context x, [Context + Hidden]. Its means are linear in these.
func (n *Network) Features(x []float64) []float64 {
	u, h := hidden(n.parts, x)
	return append(u, h...)
}

// At returns q(· | x) for a context x [Context].
func (n *Network) At(x []float64) *Mixture {
	dim := n.Dim
	q := &Mixture{dim: dim, scale: n.parts[YScale]}
	for _, p := range n.members() {
		u, h := hidden(p, x)
		logits := linear(p[LogitWeight], p[LogitBias], h)
		total := floats.LogSumExp(logits)
		for _, logit := range logits {
			q.weights = append(q.weights, (1-n.wideShare())*math.Exp(logit-total)/float64(n.Members()))
		}
		slope, precisions := linear(p[Slope], nil, u), linear(p[PrecisionWeight], p[PrecisionBias], h)
		for i, mean := range linear(p[MeanWeight], p[MeanBias], h) {
			scale := q.scale[i%dim]
			q.means = append(q.means, (mean+slope[i%dim])/scale+p[YShift][i%dim])
			q.precisions = append(q.precisions, math.Exp(maxLogPrecision*math.Tanh(precisions[i]/maxLogPrecision))*scale)
		}
		switch n.Covariance {
		case Full:
			q.lower = slices.AppendSeq(q.lower, slices.Chunk(linear(p[LowerWeight], p[LowerBias], h), dim*dim))
		case Shared:
			q.lower = slices.Repeat([][]float64{p[SharedLower]}, n.Components)
		}
	}
	q.weights, q.means = append(q.weights, n.wideShare()), append(q.means, n.parts[YShift]...)
	for _, scale := range q.scale {
		q.precisions = append(q.precisions, scale/wideStd)
	}
	return q
}

// sharedInverse returns the inverse of I + N for shared covariances, [D, D]; nil for others.
func (n *Network) sharedInverse() []float64 {
	if n.Covariance != Shared {
		return nil
	}
	d, lower := n.Dim, n.parts[SharedLower]
	inverse := make([]float64, d*d)
	for i := range d {
		inverse[i*d+i] = 1
		for j := range i {
			for column := range j + 1 {
				inverse[i*d+column] -= float64(lower[i*d+j] * inverse[j*d+column])
			}
		}
	}
	return inverse
}

// Components returns the number of components, including the wide one, which is the last.
func (q *Mixture) Components() int { return len(q.weights) }

// Component returns the weight of component k, its mean [Dim], and the standard deviations of its coordinates [Dim]: marginal, and each given
// the coordinates before it.
func (q *Mixture) Component(k int) (weight float64, mean, marginal, conditional []float64) {
	mean = slices.Clone(q.means[k*q.dim:][:q.dim])
	marginal, conditional = make([]float64, q.dim), make([]float64, q.dim)
	for j := range q.dim { // column j of the covariance's factor is the draw at the unit vector j
		conditional[j] = 1 / q.precisions[k*q.dim+j]
		y := slices.Clone(mean)
		y[j] += conditional[j]
		for i := j; i < q.dim; i++ {
			y[i] -= q.coupled(k, i, y)
			marginal[i] = math.Hypot(marginal[i], y[i]-mean[i])
		}
	}
	return q.weights[k], mean, marginal, conditional
}

// coupled returns row i of N(v − m) for component k, in the units of y. It reads y up to coordinate i − 1.
func (q *Mixture) coupled(k, i int, y []float64) (sum float64) {
	if k >= len(q.lower) {
		return 0
	}
	for j, w := range q.lower[k][i*q.dim:][:i] {
		sum += float64(w * q.scale[j] * (y[j] - q.means[k*q.dim+j]))
	}
	return sum / q.scale[i]
}

// squaredDistance returns ‖z_k‖², the square of the Mahalanobis distance of y from component k.
func (q *Mixture) squaredDistance(k int, y []float64) (sum float64) {
	for i := range q.dim {
		z := q.precisions[k*q.dim+i] * (y[i] - q.means[k*q.dim+i] + q.coupled(k, i, y))
		sum += float64(z * z)
	}
	return sum
}

// LogDensity returns log q(y | x) for y [Dim].
func (q *Mixture) LogDensity(y []float64) float64 {
	logs := make([]float64, len(q.weights))
	for k, w := range q.weights {
		logs[k] = math.Log(w) - q.squaredDistance(k, y)/2
		for _, precision := range q.precisions[k*q.dim:][:q.dim] {
			logs[k] += math.Log(precision)
		}
	}
	return floats.LogSumExp(logs) - float64(float64(q.dim)*halfLog2Pi)
}

var halfLog2Pi = math.Log(2*math.Pi) / 2

// Draw writes a draw to y [Dim], from one uniform number in [0, 1) and Dim standard normal ones.
func (q *Mixture) Draw(uniform, normal func() float64, y []float64) {
	k := 0
	for u := uniform(); k < len(q.weights)-1 && u >= q.weights[k]; k++ {
		u -= q.weights[k]
	}
	for i := range q.dim {
		y[i] = q.means[k*q.dim+i] + normal()/q.precisions[k*q.dim+i] - q.coupled(k, i, y)
	}
}
