package dashboard

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/summary"
)

// This file keeps the comparisons that viewers see: of each sweep, of the runs that they have chosen, and of all, which gives the list its
// columns. A comparison has only runs that its viewer may see, and viewers of the same runs share it.

// Comparer compares runs that have a summary and an experiment. It must not modify them.
type Comparer func(runs []Run) (Table, error)

// Table is a comparison of runs.
type Table struct {
	// Header, Rows and Notes are what `coordinator compare` prints for the settings.
	Header []string   `json:"header,omitempty"`
	Rows   [][]string `json:"rows,omitempty"`
	Notes  []string   `json:"notes,omitempty"`

	By          string   `json:"by,omitempty"`          // the key of the figure that ranks
	Figures     []string `json:"figures,omitempty"`     // the keys of those in Header
	Lesser      []string `json:"lesser,omitempty"`      // the keys of the others that some run has
	Keys        []string `json:"keys,omitempty"`        // by which the settings are named
	Differences []string `json:"differences,omitempty"` // all keys of the experiments that differ
	Settings    []Ranked `json:"settings,omitempty"`    // the best first
}

// Ranked is a setting of a comparison: runs that differ only in their seeds.
type Ranked struct {
	Name  string            `json:"name"`
	Rank  int               `json:"rank,omitempty"` // from 1; 0 if it is not ranked
	Cells map[string]string `json:"cells"`          // means with their errors, by the keys of the figures
	Runs  []string          `json:"runs,omitempty"` // their ids
}

// comparison is the table of some runs. [Hub.mu] guards it.
type comparison struct {
	ids     []string
	viewers int
	of      []Run     // the rows from which the table was made
	due     time.Time // before which it is not made again
	table   Table
	encoded []byte // nil until there is a table
}

// comparisonShare bounds the time for the table of runs that keep changing: to a twentieth.
const comparisonShare = 20

// keepComparing makes tables until the hub ends. That can take long, which must not delay the curves.
func (h *Hub) keepComparing() {
	defer close(h.compared)
	for {
		select {
		case <-h.unsettled:
			h.renewTables(false)
		case <-h.ended.Done():
			return
		}
	}
}

// renewTables makes the tables whose runs have changed, those of few runs first. Only the last call ignores when they are due.
func (h *Hub) renewTables(isLast bool) {
	h.mu.Lock()
	all := slices.SortedFunc(maps.Values(h.comparisons), func(a, b *comparison) int { return cmp.Compare(len(a.ids), len(b.ids)) })
	h.mu.Unlock()
	for _, c := range all {
		h.mu.Lock()
		var runs []Run
		for _, id := range c.ids {
			if r := h.rows[id]; r.isComparable() {
				runs = append(runs, r)
			}
		}
		isDue := c.viewers > 0 && (c.encoded == nil || (isLast || !time.Now().Before(c.due)) && !reflect.DeepEqual(runs, c.of))
		h.mu.Unlock()
		if !isDue {
			continue
		}
		began := time.Now()
		table := h.makeTable(runs)
		encoded := encode(table)
		h.mu.Lock()
		c.of, c.table, c.encoded, c.due = runs, table, encoded, began.Add(comparisonShare*time.Since(began))
		h.announce()
		h.mu.Unlock()
	}
}

// makeTable returns a table, or one with the reason why there is none. A page must not end the training or the coordinator that serves it.
func (h *Hub) makeTable(runs []Run) (table Table) {
	if len(runs) == 0 || h.compare == nil {
		return table
	}
	defer func() {
		if p := recover(); p != nil {
			table = Table{Notes: []string{fmt.Sprintf("no comparison: internal error: %v", p)}}
		}
	}()
	table, err := h.compare(runs)
	if err != nil {
		return Table{Notes: []string{"no comparison: " + err.Error()}}
	}
	return table
}

func (r Run) isComparable() bool {
	return r.Details != nil && r.Details.Summary != nil && r.Details.Experiment != nil
}

// subject is what a message with a comparison is about: its kind, and the name of a sweep.
type subject struct{ kind, sweep string }

// comparing has the comparisons of one viewer. Call leave at the end.
type comparing struct {
	hub    *Hub
	may    func(id string) bool
	chosen []string // sorted

	grouping uint64 // that of the hub, for which wanted was chosen
	wanted   map[subject]*comparison
	sent     map[subject][]byte
}

// unseen returns the messages about comparisons that have changed since the last call.
func (v *comparing) unseen() (out [][]byte) {
	h := v.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	if v.grouping != h.grouping {
		v.grouping = h.grouping
		v.want(v.groupRuns())
	}
	var sweeps []string
	for about := range v.wanted {
		if about.kind == kindSweep {
			sweeps = append(sweeps, about.sweep)
		}
	}
	slices.Sort(sweeps)
	var varied []string
	for _, name := range sweeps {
		varied = append(varied, v.wanted[subject{kindSweep, name}].table.Keys...)
	}
	for about, c := range v.wanted {
		value := c.encoded
		if value != nil && about.kind == kindColumns {
			value = encode(chooseColumns(c.table, varied))
		}
		if value != nil && !bytes.Equal(value, v.sent[about]) {
			v.sent[about] = value
			out = append(out, frame(about.kind, about.sweep, value))
		}
	}
	return out
}

// groupRuns returns the sorted ids of the runs of each comparison. The caller holds the lock.
func (v *comparing) groupRuns() map[subject][]string {
	groups := map[subject][]string{}
	add := func(about subject, id string) { groups[about] = append(groups[about], id) }
	for _, id := range slices.Sorted(maps.Keys(v.hub.rows)) {
		r := v.hub.rows[id]
		if !r.isComparable() || !v.may(id) {
			continue
		}
		add(subject{kind: kindColumns}, id)
		if r.Details.Sweep != "" {
			add(subject{kindSweep, r.Details.Sweep}, id)
		}
		if _, isChosen := slices.BinarySearch(v.chosen, id); isChosen && len(v.chosen) > 1 {
			add(subject{kind: kindCompared}, id)
		}
	}
	return groups
}

// want replaces the viewer's comparisons. The caller holds the lock.
func (v *comparing) want(groups map[subject][]string) {
	h, before := v.hub, v.wanted
	v.wanted = map[subject]*comparison{}
	for about, ids := range groups {
		key := strings.Join(ids, "\x00")
		if h.comparisons[key] == nil {
			h.comparisons[key] = &comparison{ids: ids}
		}
		v.wanted[about] = h.comparisons[key]
		v.wanted[about].viewers++
	}
	for _, c := range before {
		if c.viewers--; c.viewers == 0 {
			delete(h.comparisons, strings.Join(c.ids, "\x00"))
		}
	}
	signal(h.unsettled)
}

func (v *comparing) leave() {
	v.hub.mu.Lock()
	defer v.hub.mu.Unlock()
	v.want(nil)
}

// column is a column of the list of runs: a figure, "s:" and the key of a setting, or "chains", "step" or "started".
type column struct {
	Key   string `json:"key"`
	Extra bool   `json:"extra,omitempty"` // it is shown only on request
}

// shownSettings is the largest number of settings that the list shows unasked.
const shownSettings = 6

// chooseColumns returns the columns for the list of the runs of a table, the most important first. varied has the keys that sweeps vary.
func chooseColumns(all Table, varied []string) (columns []column) {
	has := map[string]bool{}
	add := func(key string, isExtra bool) {
		if !has[key] {
			has[key], columns = true, append(columns, column{key, isExtra})
		}
	}
	for _, key := range all.Figures {
		if key == all.By || summary.Validation+key == all.By {
			add(key, false)
		}
	}
	add("chains", false)
	first := len(columns)
	for _, key := range slices.Concat(varied, all.Keys, []string{"seed"}) {
		if slices.Contains(all.Differences, key) {
			add("s:"+key, len(columns)-first >= shownSettings)
		}
	}
	for _, key := range all.Figures {
		add(key, false)
	}
	add(summary.LossKey, false) // A running training has no other figure.
	for _, key := range all.Lesser {
		add(key, true)
	}
	add("step", false)
	add("started", false)
	for _, key := range all.Differences {
		add("s:"+key, true)
	}
	return columns
}
