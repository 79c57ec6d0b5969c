package models

import (
	. "github.com/gomlx/gomlx/core/graph"
)

// This file has the parts of a [NormalMixture] for a scale mixture of images.

// gaussian returns the mixture without its Scales: one normal distribution with their mean and covariance, which gives the chains their
// coordinates.
func (q *NormalMixture) gaussian() *NormalMixture {
	out := *q
	out.Scales = nil
	return &out
}

// unpackedScales is [NormalMixture.Unpacked] for the numbers of the Scales, followed by those of the Gaussian.
func (q *NormalMixture) unpackedScales(packed *Node) *NormalMixtureNodes {
	at := 0
	nodes := q.Scales.Unpacked(func(dims ...int) *Node {
		from := at
		at += Param{Shape: dims}.Size()
		return Reshape(Slice(packed, AxisRange(from, at)), dims...)
	})
	l := q.gaussian().Unpacked(Slice(packed, AxisRange(at))).(*NormalMixtureNodes)
	l.scales = nodes
	return l
}
