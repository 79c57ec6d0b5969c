package derivatives

import (
	. "github.com/gomlx/gomlx/core/graph"
)

// ExpBelow returns exp(v − top) for terms of a sum whose largest is top. Terms that float32 cannot add to 1 are raised and get no gradient,
// since their products would be subnormal numbers, which make a step up to ten times as slow on a CPU.
func ExpBelow(v, top *Node) *Node {
	const negligible = 30 // nats
	return Exp(MaxScalar(Sub(v, top), -negligible))
}

// LogSumExp builds log Σ exp over the last axis. The largest term is subtracted and added again, so it needs no gradient.
func LogSumExp(terms *Node) *Node {
	if dims := terms.Shape().Dimensions; dims[len(dims)-1] == 1 {
		return Reshape(terms, dims[:len(dims)-1]...)
	}
	top := StopGradient(ReduceMax(terms, -1))
	return Add(top, Log(ReduceSum(ExpBelow(terms, ExpandAxes(top, -1)), -1)))
}
