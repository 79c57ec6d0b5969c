package server

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/consensus"
	"github.com/kelvin-ebm/kelvin/internal/coordinator/ledger"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file has what only the stored data of earlier versions need.
//
// Before feature level 3, the metrics of an experiment were on the disks of the coordinators that had led it, each with the part of its own
// time. Every coordinator sends its part to the leader, which adds it to the history. A file next to the records marks those that were
// sent.

const (
	formerPath  = "/former/"      // on the leader's peer port, followed by the uid of an experiment
	formerTaken = "in-history"    // name of the file that marks sent records
	maxFormer   = 256 << 20       // bytes of records in one request
	portion     = 64 << 20        // usual bytes of records in one request
	formerEvery = 2 * time.Second // pause between two attempts
	// historyLevel is the first feature level with a history of metrics.
	historyLevel = 3
)

// contribute sends the records that earlier versions left on this coordinator to the leader, until none are left or ctx ends.
func (d *drivers) contribute(ctx context.Context) {
	said := map[string]string{} // last error of each folder
	for {
		left, err := d.contributeOnce(ctx, func(folder string, err error) {
			if text := err.Error(); ctx.Err() == nil && said[folder] != text { // log a lasting error only once
				said[folder] = text
				d.log.Warn("metrics of an earlier version", "error", text)
			}
		})
		if err != nil && ctx.Err() == nil {
			d.log.Warn("metrics of earlier versions", "error", err)
		}
		if !left {
			return
		}
		select {
		case <-time.After(formerEvery):
		case <-ctx.Done():
			return
		}
	}
}

// contributeOnce reports whether records are left for the next attempt, and calls wrong for folders with damaged records.
func (d *drivers) contributeOnce(ctx context.Context, wrong func(folder string, err error)) (left bool, err error) {
	folders, err := os.ReadDir(d.metrics)
	if err != nil {
		if errors.Is(err, fs.ErrNotExist) {
			err = nil
		}
		return false, err
	}
	for _, f := range folders {
		id, err := parseID(f.Name())
		taken := filepath.Join(d.metrics, f.Name(), formerTaken)
		if err != nil {
			continue
		}
		if _, err := os.Stat(taken); err == nil {
			continue
		}
		done, damage, err := d.contributeOne(ctx, id)
		if err == nil && done {
			err = os.WriteFile(taken, nil, 0o600)
		}
		if left = left || err != nil || !done; err != nil {
			wrong(f.Name(), err)
		} else if done && damage != nil {
			wrong(f.Name(), fmt.Errorf("%w: the other records were taken over; for the rest correct the line, remove %s and restart the coordinator", damage, taken))
		}
	}
	return left, nil
}

// contributeOne sends the records of one experiment. done is false if that is not possible yet; damage describes damaged records.
func (d *drivers) contributeOne(ctx context.Context, id ledger.ID) (done bool, damage, err error) {
	var exp ledger.Experiment
	there, ready := false, false
	if _, _, err := d.node.View(ctx, consensus.Stale, func(st *ledger.State) {
		exp, there = st.ByID(id)
		ready = st.Feature() >= historyLevel
	}); err != nil || !there || !ready {
		return false, nil, err
	}
	lines, damage, err := d.readLegacyMetrics(id, int(exp.Steps))
	if err != nil || len(lines) == 0 {
		return err == nil, damage, err
	}
	if d.node.Leads() {
		return true, damage, d.takeFormer(ctx, id, lines)
	}
	for part := range portions(lines, portion) {
		err := d.node.Tell(ctx, formerPath+id.String(), bytes.NewReader(part))
		if errors.Is(err, consensus.ErrNotLeader) { // there is no leader now
			return false, nil, nil
		}
		if err != nil {
			return false, nil, err
		}
	}
	return true, damage, nil
}

// portions splits lines into pieces of at most the given number of bytes, or of one longer line.
func portions(lines []coordinator.Line, maxBytes int) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		var text []byte
		for _, l := range lines {
			if len(text) > 0 && len(text)+len(l.Text)+1 > maxBytes {
				if !yield(text) {
					return
				}
				text = nil
			}
			text = append(append(text, l.Text...), '\n')
		}
		if len(text) > 0 {
			yield(text)
		}
	}
}

// ServeHTTP receives records from another coordinator.
func (d *drivers) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	id, err := parseID(r.PathValue("uid"))
	var text []byte
	if err == nil {
		text, err = io.ReadAll(http.MaxBytesReader(w, r.Body, maxFormer))
	}
	var lines []coordinator.Line
	if err == nil {
		lines, err = coordinator.ParseLines(text)
	}
	if err == nil {
		err = d.takeFormer(r.Context(), id, lines)
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusConflict)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

var errTakenOver = errors.New("the experiment is being taken over: try again")

// takeFormer adds records to the history of an experiment, durably. Coordinators take turns: each write replaces the whole history, so two
// at the same time would lose records.
func (d *drivers) takeFormer(ctx context.Context, id ledger.ID, lines []coordinator.Line) error {
	d.former.Lock()
	defer d.former.Unlock()
	if !d.node.Leads() {
		return errNotHere
	}
	one := d.of(id)
	var exp ledger.Experiment
	there := false
	_, _, err := d.node.View(ctx, consensus.Leader, func(st *ledger.State) { exp, there = st.ByID(id) })
	switch {
	case err != nil:
		return err
	case !there: // it was deleted
		return nil
	case d.of(id) != one: // the driver has changed, and perhaps the history
		return errTakenOver
	}
	if one != nil {
		h := one.metricsHistory()
		if h == nil {
			return errTakenOver
		}
		if _, err := h.Merge(ctx, lines); err != nil {
			return err
		}
		return one.store.Flush(exp.Generation)
	}
	lead, err := d.node.Leadership(ctx)
	if err != nil {
		return err
	}
	h, err := coordinator.OpenHistory(ctx, exp, exp.Steps, d.node.Blob)
	if err != nil {
		return err
	}
	added, err := h.Merge(ctx, lines)
	if err != nil || added == 0 {
		return err
	}
	store := coordinator.NewLedgerStore(lead, d.node, id, nil)
	store.Keep(h)
	return store.Flush(exp.Generation) // refused if a driver has started in the meantime
}

// readLegacyMetrics returns the legacy metrics on this coordinator's disk, up to a step. The error corrupt names the first line that cannot
// be parsed; the lines after it are returned too. A truncated last line is not reported, since a crash may leave one.
func (s *site) readLegacyMetrics(exp ledger.ID, step int) (lines []coordinator.Line, corrupt, err error) {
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
	var parseErr error
	for number := 1; ; number++ {
		line, err := files.ReadLine(in)
		if err == io.EOF {
			return lines, corrupt, nil
		}
		if err != nil {
			return nil, nil, err
		}
		corrupt = cmp.Or(corrupt, parseErr) // An invalid line counts once another line follows it.
		rec, err := runlog.ParseRecord(line[:len(line)-1])
		if err != nil {
			parseErr = fmt.Errorf("%s: line %d: %w", path, number, err)
		} else if rec.Step <= step {
			lines = append(lines, coordinator.Line{Step: uint64(rec.Step), Text: rec.Line()})
		}
	}
}

// deleteLegacyMetrics deletes the legacy metrics of deleted experiments.
func (s *site) deleteLegacyMetrics(isDeleted func(ledger.ID) bool) error {
	folders, err := os.ReadDir(s.metrics)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	for _, f := range folders {
		if id, err := parseID(f.Name()); err == nil && isDeleted(id) {
			if err := os.RemoveAll(filepath.Join(s.metrics, f.Name())); err != nil {
				return fmt.Errorf("metrics of a deleted experiment: %w", err)
			}
		}
	}
	return nil
}

// resultOfEarlier returns the result of an evaluation by replicas of an earlier version, which kept only its NLL.
func resultOfEarlier(ev *api.Evaluation) *summary.Result {
	r := &summary.Result{Figures: map[string]float64{}, Errors: map[string]float64{}, HasDensity: ev.NLL != nil || ev.NLLDoubt != ""}
	if ev.NLL != nil {
		r.Figures[summary.NLLKey] = *ev.NLL
	}
	if ev.NLLError != nil {
		r.Errors[summary.NLLKey] = *ev.NLLError
	}
	return r
}
