package query

import (
	"cmp"
	"context"
	"errors"
	"math"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/notice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// The named places at which the chains of a run can start.
const (
	StartsData        = "data"        // training rows
	StartsReference   = "reference"   // its draws, such as independent sites, from which the chains must find the model's own shares
	StartsSubfamilies = "subfamilies" // states of ladders for each subfamily, with the model's own shares
	StartsGiven       = "given"       // only in results: [Starts.Rows]
)

// Starts says where the chains of a run start. With the zero value they start at the reference, except that those of
// aligned sequences start at training rows if they do not mix.
type Starts struct {
	Named string            // StartsData, StartsReference, StartsSubfamilies or ""
	Rows  *datasets.Dataset // sample i starts at row i mod n; nil for none. Those of a flow are standard normal noise, unless it is reversed.
}

func (s Starts) given() bool  { return s.Named != "" || s.Rows != nil }
func (s Starts) atRows() bool { return s.Named == StartsData || s.Rows != nil }

// checkStarts refuses starts that do not suit the run or the request.
func (m *Model) checkStarts(r SampleRequest) error {
	if err := m.checkFlowStarts(r.Starts); err != nil {
		return err
	}
	switch named := r.Starts.Named; {
	case !r.Starts.given():
		return nil
	case named != "" && named != StartsData && named != StartsReference && named != StartsSubfamilies:
		return invalid(InvalidOption, "starts", "%q, want %s, %s, %s or rows", named, StartsData, StartsReference, StartsSubfamilies)
	case !m.run.Parts.Data.Space.Discrete() && m.hasClassContexts():
		return invalid(InvalidOption, "starts", "%s is a conditional model, which is sampled for each context by itself: leave them out", m.name)
	case named == StartsSubfamilies && !m.run.Parts.Discrete().MayHaveSubfamilies():
		return invalid(InvalidOption, "starts", "%s needs a Potts model of aligned sequences, which %s is not: use %s or %s", named, m.name, StartsData, StartsReference)
	case named == StartsSubfamilies && (r.AlongPastModels || r.Scans > 0 || r.Stop != sampling.Until{}):
		return invalid(InvalidOption, "starts", "the ladders of %s have their own path and end by themselves: leave out %s and the rules that end scans", named, Option("path"))
	case r.Starts.atRows() && r.AlongPastModels:
		return invalid(InvalidOption, "starts", "chains that start at rows have no ladder: leave out %s", Option("path"))
	}
	return nil
}

// sampleFromRows draws samples whose chains start at the rows of a request, or else at training rows. unmixed says that this was chosen since the chains
// do not mix.
func (m *Model) sampleFromRows(ctx context.Context, r SampleRequest, o model.DrawOptions, unmixed bool) (*Samples, error) {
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
	states, started, err := m.run.Parts.Discrete().SampleFrom(ctx, m.device, w, starts, o)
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
		if m.run.Parts.Discrete().MayHaveSubfamilies() {
			s.Verdict = messagef("does not mix from independent sites; instead %s; %s with the value %s gives the model's own", started.String(), Option("starts"), StartsSubfamilies)
		}
	}
	return s, nil
}

// sampleUnlessUnmixed returns the samples of the run's own sampler, or those from training rows if the evaluation or these samples show that the chains do
// not mix. Without the training rows they are always the former.
func (m *Model) sampleUnlessUnmixed(ctx context.Context, r SampleRequest, o model.DrawOptions) (own *Samples, err error) {
	unmixed, err := m.hasUnmixedSubfamilies(ctx)
	if err != nil {
		return nil, err
	}
	if !unmixed {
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

// sampleFromReference returns the samples of the run's own sampler. Their verdict is not "mixes" if the model has subfamilies.
func (m *Model) sampleFromReference(ctx context.Context, r SampleRequest, o model.DrawOptions) (*Samples, error) {
	s, err := m.sampleRun(ctx, r, o)
	if err != nil || s.Status != tempering.StatusMixes {
		return s, err
	}
	unmixed, err := m.hasUnmixedSubfamilies(ctx)
	if unmixed {
		s.Starts, s.Mixes, s.Status, s.States.Round = StartsReference, false, tempering.StatusDoesNotMix, nil
		s.Verdict = messagef("does not mix: the chains agree, but do not pass between the model's subfamilies, so their shares may be wrong; %s with the value %s gives the model's own",
			Option("starts"), StartsSubfamilies)
	}
	return s, err
}

// hasUnmixedSubfamilies answers from the evaluation if that has a verdict, and else looks for subfamilies. Chains from independent sites
// cannot show them: they may all go to the same one, and agree.
func (m *Model) hasUnmixedSubfamilies(ctx context.Context) (bool, error) {
	if ev := m.evaluation; ev != nil && (ev.Status == tempering.StatusMixes || evaluate.HasUnmixedSubfamilies(ev)) {
		return evaluate.HasUnmixedSubfamilies(ev), nil
	}
	potts := m.run.Parts
	if !potts.Discrete().MayHaveSubfamilies() {
		return false, nil
	}
	theta, err := m.run.Trainer.Theta()
	if err != nil {
		return false, err
	}
	found, err := potts.Discrete().FindSubfamilies(ctx, theta, potts.Config.Seed)
	if errors.Is(err, model.ErrNoTrainingRows) {
		return false, nil
	}
	return found != nil, err
}

// sampleSubfamilies draws samples with the model's own shares of its subfamilies. If it has none, the run's own sampler gives these.
func (m *Model) sampleSubfamilies(ctx context.Context, r SampleRequest, o model.DrawOptions) (*Samples, error) {
	potts := m.run.Parts
	w, err := model.SnapshotOf(m.run.Trainer)
	if err != nil {
		return nil, err
	}
	subfamilies, err := potts.Discrete().FindSubfamilies(ctx, w.Theta, rng.Uint64(cmp.Or(o.Seed, potts.Config.Seed), rng.Sample, 0, 0, 1))
	switch {
	case errors.Is(err, model.ErrNoTrainingRows):
		return nil, failed(InvalidOption, "starts", "%v: subfamilies are found from them, so restore them or use other starts", err)
	case err != nil:
		return nil, err
	case subfamilies == nil:
		notice.Say("the chains pass between all parts of the family, so it is sampled as a whole")
		return m.sampleRun(ctx, r, o)
	}
	found, err := potts.Discrete().MeasureSubfamilies(ctx, subfamilies, w, r.MinScans)
	if err != nil {
		return nil, err
	}
	if o.Scan = nil; r.Burn == nil {
		o.Burn = potts.Config.Evaluate.Scans
	}
	states, err := potts.Discrete().SampleSubfamilies(ctx, m.device, w, found, o)
	if err != nil {
		return nil, err
	}
	return m.samplesOf(states), nil
}

// sitesOf returns the values of the sites of complete rows, [n·sites]; nil for nil.
func (m *Model) sitesOf(rows *datasets.Dataset) ([]uint8, error) {
	if rows == nil {
		return nil, nil
	}
	if err := checkStartRows(rows); err != nil {
		return nil, err
	}
	states, err := m.run.Parts.Data.Space.Compact(backend.To32(rows.Block(0, rows.N())))
	if err != nil {
		return nil, invalid(InvalidOption, "starts", "%s: %v", rows.Name, err)
	}
	return states, nil
}

// checkStartRows refuses rows at which no chain can start.
func checkStartRows(rows *datasets.Dataset) error {
	if rows.N() == 0 {
		return invalid(InvalidOption, "starts", "%s has no rows, want at least one", rows.Name)
	}
	for i := range rows.N() {
		if why, unfit := rows.Unfit[i]; unfit {
			return invalid(InvalidOption, "starts", "%s: row %d: %s", rows.Name, i+1, why)
		}
		if missingIn(rows, i) != nil {
			return invalid(InvalidOption, "starts", "%s: row %d has missing values, want complete rows", rows.Name, i+1)
		}
	}
	return nil
}
