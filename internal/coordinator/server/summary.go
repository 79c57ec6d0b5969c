package server

import (
	"cmp"

	"github.com/kelvin-ebm/kelvin/internal/coordinator"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// This file keeps what the summary of a job needs among its facts, so that a list of experiments reads neither metrics nor checkpoints.

// summarise returns the summary of an experiment with a text; nil for a sampling.
func summarise(e api.Experiment, spec []byte, facts Facts) *summary.Run {
	if _, isSampling := samplejob.Parse(spec); isSampling {
		return nil
	}
	s := summary.Source{Name: e.Name, State: e.Phase, Why: e.Message, Steps: int(e.Step), StepsWanted: progress.KnownSteps(int(e.Steps)),
		Seconds: facts.Seconds, Losses: facts.Losses, Settings: report.SettingsMap(spec), Checksum: facts.Checksum}
	if ev := e.Evaluation; ev != nil && ev.State == api.Completed && e.Phase == api.Completed {
		s.Result = cmp.Or(facts.Result, resultOfEarlier(ev))
	}
	return summary.New(s)
}

// takeRecords sets the losses and the time from the last records.
func (f *Facts) takeRecords(lines []coordinator.Line) {
	f.Losses, f.Seconds = nil, 0
	for _, line := range lines {
		rec, err := runlog.ParseRecord(line.Text)
		if loss, has := rec.Number(summary.LossKey); has && err == nil {
			f.Losses = append(f.Losses, loss)
		}
		f.Seconds = max(f.Seconds, rec.Seconds)
	}
}

// keepSeconds notes the time of a new record.
func (d *driver) keepSeconds(rec runlog.Record) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.facts.Seconds = rec.Seconds
}

// keepResult notes what an evaluation has found.
func (d *driver) keepResult(c samplejob.Conclusion) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.facts.Result, d.facts.Checksum = c.Result, c.Checksum
}
