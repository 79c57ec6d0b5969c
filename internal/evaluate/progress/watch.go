// Package progress follows a training through its records: it says when a record is due, and warns of problems as soon as they are certain.
package progress

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Trouble is a certain problem of a training.
type Trouble struct {
	Key  string `json:"key"`  // key in the metrics, where records have a 1 while the problem lasts
	Text string `json:"text"` // description, the step at which it started, and what to change

	finding *advice.Finding // that Text says; nil in one that was read from a file
}

// NewTrouble returns a finding in its stored words.
func NewTrouble(f advice.Finding) Trouble { return Trouble{f.Code, f.String(), &f} }

// FindingOf is the inverse of [NewTrouble].
func FindingOf(t Trouble) advice.Finding {
	if t.finding == nil {
		return advice.Warnf(t.Key, "%s", t.Text)
	}
	return *t.finding
}

// Watch finds problems of a training in its records, and reports each once as soon as it is certain, so that the user can stop the training
// early.
type Watch struct {
	records []runlog.Record // the latest records needed for a decision
	first   runlog.Record   // first record with step sizes, for comparison with later ones
	largest float64         // largest norm of the gradient so far
	said    map[string]bool
	lasting []Trouble

	remedies   Remedies
	divergence divergence
}

// A decision needs this number of records, and of steps between the first and the last of them. With the default tempering.adapt_every, the
// ladder has then adapted ten times.
const (
	sureRecords = 4
	sureSteps   = 100
)

// Remedies has the changes to an experiment that a warning recommends.
type Remedies struct {
	Frozen   []advice.Remedy                    // for chains whose proposals are all rejected
	Astray   []advice.Remedy                    // for chains that have left the data
	Diverged func(rate float64) []advice.Remedy // for a loss that diverges at this learning rate
}

// LowerRate returns the remedy for a learning rate that is too high; 0 if that is not known.
func LowerRate(rate float64) advice.Remedy { return advice.Smaller("optimizer.lr", rate/3) }

// NewWatch returns a watch that continues after the given records.
func NewWatch(remedies Remedies, before []runlog.Record) *Watch {
	w := &Watch{said: map[string]bool{}, remedies: remedies}
	for i := range before {
		w.See(&before[i])
	}
	return w
}

// See processes the next record, adds the keys of current problems to it, and returns new problems.
func (w *Watch) See(rec *runlog.Record) (fresh []Trouble) {
	if w.first.Values == nil {
		w.first = *rec
	}
	w.records = append(w.records, *rec)
	for len(w.records) > sureRecords && rec.Step-w.records[1].Step >= sureSteps {
		w.records = w.records[1:]
	}
	if norm, ok := rec.Number("grad_norm"); ok {
		w.largest = max(w.largest, norm)
	}
	w.lasting = nil
	rules := []func(*Watch) (advice.Finding, bool){func(w *Watch) (advice.Finding, bool) { return w.diverged(rec) }}
	if len(w.records) >= sureRecords && rec.Step-w.records[0].Step >= sureSteps {
		rules = append(rules, (*Watch).collapsed, (*Watch).unswapped, (*Watch).frozen, (*Watch).astray)
	}
	for _, rule := range rules {
		found, is := rule(w)
		if !is {
			continue
		}
		t := NewTrouble(found)
		w.lasting = append(w.lasting, t)
		rec.Set(t.Key, 1)
		if !w.said[t.Key] {
			w.said[t.Key] = true
			fresh = append(fresh, t)
		}
	}
	return fresh
}

// Lasting returns the problems in the last record.
func (w *Watch) Lasting() []Trouble { return w.lasting }

// Shown returns the current problems for the live page.
func (w *Watch) Shown() []dashboard.Trouble { return ShownTroubles(w.lasting) }

// ShownTroubles converts problems for the live page.
func ShownTroubles(of []Trouble) (out []dashboard.Trouble) {
	for _, t := range of {
		out = append(out, dashboard.Trouble{Key: t.Key, Text: advice.Sentence(t.Text)})
	}
	return out
}

// since is the step of the first record in the window.
func (w *Watch) since() int { return w.records[0].Step }

// always reports whether every record in the window has the number, and is returns true for all of them.
func (w *Watch) always(key string, is func(float64) bool) bool {
	return !slices.ContainsFunc(w.records, func(r runlog.Record) bool {
		x, ok := r.Number(key)
		return !ok || !is(x)
	})
}

// places returns the indices in a list for which is returns true in every record of the window.
func (w *Watch) places(key string, is func(float64) bool) (out []int) {
	list, _ := w.records[0].List(key)
	for i := range list {
		if !slices.ContainsFunc(w.records, func(r runlog.Record) bool {
			list, _ := r.List(key)
			return i >= len(list) || !is(list[i])
		}) {
			out = append(out, i)
		}
	}
	return out
}

// collapsed detects a vanished gradient. A network that is constant everywhere, for example after too large steps that saturated all its
// units, cannot recover.
func (w *Watch) collapsed() (advice.Finding, bool) {
	// Hard cores give the first chains huge gradients, so the norm must also be below that of the noise of a batch.
	const maxShare, maxNorm = 1e-5, 0.05
	if !w.always("grad_norm", func(x float64) bool { return x <= min(maxShare*w.largest, maxNorm) }) {
		return advice.Finding{}, false
	}
	if w.largest == 0 {
		return advice.Warnf("collapsed", "the gradient has been exactly 0 up to step %d, and no weight changes",
			w.records[len(w.records)-1].Step).With(": use ", advice.Set("params", nil).Say("first weights that do not begin at such a point")), true
	}
	last, _ := w.records[len(w.records)-1].Number("grad_norm")
	rate, _ := w.records[0].Number("learning_rate")
	_, hasChains := w.records[0].Number("energy_model") // Without their noise, a loss on all rows may have reached its minimum.
	f := advice.Warnf("collapsed", "the model has collapsed: since step %d its gradient is %.2g, where it was %.2g, and the weights no longer change",
		w.since(), last, w.largest)
	return f.WarnIf(hasChains || last == 0).With("; use ", LowerRate(rate).Say("a smaller {} than %.2g", rate).Explain("and start again")), true
}

// unswapped detects neighbouring rungs that never swap. Colder rungs then get no states from the reference.
func (w *Watch) unswapped() (advice.Finding, bool) {
	pairs := w.places("swap_accept", func(a float64) bool { return a < 0.005 })
	if len(pairs) == 0 {
		return advice.Finding{}, false
	}
	names := make([]string, len(pairs))
	for i, p := range pairs {
		names[i] = fmt.Sprintf("%d–%d", p, p+1)
	}
	last := w.records[len(w.records)-1]
	all, _ := last.List("swap_accept")
	rungs := len(all) + 1
	suggested, _ := last.Number("suggested_rungs")
	wanted := max(rungs+2*len(pairs), int(suggested))
	rate, _ := last.Number("learning_rate")
	return advice.Warnf("dead_swaps", "rungs %s have not swapped since step %d (less than 1 in 200 tries): the model's chains get nothing new from the reference",
		strings.Join(names, ", "), w.since()).With("; use ", advice.Larger("tempering.rungs", float64(wanted)).Say("{} of %d or more", wanted), LowerRate(rate)), true
}

// frozen detects rungs whose chains do not move, because all proposals are rejected or the step size has become tiny.
func (w *Watch) frozen() (advice.Finding, bool) {
	rungs := w.places("explorer_accept", func(a float64) bool { return a < 0.001 })
	began, _ := w.first.List("step_size")
	for k, size := range began {
		shrunk := w.places("step_size", func(x float64) bool { return x < 1e-5*size })
		if slices.Contains(shrunk, k) && !slices.Contains(rungs, k) {
			rungs = append(rungs, k)
		}
	}
	if len(rungs) == 0 {
		return advice.Finding{}, false
	}
	slices.Sort(rungs)
	names := strings.Trim(strings.ReplaceAll(fmt.Sprint(rungs), " ", ", "), "[]")
	return advice.Warnf("frozen_chains", "the chains of rung %s have stood still since step %d: their proposals are refused, however short",
		names, w.since()).With("; use ", w.remedies.Frozen...), true
}

// astray detects chains in regions that the model considers far more likely than all data: holes in its energy where there are no data.
// Within one distribution, energies vary by about √(dim/2).
func (w *Watch) astray() (advice.Finding, bool) {
	gap := math.Inf(1)
	for _, r := range w.records {
		data, ok1 := r.Number("energy_data")
		model, ok2 := r.Number("energy_model")
		if !ok1 || !ok2 {
			return advice.Finding{}, false
		}
		gap = min(gap, data-model)
	}
	if gap < 100 {
		return advice.Finding{}, false
	}
	return advice.Warnf("chains_astray", "the chains have left the data: since step %d their energies are at least %.0f nats below those of the rows",
		w.since(), gap).With("; use ", w.remedies.Astray...), true
}
