package losses

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// The functions below are used by the table of kinds. Each makes a loss from its section, which has its defaults filled in.

// penalties are the weights of the section's penalties.
func (c Config) penalties() Penalties {
	return Penalties{Energy: c.EnergyPenalty, Gradient: c.GradientPenalty}
}

func (c Config) makeContrastive() (Loss, error) {
	return ContrastiveDivergence{c.penalties()}, nil
}

func (c Config) makeDenoisingCD() (Loss, error) {
	l := denoisingCD{weight: *c.ContrastWeight}
	if c.WorkWeight != nil {
		l.workWeight = *c.WorkWeight
	}
	if c.WorkJitter != nil {
		l.jitter = *c.WorkJitter
	}
	return l, nil
}

func (c Config) makeScoreMatching() (Loss, error) {
	l := ScoreMatching{Penalties: c.penalties()}
	if c.HessianMethod == "hutchinson" {
		l.Probes, l.ProbeType, l.Quotient = *c.NProbes, c.ProbeType, c.Compat == "torchebm"
	}
	return l, nil
}

func (c Config) makeSliced() (Loss, error) {
	return SlicedScoreMatching{Projections: *c.NProjections, ProjectionType: c.ProjectionType, VarianceReduced: *c.VarianceReduced, Penalties: c.penalties()}, nil
}

func (c Config) makeDenoising() (Loss, error) {
	l := DenoisingScoreMatching{Weighted: c.Weighting == "sigma2", Penalties: c.penalties()}
	if c.manyLevels() {
		l.Levels, l.SigmaMin, l.SigmaMax = *c.Levels, *c.SigmaMin, *c.SigmaMax
		return l, nil
	}
	var err error
	l.Sigma, err = c.Sigma.Build()
	return l, keyed("sigma", err)
}

func (c Config) makeFlowMatching() (Loss, error) {
	path, err := c.makePath()
	return FlowMatching{Path: path, Negate: *c.NegateVelocity, Penalties: c.penalties()}, err
}

func (c Config) makePath() (Path, error) {
	p := Path{Eps: *c.TrainEps, Lognormal: c.TSampler == "lognormal"}
	if p.Lognormal {
		p.PMean, p.PStd = *c.TPMean, *c.TPStd
	}
	var err error
	p.Interpolant, err = c.Interpolant.Build()
	return p, keyed("interpolant", err)
}

func (c Config) makeEquilibrium() (Loss, error) {
	path, err := c.makePath()
	l := EquilibriumMatching{Path: path, Prediction: c.Prediction, EnergyType: c.EnergyType, LossWeight: c.LossWeight,
		CT: c.CT, TimeInvariant: *c.TimeInvariant, Penalties: c.penalties()}
	if c.CTMultiplier != nil {
		l.CTMultiplier = *c.CTMultiplier
	}
	if c.CTThreshold != nil {
		l.CTThreshold = *c.CTThreshold
	}
	if *c.Dispersion {
		l.Dispersion = *c.DispersionWeight
	}
	return l, err
}

func (c Config) makeEnergyMatching() (Loss, error) {
	path, err := c.makePath()
	if err != nil {
		return nil, err
	}
	l := EnergyMatching{Path: path, Cutoff: *c.FlowWeightCutoff, EpsilonMax: *c.EpsilonMax, TauStar: *c.TauStar,
		Steps: *c.NLangevinSteps, StepSize: *c.LangevinDT, NoiseFraction: *c.NoiseFraction, TrimFraction: *c.CDTrimFraction,
		Clamp: *c.CDClamp, Penalties: c.penalties()}
	if l.Sigma, err = c.Sigma.Build(); err != nil {
		return nil, keyed("sigma", err)
	}
	if !c.LambdaCD.IsConstant(0) {
		var lambda schedules.Schedule
		if lambda, err = c.LambdaCD.Build(); err != nil {
			return nil, keyed("lambda_cd", err)
		}
		l.LambdaCD = lambda
	}
	return l, nil
}

func keyed(key string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", key, err)
}
