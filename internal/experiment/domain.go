package experiment

// This file has the rules of a plain energy whose states have bounds, periods or a subspace, and those of weighted rows.

// HasBounds reports whether the states of a plain energy have bounds. Those of a conditional model belong to its transform.
func (c *Config) HasBounds() bool { return len(c.Model.Bounds) > 0 && !c.Data.HasContext() }

func (c *Config) HasDomain() bool { return c.HasBounds() || value(c.Model.Subspace) }

// FindDomainFault returns the setting with which the states cannot have a domain; "" if there is none.
func (c *Config) FindDomainFault() string {
	s := c.Sampler
	switch {
	case c.Data.Discrete():
		return "data.states: " + c.Data.StateKind() + ", want real numbers"
	case c.Data.HasContext():
		return "data.context, want a model without one"
	case c.Model.IsField() || c.Loss.Transports() || c.Loss.Kind == shortRun:
		return "loss.kind: " + c.Loss.Kind + ", want a loss that learns a density with an energy"
	case c.Tempering.OnNoise():
		return "tempering.path: noise, want linear"
	case s.Kind != "" && !s.FollowsDynamics():
		return "sampler.kind: " + s.Kind + ", want mala, hmc or langevin"
	case len(s.Box) > 0 || len(s.Clamp) > 0:
		return "sampler.box or sampler.clamp, want neither"
	case s.Mass.Adapts():
		return "sampler.mass: adapt, want data or numbers"
	case c.Model.Base == "gaussian" && !c.Loss.Chains():
		return "model.base: gaussian under loss.kind: " + c.Loss.Kind + ", want flat or none"
	}
	return ""
}

func (c *Config) validateDomain() (errs clashes) {
	key := "model.subspace"
	if len(c.Model.Periodic) > 0 {
		key = "model.periodic"
	} else if c.HasBounds() {
		key = "model.bounds"
	} else if !c.HasDomain() {
		return nil
	}
	fault := c.FindDomainFault()
	_ = errs.when(fault != "", "%s: does not work with %s; or leave the key out", key, fault) ||
		errs.when(len(c.Model.Periodic) > 0 && !c.HasBounds(), "model.periodic: needs model.bounds, which give the period, such as [0..6.2831853]")
	return errs
}

// validateWeights refuses weighted rows of real numbers where a base or a reference would be fitted without their weights.
func (c *Config) validateWeights() (errs clashes) {
	if c.Data.RowWeights == "" || c.Data.Discrete() {
		return nil
	}
	_ = errs.when(c.Data.HasContext(), "data.row_weights: a conditional model cannot use them: resample the rows by their weights, or leave the key out") ||
		errs.when(c.Tempering.OnNoise() || c.Model.CorrectsScales(), "data.row_weights: the recipes of images cannot use them: use tempering.path: linear, or resample the rows by their weights")
	return errs
}
