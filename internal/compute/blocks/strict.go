package blocks

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/gomlx/compute/dtypes"
)

// Strict makes Compile refuse graphs with operations that would run on GoMLX's Go backend, except for float64. Tests that train documented
// experiments set it: the error names the operation, and the test that fails names the experiment.
var Strict atomic.Bool

// refused is the error of [Strict] for operations without code in this package.
func refused(nodes []*node) error {
	if !Strict.Load() {
		return nil
	}
	double := func(n *node) bool { return n.shape.DType == dtypes.Float64 }
	for _, n := range nodes {
		if double(n) || slices.ContainsFunc(n.in, double) {
			continue
		}
		var from []string
		for _, in := range n.in {
			from = append(from, in.shape.String())
		}
		return fmt.Errorf("%s from %s to %s has no code in package blocks", n.op, strings.Join(from, ", "), n.shape)
	}
	return nil
}
