package cli

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file has what predict, sample and energies share when they ask a conditional model.

// effortFlags say how the integral over y is computed for each context.
type effortFlags struct {
	seed  uint64
	scans int
}

func (e *effortFlags) add(cmd console.Call) {
	cmd.Flags().Uint64Var(&e.seed, "seed", sampling.Seed, "seed of the draws that a context needs")
	cmd.Flags().IntVar(&e.scans, "scans", 0, "give each context ladders with this many measured scans (default: only where cheaper methods fail)")
}

// read returns the settings of the flags. Work that takes long shows its progress.
func (e *effortFlags) read(cmd console.Call) query.Effort {
	const every = 5 * time.Second
	shown := time.Now()
	return query.Effort{Seed: &e.seed, Scans: e.scans, Progress: func(done, total int) {
		if time.Since(shown) >= every && keptFor(cmd) == nil {
			shown = time.Now()
			fmt.Fprintf(cmd.ErrOrStderr(), "%d of %d contexts\n", done, total)
		}
	}}
}

// readModelContexts reads a file of contexts for a run, and prints the notes.
func readModelContexts(cmd console.Call, m *query.Model, path string, readings []string) (*datasets.Dataset, error) {
	if err := m.CheckContexts(true); err != nil {
		return nil, err
	}
	like, array := m.ContextSettings()
	return readPointsOr(cmd, path, readings, &like, array, m.ReadContexts)
}

// contextsSummary says whether the answers for some contexts can be used.
type contextsSummary struct {
	Contexts   int              `json:"contexts"`
	Methods    map[string]int   `json:"methods"` // the number of contexts that each has answered
	Status     tempering.Status `json:"status"`
	Verdict    string           `json:"verdict"`
	Unreliable []int            `json:"unreliable"`       // rows, from 1 on
	Unseen     []string         `json:"unseen,omitempty"` // a note for each column with categories that no training row has
	// Template is the verdict with rows from 0 on, in the form of an error's template.
	Template string `json:"verdict_template"`
}

func summariseContexts(c advice.Caller, in query.Integrals, x *datasets.Dataset) contextsSummary {
	status, verdict := in.Verdict(1)
	_, fromZero := in.Verdict(0)
	s := contextsSummary{Contexts: len(in.LogZ), Methods: in.Methods, Status: status, Verdict: verdict.String(), Template: spellTemplate(c, fromZero),
		Unreliable: []int{}, Unseen: x.UnseenNotes()}
	for _, i := range slices.Sorted(maps.Keys(in.Unreliable)) {
		s.Unreliable = append(s.Unreliable, i+1)
	}
	return s
}

func countOfContexts(n int) string {
	if n == 1 {
		return "1 context"
	}
	return fmt.Sprintf("%d contexts", n)
}

// integralArrays returns log_z, log_z_error, ess and note, [n] each.
func integralArrays(in query.Integrals) []datasets.Array {
	shape, notes := []int{len(in.LogZ)}, make([]string, len(in.LogZ))
	for i, why := range in.Unreliable {
		notes[i] = why
	}
	return []datasets.Array{{Name: "log_z", Shape: shape, Data: in.LogZ}, {Name: "log_z_error", Shape: shape, Data: in.LogZError},
		{Name: "ess", Shape: shape, Data: in.ESS}, {Name: "note", Shape: shape, Data: notes}}
}

// cellOf returns a number for a table; NaN is an empty cell.
func cellOf(v float64) string {
	if math.IsNaN(v) {
		return ""
	}
	return strconv.FormatFloat(v, 'g', -1, 64)
}
