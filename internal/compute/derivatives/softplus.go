package derivatives

import (
	. "github.com/gomlx/gomlx/core/graph"
)

// Log1pExp builds the softplus, as max(x, 0) + log(1 + exp(−|x|)). One test selects the branches of the maximum and of the absolute
// value, so that the derivatives agree at 0.
func Log1pExp(x *Node) *Node {
	up := GreaterThan(x, ZerosLike(x))
	tail := Log1P(Exp(Where(up, Neg(x), x)))
	return Add(Where(up, x, ZerosLike(x)), tail)
}
