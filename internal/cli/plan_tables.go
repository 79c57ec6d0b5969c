package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
)

// This file prints the shards and the replicas of a plan, with one row for those that are alike.

// groupAlike returns the indexes of equal keys, in the order of their first ones.
func groupAlike[K comparable](keys []K) (groups [][]int) {
	places := map[K]int{}
	for i, key := range keys {
		if _, seen := places[key]; !seen {
			places[key] = len(groups)
			groups = append(groups, nil)
		}
		groups[places[key]] = append(groups[places[key]], i)
	}
	return groups
}

// joinSpans formats the union of some half-open ranges, such as "1 to 7, 9". It leaves out the middle of a long list.
func joinSpans(ranges [][2]int) string {
	const maxShown = 4
	slices.SortFunc(ranges, func(a, b [2]int) int { return a[0] - b[0] })
	var texts []string
	joined := ranges[0]
	for _, r := range ranges[1:] {
		if r[0] > joined[1] {
			texts = append(texts, span(joined))
			joined = r
		}
		joined[1] = max(joined[1], r[1])
	}
	if len(texts) >= maxShown {
		texts = append(texts[:2], "…")
	}
	return strings.Join(append(texts, span(joined)), ", ")
}

func spanOfOne(n int) [2]int { return [2]int{n, n + 1} }

// shardTable prints the shards. Those with the same rungs, size and role share a row.
func (p *planned) shardTable(w io.Writer) {
	var kinds []plan.Shard
	for _, s := range p.Shards {
		kinds = append(kinds, plan.Shard{Rungs: s.Rungs, Rows: s.Rows, Lead: s.Lead})
	}
	t := console.NewTable(w, "shard", "group", "rungs", "ladders", "chains", "replica")
	for _, alike := range groupAlike(kinds) {
		var ids, groups, ladders, replicas [][2]int
		for _, i := range alike {
			s := p.Shards[i]
			ids = append(ids, spanOfOne(int(s.ID)))
			groups = append(groups, spanOfOne(s.Group))
			ladders = append(ladders, s.Ladders)
			replicas = append(replicas, spanOfOne(s.Replica))
		}
		kind, at := kinds[alike[0]], joinSpans(replicas)
		if kind.Lead {
			at += ", leads"
		}
		chains := fmt.Sprint(kind.Rows)
		if len(alike) > 1 {
			chains += " each"
		}
		t.AppendRow(table.Row{joinSpans(ids), joinSpans(groups), span(kind.Rungs), joinSpans(ladders), chains, at})
	}
	t.Render()
}

// memoryTable prints the bytes of each replica. Those with the same figures share a row.
func (p *planned) memoryTable(w io.Writer) {
	const figures = 12
	var rows [][figures]any
	for _, r := range p.Replicas {
		m := r.Memory
		var row []any
		for _, n := range []int{m.Parameters, m.Optimizer, m.Average, m.Chains, m.Pool, m.Inputs} {
			row = append(row, console.FormatSize(float64(n)))
		}
		for _, n := range []int{m.Workspace, m.Total, r.Evaluation, r.Process} {
			row = append(row, "~"+console.FormatSize(float64(n)))
		}
		rows = append(rows, [figures]any(append(row, console.FormatSize(r.Sent), console.FormatSize(r.Received))))
	}
	t := console.NewTable(w, "replica", "parameters", "optimizer", "average", "chains", "pool", "inputs", "workspace", "device", "in evaluation", "process", "sent a step", "received")
	for _, alike := range groupAlike(rows) {
		var ids [][2]int
		for _, i := range alike {
			ids = append(ids, spanOfOne(p.Replicas[i].ID))
		}
		t.AppendRow(append(table.Row{joinSpans(ids)}, rows[alike[0]][:]...))
	}
	rightAligned(t, 1+figures)
	t.Render()
}
