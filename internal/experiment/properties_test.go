package experiment

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/familytest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
)

// variations are keys that select recipes, or turn off what a recipe turns on.
var variations = strings.Fields(`train.epochs=3 train.steps=700 train.batch=48 train.patience=4 evaluate.every=20 evaluate.scans=9
	data.validation_fraction=0 model.base=gaussian model.kind=experts model.transform=none model.trees=0 loss.kind=persistent_cd
	loss.kind=short_run loss.kind=energy_matching loss.data_noise=0.1 sampler.kind=hmc tempering.rungs=1 tempering.path=trajectory
	tempering.split=2 optimizer.kind=sgd optimizer.lr=0.01 averaging.groups=2 data.context=a`)

// zeros returns an override with zero for each optional key that has a value.
func zeros(c *Config) (sets []string) {
	zero := map[reflect.Kind]string{reflect.Int: "0", reflect.Float64: "0", reflect.Bool: "false", reflect.Slice: "[]"}
	for _, path := range slices.Sorted(maps.Keys(keyFields())) {
		v := c.field(path)
		if zero[v.Kind()] != "" && !v.IsZero() && omitted(reflect.TypeFor[Config]().FieldByIndex(keyFields()[path]), reflect.Zero(v.Type())) {
			sets = append(sets, path+"="+zero[v.Kind()])
		}
	}
	return sets
}

// eachExperiment checks the valid ones among seeded variations of each recipe, also with each optional key turned off.
func eachExperiment(t *testing.T, check func(c *Config, read func(text string, sets ...string) *Config, random *rand.Rand)) {
	familytest.WriteFiles(t)
	random, valid := rand.New(rand.NewPCG(1, 0)), 0
	reader := Reader{Decide: decide, Cache: &sync.Map{}}
	read := func(text string, sets ...string) *Config {
		c, err := reader.Parse("e.yaml", []byte(text), sets)
		if err != nil {
			t.Fatalf("%s with %q: %v", text, sets, err)
		}
		return c
	}
	for _, name := range slices.Sorted(maps.Keys(familytest.Texts)) {
		for range testutil.Often(5, 50) {
			sets := []string{variations[random.IntN(len(variations))], variations[random.IntN(len(variations))]}
			base, err := reader.Parse("e.yaml", []byte(familytest.Texts[name]), sets)
			if err != nil {
				continue
			}
			for _, set := range append(zeros(base), "seed=1") {
				if c, err := reader.Parse("e.yaml", []byte(familytest.Texts[name]), append(sets, set)); err == nil {
					valid++
					check(c, read, random)
				}
			}
		}
	}
	if valid < 50 {
		t.Fatalf("only %d variations are valid", valid)
	}
}

func mustWrite[T string | []byte](t *testing.T, write func(*Config) (T, error), c *Config) string {
	t.Helper()
	text, err := write(c)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func wantSame(t *testing.T, what string, got, want *Config) {
	t.Helper()
	if differences, err := Differences([]*Config{want, got}); err != nil || len(differences) > 0 {
		t.Errorf("a change of %q (%v), by %s in %q", differences, err, what, mustWrite(t, MarshalSet, want))
	}
}

func TestWritingAndReadingChangeNothing(t *testing.T) {
	eachExperiment(t, func(c *Config, read func(string, ...string) *Config, _ *rand.Rand) {
		text := mustWrite(t, Marshal, c)
		stored := read(text)
		wantSame(t, "storing", stored, c)
		wantSame(t, "storing by an earlier coordinator", read(text[strings.Index(text, "\nname:"):]), c)
		wantSame(t, "explaining", read(mustWrite(t, Explain, c)), c)
		wantSame(t, "writing the user's keys", read(mustWrite(t, MarshalSet, c)), c)
		again := Resolve(c)
		wantSame(t, "resolving again", again, c)
		KeepDefaults(again, stored)
		wantSame(t, "resuming", again, c)
		for path := range stored.defaults {
			if stored.WhyUnread(path) == "" && !stored.field(path).IsZero() {
				t.Errorf("a stored experiment reads the default of %s", path)
			}
		}
	})
}

func TestStatingDefaultsChangesNothing(t *testing.T) {
	eachExperiment(t, func(c *Config, read func(string, ...string) *Config, random *rand.Rand) {
		stated := c.Clone()
		for _, path := range slices.Sorted(maps.Keys(c.defaults)) {
			if !c.statingChooses(path) && c.TextOf(path) != "null" && random.IntN(4) == 0 {
				stated.origins[path] = Origin{}
			}
		}
		text := mustWrite(t, MarshalSet, stated)
		wantSame(t, fmt.Sprintf("stating %q", text), read(text), c)
	})
}

// statingChooses has the keys whose presence is meant to decide something, whatever their value is.
func (c *Config) statingChooses(path string) bool {
	return path == "evaluate.scans" || path == "evaluate.measure" || // A length that was asked for is not cut to a budget.
		path == "evaluate.every" && c.IsGiven("train.patience") || // With both keys, the user also chooses the held-out rows.
		(path == "train.steps" || path == "train.patience") && c.HasDefault("train.all_steps") || // That key records which of the two are given.
		c.IsPotts() && slices.Contains([]string{"tempering.ladder", "tempering.path", "tempering.reference_scale"}, path) // These ask for a ladder.
}

func TestPatienceAloneHoldsOutRowsOfBits(t *testing.T) {
	familytest.WriteFiles(t)
	for _, length := range []string{"train.steps=700", "train.epochs=3"} {
		c, err := ParseLocal("e.yaml", []byte(familytest.Texts["bits"]), []string{length, "train.patience=4"})
		if err != nil {
			t.Fatal(err)
		}
		if c.Evaluate.Every == 0 || value(c.Data.ValidationFraction) == 0 {
			t.Errorf("%s: data %+v, evaluate %+v, want checks of validation rows", length, c.Data, c.Evaluate)
		}
	}
}

func TestADeletedLineOfExplainGetsItsDefault(t *testing.T) {
	familytest.WriteFiles(t)
	for name, key := range map[string]string{"alignment": "l2", "table": "trees", "plain": "mass", "photographs": "last_step"} {
		c, err := ParseLocal("e.yaml", []byte(familytest.Texts[name]), nil)
		if err != nil {
			t.Fatal(err)
		}
		text := mustWrite(t, Explain, c)
		edited := regexp.MustCompile(`(?m)^  `+key+`: .* # default.*\n`).ReplaceAllString(text, "")
		again, err := ParseLocal("e.yaml", []byte(edited), nil)
		if err != nil || edited == text {
			t.Fatalf("%s: %v, or it has no line of %s", name, err, key)
		}
		wantSame(t, "deleting "+key, again, c)
	}
}
