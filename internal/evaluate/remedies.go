package evaluate

import (
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// remedies are alternative changes to an experiment. None of them is set already, and the experiment accepts each. They follow from the
// experiment alone, since the leader of a training has no model; a nil experiment only gets those that apply to all.
type remedies []advice.Remedy

func (r *remedies) when(applies bool, remedy advice.Remedy) {
	if applies {
		*r = append(*r, remedy)
	}
}

// more recommends a larger value of a key that is off at 0. first is the value to try then, or 0 if that depends on the data.
func more(key string, now, first float64) advice.Remedy {
	if now == 0 {
		return advice.Larger(key, first).Say("{}")
	}
	return advice.Larger(key, 2*now).Say("a larger {} than %g", now)
}

// less recommends a smaller value.
func less(key string, now float64) advice.Remedy {
	return advice.Smaller(key, now/2).Say("a smaller {} than %g", now)
}

// usualPatience is the value of train.patience that advice names.
const usualPatience = 7

func moreDecay(c *experiment.Config) advice.Remedy {
	return more("optimizer.weight_decay", c.Optimizer.WeightDecay, 0.01)
}

func smallerSteps(c *experiment.Config) advice.Remedy {
	return advice.Smaller("sampler.step_size", c.Sampler.StepSize.Start/3)
}

// smoothing returns the remedy for a density that is too sharp.
func smoothing(c *experiment.Config) advice.Remedy {
	if c.Tempering.SigmaMin > 0 {
		return more("tempering.sigma_min", c.Tempering.SigmaMin, 0)
	}
	if c.Model.Transform == "auto" || !c.Loss.Takes("data_noise") { // Transformed columns take no noise.
		return moreDecay(c)
	}
	return more("loss.data_noise", c.Loss.DataNoise, 0)
}

// confining returns the remedies for chains or samples that leave the data.
func confining(c *experiment.Config) remedies {
	if c == nil {
		return remedies{progress.LowerRate(0)}
	}
	r := remedies{progress.LowerRate(c.Optimizer.LR.Start)}
	s := c.Sampler
	switch {
	case s.IsFlow() && s.Duration != nil:
		return remedies{less("sampler.duration", *s.Duration).Say("a shorter {} than %g", *s.Duration)}
	case c.Data.Discrete(), s.IsFlow(), c.Tempering.OnNoise():
		return r
	case c.Loss.Kind == "energy_matching":
		return remedies{advice.Set("sampler.kind", "flow").Explain("which follows the paths that the loss trains")}
	}
	r.when(!s.Adjusted(), smallerSteps(c))
	r.when(s.Kind == "langevin" && len(s.Clamp)+len(s.Box) == 0, advice.Set("sampler.clamp", nil).Say("{} with the range of the data"))
	r.when((c.Model.Base == "none" || c.Model.Base == "flat") && !c.Model.IsField() && c.Loss.Kind != "short_run", advice.Set("model.base", "gaussian").Explain("which confines the model"))
	r.when(c.Model.Base == "gaussian" && c.Tempering.ReferenceScale > 1, less("tempering.reference_scale", c.Tempering.ReferenceScale).Explain("which makes the base narrower"))
	return r
}

// unfreezing returns the remedies for chains whose proposals are all rejected.
func unfreezing(c *experiment.Config) (r remedies) {
	if c == nil {
		return remedies{progress.LowerRate(0)}
	}
	if s := c.Sampler; s.Kind == "mala" && s.Mass == nil && c.Data.Path != "" && (c.Model.Base == "gaussian" || models.HasWall(c.Model.Base)) && !c.Tempering.OnNoise() {
		r = remedies{advice.Set("sampler.mass", "data").Explain("which gives each coordinate its own step")}
	}
	r = append(r, progress.LowerRate(c.Optimizer.LR.Start))
	r.when(c.Sampler.StepSize.Kind != "", smallerSteps(c))
	r.when(!c.Data.Discrete(), smoothing(c).Explain("without which the density grows very narrow where the data are constant"))
	return r
}

// keepingUp returns the remedies for chains that lag behind the model.
func keepingUp(c *experiment.Config) (r remedies) {
	r.when(c.Optimizer.DriftHorizon == 0, advice.Say("a new run with the default optimizer.drift_horizon"))
	r.when(c.Train.ChainSteps == 0, advice.More("sampler.steps", c.Sampler.Steps))
	r.when(c.Train.ChainSteps > 0, advice.More("train.chain_steps", c.Train.ChainSteps))
	r.when(c.Train.MaxScans == 0, advice.More("tempering.scans", c.Tempering.Scans))
	r.when(c.Train.MaxScans > 0, advice.More("train.max_scans", c.Train.MaxScans))
	r.when(!c.Data.Discrete(), smoothing(c).Explain("which makes the density smoother"))
	return r
}

// stabilising returns the remedies for a loss that diverges.
func stabilising(c *experiment.Config, rate float64) remedies {
	r := remedies{progress.LowerRate(rate).Say("a smaller {} than %.2g", rate)}
	if c == nil {
		return r
	}
	r.when(c.Optimizer.ClipNorm == 0 && c.Optimizer.ClipValue == 0, advice.Set("optimizer.clip_norm", 1))
	penalty := more("loss.energy_penalty", c.Loss.EnergyPenalty, 0.1)
	if c.Loss.EnergyPenalty == 0 {
		penalty = penalty.Say("{}, such as %v", penalty.Value)
	}
	r.when(c.Loss.Chains() && c.Loss.Takes("energy_penalty"), penalty)
	r.when(c.Loss.Chains(), advice.More("sampler.steps", c.Sampler.Steps))
	r.when(!c.Loss.Chains() && !c.Data.Discrete(), smoothing(c))
	return r
}

// regularising returns the remedy for overfitting, apart from more rows and fewer steps.
func regularising(c *experiment.Config) advice.Remedy {
	switch {
	case !c.Data.Discrete():
		return smoothing(c)
	case c.Loss.L2 > 0:
		return more("loss.l2", c.Loss.L2, 0)
	case c.Train.Patience == 0 && c.Evaluate.Every > 0:
		return more("train.patience", 0, usualPatience)
	}
	return moreDecay(c)
}
