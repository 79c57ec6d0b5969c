package experiment

import (
	"math"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// recipes has the shortest experiment of each recipe, for the files of recipeData.
var recipes = map[string]string{
	"plain":       "data: {dataset: npz, path: plane.npz}",
	"own":         "data: {dataset: npz, path: plane.npz}\nmodel: {kind: onnx, path: energy.onnx}",
	"own on few":  "data: {dataset: npz, path: plane.npz, test_fraction: 0.9}\nmodel: {kind: onnx, path: energy.onnx}",
	"flow":        "data: {dataset: npz, path: rows.npz}\nloss: {kind: flow_matching}",
	"table":       "data: {dataset: csv, path: numbers.csv}",
	"words":       "data: {dataset: csv, path: words.csv}",
	"bits":        "data: {dataset: npz, path: rows.npz, states: binary}",
	"alignment":   "data: {dataset: fasta, path: family.fasta, split: random}",
	"images":      "data: {dataset: npz, path: speckles.npz}",
	"photographs": "data: {dataset: npz, path: waves.npz}",
}

// recipeData writes the files of recipes into a new working directory.
func recipeData(t *testing.T) {
	t.Helper()
	network, err := os.ReadFile("../../examples/python/energy.onnx")
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	writeText(t, "energy.onnx", string(network))
	const rows, side = 40, 8
	var bits, speckles, waves []float64
	for i := range rows * side * side {
		image, y, x := i/(side*side), i/side%side, i%side
		bits = append(bits, float64(i*i/3%2))
		speckles = append(speckles, float64(i*i%256))
		waves = append(waves, math.Sin(float64(image*x)/90+float64(image+y)/3)+float64(i*i%17)/100)
	}
	for name, a := range map[string]datasets.Array{
		"rows.npz":     {Name: "x", Shape: []int{rows, 3}, Data: bits[:rows*3]},
		"plane.npz":    {Name: "x", Shape: []int{700, 2}, Data: rng.New(1, rng.Sample, 0, 0).Normals(700 * 2)},
		"speckles.npz": {Name: "x", Shape: []int{rows, side, side}, Data: speckles},
		"waves.npz":    {Name: "x", Shape: []int{rows, side, side}, Data: waves},
	} {
		var file strings.Builder
		if err := datasets.WriteNPZ(&file, []datasets.Array{a}); err != nil {
			t.Fatal(err)
		}
		writeText(t, name, file.String())
	}
	writeText(t, "numbers.csv", "a,b\n"+strings.Repeat("1.5,2.5\n0.5,4.5\n", 20))
	writeText(t, "words.csv", "colour,size\n"+strings.Repeat("red,small\nblue,large\n", 20))
	writeText(t, "family.fasta", ">a\nACDEFGHIKL\n>b\nMNPQRSTVWY\n>c\nACDEFSTVWY\n>d\nMNPQRGHIKL\n>e\nYCDEFGHIKL\n")
}

func writeText(t *testing.T, name, text string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// withKey returns an experiment with one more key, once from a flag and once from the file.
func withKey(t *testing.T, yaml, key, value string) []*Config {
	t.Helper()
	flagged, err := ParseLocal("e.yaml", []byte(yaml), []string{key + "=" + value})
	if err != nil {
		t.Fatalf("%s: %s: %v", key, value, err)
	}
	text, err := MarshalSet(flagged)
	if err != nil {
		t.Fatal(err)
	}
	inFile, err := ParseLocal("e.yaml", text, nil)
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return []*Config{flagged, inFile}
}

var scheduleLength = regexp.MustCompile(`steps: \d+`)

// changedKeys returns the keys in which two experiments differ, apart from the lengths of schedules.
func changedKeys(t *testing.T, a, b *Config) (keys []string) {
	t.Helper()
	differences, err := Differences([]*Config{a, b})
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
	recipeData(t)
	scans := []string{"train.chain_steps", "train.max_scans"}
	phases := []string{"loss.contrast_from", "optimizer.lr", "optimizer.ema", "evaluate.scans", "evaluate.measure"}
	for name, yaml := range recipes {
		t.Run(name, func(t *testing.T) {
			base, err := ParseLocal("e.yaml", []byte(yaml), nil)
			if err != nil {
				t.Fatal(err)
			}
			if base.alongCovariance() != (name == "photographs") || base.DetectedCategories() != (name == "words") {
				t.Fatalf("the data do not select their recipe")
			}
			ofSecondPhase := pick(FindSecondPhase(base) > 0, []string{"optimizer.lr", "train.steps"}, nil)
			for _, tc := range []struct {
				key, value string
				computed   []string
			}{
				{"train.steps", "1234", pick(base.onNoise(), phases, append([]string{"evaluate.every", "train.all_steps"}, ofSecondPhase...))},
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
				{"optimizer.weight_decay", "0.001", pick(value(base.Train.Whiten) || base.transport(), []string{"optimizer.kind", "optimizer.beta2"}, nil)},
				{"averaging.groups", "2", append(scans, "averaging.every", "averaging.outer", "averaging.format", "train.correct_shares")},
				{"evaluate.samples", "64", nil},
				{"evaluate.figures", "false", nil},
				{"backend.kind", "go", nil},
				{"backend.threads", "3", nil},
			} {
				if base.unread(tc.key) != "" || base.onNoise() && (tc.key == "buffer.size" || tc.key == "loss.energy_penalty") { // the recipe has no use for it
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
	recipeData(t)
	for _, set := range []string{"loss.energy_penalty=0.02", "buffer.size=2048", "data.standardise=true"} {
		c, err := ParseLocal("e.yaml", []byte(recipes["images"]), []string{set})
		if err != nil {
			t.Fatal(err)
		}
		key, _, _ := strings.Cut(set, "=")
		if notes := c.Notes(); c.onNoise() || len(notes) != 1 || !strings.HasPrefix(notes[0], key+" does not go with noise levels") {
			t.Errorf("%s: path %s with the notes %q", set, c.Tempering.Path, notes)
		}
	}
}

// Setting a key to its default changes nothing.
func TestRestatingADefaultChangesNothing(t *testing.T) {
	recipeData(t)
	for name, yaml := range recipes {
		t.Run(name, func(t *testing.T) {
			base, err := ParseLocal("e.yaml", []byte(yaml), nil)
			if err != nil {
				t.Fatal(err)
			}
			text, err := Marshal(base)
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
				key = join(section, key)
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
						return key == "train.all_steps" || key == "optimizer.lr" && FindSecondPhase(base) > 0 // It has one phase.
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
	recipeData(t)
	const steps = "\ntrain: {steps: 50}"
	for name, tc := range map[string]struct{ yaml, then string }{
		"a Potts model with its own length": {recipes["alignment"] + steps + "\nmodel: {kind: pairwise}",
			"loss={kind: parallel_tempering_cd, l2: 0};optimizer={kind: adam, ema: 0, min_drift_ess: 0.9};train.batch=128;tempering.chains=128;sampler.steps=10"},
		"an alignment without a model": {recipes["alignment"] + steps, "model.kind=mlp"},
		"images with a sampler":        {recipes["images"] + steps + "\nsampler: {steps: 5}", "tempering.path=linear"},
		"a table with a mass":          {recipes["table"] + steps + "\nsampler: {kind: hmc, mass: 1}", "model.base=gaussian"},
		"a table with a buffer":        {recipes["table"] + steps + "\nbuffer: {size: 300}", "train.batch=128"},
	} {
		t.Run(name, func(t *testing.T) {
			read := func(text string, sets ...string) *Config {
				c, err := ParseLocal("e.yaml", []byte(text), sets)
				if err != nil {
					t.Fatal(err)
				}
				return c
			}
			earlier := read(tc.yaml, strings.Split(tc.then, ";")...)
			want, err := Marshal(earlier)
			if err != nil {
				t.Fatal(err)
			}
			stored, resumed := read(string(want)), read(tc.yaml)
			if resumed.Equal(stored) {
				t.Fatal("a new run has the same settings")
			}
			resumed.KeepDefaults(stored)
			for _, c := range []*Config{stored, resumed} {
				if got, err := Marshal(c); err != nil || string(got) != string(want) {
					t.Errorf("it continues (%v) with\n%s\nwant\n%s", err, got, want)
				}
			}
		})
	}
}
