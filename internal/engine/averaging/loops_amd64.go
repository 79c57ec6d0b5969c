package averaging

import "unsafe"

// The functions of loops_amd64.s. Each does the first elements, a multiple of eight, and returns their number.

//go:noescape
func weighFours(dst *float64, x *[4]*float32, w *[4]float64, n int)

//go:noescape
func distances(sums *[4]float64, x, y *float32, n int)

//go:noescape
func decode16s(dst *float32, data *byte, n int)

//go:noescape
func encode16s(data *byte, x *float32, n int) (done int)

//go:noescape
func scales(dst *float32, q *byte, s float32, n int)

//go:noescape
func largests(y, x, residual *float32, n int, top *[4]float32) (nan bool)

//go:noescape
func quantises(q *byte, residual, y *float32, n int, inverse, s float32)

//go:noescape
func quotients(dst *float32, s *float64, total float64, n int)

//go:noescape
func differences(dst, x, y *float32, n int)

const eights = ^7

func subtractFast(dst, x, y []float32) int {
	n := len(dst) & eights
	if n > 0 {
		differences(&dst[0], &x[:n][0], &y[:n][0], n)
	}
	return n
}

func weighFourFast(dst []float64, x *[4][]float32, w *[4]float64) int {
	n := len(dst) & eights
	if n > 0 {
		weighFours(&dst[0], &[4]*float32{&x[0][:n][0], &x[1][:n][0], &x[2][:n][0], &x[3][:n][0]}, w, n)
	}
	return n
}

func distanceFast(sums *[4]float64, x, y []float32) int {
	n := len(x) & eights
	if n > 0 {
		distances(sums, &x[0], &y[:n][0], n)
	}
	return n
}

func quotientFast(dst []float32, s []float64, total float64) int {
	n := len(dst) & eights
	if n > 0 {
		quotients(&dst[0], &s[:n][0], total, n)
	}
	return n
}

// bytesOf returns the numbers as they are in memory, which is also how they are sent.
func bytesOf(x []float32) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(x))), 4*len(x))
}

func decode32Fast(dst []float32, data []byte) int { return copy(bytesOf(dst), data[:4*len(dst)]) / 4 }
func encode32Fast(data []byte, x []float32) int   { return copy(data[:4*len(x)], bytesOf(x)) / 4 }

func decode16Fast(dst []float32, data []byte) int {
	n := len(dst) & eights
	if n > 0 {
		decode16s(&dst[0], &data[:2*n][0], n)
	}
	return n
}

// encode16Fast stops at a NaN.
func encode16Fast(data []byte, x []float32) int {
	n := len(x) & eights
	if n > 0 {
		n = encode16s(&data[:2*n][0], &x[0], n)
	}
	return n
}

func scaleFast(dst []float32, q []byte, s float32) int {
	n := len(dst) & eights
	if n > 0 {
		scales(&dst[0], &q[:n][0], s, n)
	}
	return n
}

// largestFast also returns the largest |x + residual|, or NaN if one element is NaN.
func largestFast(y, x, residual []float32) (largest float32, done int) {
	n := len(x) & eights
	if n == 0 {
		return 0, 0
	}
	var top [4]float32
	if largests(&y[:n][0], &x[0], &residual[:n][0], n, &top) {
		return nan32, n
	}
	return max(top[0], top[1], top[2], top[3]), n
}

func quantiseFast(q []byte, residual, y []float32, inverse, s float32) int {
	n := len(y) & eights
	if n > 0 {
		quantises(&q[:n][0], &residual[:n][0], &y[0], n, inverse, s)
	}
	return n
}
