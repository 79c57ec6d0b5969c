package rowset

// Array is a named array of an npz file, row-major.
type Array struct {
	Name  string
	Shape []int
	Data  any // []float32, []float64, []int32, []int64, []uint8 or []string
}
