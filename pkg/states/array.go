package states

// Array is a named array of states, or of numbers about them, as an npz file has it.
type Array struct {
	Name  string
	Shape []int
	Data  any // row-major: []float32, []float64, []int32, []int64, []uint8 or []string
}
