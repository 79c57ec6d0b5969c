package server

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file opens and reads the metrics history of an experiment: its training records, which the ledger stores in segments. Below feature
// level 3, each coordinator wrote them to a file on its own disk, the legacy metrics: see earlier.go.

// openHistory opens the metrics history up to a step, and attaches it to the store. If a segment cannot be read, the training continues
// without it.
func (d *driver) openHistory(ctx context.Context, step int) {
	exp, ok := d.experiment(ctx)
	if !ok {
		exp = d.exp
	}
	h, err := coordinator.OpenHistory(ctx, exp, uint64(step), d.node.Blob)
	if err != nil {
		d.log.Warn("a part of the metrics cannot be read", "error", err)
	}
	if len(exp.History) == 0 {
		legacy, corrupt, err := d.readLegacyMetrics(exp.ID, step)
		if err = cmp.Or(err, corrupt); err != nil {
			d.log.Warn("metrics of an earlier version", "error", err)
		}
		h.Adopt(legacy)
	}
	base := factsOf(exp)
	base.takeRecords(h.Last(summary.LossRecords)) // A user may have gone back to an earlier cut.
	d.mu.Lock()
	defer d.mu.Unlock()
	d.base, d.facts, d.history = base, base, h
	h.Count(d.encodeFacts)
	d.store.Keep(h)
}

// encodeFacts encodes the counters of the experiment for the ledger.
func (d *driver) encodeFacts() []byte {
	facts := d.Facts()
	facts.Losses = slices.DeleteFunc(slices.Clone(facts.Losses), stats.IsNotFinite)
	data, err := json.Marshal(facts)
	if err != nil {
		panic(err) // This cannot happen, since all numbers are finite.
	}
	return data
}

// factsOf decodes the counters of an experiment from the ledger. They are zero until they are first written.
func factsOf(e ledger.Experiment) (f Facts) {
	_ = json.Unmarshal(e.Totals, &f) // After a downgrade, fields of a later version are ignored.
	return f
}

// earlierRecords returns the records from which the training's diagnostics continue. These are the most recent ones, or all of them if
// early stopping (train.patience) needs them.
func (d *driver) earlierRecords() (records []runlog.Record) {
	lines := d.history.Last(numRecentRecords)
	if d.outline.Config.Train.Patience > 0 {
		all, err := d.history.All(d.asked)
		if err != nil {
			d.log.Warn("train.patience uses only the last records", "error", err)
		} else {
			lines = all
		}
	}
	for _, l := range lines {
		if rec, err := runlog.ParseRecord(l.Text); err == nil {
			records = append(records, rec)
		}
	}
	return records
}

// numRecentRecords is the number of earlier records that the diagnostics get after a change of the leader.
const numRecentRecords = 200

// Metrics implements [Work].
func (d *drivers) Metrics(id ledger.ID, from int64) (lines [][]byte, more <-chan struct{}) {
	for {
		page, next, err := d.Records(context.Background(), ledger.Experiment{ID: id}, from)
		more = next
		var last runlog.Record
		if err == nil && len(page) > 0 {
			last, err = runlog.ParseRecord(page[len(page)-1])
		}
		if err != nil || len(page) == 0 {
			return lines, more
		}
		lines, from = append(lines, page...), int64(last.Step)
	}
}

// Records implements [historian].
func (d *drivers) Records(ctx context.Context, exp ledger.Experiment, from int64) (lines [][]byte, more <-chan struct{}, err error) {
	h, err := d.historyAfter(ctx, exp, from)
	if h == nil || err != nil {
		return nil, nil, err
	}
	found, more, err := h.Since(ctx, from)
	for _, l := range found {
		lines = append(lines, l.Text)
	}
	return lines, more, err
}

// Before implements [tailer].
func (d *drivers) Before(ctx context.Context, exp ledger.Experiment, n int) (int64, error) {
	h, err := d.historyAfter(ctx, exp, -1)
	if err != nil {
		return -1, err
	}
	return h.Before(ctx, n)
}

// historyAfter returns the history of an experiment for reading records after a step. It returns nil if there are no such records.
func (d *drivers) historyAfter(ctx context.Context, exp ledger.Experiment, from int64) (*coordinator.History, error) {
	if h := d.historyOf(exp.ID); h != nil {
		return h, nil
	}
	// No driver runs here, so the stored history is complete.
	_, _, _ = d.node.View(ctx, consensus.Stale, func(st *ledger.State) { // A stale read never fails.
		if current, found := st.ByID(exp.ID); found {
			exp = current
		}
	})
	if n := len(exp.History); from >= 0 && (n > 0 && exp.History[n-1].Last <= uint64(from) || uint64(from) >= exp.Steps) {
		return nil, nil
	}
	h, err := coordinator.OpenHistory(ctx, exp, exp.Steps, d.node.Blob)
	if err != nil {
		return nil, err
	}
	if len(exp.History) == 0 {
		legacy, _, err := d.readLegacyMetrics(exp.ID, int(exp.Steps))
		if err != nil {
			return nil, err
		}
		h.Adopt(legacy)
	}
	return h, nil
}

// historyOf returns the history that the experiment's driver writes, or nil if it has no driver.
func (d *drivers) historyOf(exp ledger.ID) *coordinator.History {
	if running := d.of(exp); running != nil {
		return running.metricsHistory()
	}
	return nil
}

// metricsHistory returns the history that the driver writes, or nil until it is open.
func (d *driver) metricsHistory() *coordinator.History {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.history
}
