package evaluation

import (
	"context"
	"fmt"
	"math"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/rng"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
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
			if last := t.Final(); known || ev.Verdict == "" {
				ev.Restarts, ev.Verdict = last.Restarts, last.Verdict()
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
	for _, f := range last.Findings() {
		if f.Level == "bad" || f.Level == "warn" && strings.Contains(f.Text, "log Z") {
			ev.Notes = append(ev.Notes, "log Z: "+f.Text)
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
	o := TemperOptions{AdaptScans: p.Config.Evaluate.Scans, besides: &besides{rows: p.witnesses}}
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

// likely records the likelihood of the test rows with its log Z and standard error, NaN if not known, and the bits per number. The latter
// are for the units of the data's file, where the density is that of the scaled rows times the scale.
func (p *Parts) likely(ev *Evaluation, kind string, nll, logZ, stdErr float64) {
	ev.NLL, ev.LogZ, ev.NLLKind = &nll, &logZ, kind
	if !math.IsNaN(stdErr) {
		ev.NLLError = &stdErr
	}
	n, sum := p.Data.Space.Sites, nll
	if n == 0 {
		n = p.Data.Dim
		for _, scale := range p.Constants().Data.Scale {
			if p.transform == nil { // whose Jacobian has the scale
				sum -= math.Log(math.Abs(scale))
			}
		}
	}
	ev.BitsPer = new(sum / float64(n) / math.Ln2)
}

// meanAndError returns the mean of independent numbers and its standard error, NaN for a single number.
func meanAndError(v []float64) (mean, stdErr float64) {
	for _, x := range v {
		mean += x / float64(len(v))
	}
	spread := 0.0
	for _, x := range v {
		spread += (x - mean) * (x - mean)
	}
	n := float64(len(v))
	return mean, math.Sqrt(spread / (n - 1) / n)
}

// KnownFacts returns the known properties of the distribution that a sampler draws from. If an option changes the distribution from
// exp(−E)/Z, there are none, and because names the option.
func KnownFacts(e models.Energy, s samplers.Config) (facts models.Facts, because string) {
	k, ok := e.(models.Known)
	if !ok {
		return models.Facts{}, ""
	}
	if key := s.OtherTarget(); key != "" {
		return models.Facts{}, fmt.Sprintf("mean, variance and log Z are only known for the distribution without sampler.%s", key)
	}
	return k.Known(), ""
}

// CheckNormalisable returns an error if exp(−E) has no integral, since there is then no distribution at β = 1 and no log Z.
func CheckNormalisable(e models.Energy, s samplers.Config) error {
	if why := improper(e, s); why != "" {
		return fmt.Errorf("%s: use a box, such as --set sampler.box=[-5,5]", why)
	}
	return nil
}

// improper returns why there is no distribution to sample; "" if there is one.
func improper(e models.Energy, s samplers.Config) string {
	if _, walled := s.Bounds(); walled || len(s.Clamp) == 2 {
		return ""
	}
	if i, ok := e.(models.Improper); ok {
		return i.Improper()
	}
	return ""
}

// comparisons compares samples [n·dim], where row i belongs to chain i mod chains, with the known mean and variance. Standard errors come
// from the independent chains; with fewer than three, there are no comparisons.
func comparisons(f models.Facts, x []float32, dim, chains int) (out []tempering.Comparison) {
	chains = min(chains, len(x)/dim)
	if chains < 3 || len(f.Mean) != dim || len(f.Variance) != dim {
		return nil
	}
	for j := range dim {
		away := func(row []float32) float64 { return float64(row[j]) - f.Mean[j] }
		mean, meanErr := meanAndError(chainMeans(x, dim, chains, away))
		variance, varianceErr := meanAndError(chainMeans(x, dim, chains, func(row []float32) float64 { return away(row) * away(row) }))
		out = append(out, tempering.Comparison{Statistic: fmt.Sprintf("mean of x_%d", j), Value: f.Mean[j] + mean, Err: meanErr, Known: f.Mean[j]})
		if varianceErr > 1e-6*f.Variance[j] { // otherwise all states have the same distance from the mean, like bits from ½, and there is nothing to compare
			out = append(out, tempering.Comparison{Statistic: fmt.Sprintf("variance of x_%d", j), Value: variance, Err: varianceErr, Known: f.Variance[j]})
		}
	}
	return out
}

// compare adds the comparisons with known values to a round, for the samples and log Z.
func compare(r *tempering.Round, f models.Facts, x []float32, dim int) {
	r.Known = comparisons(f, x, dim, r.Ladders)
	if z := r.LogZ; z != nil && f.LogZ != nil && r.Restarts >= 10*uint64(r.Ladders) && z.BridgeErr > 0 && !math.IsInf(z.Bridge, 0) {
		r.Known = append(r.Known, tempering.Comparison{Statistic: "log Z", Value: z.Bridge, Err: z.BridgeErr, Known: *f.LogZ})
	}
}
