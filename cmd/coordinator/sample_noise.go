package main

import (
	"os"
	"slices"
	"strconv"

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
		return refuseFlags(cmd, "works only with tempering.path: noise; --figure draws a sheet of other images", "png")
	}
	// FID tools read a whole folder, so images of an earlier call would count too. A missing folder is made, and other errors show then.
	if entries, _ := os.ReadDir(o.PNG); len(entries) > 0 && !f.Changed("resume") {
		return usageErrorf("--png: %s has %d files, want a new or an empty folder", o.PNG, len(entries))
	}
	for _, name := range slices.Concat(stopFlagNames, []string{"burn", "gap", "trajectory", "tempering-out", "chains", "sampler", "steps", "step-size", "noise-scale"}) {
		if o.Quick && f.Changed(name) {
			return usageErrorf("--%s: is about chains, and --quick runs none: leave one of the two out", name)
		}
	}
	return nil
}

// labelOf returns --label for a network that takes labels: its number, or else the name of its class. It is nil without the flag.
func (r *sampleRequest) labelOf(cmd call, parts *evaluation.Parts) (*int, error) {
	if !cmd.Flags().Changed("label") {
		return nil, nil
	}
	named := slices.Index(parts.Data.ClassNames, r.label)
	number, err := strconv.Atoi(r.label)
	switch {
	case named >= 0 && (err != nil || parts.Config.Model.TakesNoise()): // for energies, as with their classifier, a name comes first
		return &named, nil
	case err != nil:
		return nil, usageErrorf("--label: %q, want the number of a label, or the name of a class", r.label)
	}
	return &number, nil
}
