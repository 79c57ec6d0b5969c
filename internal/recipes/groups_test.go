package recipes

import (
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

func TestMachinesDivideARunIntoGroups(t *testing.T) {
	const (
		moons  = "data: {dataset: two_moons}\ntrain: {steps: 3000}\n"
		sync   = "averaging.groups=2 averaging.outer=sync averaging.format=bf16 "
		groups = sync + "tempering.split=4 "
	)
	for _, tc := range []struct {
		name, text, sets string
		like             string // the keys that give the same experiment
		why              string
	}{
		{name: "defaults", text: moons, like: groups + "train.batch=64"},
		{name: "given totals", text: moons, sets: "train.batch=48 tempering.chains=16", like: groups + "train.batch=24 tempering.chains=8"},
		{name: "a buffer", text: moons, sets: "loss.kind=persistent_cd buffer.size=1024", like: groups + "train.batch=64 buffer.size=512"},
		{name: "an odd batch", text: moons, sets: "train.batch=33 tempering.chains=16", like: "tempering.split=8", why: "train.batch: 33 is no multiple of 2"},
		{name: "given shards", text: moons, sets: "tempering.split=8", why: "its own shards"},
		{name: "given averaging", text: moons, sets: "averaging.groups=1", why: "sets its averaging"},
		{name: "epochs", text: "data: {dataset: two_moons}\ntrain: {epochs: 3}\n", like: "tempering.split=8", why: "train.epochs"},
		{name: "chains that stay in their modes", text: moons, sets: "loss.kind=persistent_cd buffer.reinit=0", like: groups + "train.batch=64"},
		{name: "a field", text: moons, sets: "loss.kind=flow_matching", like: sync + "train.split=4 train.batch=64"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			parse := func(sets string) *experiment.Config {
				c, err := Parse("e.yaml", []byte(tc.text), strings.Fields(sets))
				if err != nil {
					t.Fatal(err)
				}
				return c
			}
			var kept []string // of the user's keys, those that like does not replace
			for _, set := range strings.Fields(tc.sets) {
				if key, _, _ := strings.Cut(set, "="); !strings.Contains(tc.like, key+"=") {
					kept = append(kept, set)
				}
			}
			got, want := parse(tc.sets), parse(strings.Join(kept, " ")+" "+tc.like)
			ChooseShards(got, 8, 0, "")
			if why := ChooseGroups(got, 2, 1); !strings.Contains(why, tc.why) || (why == "") != (tc.why == "") {
				t.Errorf("why: %q, want %q in it", why, tc.why)
			}
			resumed := parse(tc.sets)
			KeepDefaults(resumed, got)
			for name, c := range map[string]*experiment.Config{"new": got, "resumed": resumed} {
				if differences, err := experiment.Differences([]*experiment.Config{c, want}); err != nil || len(differences) > 0 {
					t.Errorf("a %s run differs from one with %q: %v, %v", name, tc.like, differences, err)
				}
			}
		})
	}
}

func TestOnlyNewRunsGetTheGentleOuterStep(t *testing.T) {
	const text = "data: {dataset: two_moons}\ntrain: {steps: 5}\naveraging: {groups: 2, outer: nesterov}\n"
	c, err := Parse("e.yaml", []byte(text), nil)
	if err != nil {
		t.Fatal(err)
	}
	if a := c.Averaging; a.LR != 1 || a.Momentum != 0 {
		t.Errorf("a new run with chains has %+v, want a rate of 1 and no momentum", a)
	}
	written, err := experiment.Marshal(c)
	if err != nil {
		t.Fatal(err)
	}
	if stored, err := Parse("e.yaml", written, nil); err != nil || stored.Averaging != c.Averaging {
		t.Errorf("stored as %s with the error %v, want the same outer step", written, err)
	}
	earlier := c.Clone()
	earlier.Averaging.LR, earlier.Averaging.Momentum = 0.7, 0.9
	if KeepDefaults(c, earlier); c.Averaging != earlier.Averaging {
		t.Errorf("a resumed run has %+v, want %+v", c.Averaging, earlier.Averaging)
	}
}
