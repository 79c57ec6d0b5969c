package evaluation

import (
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// evidence measures log Z on a ladder, and computes the likelihood from it if there is none by quadrature.
func (p *Parts) evidence(ctx context.Context, b *backend.Backend, w trainedState, ev *Evaluation, l engine.Learner) error {
	if known := ev.tempering != nil && ev.tempering.Final().LogZ != nil; p.measures(ev, known) {
		t, err := p.measure(ctx, b, w)
		switch {
		case err != nil && !(known && ctx.Err() != nil):
			return fmt.Errorf("log Z: %w", err)
		case err == nil && (!known || t.Final().LogZDoubt() == ""):
			ev.tempering = t
			if known || ev.Verdict == "" {
				ev.setVerdict(t.Final())
			}
		}
	}
	if ev.tempering == nil || ev.tempering.Final().LogZ == nil {
		if ev.NLL == nil && ev.NLLNote == "" {
			ev.NLLNote = fmt.Sprintf("no quadrature in %d dimensions, and no log Z was measured", p.Data.Dim)
			if why := p.withoutDensity(); why != "" {
				ev.NLLNote = why
			}
			if ev.tempering != nil && ev.tempering.Final().LogZFault != "" {
				ev.NLLNote = "no log Z: " + ev.tempering.Final().LogZFault
			}
		}
		return nil
	}
	last := ev.tempering.Final()
	ev.Evidence = last.LogZ
	if ev.NLL != nil {
		return nil
	}
	nll, stdErr, err := p.nllWith(last.LogZ.Bridge, l)
	if err != nil {
		return err
	}
	if z := last.LogZ.BridgeErr; !math.IsNaN(z) {
		stdErr = math.Hypot(stdErr, z)
	}
	p.likely(ev, "bridge", nll, last.LogZ.Bridge, stdErr)
	ev.NLLDoubt = last.LogZDoubt()
	for _, a := range last.Advice() {
		if a.Level == "bad" || a.Level == "warn" && slices.Contains([]string{"log_z", "known_values"}, a.Code) {
			ev.Notes = append(ev.Notes, "log Z: "+a.String())
		}
	}
	return nil
}

// nllWith returns the mean −log p(x) over the test rows for a given log Z, in nats, and its standard error over the rows.
func (p *Parts) nllWith(logZ float64, l engine.Learner) (nll, stdErr float64, err error) {
	energy, err := p.rowEnergies(l, p.Test, p.Test.N())
	if err != nil {
		return 0, 0, err
	}
	mean, stdErr := energy.mean()
	if nll = mean + logZ; math.IsNaN(nll) || math.IsInf(nll, 0) {
		return 0, 0, fmt.Errorf("log Z is %v, and the mean energy of the test rows %v: no likelihood", logZ, mean)
	}
	return nll, stdErr, nil
}

// forLogZ returns the configuration for measuring log Z, with an exact kernel and a reference whose Z is known. The power path has no such
// reference, so it is replaced by a linear path with as many rungs.
func (p *Parts) forLogZ(w trainedState, seed uint64) (engine.SamplerConfig, error) {
	cfg, err := p.tempered(w, seed, true)
	if err != nil || cfg.Tempering.Path == "linear" || p.noisy() != nil {
		return cfg, err
	}
	cfg.Tempering.Path, cfg.Tempering.Ladder, cfg.Tempering.Betas = "linear", "adaptive", nil
	p.setReference(&cfg.Spec)
	cfg.Start = engine.Adapted{}
	return cfg, nil
}

// patience limits the number of scans for a reliable log Z, as a multiple of evaluate.measure.
const patience = 4

// untilSure returns rules that allow more scans than the given ones if log Z needs them and they will probably help.
func (p *Parts) untilSure(scans int) (most int, stop Until) {
	return untilSure(scans, p.lengths.longest()*scans, p.Config.Tempering.Chains)
}

func untilSure(scans, most, ladders int) (int, Until) {
	return most, Until{LogZ: &ForLogZ{After: scans, Within: most, Restarts: tempering.RestartsForLogZ(ladders)}}
}

// measures reports whether log Z needs a ladder of its own: if it is not known from that of the samples, or not reliable although two layers
// may give a reliable one.
func (p *Parts) measures(ev *Evaluation, known bool) bool {
	if ev.NLL != nil || p.Config.Evaluate.Measure == 0 || p.withoutDensity() != "" && !p.lengths.asked {
		return false
	}
	return !known || p.past == nil && p.layered() && ev.tempering.Final().LogZDoubt() != ""
}

// measure tempers the model with an exact kernel, only for log Z.
func (p *Parts) measure(ctx context.Context, b *backend.Backend, w trainedState) (*Tempering, error) {
	cfg, err := p.forLogZ(w, rng.Uint64(p.Config.Seed, rng.Evaluate, 0, 2, 0))
	if err != nil {
		return nil, err
	}
	o := sampling.CheckedFrom(TemperOptions{AdaptScans: p.Config.Evaluate.Scans, Scan: p.tellScans("log Z")}, p.startingRows)
	o.Scans, o.Stop = p.untilSure(p.Config.Evaluate.Measure)
	if p.sites != nil && (p.Config.Tempering.Rungs < 2 || p.layered()) {
		if err := p.fewLadders(&cfg, &o, w.theta); err != nil {
			return nil, err
		}
	}
	t, err := Temper(ctx, b, cfg, w.theta, o)
	if err != nil {
		return nil, err
	}
	t.Name = p.Config.Name
	return t, nil
}

// likely records the likelihood of the test rows with its log Z and standard error, NaN if not known, and the bits per dimension. The latter
// are for the units of the data's file, where the density is that of the scaled rows times the scale.
func (p *Parts) likely(ev *Evaluation, kind string, nll, logZ, stdErr float64) {
	ev.NLL, ev.LogZ, ev.NLLKind = &nll, &logZ, kind
	if !math.IsNaN(stdErr) {
		ev.NLLError = &stdErr
	}
	ev.BitsPer = new(p.bitsPer(nll))
}

// bitsPer converts the NLL of a row, in nats, to bits for each site or each cell of the file.
func (p *Parts) bitsPer(nll float64) float64 {
	n, sum := p.Data.Space.Sites, nll
	if n == 0 {
		n = p.Data.Dim - len(categoryColumns(p.Data)) + len(p.Data.Categories) // a category is one cell of the file
		if t := p.transform; t != nil {
			n = len(t.Numbers) + len(t.Categories)
		}
		for _, scale := range p.Constants().Data.Scale {
			if p.transform == nil { // whose Jacobian has the scale
				sum -= math.Log(math.Abs(scale))
			}
		}
	}
	return sum / float64(n) / math.Ln2
}
