package losses

// This file has what a section answers about its loss, so that others need no list of names.

// Chains reports whether the loss compares the data with chains that the engine runs: contrastive divergence in all its forms.
func (c Config) Chains() bool { return c.Negatives() != NoNegatives }

// Negatives returns where the negatives of the loss come from.
func (c Config) Negatives() Negatives {
	if c.Kind == onlyTerms && c.WithChains {
		return NegativesTempered
	}
	return c.kind().Negatives
}

// Teaches returns what a model that was trained with the loss represents.
func (c Config) Teaches() Lesson { return c.kind().Teaches }

// kind is the row of the section's kind; an empty one for an unknown name.
func (c Config) kind() Kind {
	kind, _ := allKinds().Find(c.Kind)
	return kind
}

// Paired reports whether the loss pairs rows of data with rows of noise, as Coupling says.
func (c Config) Paired() bool { return c.Takes("coupling") }

// Takes reports whether the kind reads a key.
func (c Config) Takes(key string) bool { return c.kind().Describe().Has(key) }

// Units returns those of the value of the loss.
func (c Config) Units() Units { return c.kind().Units }

// Tempered reports whether the negatives come from a ladder.
func (c Config) Tempered() bool { return c.Negatives() == NegativesTempered }

// StartsAtData reports whether a chain starts at every row of the batch.
func (c Config) StartsAtData() bool { return c.Negatives() == NegativesFromData }

// KeepsBuffer reports whether the chains persist in a replay buffer.
func (c Config) KeepsBuffer() bool { return c.Chains() && !c.StartsAtData() }

// MatchesScores reports whether a learned field is the gradient of an energy, and not a velocity.
func (c Config) MatchesScores() bool { return c.Teaches() == Score }

// Transports reports whether the loss learns a field between noise and data. Under equilibrium matching that may be the gradient of an energy.
func (c Config) Transports() bool { return c.Teaches() == Velocity || c.Teaches() == Descent }

// MatchesEnergy reports whether the loss fits both the flow of an energy and its Boltzmann distribution, with chains of its own.
func (c Config) MatchesEnergy() bool { return c.Takes("lambda_cd") }

// LearnsOnlyFlow reports whether such a loss lacks its contrastive part, so that its energy is no log density.
func (c Config) LearnsOnlyFlow() bool { return c.MatchesEnergy() && c.LambdaCD.IsConstant(0) }

// StatesNoise reports whether the section has a σ, which is in the units of the rows.
func (c Config) StatesNoise() bool { return c.Sigma.Kind != "" || c.SigmaMax != nil }

// LikeTorchEBM reports whether the section asks for the behaviour of that library.
func (c Config) LikeTorchEBM() bool { return c.Compat == "torchebm" }

// DrawsBase reports whether the loss compares the rows with draws of the base.
func (c Config) DrawsBase() bool { return c.kind().DrawsBase }
