package training

import (
	"math"
	"slices"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/cuts"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Swaps returns the swap statistics of chains; zero without a ladder.
func Swaps(c engine.Chained) tempering.Stats {
	if c == nil {
		return tempering.Stats{}
	}
	return c.Stats()
}

// Acceptance returns the mean swap acceptance of each pair that was tried; nil without pairs.
func Acceptance(stats tempering.Stats) []float64 {
	var out []float64
	for _, p := range stats.Pairs {
		if p.Attempts > 0 {
			out = append(out, p.AlphaSum/float64(p.Attempts))
		}
	}
	return out
}

// Recorder makes the records of a training: each summarises the steps since the previous one.
type Recorder struct {
	schedule string
	since    time.Time // time of the last record

	steps int           // after it, in this process
	sums  cuts.Explored // over those of them that had chains
}

// NewRecorder returns a recorder that begins now.
func NewRecorder(cfg *experiment.Config) *Recorder {
	return &Recorder{schedule: cfg.Tempering.Schedule, since: runclock.Now()}
}

// Add adds the report of a step.
func (r *Recorder) Add(report engine.Report) {
	r.steps++
	r.sums.Add(report.Accept, report.NonFinite)
}

// explored returns the sums over all steps since the last record. The learner also has those before an interruption.
func (r *Recorder) explored(chains engine.Chained) cuts.Explored {
	if c, ok := chains.(interface{ Explored() cuts.Explored }); ok {
		if e := c.Explored(); e.Steps > 0 {
			return e
		}
	}
	return r.sums
}

// Record returns the record of the step that was added last; chains is nil without chains, and seconds is the time since the training
// began. The caller resets the statistics of the pairs.
func (r *Recorder) Record(report engine.Report, chains engine.Chained, seconds float64) runlog.Record {
	return r.recordAt(runclock.Now(), report, chains, seconds)
}

// recordAt is Record for a step that ended at the given time.
func (r *Recorder) recordAt(made time.Time, report engine.Report, chains engine.Chained, seconds float64) runlog.Record {
	rate := float64(r.steps) / max(made.Sub(r.since).Seconds(), 1e-9)
	stats := Swaps(chains)
	rec := runlog.Record{Step: report.Step, Seconds: seconds}
	rec.Set("loss", report.Loss)
	for _, part := range report.Parts {
		rec.Set(part.Name, part.Value)
	}
	rec.Set("grad_norm", report.GradNorm)
	rec.Set("learning_rate", report.Rate)
	if report.RateFactor > 0 {
		rec.Set(progress.RateFactorKey, report.RateFactor)
	}
	if report.Scans > 0 {
		rec.Set("scans", float64(report.Scans))
	}
	explored := r.explored(chains)
	accept := make([]float64, len(explored.Accept))
	for k, sum := range explored.Accept {
		accept[k] = sum / float64(explored.Steps)
	}
	if len(accept) > 0 {
		rec.SetList("explorer_accept", accept)
	}
	if accept := Acceptance(stats); len(accept) > 0 && len(accept) == len(stats.Pairs) {
		rec.SetList("swap_accept", accept)
		barrier, _ := tempering.Barrier(stats.Rejections(), float64(stats.Attempts()))
		rec.Set("barrier", barrier)
		rec.Set("rejection_sum", tempering.RejectionSum(stats.Rejections()))
		rec.Set("restarts", float64(stats.Restarts))
		rec.Set("round_trips", float64(stats.Trips))
		rec.Set("round_trip_rate", chains.TripRate())
		switch r.schedule { // for windowed it depends on the window
		case "deo":
			rec.Set("round_trip_rate_predicted", tempering.PredictedTripRate(stats.Rejections()))
		case "seo":
			rec.Set("round_trip_rate_predicted", tempering.PredictedTripRateSEO(stats.Rejections()))
		}
		rec.Set("suggested_rungs", float64(tempering.SuggestRungs(barrier)))
		if adapted := chains.Adapted(); adapted.RungSteps == nil {
			rec.SetList("beta", adapted.Betas)
		} else {
			steps := make([]float64, len(adapted.RungSteps))
			for k, step := range adapted.RungSteps {
				steps[k] = float64(step)
			}
			rec.SetList("rung_steps", steps)
		}
		rec.SetList("step_size", chains.StepSizes())
		if stats.Warming > 0 {
			rec.Set("warming", float64(stats.Warming))
		}
		for _, list := range []struct {
			key    string
			values []float64
		}{{"energy_correlation", chains.Exploration()}, {"drift_ess", report.Drift}} {
			if len(list.values) > 0 && !slices.ContainsFunc(list.values, math.IsNaN) {
				rec.SetList(list.key, list.values)
			}
		}
	}
	if len(accept) > 0 {
		rec.Set("non_finite_proposals", float64(explored.NonFinite))
	}
	rec.Set("steps_per_second", rate)
	*r = Recorder{schedule: r.schedule, since: made}
	return rec
}
