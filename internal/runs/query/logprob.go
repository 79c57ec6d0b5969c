package query

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// stateLogZ returns log ∫ exp(−E) over the states of the chains, as the evaluation of the model's weights measured it. doubt has the code
// [NoLogZ] if that is not reliable; logZ is then the estimate for these weights, or 0 without one.
func (m *Model) stateLogZ() (logZ float64, doubt *Error) {
	if m.evaluation != nil {
		logZ = valueOr(evaluate.StateLogZ(m.evaluation), 0)
	}
	refuse := func(why Message) (float64, *Error) {
		return logZ, failed(NoLogZ, "log-prob", "%s: no reliable log Z, so no log_prob: "+why.format, append([]any{m.name}, why.args...)...)
	}
	if m.run == nil {
		if m.imported.LogZ == nil {
			return refuse(messagef("it is not known for this energy; sampling measures it"))
		}
		return *m.imported.LogZ, nil
	}
	if blend := m.blend; m.isBlend() && m.evaluation == nil && blend != nil && blend.LogZ != nil { // It was measured beside the network.
		if logZ = *blend.LogZ + model.ScalingLogDet(m.run.Parts.Constants()); blend.Doubt != "" {
			return refuse(messagef("%s", blend.Doubt))
		}
		return logZ, nil
	}
	ev := m.evaluation
	if refusal, is := errors.AsType[*Error](m.evaluationErr); is {
		return refuse(refusal.Message)
	}
	switch {
	case ev == nil:
		return refuse(messagef("%v", m.evaluationErr))
	case !evaluate.HasLogZ(ev):
		return refuse(messagef("%v", explainDoubt(ev)))
	}
	return logZ, nil
}

// explainDoubt says why an evaluation has no reliable log Z. A doubt that does not quote the verdict gets its remedies.
func explainDoubt(ev *evaluate.Evaluation) error {
	text := cmp.Or(ev.NLLDoubt, ev.NLLNote, "it was not measured, which needs test rows")
	if ev.NLLDoubt == "" || strings.Contains(text, ev.Verdict) {
		return advice.Quote(text, ev.Diagnosis.Verdict)
	}
	return advice.Fail(errors.New(text), "", ev.Diagnosis.Verdict.Remedies...)
}

// scaling returns the map from rows to states whose Jacobian the model's energies lack: that of data.standardise and data.divide. The energies
// of a table's transform include theirs.
func (m *Model) scaling() (_ datasets.Affine, scaled bool) {
	if m.run == nil || m.run.Parts.Config.Model.Transform == "auto" {
		return datasets.Affine{}, false
	}
	return m.run.Parts.Constants().Data, true
}

// logZ is [Model.stateLogZ] for the integral over rows in the units of the data.
func (m *Model) logZ() (logZ float64, doubt *Error) {
	logZ, doubt = m.stateLogZ()
	if m.run != nil {
		logZ -= model.ScalingLogDet(m.run.Parts.Constants())
	}
	return logZ, doubt
}

// logProbs returns log p of points with these energies, in nats.
func (m *Model) logProbs(points *datasets.Dataset, energy []float64, logZ float64) []float64 {
	logP := make([]float64, len(energy))
	for i, e := range energy {
		logP[i] = -e - logZ
	}
	scaling, scaled := m.scaling()
	if !scaled {
		return logP
	}
	states := model.DomainOf(m.run.Parts)
	for i := 0; states != nil && i < len(logP); i++ {
		state := slices.Clone(scaling.Scaled(points.Row(i)))
		for j, missing := range missingIn(points, i) {
			if missing {
				state[j] = math.NaN()
			}
		}
		if points.Unfit[i] == "" && !states.Contains(state) {
			logP[i] = math.Inf(-1)
		}
	}
	box, walled := m.run.Parts.Config.Sampler.Bounds()
	for i := 0; walled && i < len(logP); i++ {
		// log Z is the integral over the box, so the density is 0 outside of it, whatever the network says there.
		missing, readable := missingIn(points, i), points.Unfit[i] == ""
		for j, z := range scaling.Scaled(points.Row(i)) {
			if (z < box.Lo || z > box.Hi) && readable && (missing == nil || !missing[j]) {
				logP[i] = math.Inf(-1)
			}
		}
	}
	return logP
}
