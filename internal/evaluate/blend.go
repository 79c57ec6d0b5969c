package evaluate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file reports the blend of network and mixture, and makes it the model under model.blend. blend_choice.go chooses its β, and blend_shares.go its factors.

// codeBlendLeads is the finding that the blend is recommended.
const codeBlendLeads = "blend_leads"

// Blend describes the energy β·f − (1 − β)·log q of a network f and its fitted mixture q. Likelihoods are in nats.
type Blend struct {
	Beta  float64 `json:"beta"`   // from 0, the mixture, to 1, the network
	InUse bool    `json:"in_use"` // model.blend is set, so all metrics of the evaluation are those of the blend
	// LogFactors are added to the log weights of the components of q, so that each keeps its share in the blend, [K]; nil for none.
	LogFactors []float32 `json:"log_factors,omitempty"`

	NLL          *float64 `json:"nll"`                 // of the test rows, in the units of the data; nil without test rows
	NLLDataUnits *float64 `json:"nll_data_units"`      // the same, see [Evaluation.NLLDataUnits]
	NLLError     *float64 `json:"nll_std_err"`         // over the test rows, and with the error of log Z
	LogZ         *float64 `json:"log_z"`               // in the units of the data
	Doubt        string   `json:"nll_doubt,omitempty"` // why log Z is not reliable; else empty

	// MixtureNLL is that of the mixture alone on the same rows. It is nil if the blend is in use.
	MixtureNLL *float64 `json:"mixture_nll,omitempty"`
	// Gain is the test NLL of the network alone minus that of the blend. It is nil if the blend is in use, or if either is not reliable.
	Gain      *float64 `json:"gain,omitempty"`
	GainError *float64 `json:"gain_std_err,omitempty"`
	// Recommended is set if the blend is not in use, and is clearly better than the network alone.
	Recommended bool `json:"recommended"`

	stateLogZ, logZError float64 // over the scaled rows; not stored
}

func (b *Blend) extractBlending() flat.Blending {
	return flat.Blending{Beta: b.Beta, LogFactors: b.LogFactors}
}

// WithBlend returns a copy of the model that knows the blend of its weights, see [model.WithBlending]; an error if that is of another mixture.
func WithBlend(m *model.Model, known *Blend) (*model.Model, error) {
	if err := model.CheckBlending(m, known.extractBlending()); err != nil {
		return nil, err
	}
	return model.WithBlending(m, known.extractBlending()), nil
}

// IsOfBlend reports whether an evaluation is that of a blend, and not of a network alone.
func IsOfBlend(ev *Evaluation) bool { return ev.Blend != nil && ev.Blend.InUse }

// FollowEvaluation returns options with which a model is sampled without chains if it can be, by what the evaluation of its weights has
// found. ev may be nil. A blend keeps the ladder that its evaluation has needed, since importance sampling has failed or missed mass then.
func FollowEvaluation(o model.DrawOptions, ev *Evaluation) model.DrawOptions {
	switch {
	case ev == nil:
	case ev.isDirect():
		o = model.KeepingEvaluated(o, model.Evaluated{Weighed: ev.Importance})
	case IsOfBlend(ev):
		return o
	case ev.Status == tempering.StatusMixes && ev.NLLDoubt == "":
		o = model.KeepingEvaluated(o, model.Evaluated{Ladder: ev.Evidence})
	}
	return model.Directly(o)
}

// UseBlend returns the model that model.blend asks for with the weights of l, and a learner with its energies. known is the blend of these
// weights from an evaluation, or nil. If neither it nor the model has β, the held-out rows choose it, and found is the result; otherwise
// found is known.
func UseBlend(ctx context.Context, b *backend.Backend, m *model.Model, l engine.Learner, known *Blend) (_ *model.Model, _ engine.Learner, found *Blend, err error) {
	if m.Config.Model.Blend && model.BlendingOf(m) == nil {
		if known == nil {
			withRows, err := model.WithRows(m)
			if err != nil {
				return nil, nil, nil, advice.Keyf(model.BlendKey, "true, and β is chosen on held-out rows, which cannot be read: %w", err)
			}
			if known, err = New(withRows).chooseBlend(ctx, b, model.NetworkLearner(l)); err != nil {
				return nil, nil, nil, advice.Keyf(model.BlendKey, "true, and no β can be chosen: %w", err)
			}
		}
		if m, err = WithBlend(m, known); err != nil {
			return nil, nil, nil, err
		}
	}
	return m, model.LearnerFor(m, l), known, nil
}

// describeBlendInUse repeats the likelihood of a model that is a blend in [Evaluation.Blend].
func (e Evaluator) describeBlendInUse(ev *Evaluation) {
	if blending := model.BlendingOf(e.Model); blending != nil {
		ev.Blend = &Blend{Beta: blending.Beta, LogFactors: blending.LogFactors, InUse: true,
			NLL: ev.NLL, NLLDataUnits: ev.NLLDataUnits, NLLError: ev.NLLError, LogZ: ev.LogZ, Doubt: ev.NLLDoubt}
	}
}

// compareBlend adds the blend to the evaluation of a network alone, if it can have one. There must be test rows.
func (e Evaluator) compareBlend(ctx context.Context, b *backend.Backend, ev *Evaluation, l engine.Learner) (err error) {
	if e.Config.Model.Blend || model.WhyNoBlend(e.Model) != "" {
		return nil
	}
	defer func() {
		if err != nil {
			err = fmt.Errorf("no blend with the mixture: %w", err)
		}
	}()
	blend, err := e.chooseBlend(ctx, b, l)
	if err != nil {
		return err
	}
	if blend.Doubt != "" {
		byLadder, err := e.reweighSamples(ev, l, blend.extractBlending())
		if err != nil {
			return err
		}
		blend = cmp.Or(byLadder, blend)
	}
	network, mixture, err := e.readBothEnergies(model.WithTails(e.Model, l), e.Test, e.Test.N())
	if err != nil {
		return err
	}
	nlls, err := e.rowEnergies(model.BlendLearner(e.Model, l, blend.extractBlending()), e.Test, e.Test.N())
	if err != nil {
		return err
	}
	floats.AddConst(blend.stateLogZ, nlls.values)
	nll, stdErr := nlls.mean()
	if math.IsNaN(stdErr) {
		return errors.New("1 test row, want at least 2")
	}
	blend.NLL = e.inDataUnits(nll)
	blend.NLLDataUnits = blend.NLL
	blend.NLLError = new(math.Hypot(stdErr, blend.logZError))
	ofMixture, _ := network.with(mixture).mean()
	blend.MixtureNLL = e.inDataUnits(ofMixture)
	ev.Blend = blend
	ev.judgeBlend(network, nlls.values)
	return nil
}

// judgeBlend sets the gain of the blend, and whether it is recommended. It gets the network's energies and the blend's −log p at the test rows.
func (ev *Evaluation) judgeBlend(network weighted, ofBlend []float64) {
	blend := ev.Blend
	if blend.Doubt != "" {
		return
	}
	if ev.Quoted() == nil { // With mass far from the rows the network has no likelihood, and the blend was searched for such mass.
		blend.Recommended = slices.ContainsFunc(ev.DataFindings, func(t progress.Trouble) bool { return t.Key == codeFarMass })
		return
	}
	logZError := blend.logZError
	if ev.NLLKind == "bridge" && ev.Evidence != nil && ev.Evidence.BridgeErr > 0 {
		logZError = math.Hypot(logZError, ev.Evidence.BridgeErr)
	}
	gains := network.with(make([]float64, len(ofBlend)))
	for i, nll := range ofBlend {
		gains.values[i] = network.values[i] + *StateLogZ(ev) - nll
	}
	gain, stdErr := gains.mean()
	blend.Gain = &gain
	blend.GainError = new(math.Hypot(stdErr, logZError))
	// One gross outlier makes the standard error as large as the mean, however certain the gain at all other rows is.
	usual, stdErr := gains.winsorise().mean()
	blend.Recommended = blend.Beta < 1 && min(gain, usual) > max(minBaselineLead, significantErrors*math.Hypot(stdErr, logZError))
}

// recommendBlend returns the advice to use the blend; "" unless it is recommended.
func (ev *Evaluation) recommendBlend() string {
	switch blend := ev.Blend; {
	case blend == nil || !blend.Recommended:
		return ""
	case blend.Gain == nil:
		return "the blend of network and mixture has no mass far from the rows: use model.blend: true"
	default:
		return fmt.Sprintf("the blend of network and mixture is better by %.2f nats: use model.blend: true", *blend.Gain)
	}
}

// blendNumbers returns the metrics of the blend. nats is the format of a likelihood.
func (ev *Evaluation) blendNumbers(nats string) []Number {
	beta := Number{Title: "β of the blend", Format: "%.2f", Remark: "0 is the mixture, 1 the network; chosen on held-out rows"}
	nll := Number{Title: "test NLL of the blend", Unit: "nats", Format: nats, Remark: "same rows; model.blend: true makes it the model"}
	blend := cmp.Or(ev.Blend, &Blend{})
	if ev.Blend != nil {
		beta.Value = &blend.Beta
	}
	switch {
	case blend.InUse:
		beta.Remark = "the model is the blend: 0 is the mixture, 1 the network"
	case blend.Doubt != "":
		nll.Missing = blend.Doubt
	default:
		nll.Value = blend.NLL
	}
	return []Number{nll, beta}
}
