package recipes

import (
	"math"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// This file sets what has to wait for the rows of a model that is being built.

// Sizes describe these rows.
type Sizes struct {
	Rows   int     // for the training
	Weight float64 // the sum of their weights
	Dim    int     // of the coordinates in which a mixture is fitted to them
	Space  states.Space
}

// Complete gives an experiment the values that follow from its rows, and settles its recipe. network is a program's; nil for that of the section.
func Complete(c *experiment.Config, s Sizes, network models.Network) {
	*c = *Revise(c, func(in *experiment.Inputs) {
		in.Built = experiment.Built{Rows: s.Rows, Space: s.Space, Network: network}
	})
	CompleteLength(c, s.Rows)
	completeTable(c, s.Rows, s.Dim)
	if c.Loss.L2 == experiment.Auto {
		// The penalty is that of Hopf et al. 2017. Its limit keeps a step at the default rate from taking a coupling beyond 0, for very few sequences.
		const shrinkage, maxShrinkage, precision = 0.2, 0.5, 1e7
		l2 := shrinkage * float64(max(1, s.Space.Sites-1)) / max(1, s.Weight)
		c.Loss.L2 = math.Ceil(min(l2, maxShrinkage)*precision) / precision
	}
}

// CompleteLength is the part of [Complete] that needs only the number of training rows, 0 if that is not known: the length of schedules without
// their own, and the batch if it is all rows. It also corrects the defaults that do not go with keys which a program has changed.
func CompleteLength(c *experiment.Config, rows int) {
	if rows > 0 && rows != c.Inputs().Built.Rows && c.Train.Epochs > 0 {
		*c = *Revise(c, func(in *experiment.Inputs) { in.Built.Rows = rows })
	}
	if c.Recipe().Name != "" && countStepsOfPhases(c) > 0 && !c.IsSet("loss.contrast_from") { // The length was not known before.
		*c = *decide(c, c.Inputs(), Noise).Config
	}
	followChangedSteps(c)
	c.DropStaleDefaults()
	if own := c.Inputs().Own; c.HasDefault("model.blend") && !holdsRowsOut(c.Data, pick(own.Energy != nil, own.Rows, nil)) {
		c.Model.Blend = false
	}
	c.Stretch(max(1, c.PlannedSteps(rows)))
	c.SetCooldown(c.Optimizer.Cooldown)
	if rows > 0 {
		c.CountRows(rows)
	}
	if rows > 0 && c.Data.HasContext() && c.Loss.KeepsBuffer() { // Each row keeps one ladder at most.
		c.Buffer.Size = buffer.SlotsFor(rows, c.Tempering.Chains, max(1, c.Tempering.Split), c.Buffer.Size)
	}
	settleRecipe(c)
}

// followChangedSteps corrects the defaults that would hide sampler.steps or the length, if a program has set these since.
func followChangedSteps(c *experiment.Config) {
	if c.Inputs().Earlier != nil {
		return
	}
	if hasGivenLength(c) && c.HasDefault("train.patience") && c.HasDefault("train.all_steps") {
		c.Train.AllSteps = true
	}
	if !c.HasDefault("train.chain_steps") || countOwnSteps(c.Sampler) == 0 {
		return
	}
	c.Train.ChainSteps = 0
	if c.HasDefault("train.max_scans") {
		c.Train.MaxScans = 0
	}
}

// completeTable replaces auto in model.components and optimizer.weight_decay by values for the number of training rows and
// of their coordinates. In few dimensions, many rows show edges: a network with waves learns these from a coarse mixture, and would not
// with weight decay. In more dimensions it would memorise rows.
func completeTable(c *experiment.Config, rows, dim int) {
	if n := c.Model.Components; n != nil && *n == experiment.Auto && c.Data.HasContext() {
		c.Model.Components = new(0) // the fit chooses
	} else if n != nil && *n == experiment.Auto {
		// Full covariances of K components need K·dim² multiplications for each row, and in each step of a chain.
		// Wide tables may take more, since a missing cluster costs them many nats.
		affordable := max(1<<15/(dim*dim), min(32, 1<<18/(dim*dim)))
		c.Model.Components = new(max(1, min(pick(rows > 4000, 8*dim*dim, 128), 128, affordable)))
	}
	if c.Optimizer.WeightDecay == experiment.Auto {
		thousandths := pick(c.Model.Categories == "discrete", 1000.0, 200)
		c.Optimizer.WeightDecay = pick(dim <= 3, 0, math.Round(thousandths*min(1, 20_000/float64(max(1, rows))))/1000)
	}
}
