package models

import . "github.com/gomlx/gomlx/core/graph"

// Law is the earlier name of [GaussianNodes].
//
// Deprecated: use [GaussianNodes].
type Law = GaussianNodes

// SiteLaw is the earlier name of [SiteDistribution].
//
// Deprecated: use [SiteDistribution].
type SiteLaw = SiteDistribution

// Law is the earlier name of [Sites.Distribution].
//
// Deprecated: use [Sites.Distribution].
func (q Sites) Law(like *Node, rows int) SiteDistribution { return q.Distribution(like, rows) }
