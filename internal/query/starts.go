package query

import (
	"context"
	"errors"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// The named places at which the chains of a run can start.
const (
	StartsData      = "data"      // training rows
	StartsReference = "reference" // independent sites, from which the chains must find the model's own shares
	StartsGiven     = "given"     // only in results: [Starts.Rows]
)

// Starts says where the chains of a run of discrete states start. With the zero value they start at the reference, except that those of
// aligned sequences start at training rows if they do not mix.
type Starts struct {
	Named string            // StartsData, StartsReference or ""
	Rows  *datasets.Dataset // sample i starts at row i mod n; nil for none
}

func (s Starts) given() bool  { return s.Named != "" || s.Rows != nil }
func (s Starts) atRows() bool { return s.Named == StartsData || s.Rows != nil }

// checkStarts refuses starts that do not suit the run or the request.
func (m *Model) checkStarts(r SampleRequest) error {
	switch named := r.Starts.Named; {
	case !r.Starts.given():
		return nil
	case named != "" && named != StartsData && named != StartsReference:
		return invalid(InvalidOption, "starts", "%q, want %s, %s or rows", named, StartsData, StartsReference)
	case !m.run.Parts.Data.Space.Discrete():
		return invalid(InvalidOption, "starts", "%s is a model of real numbers, want one of sequences, bits or categories", m.name)
	case r.Starts.atRows() && r.AlongPastModels:
		return invalid(InvalidOption, "starts", "chains that start at rows have no ladder: leave out %s", Option("path"))
	}
	return nil
}

// sampleFromRows draws samples whose chains start at the rows of a request, or else at training rows. unmixed says that this was chosen since the chains
// do not mix.
func (m *Model) sampleFromRows(ctx context.Context, r SampleRequest, o evaluation.DrawOptions, unmixed bool) (*Samples, error) {
	starts, err := m.sitesOf(r.Starts.Rows)
	if err != nil {
		return nil, err
	}
	w, err := model.SnapshotOf(m.run.Trainer)
	if err != nil {
		return nil, err
	}
	if r.Burn == nil { // as in the evaluation: longer chains only drift further from the shares of their starts
		o.Burn = m.run.Parts.Config.Evaluate.Scans
	}
	o.Scan = nil // the progress of a sampling counts the scans of a ladder
	states, started, err := (*model.Model)(m.run.Parts).SampleFrom(ctx, m.device, w, starts, o)
	if errors.Is(err, model.ErrNoTrainingRows) && !unmixed {
		return nil, failed(InvalidOption, "starts", "%v: give the rows themselves", err)
	}
	if err != nil {
		return nil, err
	}
	s := &Samples{States: states, Run: m.run, Starts: StartsGiven, Verdict: messagef("%s", started.String()), Status: tempering.StatusUnknown,
		LogZ: math.NaN(), LogZError: math.NaN()}
	if started.AtData {
		s.Starts = StartsData
	}
	if unmixed {
		s.Status = tempering.StatusDoesNotMix
		s.Verdict = messagef("does not mix from independent sites; instead %s; %s chooses other starts", started.String(), Option("starts"))
	}
	return s, nil
}

// sampleUnlessUnmixed returns the samples of the run's own sampler, or those from training rows if the evaluation or these samples show that the chains do
// not mix. Without the training rows they are always the former.
func (m *Model) sampleUnlessUnmixed(ctx context.Context, r SampleRequest, o evaluation.DrawOptions) (own *Samples, err error) {
	if m.evaluation == nil || m.evaluation.Status != tempering.StatusDoesNotMix {
		if own, err = m.sampleRun(ctx, r, o); err != nil || own.Status != tempering.StatusDoesNotMix {
			return own, err
		}
	}
	s, err := m.sampleFromRows(ctx, r, o, true)
	switch {
	case !errors.Is(err, model.ErrNoTrainingRows):
		if err == nil && own != nil {
			s.Advice = own.Advice
		}
		return s, err
	case own != nil:
		return own, nil
	}
	return m.sampleRun(ctx, r, o)
}

// sitesOf returns the values of the sites of complete rows, [n·sites]; nil for nil.
func (m *Model) sitesOf(rows *datasets.Dataset) ([]uint8, error) {
	if rows == nil {
		return nil, nil
	}
	if rows.N() == 0 {
		return nil, invalid(InvalidOption, "starts", "%s has no rows, want at least one", rows.Name)
	}
	for i := range rows.N() {
		if why, unfit := rows.Unfit[i]; unfit {
			return nil, invalid(InvalidOption, "starts", "%s: row %d: %s", rows.Name, i+1, why)
		}
		if missingIn(rows, i) != nil {
			return nil, invalid(InvalidOption, "starts", "%s: row %d has missing values, want complete rows", rows.Name, i+1)
		}
	}
	states, err := m.run.Parts.Data.Space.Compact(backend.To32(rows.Block(0, rows.N())))
	if err != nil {
		return nil, invalid(InvalidOption, "starts", "%s: %v", rows.Name, err)
	}
	return states, nil
}
