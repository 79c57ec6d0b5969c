package experiment

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
)

const limitedRun = "data: {dataset: two_moons}\ntrain: {steps: 1}\n"

func TestNumbersAboveTheirLimitsAreRefusedByTheirKeys(t *testing.T) {
	for _, l := range Limits() {
		for _, key := range l.Keys {
			for _, n := range []int{l.Max + 1, 1 << 62} {
				value := fmt.Sprint(n)
				if (&Config{}).nestedField(key).Kind() == reflect.Slice {
					value = "[1, " + value + "]"
				}
				_, err := Parse("x.yaml", []byte(limitedRun), []string{key + "=" + value})
				if want := fmt.Sprintf("%s: %d, want at most %d", key, n, l.Max); err == nil || !strings.Contains(err.Error(), want) {
					t.Errorf("%v, want %s", err, want)
				}
			}
		}
	}
}

func TestShardsAreLimitedTogether(t *testing.T) {
	for sets, want := range map[string]string{
		"averaging.groups=128 tempering.split=128":                         "",
		"averaging.groups=129 tempering.split=128":                         "averaging.groups: 129 with 128 shards each (tempering.split) gives 16512 shards, want at most 16384",
		"averaging.groups=129 train.split=128 loss.kind=score_matching":    "averaging.groups: 129 with 128 shards each (train.split)",
		"tempering.rungs=200 tempering.split=128 tempering.placement=rung": "tempering.split: 128 on 200 rungs gives 25600 shards",
	} {
		if _, err := Parse("x.yaml", []byte(limitedRun), strings.Fields(sets)); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", sets, err, want)
		}
	}
}

func TestAStoredRunAboveALimitOpensButDoesNotBeginAgain(t *testing.T) {
	c, err := Parse("x.yaml", []byte(limitedRun), nil)
	if err != nil {
		t.Fatal(err)
	}
	c.Evaluate.Scans = 2_000_000_000
	const want = "evaluate.scans: 2000000000, want at most 100000000"
	if err := c.Validate(); err == nil || err.Error() != want {
		t.Errorf("set by a program: %v, want %s", err, want)
	}
	text, err := MarshalStored(c)
	if err != nil {
		t.Fatal(err)
	}
	stored, err := Parse("x.yaml", text, nil)
	if err != nil || stored.Evaluate.Scans != c.Evaluate.Scans {
		t.Fatalf("the stored run: %v", err)
	}
	if err := stored.CheckLimits(); err == nil || err.Error() != want {
		t.Errorf("as a new run: %v, want %s", err, want)
	}
	for _, set := range []string{"sampler.steps=1000000000", "tempering.chains=1000000000"} {
		if _, err := OverrideSampling(stored, []string{set}); err == nil || !strings.Contains(err.Error(), strings.Replace(set, "=", ": ", 1)+", want at most") {
			t.Errorf("%s for the stored run: %v", set, err)
		}
	}
}

func TestEveryWholeNumberHasALimitOrCostsNothing(t *testing.T) {
	const (
		limitedBySection = `data.samples data.test_samples data.components data.classes data.per_dim data.resize data.values model.dim model.waves
			model.squares model.trees model.patch_size model.hidden_units model.side model.sites sampler.levels sampler.label train.steps train.epochs
			train.frames train.search_points train.chain_steps train.max_scans evaluate.samples evaluate.projections evaluate.ladders backend.threads`
		intervalsAndBounds = `data.skip data.min_count data.block_rows loss.contrast_from sampler.max_steps tempering.window tempering.adapt_every
			optimizer.cooldown averaging.every train.log_every train.patience train.trajectory_bytes evaluate.every`
	)
	known := strings.Fields(limitedBySection + " " + intervalsAndBounds)
	for key := range keyFields() {
		of := (&Config{}).field(key).Type()
		if of.Kind() == reflect.Pointer || of.Kind() == reflect.Slice {
			of = of.Elem()
		}
		if _, limited := FindLimit(key); of.Kind() == reflect.Int && !limited && !slices.Contains(known, key) {
			t.Errorf("%s has no limit", key)
		}
	}
}
