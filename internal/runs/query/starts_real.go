package query

import (
	"context"
	"errors"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// SearchesModes reports whether a descent has replaced the chains of a run.
func (m *Model) SearchesModes() bool { return model.SearchesModes(m.run.Parts) }

// sampleFromPoints draws real states by separate runs: from the rows of a request, from training rows, or as descents from the reference.
func (m *Model) sampleFromPoints(ctx context.Context, r SampleRequest, o model.DrawOptions) (*Samples, error) {
	if err := m.checkSeparateRuns(r); err != nil {
		return nil, err
	}
	o.Trajectory = r.Trajectory
	if r.MinScans > 0 {
		o.Burn = max(r.MinScans, valueOr(r.Burn, 0))
	}
	starts, where := StartsReference, "draws of the reference"
	if rows := r.Starts.Rows; rows != nil {
		if err := checkStartRows(rows); err != nil {
			return nil, err
		}
		points := rows.Block(0, rows.N())
		if at := slices.IndexFunc(points, func(v float64) bool { return math.IsInf(v, 0) }); at >= 0 {
			return nil, invalid(InvalidOption, "starts", "%s: row %d has %g, want finite numbers", rows.Name, at/rows.Dim+1, points[at])
		}
		o = model.StartingAt(o, points)
		starts, where = StartsGiven, "the given rows"
	} else if r.Starts.Named == StartsData {
		o = model.StartingAt(o, nil)
		starts, where = StartsData, "training rows"
	}
	states, err := m.run.Parts.Sampler().SampleLearner(ctx, m.run.Backend, m.run.Trainer, o)
	if errors.Is(err, model.ErrNoTrainingRows) {
		return nil, failed(InvalidOption, "starts", "%v: give the rows themselves", err)
	}
	if err != nil {
		return nil, err
	}
	verdict := "the runs start at " + where + " and have no ladder, so the shares of the modes may be those of the starts, not the model's"
	switch s := m.run.Parts.Config.Sampler; {
	case model.IsReversed(m.run.Parts):
		verdict = "the rows are the standard normal noise that the flow maps to the given rows"
	case m.isOpaque():
		verdict = "the rows are what model.generator makes of the starts"
	case s.IsFlow():
		verdict = "the starts were taken as standard normal noise, and the rows are its image under the flow"
	case s.Deterministic():
		verdict = "the rows are the ends of descents from " + where + ", and no samples of the model"
	}
	moved := model.MovedOf(states)
	clauses := slices.Concat([]string{verdict}, moved.Remarks, advice.Caller{}.RenderAll(moved.Advice))
	return &Samples{States: states, Run: m.run, Starts: starts, Verdict: messagef("%s", strings.Join(clauses, "; ")), Status: tempering.StatusUnknown,
		Advice: moved.Advice, LogZ: math.NaN(), LogZError: math.NaN()}, nil
}

// checkSeparateRuns refuses the settings that such runs would ignore.
func (m *Model) checkSeparateRuns(r SampleRequest) error {
	sampler := m.run.Parts.Config.Sampler
	hasScans := !sampler.Settles() && !sampler.IsFlow()
	for _, setting := range []struct {
		option    Option
		isIgnored bool
	}{
		{"gap", r.Gap != 0},
		{"path", r.AlongPastModels},
		{"quick", r.Quick},
		{"burn", r.Burn != nil && !hasScans},
		{"min-scans", r.MinScans > 0 && !hasScans},
	} {
		if setting.isIgnored {
			return invalid(InvalidOption, setting.option, "not read where each sample is the end of one run of %s: leave it out", sampler.Kind)
		}
	}
	return nil
}
