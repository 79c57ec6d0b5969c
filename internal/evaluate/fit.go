package evaluate

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/summary"
)

// A difference is only reported as a poor fit if it is large as well as certain: with enough rows, every model differs from its data.
const (
	minBaselineLead = summary.MinLead // nats per row
	easyAUROC       = 0.7
	easyMMD2        = 0.02 // the kernel is at most 1
)

// betterBaseline returns the best baseline that is clearly better than the model; nil if there is none.
func (ev *Evaluation) betterBaseline() *Estimate {
	return ev.bestBaseline(func(e Estimate) bool { return ev.NLLDoubt == "" && *e.Better > e.margin() })
}

// margin is the smallest difference from the model that counts, in nats per row.
func (e *Estimate) margin() float64 {
	return max(minBaselineLead, significantErrors*valueOrZero(e.StdErr))
}

// bestBaseline returns the best of the baselines that were compared with the model and for which is returns true; nil if there is none.
func (ev *Evaluation) bestBaseline(is func(Estimate) bool) (best *Estimate) {
	for i, e := range ev.Estimates {
		if e.Better != nil && is(e) && (best == nil || e.NLL < best.NLL) {
			best = &ev.Estimates[i]
		}
	}
	return best
}

// detected names the test that easily tells the samples from held-out data, with its result; "" if none does.
func (ev *Evaluation) detected() string {
	ideal := max(0.5, valueOrZero(ev.DetectionTrain))
	margin := max((2*easyAUROC-1)*(1-ideal), significantErrors*valueOrZero(ev.DetectionNullSD)) // the same share of the way to 1 from any ideal
	if valueOrZero(ev.Detection) > ideal+margin {
		text := fmt.Sprintf("a classifier easily tells the samples from held-out data (AUROC %.2f; %s)", *ev.Detection, ev.idealAUROC())
		if ev.detectedBy != nil {
			text += ", mostly by " + strings.Join(ev.detectedBy, ", ")
		}
		if ev.noisyDetection != nil {
			text += fmt.Sprintf("; before denoising the AUROC is %.2f", *ev.noisyDetection)
		}
		if fault := cmp.Or(ev.spectrumFault, ev.histogramFault); fault != "" {
			text += "; " + fault
		}
		return text
	}
	if ev.finishMMD != nil {
		_ = ev.finishMMD() // its last caller reports the error
	}
	if !ev.hasGivenLabels && ev.DetectionTrain == nil && valueOrZero(ev.MMD2)-significantErrors*valueOrZero(ev.MMDNullSD) > easyMMD2 {
		return fmt.Sprintf("an MMD test easily tells the samples from held-out data (MMD² %.2g; 0 is ideal)", *ev.MMD2)
	}
	if ev.DetectionTrain != nil { // the test rows differ from the training rows too
		return ""
	}
	return cmp.Or(ev.spectrumFault, ev.histogramFault)
}

// idealAUROC says which detection AUROC a perfect model would have.
func (ev *Evaluation) idealAUROC() string {
	if ev.DetectionTrain != nil {
		return fmt.Sprintf("the training rows have %.2f", *ev.DetectionTrain)
	}
	return "0.5 is ideal"
}

// againstBaseline compares the model with its best baseline. answer says in a few words whether the model is better, and text follows
// "the model is"; it is "" without a baseline.
func (ev *Evaluation) againstBaseline() (answer, text string) {
	const unknown = "Not known."
	best := ev.betterBaseline()
	if best == nil {
		best = ev.bestBaseline(func(Estimate) bool { return true })
	}
	if best == nil {
		return unknown, ""
	}
	by := sampling.Uncertain(math.Abs(*best.Better), valueOrZero(best.StdErr))
	switch behind := *best.Better > best.margin(); {
	case behind && ev.NLLDoubt != "":
		return unknown, fmt.Sprintf("possibly behind its baseline, a %s, by %s nats if log Z is right", best.Name, by)
	case behind:
		return "No.", fmt.Sprintf("behind its baseline, a %s, by %s nats", best.Name, by)
	case ev.Quoted() == nil:
		return unknown, ""
	case -*best.Better > best.margin():
		return "Yes.", fmt.Sprintf("ahead of its best baseline, a %s, by %s nats", best.Name, by)
	}
	return "About as good.", "level with its best baseline, a " + best.Name
}

// summariseFit sets Fit, PoorFit and the gain over the mixture.
func (ev *Evaluation) summariseFit() {
	AddGain(ev)
	var parts []string
	if _, text := ev.againstBaseline(); text != "" {
		parts = append(parts, text)
	}
	if text := ev.detected(); text != "" {
		parts = append(parts, text)
		if ev.betterBaseline() == nil { // the reason for a poor fit comes first
			slices.Reverse(parts)
		}
	} else if ev.Detection != nil {
		parts = append(parts, fmt.Sprintf("detection AUROC %.2f (%s)", *ev.Detection, ev.idealAUROC()))
	}
	if ev.statesGain && ev.BaseNLL != nil && ev.Quoted() != nil {
		gain := strings.Replace(fmt.Sprintf("%.2f", *ev.BaseNLL-*ev.NLL), "-0.00", "0.00", 1)
		parts = append(parts, "the network adds "+gain+" nats to its mixture")
	}
	if text := ev.recommendBlend(); text != "" {
		parts = append(parts, text)
	}
	ev.Fit = strings.Join(parts, "; ")
	ev.PoorFit = ev.betterBaseline() != nil || ev.detected() != ""
}
