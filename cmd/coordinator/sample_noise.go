package main

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// approximate is the verdict of sample --quick.
const approximate = "approximate: a descent of the noise levels without Metropolis tests, whose samples need not follow the model; leave out --quick for exact ones"

// checkNoise refuses flags that do not suit the path of a run.
func checkNoise(cmd call, parts *evaluation.Parts, dir string, o evaluation.DrawOptions) error {
	f := cmd.Flags()
	if parts.Config.Tempering.Path != tempering.PathNoise {
		if o.Raw || o.Quick {
			return usageErrorf("--raw, --quick: work only with tempering.path: noise, which %s does not have: leave them out", dir)
		}
		return nil
	}
	for _, name := range slices.Concat(stopFlagNames, []string{"burn", "gap", "trajectory", "tempering-out", "chains", "sampler", "steps", "step-size", "noise-scale"}) {
		if o.Quick && f.Changed(name) {
			return usageErrorf("--%s: is about chains, and --quick runs none: leave one of the two out", name)
		}
	}
	return nil
}
