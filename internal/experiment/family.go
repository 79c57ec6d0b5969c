package experiment

import (
	"fmt"
	"math"
	"reflect"

	"github.com/kelvin-ebm/kelvin/pkg/schedules"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Defaults of a Potts model of aligned sequences; internal/experiment/DESIGN.md has the reasons.
const (
	familySteps     = 800
	familyChains    = 512
	familySweeps    = 2
	familyRate      = 1.0
	familyPastBytes = 64 << 20
	familyScans     = 50
	familyMeasure   = 100
	familyEMA       = 0.99
	familyReinit    = 0.02
	// minCorrectedSteps leaves trials of a few steps without train.correct_shares, which could take longer than they do.
	minCorrectedSteps = 200
	// With up to fewLetters, each pair of letters is more frequent, and the rate of proteins leaves modes that no chain finds.
	nucleotideRate, fewLetters = 0.2, 8
	// maxAdamRate separates the learning rates that people choose for Adam from those of centred SGD.
	maxAdamRate = 0.05
	// familyShrinkage times the other columns, over the effective number of sequences, is loss.l2 (Hopf et al. 2017).
	familyShrinkage = 0.2
)

// isPotts reports whether the model is a pairwise one of aligned sequences.
func (c *Config) isPotts() bool { return c.Data.Aligned() && c.Model.Kind == "pairwise" }

// wantsPotts reports whether the data are an alignment, and the model is pairwise, or has no kind and no key of another model.
func (c *Config) wantsPotts() bool {
	pairwise := c.Model
	pairwise.Kind = "pairwise"
	return c.isPotts() || c.Data.Aligned() && c.Model.Kind == "" && pairwise.WithDefaults().Validate() == nil
}

// familyOptimizer returns the default of optimizer.kind: SGD, unless the experiment has settings that were made for Adam.
func (c *Config) familyOptimizer() string {
	o := c.Optimizer
	switch {
	case o.Kind != "":
		return o.Kind
	case o.Centre || o.Momentum != 0:
		return "sgd"
	case c.isSet("optimizer.beta1") || c.isSet("optimizer.beta2") || c.isSet("optimizer.epsilon"):
		return "adam"
	}
	rate := max(o.LR.Start, o.LR.End, value(o.LR.Main).Start)
	if rate == 0 || rate > maxAdamRate {
		return "sgd"
	}
	c.note(fmt.Sprintf("optimizer.lr: %g is too small for the default of alignments, centred SGD, so a new run uses Adam: set optimizer.kind to choose", rate))
	return "adam"
}

// asksForLadder reports whether a key is set that only a ladder reads.
func (c *Config) asksForLadder() bool {
	t := c.Tempering
	t.Chains, t.Split, t.Scans, t.GradientOn = 0, 0, 0, ""
	if t.Placement == "ladder" { // the shards of a single rung are placed in this way too
		t.Placement = ""
	}
	return t.Rungs != 1 && !reflect.ValueOf(t).IsZero() || c.Optimizer.MinDriftESS != 0
}

// fillFamily sets the defaults of aligned sequences: a Potts model, and how it is trained.
func (c *Config) fillFamily() {
	if !c.facts.ownNetwork {
		fill(c, "model.kind", &c.Model.Kind, "pairwise")
	}
	if c.Loss.Kind != "" && !c.hasBuffer() || c.likeTorchEBM() { // The others are made for persistent chains.
		return
	}
	if c.Train.Epochs == 0 {
		fill(c, "train.steps", &c.Train.Steps, familySteps)
	}
	if !c.isPotts() {
		return
	}
	fill(c, "loss.kind", &c.Loss.Kind, pick(c.asksForLadder(), temperedCD, plainPCD))
	fill(c, "loss.l2", &c.Loss.L2, byTable)
	if c.Train.Epochs == 0 { // with all rows in a batch, an epoch would be a single step
		fill(c, "train.batch", &c.Train.Batch, AllRows)
	}
	fill(c, "train.trajectory_bytes", &c.Train.TrajectoryBytes, new(familyPastBytes))
	c.fillChains(c.growCount(familyChains))
	renews := c.Loss.Kind == plainPCD && (c.Buffer.Init == "" || c.Buffer.Init == "data")
	fill(c, "buffer.reinit", &c.Buffer.Reinit, pick(renews, familyReinit, 0))
	if renews && c.Buffer.Reinit > 0 {
		fill(c, "buffer.init", &c.Buffer.Init, "data")
	}
	fill(c, "sampler.steps", &c.Sampler.Steps, familySweeps)
	o := &c.Optimizer
	fill(c, "optimizer.kind", &o.Kind, c.familyOptimizer())
	fill(c, "optimizer.centre", &o.Centre, o.Kind == "sgd")
	if o.Kind == "sgd" {
		fill(c, "optimizer.lr", &o.LR, c.familyRates())
	}
	fill(c, "optimizer.ema", &o.EMA, familyEMA)
	fill(c, "optimizer.min_drift_ess", &o.MinDriftESS, 0)
	if c.canCorrectShares() {
		fill(c, "train.correct_shares", &c.Train.CorrectShares, c.Train.Steps >= minCorrectedSteps)
	}
	fill(c, "evaluate.scans", &c.Evaluate.Scans, familyScans)
	fill(c, "evaluate.measure", &c.Evaluate.Measure, familyMeasure)
	c.fillBudget(0) // These lengths are short already.
}

// canCorrectShares reports whether train.correct_shares is read.
func (c *Config) canCorrectShares() bool {
	return c.isPotts() && c.Loss.Chains() && c.Optimizer.EMA > 0 && c.Averaging.Groups <= 1
}

// familyRates returns the default schedule. If neither data.alphabet nor the file tells the alphabet, it is that of proteins until CompleteStates.
func (c *Config) familyRates() schedules.Config {
	values := c.facts.values
	if !c.Data.Aligned() || c.Data.Alphabet == "rna" || c.Data.Alphabet == "dna" {
		values = fewLetters
	} else if values == 0 {
		quick := c.Data // without comparing the sequences
		quick.Reweight, quick.Split = new(0.0), "random"
		values = c.sizeOf(quick).values
	}
	rate := pick(values > 0 && values <= fewLetters, nucleotideRate, familyRate)
	return schedules.Config{Kind: "linear", Start: rate, End: rate / 10, Steps: schedules.WholeRun}
}

// CompleteStates replaces auto in loss.l2 by a value for the states of the data and the sum of the weights of the training rows, and
// fits the default rate to the alphabet.
func (c *Config) CompleteStates(space states.Space, rows float64) {
	if f := c.facts; c.Optimizer.Centre && space.Values > 0 {
		f.values = space.Values
		c.update(f)
	}
	if c.Loss.L2 == byTable {
		const precision = 1e7
		l2 := familyShrinkage * float64(max(1, space.Sites-1)) / max(1, rows)
		c.Loss.L2 = math.Ceil(min(l2, maxShrinkage)*precision) / precision
	}
}

// maxShrinkage keeps a step at the default rate from taking a coupling beyond 0, for very few sequences.
const maxShrinkage = 0.5
