package recipes

import (
	"bytes"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// earlierRun returns what an earlier version with other defaults wrote for the experiment of the tests.
func earlierRun(t *testing.T, yaml string) *experiment.Config {
	t.Helper()
	c := parse(t, yaml)
	c.Optimizer.LR, c.Optimizer.Beta1 = schedules.Constant(1e-3), 0.9
	c.Loss.Coupling.WithinClasses = nil
	text, err := experiment.Marshal(c)
	if err != nil {
		t.Fatal(err)
	}
	if c, err = Parse("f.yaml", text, nil); err != nil {
		t.Fatal(err)
	}
	return c
}

// A run continues with the defaults that it began with, and a key that is set is compared with it.
func TestKeepDefaults(t *testing.T) {
	const moons = "data: {dataset: two_moons}\ntrain: {steps: 100}\n"
	const labelled = "data: {dataset: two_moons}\nmodel: {kind: time_mlp, num_classes: 2}\nloss: {kind: flow_matching, coupling: {kind: exact_ot}}\ntrain: {epochs: 2}\n"
	for _, tc := range []struct {
		name, began, now string
		change           func(*experiment.Config)
		same             bool
	}{
		{"as it was", moons, moons, nil, true},
		{"labels", labelled, labelled, nil, true},
		{"the default of today is set", moons, moons + "optimizer: {beta1: 0.5}\n", nil, false},
		{"the default of then is set", moons, moons + "optimizer: {lr: 0.001}\n", nil, true},
		{"another batch", moons, "data: {dataset: two_moons}\ntrain: {steps: 100, batch: 64}\n", nil, false},
		{"another kind", moons, moons + "loss: {kind: persistent_cd}\n", nil, false},
		{"a program changed a default", moons, moons, func(c *experiment.Config) { c.Optimizer.ClipNorm = 3 }, false},
		{"pairs are asked for within labels", labelled, labelled[:len(labelled)-len("}}\ntrain: {epochs: 2}\n")] + ", within_classes: true}}\ntrain: {epochs: 2}\n", nil, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			began, c := earlierRun(t, tc.began), parse(t, tc.now)
			if tc.change != nil {
				tc.change(c)
			}
			KeepDefaults(c, began)
			if c.Equal(began) != tc.same {
				a, _ := experiment.Marshal(began)
				b, _ := experiment.Marshal(c)
				t.Errorf("the same: %t, want %t\n%s\n%s", !tc.same, tc.same, a, b)
			}
		})
	}
}

// A run of an earlier version, which did not have these keys, continues with the behaviour that it began with.
func TestEarlierRunsStay(t *testing.T) {
	for _, tc := range []struct {
		yaml, key, now, then string // the key as its line, and its values
		of                   func(*experiment.Config) string
	}{
		{"data: {dataset: two_moons}\ntrain: {steps: 100}\n", "chains", "auto", "same", func(c *experiment.Config) string { return c.Backend.Chains }},
		{"data: {dataset: csv, path: rows.csv}\ntrain: {steps: 100}\n", "waves", "auto", "0", func(c *experiment.Config) string { return strings.Replace(fmt.Sprint(*c.Model.Waves), "-1", "auto", 1) }},
		{"data: {dataset: csv, path: rows.csv}\ntrain: {steps: 100}\n", "independent", "2", "0", func(c *experiment.Config) string { return fmt.Sprint(c.Sampler.Independent) }},
		{"data: {dataset: csv, path: rows.csv}\ntrain: {steps: 100}\n", "transform", "auto", "", func(c *experiment.Config) string { return c.Model.Transform }},
		{"data: {dataset: two_moons}\ntrain: {steps: 100}\n", "min_drift_ess", "0.9", "0", func(c *experiment.Config) string { return fmt.Sprint(c.Optimizer.MinDriftESS) }},
		{"data: {dataset: two_moons}\ntrain: {steps: 100}\n", "drift_horizon", "120", "0", func(c *experiment.Config) string { return fmt.Sprint(c.Optimizer.DriftHorizon) }},
		{"data: {dataset: two_moons}\nmodel: {kind: onnx, path: net.onnx}\ntrain: {steps: 100}\n", "ema", "0.998", "0", func(c *experiment.Config) string { return fmt.Sprint(c.Optimizer.EMA) }},
	} {
		t.Run(tc.key, func(t *testing.T) {
			c := parse(t, tc.yaml)
			if got := tc.of(c); got != tc.now {
				t.Errorf("a new run has %s, want %s", got, tc.now)
			}
			text, err := experiment.Marshal(c)
			if err != nil {
				t.Fatal(err)
			}
			before := regexp.MustCompile(`(?m)^  `+tc.key+`: `+tc.now+`.*\n`).ReplaceAll(text, nil)
			if tc.key == "min_drift_ess" { // those versions had no horizon either
				before = regexp.MustCompile(`(?m)^  drift_horizon: .*\n`).ReplaceAll(before, nil)
			}
			if len(before) == len(text) {
				t.Fatalf("no line for %s in\n%s", tc.key, text)
			}
			began, err := Parse("experiment.yaml", before[bytes.Index(before, []byte("\nname:")):], nil)
			if err != nil {
				t.Fatal(err)
			}
			if got := tc.of(began); got != tc.then {
				t.Errorf("an earlier run has %s, want %s", got, tc.then)
			}
			if KeepDefaults(c, began); tc.of(c) != tc.then {
				t.Errorf("going on with it has %s, want %s", tc.of(c), tc.then)
			}
		})
	}
}
