package recipes

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/testing/familytest"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// withKey returns an experiment with one more key, once from a flag and once from the file.
func withKey(t *testing.T, yaml, key, value string) []*experiment.Config {
	t.Helper()
	flagged, err := ParseLocal("e.yaml", []byte(yaml), []string{key + "=" + value})
	if err != nil {
		t.Fatalf("%s: %s: %v", key, value, err)
	}
	text, err := experiment.MarshalSet(flagged)
	if err != nil {
		t.Fatal(err)
	}
	inFile, err := ParseLocal("e.yaml", text, nil)
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return []*experiment.Config{flagged, inFile}
}

var scheduleLength = regexp.MustCompile(`steps: \d+`)

// changedKeys returns the keys in which two experiments differ, apart from the lengths of schedules.
func changedKeys(t *testing.T, a, b *experiment.Config) (keys []string) {
	t.Helper()
	differences, err := experiment.Differences([]*experiment.Config{a, b})
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range differences {
		if scheduleLength.ReplaceAllString(d.Values[0], "") != scheduleLength.ReplaceAllString(d.Values[1], "") {
			keys = append(keys, d.Key)
		}
	}
	return keys
}

// A key changes only the defaults that are computed from its value.
func TestAKeyChangesNoUnrelatedDefault(t *testing.T) {
	familytest.WriteFiles(t)
	scans := []string{"train.chain_steps", "train.max_scans"}
	phases := []string{"loss.contrast_from", "optimizer.lr", "optimizer.ema", "evaluate.scans", "evaluate.measure"}
	for name, yaml := range familytest.Texts {
		t.Run(name, func(t *testing.T) {
			base, err := ParseLocal("e.yaml", []byte(yaml), nil)
			if err != nil {
				t.Fatal(err)
			}
			if base.Tempering.AlongCovariance() != (name == "photographs") || base.DetectedCategories() != (name == "words") {
				t.Fatalf("the data do not select their recipe")
			}
			ofSecondPhase := pick(base.Recipe().SecondPhase > 0, []string{"optimizer.lr", "train.steps"}, nil)
			for _, tc := range []struct {
				key, value string
				computed   []string
			}{
				{"train.steps", "1234", pick(base.Tempering.OnNoise(), phases, append([]string{"evaluate.every", "train.all_steps"}, ofSecondPhase...))},
				{"train.batch", "1024", pick(base.Train.KeepLatest, []string{"evaluate.ladders", "tempering.chains", "buffer.size"}, nil)},
				{"train.cut_every", "3", nil},
				{"train.log_every", "3", nil},
				{"train.frames", "0", nil},
				{"loss.energy_penalty", "0.02", nil},
				{"sampler.steps", "7", scans},
				{"tempering.chains", "24", []string{"buffer.size", "evaluate.ladders"}},
				{"tempering.scans", "3", scans},
				{"tempering.split", "2", []string{"tempering.gradient_on"}},
				{"buffer.size", "2048", append(scans, "optimizer.min_drift_ess", "optimizer.drift_horizon")},
				{"optimizer.lr", "0.3", ofSecondPhase},
				{"optimizer.ema", "0.9", nil},
				{"optimizer.clip_norm", "5", nil},
				{"optimizer.weight_decay", "0.001", pick(value(base.Train.Whiten) || base.Loss.Transports(), []string{"optimizer.kind", "optimizer.beta2"}, nil)},
				{"averaging.groups", "2", append(scans, "averaging.every", "averaging.outer", "averaging.format", "train.correct_shares")},
				{"evaluate.samples", "64", nil},
				{"evaluate.figures", "false", nil},
				{"backend.kind", "go", nil},
				{"backend.threads", "3", nil},
			} {
				if base.WhyUnread(tc.key) != "" || base.Tempering.OnNoise() && (tc.key == "buffer.size" || tc.key == "loss.energy_penalty") { // the recipe has no use for it
					continue
				}
				for _, c := range withKey(t, yaml, tc.key, tc.value) {
					changed := slices.DeleteFunc(changedKeys(t, base, c), func(key string) bool {
						return key == tc.key || slices.Contains(tc.computed, key)
					})
					if len(changed) > 0 {
						t.Errorf("%s: %s changes %s", tc.key, tc.value, strings.Join(changed, ", "))
					}
				}
			}
		})
	}
}

// A key that only another recipe has selects that recipe, and a note names it.
func TestAKeyOfAnotherRecipeIsNamed(t *testing.T) {
	familytest.WriteFiles(t)
	for _, set := range []string{"loss.energy_penalty=0.02", "buffer.size=2048", "data.standardise=true"} {
		c, err := ParseLocal("e.yaml", []byte(familytest.Texts["images"]), []string{set})
		if err != nil {
			t.Fatal(err)
		}
		key, _, _ := strings.Cut(set, "=")
		if notes := c.Notes(); c.Tempering.OnNoise() || len(notes) != 1 || !strings.HasPrefix(notes[0], key+" does not go with noise levels") {
			t.Errorf("%s: path %s with the notes %q", set, c.Tempering.Path, notes)
		}
	}
}

// Setting a key to its default changes nothing.
func TestRestatingADefaultChangesNothing(t *testing.T) {
	familytest.WriteFiles(t)
	for name, yaml := range familytest.Texts {
		t.Run(name, func(t *testing.T) {
			base, err := ParseLocal("e.yaml", []byte(yaml), nil)
			if err != nil {
				t.Fatal(err)
			}
			text, err := experiment.Marshal(base)
			if err != nil {
				t.Fatal(err)
			}
			section := ""
			for line := range strings.Lines(string(text)) {
				key, value, _ := strings.Cut(strings.TrimSpace(line), ":")
				if !strings.HasPrefix(line, " ") {
					section = key
					continue
				}
				key = strings.TrimPrefix(section+"."+key, ".")
				if name == "alignment" && slices.Contains([]string{"tempering.ladder", "tempering.path", "tempering.reference_scale"}, key) {
					continue // these ask for a ladder, which its default has not
				}
				c, err := ParseLocal("e.yaml", []byte(yaml), []string{key + "=" + value})
				if err != nil {
					t.Errorf("%s: %v", key, err)
					continue
				}
				changed := changedKeys(t, base, c)
				if key == "train.steps" && base.Train.KeepLatest { // This key records that the length is the user's.
					if !c.Train.AllSteps {
						t.Errorf("a given length may end early")
					}
					changed = slices.DeleteFunc(changed, func(key string) bool {
						return key == "train.all_steps" || key == "optimizer.lr" && base.Recipe().SecondPhase > 0 // It has one phase.
					})
				}
				if key == "evaluate.scans" || key == "evaluate.measure" { // a length that was asked for is not cut to a budget
					changed = slices.DeleteFunc(changed, func(key string) bool { return key == "evaluate.budget" })
				}
				if len(changed) > 0 {
					t.Errorf("%s:%s changes %s", key, value, strings.Join(changed, ", "))
				}
			}
		})
	}
}

// A run that began when its file had other defaults continues with all of them, from its own file and from the original one.
func TestStoredRunsKeepTheirRecipe(t *testing.T) {
	familytest.WriteFiles(t)
	const steps = "\ntrain: {steps: 50}"
	for name, tc := range map[string]struct{ yaml, then string }{
		"a Potts model with its own length": {familytest.Texts["alignment"] + steps + "\nmodel: {kind: pairwise}",
			"loss={kind: parallel_tempering_cd, l2: 0};optimizer={kind: adam, ema: 0, min_drift_ess: 0.9};train.batch=128;tempering.chains=128;sampler.steps=10"},
		"an alignment without a model": {familytest.Texts["alignment"] + steps, "model.kind=mlp"},
		"images with a sampler":        {familytest.Texts["images"] + steps + "\nsampler: {steps: 5}", "tempering.path=linear"},
		"a table with a mass":          {familytest.Texts["table"] + steps + "\nsampler: {kind: hmc, mass: 1}", "model.base=gaussian"},
		"a table with a buffer":        {familytest.Texts["table"] + steps + "\nbuffer: {size: 300}", "train.batch=128"},
	} {
		t.Run(name, func(t *testing.T) {
			read := func(text string, sets ...string) *experiment.Config {
				c, err := ParseLocal("e.yaml", []byte(text), sets)
				if err != nil {
					t.Fatal(err)
				}
				return c
			}
			earlier := read(tc.yaml, strings.Split(tc.then, ";")...)
			want, err := experiment.Marshal(earlier)
			if err != nil {
				t.Fatal(err)
			}
			stored, resumed := read(string(want)), read(tc.yaml)
			if resumed.Equal(stored) {
				t.Fatal("a new run has the same settings")
			}
			KeepDefaults(resumed, stored)
			for _, c := range []*experiment.Config{stored, resumed} {
				if got, err := experiment.Marshal(c); err != nil || string(got) != string(want) {
					t.Errorf("it continues (%v) with\n%s\nwant\n%s", err, got, want)
				}
			}
		})
	}
}

func parse(t *testing.T, yaml string, sets ...string) *experiment.Config {
	t.Helper()
	c, err := Parse("folder/f.yaml", []byte(yaml), sets)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// withOwnNetwork returns the experiment for a program whose network is no energy of x alone.
func withOwnNetwork(t *testing.T, c *experiment.Config) *experiment.Config {
	t.Helper()
	network, err := models.Config{Kind: "time_mlp"}.WithDefaults().BuildNetwork(2, 0)
	if err == nil {
		c, err = WithParts(c, network, nil, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	return c
}
