package recipes

import (
	"fmt"
	"reflect"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes/measure"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// Defaults of a Potts model of aligned sequences; DESIGN.md has the reasons.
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
)

// familyOptimizer returns the default of optimizer.kind: SGD, unless the experiment has settings that were made for Adam.
func (d *draft) familyOptimizer() string {
	o := d.Optimizer
	switch {
	case o.Kind != "":
		return o.Kind
	case o.Centre || o.Momentum != 0:
		return "sgd"
	case d.IsSet("optimizer.beta1") || d.IsSet("optimizer.beta2") || d.IsSet("optimizer.epsilon"):
		return "adam"
	}
	rate := max(o.LR.Start, o.LR.End, value(o.LR.Main).Start)
	if rate == 0 || rate > maxAdamRate {
		return "sgd"
	}
	d.Note(fmt.Sprintf("optimizer.lr: %g is too small for the default of alignments, centred SGD, so a new run uses Adam: set optimizer.kind to choose", rate))
	return "adam"
}

// asksForLadder reports whether a key is set that only a ladder reads.
func (d *draft) asksForLadder() bool {
	t := d.Tempering
	t.Chains, t.Split, t.Scans, t.GradientOn = 0, 0, 0, ""
	if t.Placement == "ladder" { // the shards of a single rung are placed in this way too
		t.Placement = ""
	}
	return t.Rungs != 1 && !reflect.ValueOf(t).IsZero() || d.Optimizer.MinDriftESS != 0
}

// fillPotts is the recipe of aligned sequences: a Potts model, and how it is trained.
func (d *draft) fillPotts() {
	defer d.fillStructure()
	if !d.hasProgramNetwork {
		fill(d, "model.kind", &d.Model.Kind, "pairwise")
	}
	if d.Loss.Kind != "" && !d.Loss.KeepsBuffer() || d.Loss.LikeTorchEBM() { // The others are made for persistent chains.
		return
	}
	if d.Train.Epochs == 0 {
		fill(d, "train.steps", &d.Train.Steps, familySteps)
	}
	if !d.IsPotts() {
		return
	}
	fill(d, "loss.kind", &d.Loss.Kind, pick(d.asksForLadder(), temperedCD, plainPCD))
	fill(d, "loss.l2", &d.Loss.L2, experiment.Auto)
	if d.Train.Epochs == 0 { // with all rows in a batch, an epoch would be a single step
		fill(d, "train.batch", &d.Train.Batch, experiment.AllRows)
	}
	fill(d, "train.trajectory_bytes", &d.Train.TrajectoryBytes, new(familyPastBytes))
	d.fillChains(d.growCount(familyChains))
	renews := d.Loss.Kind == plainPCD && (d.Buffer.Init == "" || d.Buffer.Init == "data")
	fill(d, "buffer.reinit", &d.Buffer.Reinit, pick(renews, familyReinit, 0))
	if renews && d.Buffer.Reinit > 0 {
		fill(d, "buffer.init", &d.Buffer.Init, "data")
	}
	fill(d, "sampler.steps", &d.Sampler.Steps, familySweeps)
	o := &d.Optimizer
	fill(d, "optimizer.kind", &o.Kind, d.familyOptimizer())
	fill(d, "optimizer.centre", &o.Centre, o.Kind == "sgd")
	if o.Kind == "sgd" {
		fill(d, "optimizer.lr", &o.LR, d.familyRates())
	}
	fill(d, "optimizer.ema", &o.EMA, familyEMA)
	fill(d, "optimizer.min_drift_ess", &o.MinDriftESS, 0)
	if d.CanCorrectShares() {
		fill(d, "train.correct_shares", &d.Train.CorrectShares, d.Train.Steps >= minCorrectedSteps)
	}
	fill(d, "evaluate.scans", &d.Evaluate.Scans, familyScans)
	fill(d, "evaluate.measure", &d.Evaluate.Measure, familyMeasure)
	d.fillBudget(0) // These lengths are short already.
}

// familyRates returns the default schedule. If neither data.alphabet nor the file tells the alphabet, it is that of proteins until the model is built.
func (d *draft) familyRates() schedules.Config {
	values := d.in.Built.Space.Values
	if !d.Data.Aligned() || d.Data.Alphabet == "rna" || d.Data.Alphabet == "dna" {
		values = fewLetters
	} else if values == 0 {
		values = measure.CountLetters(d.Config)
	}
	rate := pick(values > 0 && values <= fewLetters, nucleotideRate, familyRate)
	return schedules.Config{Kind: "linear", Start: rate, End: rate / 10, Steps: schedules.WholeRun}
}
