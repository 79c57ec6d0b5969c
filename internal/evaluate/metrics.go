package evaluate

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/contexts"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
)

// Number is a metric of an evaluation. The terminal's table, the report, the reference, comparisons and sweeps all use the list of
// [Evaluation.Numbers], so a new metric appears in all of them.
type Number struct {
	Key     string // key in the JSON of an evaluation; "" if the metric is only in tables
	Title   string
	Unit    string    // as in [runlog.Column]; "" for a plain number
	Format  string    // of fmt
	Better  Direction // only metrics with a direction are used to compare models
	Head    bool      // shown in large type at the top of the report
	Value   *float64  // nil if there is no reliable value
	Remark  string    // a remark on the value
	Missing string    // why there is no reliable value; "" if the metric does not apply to the model
}

// Direction says which values of a metric are better.
type Direction int8

// The directions.
const (
	Neither Direction = 0
	Lower   Direction = -1
	Higher  Direction = 1
)

func (d Direction) String() string { return [...]string{"lower", "", "higher"}[d+1] }

// Numbers returns all metrics that an evaluation can have, in the order of display, including those without a value.
// Likelihoods are in the units of the data.
func (ev *Evaluation) Numbers() []Number {
	quoted, unquoted, training, bits := ev.Quoted(), (*float64)(nil), ev.TrainNLL, ev.BitsPer
	dequantised, bound := ev.DequantisedBits, ev.DequantisedBitsBound
	if quoted == nil {
		dequantised, bound = nil, nil
		unquoted, training, bits = ev.NLL, nil, nil
	}
	gap := fmt.Sprintf("± %.2g nats, by which held-out rows are less likely", valueOrZero(ev.GapError))
	if ev.Overfitted {
		gap = "overfitted: " + gap
	}
	nats := fmt.Sprintf("%%.%df", ev.nllDecimals())
	out := []Number{
		{Key: "nll", Title: "test NLL", Unit: "nats", Format: nats, Better: Lower, Head: true, Value: quoted, Remark: ev.nllRemark(), Missing: cmp.Or(ev.NLLDoubt, ev.NLLNote, ev.Withheld)},
		{Title: "NLL, not reliable", Unit: "nats", Format: nats, Value: unquoted, Remark: ev.nllRemark()},
		ev.gainNumber(nats),
		{Key: "train_nll", Title: "training NLL", Unit: "nats", Format: nats, Head: true, Value: training, Remark: "of rows that the model has seen"},
		{Key: "generalisation_gap", Title: "generalisation gap", Unit: "nats", Format: "%.4f", Better: Lower, Value: ev.Gap, Remark: gap},
	}
	best := ev.bestBaseline(func(Estimate) bool { return true })
	for _, e := range ev.Estimates {
		out = append(out, Number{Title: "NLL of a " + e.Name, Unit: "nats", Format: nats, Head: best == nil || e.Name == best.Name, Value: &e.NLL, Remark: e.Setting + ", same rows"})
	}
	out = append(out, ev.blendNumbers(nats)...)
	var modes *float64
	if ev.ModesHit != nil {
		modes = new(float64(*ev.ModesHit))
	}
	return append(out, []Number{
		{Key: "base_nll", Title: "NLL of the mixture alone", Unit: "nats", Format: nats, Value: ev.BaseNLL, Remark: "same rows; without the network and any trees"},
		{Key: "true_nll", Title: "NLL of the data's own distribution", Unit: "nats", Format: nats, Head: true, Value: ev.TrueNLL, Remark: "same rows; the best that a model can expect"},
		{Key: "entropy", Title: "entropy of the data distribution", Unit: "nats", Format: "%.4f", Head: ev.TrueNLL == nil, Value: ev.Entropy, Remark: "nats; the expected NLL of a perfect model"},
		{Key: "bits_per_dim", Title: "bits per dimension", Format: "%.3f", Head: true, Value: bits, Remark: "the test NLL per column or pixel, in the units of the data"},
		{Key: "dequantised_bits_per_dim", Title: "bits/dim, dequantised", Format: "%.4f", Better: Lower, Value: dequantised, Remark: "of test images with uniform noise of one step"},
		{Key: "dequantised_bits_per_dim_bound", Title: "bits/dim, ELBO", Format: "%.4f", Better: Lower, Value: bound, Remark: "the same with a last denoising step; an upper bound"},
		{Key: "log_z", Title: "log Z", Unit: "nats", Format: "%.4f", Value: ev.LogZ, Remark: map[string]string{"quadrature": "by quadrature", "bridge": "by bridge sampling", byImportance: "by importance sampling", "enumeration": "all states added up"}[ev.NLLKind]},
		ev.fittedLogZNumber(),
		ev.coverageNumber(0.5),
		ev.coverageNumber(headlineLevel),
		{Key: "spectrum_ratio", Title: "power spectrum", Format: "%.3g", Value: ev.SpectrumRatio, Remark: "samples over test images, in the worst octave and channel; 1 is ideal"},
		{Key: "histogram_distance", Title: "histogram distance", Format: "%.3f", Better: Lower, Value: ev.HistogramDistance, Remark: "Wasserstein distance of the pixels of the worst channel, in standard deviations"},
		{Key: "detection_auroc", Title: "detection AUROC", Format: "%.3f", Better: Lower, Head: true, Value: ev.Detection, Remark: fmt.Sprintf("samples against test rows; 0.5 ± %.2g is ideal", valueOrZero(ev.DetectionNullSD))},
		ev.copiesNumber(),
		{Key: "mmd2", Title: "MMD²", Format: "%.3g", Better: Lower, Head: true, Value: ev.MMD2, Remark: fmt.Sprintf("± %.2g if both distributions were equal", valueOrZero(ev.MMDNullSD)), Missing: ev.SamplesDoubt},
		{Key: "sliced_w1", Title: "sliced Wasserstein-1", Format: "%.3g", Head: true, Value: ev.SlicedW1, Remark: fmt.Sprintf("%d samples", ev.Samples)},
		{Key: "sliced_w2", Title: "sliced Wasserstein-2", Format: "%.4f", Better: Lower, Value: ev.SlicedW2, Remark: fmt.Sprintf("%d samples", ev.Samples)},
		{Key: "modes_hit", Title: "modes found", Format: "%.0f", Better: Higher, Head: true, Value: modes, Remark: fmt.Sprintf("of %d; %.1f %% of the samples are in one", valueOrZero(ev.Modes), 100*valueOrZero(ev.InsideAny))},
		{Key: "mode_tv", Title: "mode weights, TV", Format: "%.4f", Better: Lower, Value: ev.ModeTV, Remark: "total variation from those of the data's distribution"},
		{Key: "frechet", Title: "Fréchet distance", Format: "%.4g", Better: Lower, Head: true, Value: ev.Frechet, Remark: fmt.Sprintf("%.3g for as many real rows; in a classifier's features", valueOrZero(ev.FrechetNull))},
		{Key: "class_tv", Title: "class shares, TV", Format: "%.4f", Value: ev.ClassTV, Remark: "total variation, by a classifier"},
		{Key: "buffer_mmd2", Title: "MMD² of the replay buffer", Format: "%.3g", Value: ev.BufferMMD2, Remark: "the chains of the training, not new ones"},
		{Key: "buffer_frechet", Title: "Fréchet distance of the replay buffer", Format: "%.4g", Value: ev.BufferFrechet},
		{Key: "buffer_class_tv", Title: "class shares of the replay buffer, TV", Format: "%.4f", Value: ev.BufferClassTV},
		{Key: "label_accuracy", Title: "samples that show their label", Format: "%.3f", Better: Higher, Head: true, Value: ev.LabelAccuracy, Remark: fmt.Sprintf("by a classifier, right on %.1f %% of the test rows", 100*valueOrZero(ev.ClassifierTest))},
	}...)
}

// Number returns the metric with a key; for an unknown key it has no value.
func (ev *Evaluation) Number(key string) Number {
	all := ev.Numbers()
	if i := slices.IndexFunc(all, func(n Number) bool { return n.Key == key }); i >= 0 {
		return all[i]
	}
	return Number{Key: key}
}

// valueOrZero returns 0 for nil, which evaluations of earlier versions may have.
func valueOrZero[T int | float64](v *T) (n T) {
	if v != nil {
		n = *v
	}
	return n
}

// Row is a metric of one evaluation, formatted for display.
type Row struct {
	Title, Value, Remark string
	Head                 bool // see [Number]
}

// Rows returns the metrics of an evaluation, with those that are not reliable, and how its samples were drawn.
func (ev *Evaluation) Rows() (rows []Row) {
	for _, n := range ev.Numbers() {
		if n.Value != nil {
			rows = append(rows, Row{n.Title, fmt.Sprintf(n.Format, *n.Value), n.Remark, n.Head})
		} else if n.Missing != "" {
			rows = append(rows, Row{n.Title, "–", "not reliable: " + n.Missing, false})
		}
	}
	for _, r := range slices.Concat(ev.pairRows(), ev.evidenceRows(), ev.explorerRows()) {
		rows = append(rows, Row{r[0], r[1], r[2], false})
	}
	return rows
}

// explorerRows describes the movement of the chains that produced the samples.
func (ev *Evaluation) explorerRows() (rows [][3]string) {
	if len(ev.SwapAccept) > 0 {
		rows = append(rows, [3]string{"swap acceptance", ev.SwapAccept.String(), "for each pair of rungs, hottest first, while sampling"},
			[3]string{"restarts", fmt.Sprint(ev.Restarts), "walkers that came from the reference to the target while sampling"})
	}
	if len(ev.ExplorerAccept) > 0 {
		return append(rows, [3]string{"explorer acceptance", ev.ExplorerAccept.String(), ev.Explorer})
	}
	return append(rows, [3]string{"sampler", "", ev.Explorer})
}

// Quoted returns the test NLL in the units of the data, if it is reliable. It returns nil if log Z is uncertain, and if the density has no finite integral and was
// restricted to a square.
func (ev *Evaluation) Quoted() *float64 {
	if ev.isInDoubt() {
		return nil
	}
	return ev.NLL
}

// isInDoubt reports whether log Z is not reliable, or only that of a box.
func (ev *Evaluation) isInDoubt() bool {
	return ev.NLLDoubt != "" || ev.NLLBox != nil && ev.NLLNote != ""
}

// nllDecimals is the number of decimals that shows two digits of the standard error of the NLL, from 2 to 4.
func (ev *Evaluation) nllDecimals() int {
	const minDecimals, maxDecimals = 2, 4
	if !(valueOrZero(ev.NLLError) > 0) {
		return maxDecimals
	}
	return min(max(1-int(math.Floor(math.Log10(*ev.NLLError))), minDecimals), maxDecimals)
}

// nllRemark describes the unit of the likelihood, its uncertainty, and the source of its log Z.
func (ev *Evaluation) nllRemark() string {
	remark := "nats"
	if ev.NLLError != nil {
		remark = fmt.Sprintf("nats ± %.*f, %d test rows", ev.nllDecimals(), *ev.NLLError, cmp.Or(ev.NLLRows, ev.TestRows))
	}
	if ev.NLLNoise > 0 {
		remark += fmt.Sprintf(" with noise σ = %.3g", ev.NLLNoise)
	}
	switch ev.NLLKind {
	case "quadrature":
		return remark + "; exact, by quadrature"
	case "enumeration":
		return remark + "; exact, all states added up"
	case byContext:
		if ev.Contexts != nil {
			return remark + "; log Z(x) " + contexts.DescribeMethods(ev.Contexts.Methods)
		}
	case byDivergence:
		return remark + "; exact, by the divergence of the flow"
	case byProbes:
		return remark + "; by an estimate of the flow's divergence, whose error is included"
	case byImportance:
		return remark + "; by importance sampling from the mixture"
	case "bridge":
		if ev.Evidence != nil {
			return remark + fmt.Sprintf("; by bridge sampling on %d rungs", len(ev.Evidence.Rungs))
		}
	}
	return remark
}

// pairRows returns names, values and remarks for the agreement between samples of discrete states and the data; none for real numbers.
func (ev *Evaluation) pairRows() (rows [][3]string) {
	for _, set := range []struct {
		name string
		of   *diagnostics.Agreement
	}{{"pair correlations", ev.PairsTrain}, {"of the test rows", ev.PairsTest}} {
		if set.of != nil && !math.IsNaN(set.of.Pearson) {
			rows = append(rows, [3]string{set.name, fmt.Sprintf("%.3f", set.of.Pearson),
				fmt.Sprintf("Pearson's coefficient, %d samples; frequencies differ by at most %.2g", ev.Samples, set.of.OneMax)})
			if ideal := ev.PairsIdeal; ideal != nil && set.of == ev.PairsTrain && !math.IsNaN(ideal.Pearson) {
				rows = append(rows, [3]string{"of a perfect model", fmt.Sprintf("%.3f", ideal.Pearson), "as many draws of the training rows themselves"})
			}
			if half := ev.PairsHalf; half != nil && set.of == ev.PairsTrain && !math.IsNaN(half.Pearson) {
				rows = append(rows, [3]string{"after half of the scans", fmt.Sprintf("%.3f", half.Pearson), "clearly less means that the chains had not reached equilibrium"})
			}
		}
	}
	if ev.Triples != nil {
		rows = append(rows, [3]string{"correlations of three sites", fmt.Sprintf("%.3f", *ev.Triples), "Pearson's coefficient, with the training rows"})
	}
	if d := ev.Diversity; d != nil {
		rows = append(rows, [3]string{"sites alike in two samples", fmt.Sprintf("%.0f %%", 100*d.Identity),
			fmt.Sprintf("in two training rows %.0f %%; %.1f %% of the samples are training rows, half of them differ from the nearest at %.0f %% of the sites or more", 100*d.DataIdentity, 100*d.Copies, 100*d.Nearest)})
	}
	return append(rows, ev.subfamilyRows()...)
}

// evidenceRows returns names, values and remarks for log Z from a ladder; none if it was not measured.
func (ev *Evaluation) evidenceRows() [][3]string {
	if ev.Evidence == nil {
		return nil
	}
	z := ev.Evidence
	rows := [][3]string{
		{"log Z, bridge", sampling.Uncertain(z.Bridge, z.BridgeErr), fmt.Sprintf("nats, on %d rungs", len(z.Rungs))},
		{"log Z, forward", sampling.Uncertain(z.Forward, z.ForwardErr), "low on average; " + ParetoRemark(z.ForwardK)},
		{"log Z, reverse", sampling.Uncertain(z.Reverse, z.ReverseErr), "high on average; " + ParetoRemark(z.ReverseK)},
	}
	if hot := ev.Temperatures; hot != nil {
		rows = append(rows, [3]string{"log Z along temperatures", sampling.Uncertain(hot.LogZ, hot.Err), "for comparison; this ladder " + hot.Verdict})
	}
	return rows
}

// ParetoRemark explains the Pareto shape of an estimate's weights.
func ParetoRemark(k float64) string {
	switch {
	case math.IsNaN(k):
		return "k̂ –"
	case k > 0.7:
		return fmt.Sprintf("k̂ %.2f: unreliable", k)
	}
	return fmt.Sprintf("k̂ %.2f", k)
}
