//go:build !amd64

package averaging

func weighFourFast([]float64, *[4][]float32, *[4]float64) int         { return 0 }
func distanceFast(*[4]float64, []float32, []float32) int              { return 0 }
func quotientFast([]float32, []float64, float64) int                  { return 0 }
func decode32Fast([]float32, []byte) int                              { return 0 }
func encode32Fast([]byte, []float32) int                              { return 0 }
func decode16Fast([]float32, []byte) int                              { return 0 }
func encode16Fast([]byte, []float32) int                              { return 0 }
func scaleFast([]float32, []byte, float32) int                        { return 0 }
func largestFast(_, _, _ []float32) (largest float32, done int)       { return 0, 0 }
func quantiseFast([]byte, []float32, []float32, float32, float32) int { return 0 }
func subtractFast(_, _, _ []float32) int                              { return 0 }
