package recipes

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// This file has the settings for sampling and evaluating a trained model.

// Limits of a ladder that is added to a trained model. Training without swaps uses many chains to have enough negatives; ladders need fewer.
const (
	maxAddedRungs   = 256
	maxAddedLadders = 32
)

// OverrideSampling returns the experiment of a trained model with overrides, "sampler.steps=60", of the keys that only say how it is sampled and
// evaluated: those of sampler and evaluate, tempering.chains, the starts of chains in buffer, tempering.reference of a plain energy, and
// tempering.rungs unless they are noise levels. model.blend says which energy the weights have. A descent replaces the
// whole sampler of a model with chains, a ladder or a domain. sampler.reverse is allowed only here. The result is not for training.
func OverrideSampling(c *experiment.Config, sets []string) (*experiment.Config, error) {
	blend, reverse := c.Model.Blend, false
	switches := map[string]*bool{"model.blend": &blend, "sampler.reverse": &reverse}
	var others []string
	for _, set := range sets {
		key := keyOfOverride(set)
		switch _, value, _ := strings.Cut(set, "="); {
		case switches[key] == nil:
			others = append(others, set)
		case yaml.Unmarshal([]byte(value), switches[key]) != nil || strings.TrimSpace(value) == "":
			return nil, advice.Keyf(key, "%q, want true or false", value)
		}
	}
	changed, err := applyOverrides(c, others)
	if err != nil {
		return nil, err
	}
	changed.Model.Blend = blend
	settleRecipe(changed)
	if s := &changed.Sampler; reverse {
		if !s.IsFlow() || !s.Deterministic() || c.Data.HasContext() {
			return nil, advice.Keyf("sampler.reverse", "true needs sampler.kind: flow with mode: ode, and a model without contexts: leave it out")
		}
		s.Reverse = &reverse
	}
	return changed, nil
}

// applyOverrides is [OverrideSampling] for all keys but model.blend and sampler.reverse.
func applyOverrides(c *experiment.Config, sets []string) (*experiment.Config, error) {
	hasRealEnergy := !c.Data.Discrete() && !c.Data.HasContext() && !c.Model.IsField()
	forbidsDescents := c.Loss.Chains() || c.Tempering.HasLadder() || c.HasDomain() // These are rules of the training only.
	if hasRealEnergy && forbidsDescents && choosesDescent(sets) {
		return forDescent(c, sets)
	}
	var others []string
	chains, rungs := 0, 0 // unless they are set
	reference := ""
	for _, set := range sets {
		key, value, _ := strings.Cut(set, "=")
		key = strings.TrimSpace(key)
		section, _, _ := strings.Cut(key, ".")
		switch {
		case key == "tempering.chains": // the batch, the buffer and the shards of the training do not limit it
			var err error
			if chains, err = strconv.Atoi(strings.TrimSpace(value)); err != nil || chains < 1 {
				return nil, fmt.Errorf("tempering.chains: %s, want a whole number of at least 1", value)
			}
			if err := experiment.CheckCounts(map[string]int{key: chains}); err != nil {
				return nil, err
			}
			if s := c.Sampler; c.Model.IsField() || s.IsFlow() || s.Settles() {
				return nil, fmt.Errorf("tempering.chains: sampler.kind: %s makes each sample by a separate run: leave it out", s.Kind)
			}
		case key == "tempering.reference" && c.HasFreeReference():
			reference = strings.Trim(value, ` "'`)
		case key == "tempering.rungs" && !c.Tempering.OnNoise() && !c.Model.IsField() && !c.Sampler.IsFlow() && !c.Sampler.Settles():
			var err error
			if rungs, err = strconv.Atoi(strings.TrimSpace(value)); err != nil || rungs < min(c.Tempering.Rungs, 2) || rungs > maxAddedRungs {
				return nil, fmt.Errorf("tempering.rungs: %s, want a whole number from %d to %d", value, min(c.Tempering.Rungs, 2), maxAddedRungs)
			}
		case section == "sampler" || section == "evaluate" || slices.Contains([]string{"buffer.init", "buffer.range", "buffer.point"}, key):
			others = append(others, set)
		default:
			return nil, advice.Flagf("--set "+set, "%s belongs to the training, want a key of sampler or evaluate, tempering.chains, tempering.rungs unless they are noise levels, or buffer.init, range or point", key)
		}
	}
	trained := *c
	if c.Tempering.Reference == mixtureReference && c.HasFreeReference() { // The overrides need not suit it.
		trained.Tempering.Reference = gaussianReference
	}
	text, err := experiment.Marshal(&trained)
	if err != nil {
		return nil, err
	}
	changed, err := Parse(filepath.Join(c.Dir, "experiment.yaml"), text, others)
	if err != nil {
		return nil, err
	}
	changed.Files = c.Files
	changed.SetInputs(experiment.Inputs{Built: c.Inputs().Built})
	changed.SetRecipe(c.Recipe())
	if err := setSamplingReference(changed, c, reference); err != nil {
		return nil, err
	}
	if t := &changed.Tempering; rungs > 1 && rungs != t.Rungs {
		if t.Rungs == 1 {
			t.Path = "linear"
			chains = cmp.Or(chains, min(t.Chains, maxAddedLadders))
		}
		if t.Path == "power" && len(t.Betas) > 0 {
			t.BetaMin = t.Betas[0]
		}
		t.Rungs, t.Betas, t.Ladder = rungs, nil, "adaptive"
	}
	if chains != 0 {
		changed.Evaluate.Ladders = 0
	}
	if chains != 0 && chains != c.Tempering.Chains {
		changed.Tempering.Chains, changed.Tempering.Split, changed.Buffer.Size = chains, 1, chains
	}
	return changed, nil
}

// parseSampler reads the section sampler from overrides alone, in an experiment that allows descents.
func parseSampler(sets []string) (samplers.Config, error) {
	const frame = "data: {dataset: two_moons}\nloss: {kind: score_matching}\ntempering: {rungs: 1}\ntrain: {steps: 1}\n"
	c, err := Parse("sampler", []byte(frame), sets)
	if err != nil {
		return samplers.Config{}, err
	}
	return c.Sampler, nil
}

// choosesDescent reports whether overrides make the sampler a descent.
func choosesDescent(sets []string) bool {
	kinds := slices.DeleteFunc(slices.Clone(sets), func(set string) bool { return keyOfOverride(set) != "sampler" && keyOfOverride(set) != "sampler.kind" })
	if len(kinds) == 0 {
		return false
	}
	s, err := parseSampler(kinds)
	return err == nil && s.Deterministic() && !s.IsFlow()
}

func keyOfOverride(set string) string {
	key, _, _ := strings.Cut(set, "=")
	return strings.TrimSpace(key)
}

// forDescent is OverrideSampling for a descent. It takes nothing from the sampler of the training, whose few steps are those of one scan.
func forDescent(c *experiment.Config, sets []string) (*experiment.Config, error) {
	for _, set := range sets {
		if section, _, _ := strings.Cut(keyOfOverride(set), "."); section != "sampler" {
			return nil, advice.Keyf(keyOfOverride(set), "not read by a descent, which makes each sample by a separate run: leave it out")
		}
	}
	sampler, err := parseSampler(sets)
	if err != nil {
		return nil, err
	}
	changed := c.Clone()
	changed.Sampler = sampler
	return changed, nil
}

// setSamplingReference sets the reference with which a trained model is sampled: the one that was asked for, or for "" that of the training.
// A sampler that excludes its mixture gets a ladder from the Gaussian.
func setSamplingReference(c *experiment.Config, trained *experiment.Config, asked string) error {
	t := &c.Tempering
	level, obstacle := experiment.FindLevel(c)
	hadMixture := trained.Tempering.Reference == mixtureReference && trained.HasFreeReference()
	switch {
	case asked != "" && asked != mixtureReference && asked != gaussianReference:
		return advice.Keyf("tempering.reference", "%s, want mixture or gaussian for a trained model", asked)
	case asked == mixtureReference && level == experiment.NoRecipe:
		return advice.Keyf("tempering.reference", "mixture does not work with %s: leave it out", obstacle)
	case asked != "":
		t.Reference = asked
	case hadMixture && level > experiment.NoRecipe:
		t.Reference = mixtureReference
	}
	if hadMixture && t.Reference == gaussianReference && c.Tempering.HasLadder() && len(t.Betas) == 0 {
		t.Rungs = max(t.Rungs, experiment.UsualRungs)
	}
	return nil
}
