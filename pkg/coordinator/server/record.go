package server

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/kelvin-ebm/kelvin/internal/support/wholefile"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// recall opens the history of an experiment up to a step, and connects it to the store. If a part cannot be read, the training continues
// without it.
func (d *driver) recall(ctx context.Context, step int) {
	exp, ok := d.experiment(ctx)
	if !ok {
		exp = d.exp
	}
	h, err := coordinator.OpenHistory(ctx, exp, uint64(step), d.node.Blob)
	if err != nil {
		d.log.Warn("a part of the metrics cannot be read", "error", err)
	}
	if len(exp.History) == 0 {
		old, damage, err := d.formerly(exp.ID, step)
		if err = cmp.Or(err, damage); err != nil {
			d.log.Warn("metrics of an earlier version", "error", err)
		}
		h.Adopt(old)
	}
	base := factsOf(exp)
	d.mu.Lock()
	defer d.mu.Unlock()
	d.base, d.facts, d.history = base, base, h
	h.Count(d.totals)
	d.store.Keep(h)
}

// totals encodes the facts for the ledger.
func (d *driver) totals() []byte {
	data, err := json.Marshal(d.Facts())
	if err != nil {
		panic(err) // impossible: all numbers are finite
	}
	return data
}

// factsOf decodes the facts of an experiment from the ledger; zero before they were written.
func factsOf(e ledger.Experiment) (f Facts) {
	_ = json.Unmarshal(e.Totals, &f) // after a downgrade, fields of a later version are ignored
	return f
}

// before returns the earlier records with which the training is judged: the last ones, or all with train.patience.
func (d *driver) before() (records []runlog.Record) {
	lines := d.history.Last(judged)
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

// judged is the number of earlier records with which a training is judged after a change of the leader.
const judged = 200

// formerly returns the records that versions without a history left on this coordinator's disk. damage names the first line that is not a
// record; the lines after it are returned too. An incomplete last line is not damage.
func (s *site) formerly(exp ledger.ID, step int) (lines []coordinator.Line, damage, err error) {
	path := filepath.Join(s.metrics, exp.String(), runlog.MetricsFile)
	f, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil, nil
	}
	if err != nil {
		return nil, nil, err
	}
	defer f.Close()
	in := bufio.NewReader(f)
	var bad error
	for number := 1; ; number++ {
		line, err := wholefile.ReadLine(in)
		if err == io.EOF {
			return lines, damage, nil
		}
		if err != nil {
			return nil, nil, err
		}
		damage = cmp.Or(damage, bad) // an invalid line that was not the last one
		rec, err := runlog.ParseRecord(line[:len(line)-1])
		if err != nil {
			bad = fmt.Errorf("%s: line %d: %w", path, number, err)
		} else if rec.Step <= step {
			lines = append(lines, coordinator.Line{Step: uint64(rec.Step), Text: rec.Line()})
		}
	}
}

// Metrics implements [Work].
func (d *drivers) Metrics(id ledger.ID, from int64) (lines [][]byte, more <-chan struct{}) {
	for {
		some, next, err := d.Records(context.Background(), ledger.Experiment{ID: id}, from)
		more = next
		var last runlog.Record
		if err == nil && len(some) > 0 {
			last, err = runlog.ParseRecord(some[len(some)-1])
		}
		if err != nil || len(some) == 0 {
			return lines, more
		}
		lines, from = append(lines, some...), int64(last.Step)
	}
}

// Records implements [Historian].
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

// Before implements [Tailer].
func (d *drivers) Before(ctx context.Context, exp ledger.Experiment, n int) (int64, error) {
	h, err := d.historyAfter(ctx, exp, -1)
	if err != nil {
		return -1, err
	}
	return h.Before(ctx, n)
}

// historyAfter returns the history of an experiment for reading records after a step; nil if there is none.
func (d *drivers) historyAfter(ctx context.Context, exp ledger.Experiment, from int64) (*coordinator.History, error) {
	if h := d.historyOf(exp.ID); h != nil {
		return h, nil
	}
	// No driver runs here, so the stored history is complete.
	_, _, _ = d.node.View(ctx, consensus.Stale, func(st *ledger.State) { // never fails
		if now, there := st.ByID(exp.ID); there {
			exp = now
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
		old, _, err := d.formerly(exp.ID, int(exp.Steps))
		if err != nil {
			return nil, err
		}
		h.Adopt(old)
	}
	return h, nil
}

// historyOf returns the history that a driver writes; nil without a driver.
func (d *drivers) historyOf(exp ledger.ID) *coordinator.History {
	if one := d.of(exp); one != nil {
		return one.metricsHistory()
	}
	return nil
}

// metricsHistory returns the history that the driver writes; nil until it is open.
func (d *driver) metricsHistory() *coordinator.History {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.history
}

// forgetFormer deletes the records of earlier versions for deleted experiments.
func (s *site) forgetFormer(gone func(ledger.ID) bool) error {
	folders, err := os.ReadDir(s.metrics)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, f := range folders {
		if id, err := parseID(f.Name()); err == nil && gone(id) {
			if err := os.RemoveAll(filepath.Join(s.metrics, f.Name())); err != nil {
				return fmt.Errorf("metrics of a deleted experiment: %w", err)
			}
		}
	}
	return nil
}
