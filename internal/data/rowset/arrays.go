// Package arrays has the named array that npz files hold. It is apart from package datasets, which reads and writes them, so that the engine
// does not depend on every file format.
package rowset

// Array is a named array of an npz file, row-major.
type Array struct {
	Name  string
	Shape []int
	Data  any // []float32, []float64, []int32, []int64, []uint8 or []string
}
