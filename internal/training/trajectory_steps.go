package training

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

// This file decides which earlier models a training keeps, and reads their files. They are the rungs of `--path trajectory`. The
// choice depends only on the experiment, so that a training keeps the same ones in one process, on replicas and after any fault.
//
//	limit := training.TrajectoryLimit(cfg, training.DefaultTrajectoryBytes)
//	for _, step := range training.ChooseTrajectorySteps(steps, params, limit) {
//		err := checkpoint.WriteSafetensors(pathOf(step), training.TrajectoryTensors(thetaAt(step)), nil)
//	}

// The defaults of train.trajectory_bytes.
const (
	// DefaultTrajectoryBytes keeps the folder of 30 million parameters, with Adam and an average, under 3 GB while a checkpoint is written.
	DefaultTrajectoryBytes = 750_000_000
	// ClusterTrajectoryBytes is lower, since there a model passes through the leader's memory, and every coordinator and backup stores it.
	ClusterTrajectoryBytes = 64 << 20
	// UnlimitedTrajectory is for runs that began before there was a limit.
	UnlimitedTrajectory = math.MaxInt
)

const (
	logSpaced    = 40       // models that are evenly spaced in the logarithm of the step, since the distribution changes most at first
	denseSpaced  = 100      // evenly spaced ones, if all fit into denseBytes
	sparseSpaced = 24       // and otherwise
	denseBytes   = 64 << 20 // see denseSpaced
)

// TrajectoryLimit returns the bytes that the earlier models of an experiment may take: train.trajectory_bytes, or else byDefault. It is 0 if they are
// of no use for sampling.
func TrajectoryLimit(cfg *experiment.Config, byDefault int) int {
	switch {
	case !cfg.Loss.Chains() && !cfg.Recipe().IsPlain || cfg.Tempering.OnNoise():
		return 0
	case cfg.Train.TrajectoryBytes != nil:
		return *cfg.Train.TrajectoryBytes
	}
	return byDefault
}

// ChooseTrajectorySteps returns the steps, in order, whose models a training of some steps and parameters keeps within limit bytes.
func ChooseTrajectorySteps(steps, params, limit int) []int {
	even := denseSpaced
	if 4*params*(denseSpaced+logSpaced) > denseBytes {
		even = sparseSpaced
	}
	var due []int
	for i := range logSpaced {
		due = append(due, int(math.Round(math.Pow(float64(steps), float64(i)/logSpaced))))
	}
	for i := range even {
		due = append(due, i*steps/even)
	}
	due = slices.DeleteFunc(due, func(step int) bool { return step >= steps }) // that is the model itself
	slices.Sort(due)
	return ThinTrajectory(slices.Compact(due), limit/TrajectoryFileBytes(params))
}

// ThinTrajectory returns at most n of the steps: the first, and others at equal distances in the list. The trained model follows at the same distance.
func ThinTrajectory(steps []int, n int) []int {
	if len(steps) <= n {
		return steps
	}
	var kept []int
	for i := range n {
		kept = append(kept, steps[i*len(steps)/n])
	}
	return kept
}

// Halfway returns the last of the steps that is in the second quarter of a training that ended at a step, and whether there is one. The
// evaluation compares the trained model with its model.
func Halfway(steps []int, end int) (step int, found bool) {
	for _, s := range steps {
		if 2*s <= end && 4*s >= end {
			step = max(step, s)
			found = true
		}
	}
	return step, found
}
