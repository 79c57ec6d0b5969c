package recipes

import (
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

func TestReplicasChooseTheShards(t *testing.T) {
	const (
		moons  = "data: {dataset: two_moons}\ntrain: {steps: 5}\n"
		table  = "data: {dataset: csv, path: x.csv}\n"
		family = "data: {dataset: fasta, path: x.fasta}\n"
		given  = "data: {dataset: csv, path: x.csv, context: [x]}\n"
	)
	for _, tc := range []struct {
		name, text, sets string
		replicas, rows   int
		coupled          string
		like             string // the keys that give the same experiment
		note             string
	}{
		{name: "one replica", text: moons, replicas: 1},
		{name: "chains", text: moons, replicas: 4, like: "tempering.split=4", note: "4 replicas: the run gets 4 shards (tempering.split: 4)"},
		{name: "no divisor", text: moons, replicas: 7, like: "tempering.split=4", note: "since tempering.chains: 128 is no multiple of 7"},
		{name: "a prime number of chains", text: moons, sets: "tempering.chains=7", replicas: 4, note: "one shard: tempering.chains: 7 is no multiple of 4"},
		{name: "a buffer", text: moons, sets: "loss.kind=persistent_cd buffer.size=1002", replicas: 4, like: "tempering.split=2", note: "buffer.size: 1002 is no multiple of 4"},
		{name: "a small batch", text: moons, sets: "train.batch=2 tempering.chains=64", replicas: 1 << 30, like: "tempering.split=2", note: "train.batch: 2 has no row for more"},
		{name: "no chains", text: moons, sets: "loss.kind=score_matching", replicas: 8, like: "train.split=8", note: "(train.split: 8)"},
		{name: "a field", text: moons, sets: "loss.kind=flow_matching train.batch=30", replicas: 4, like: "train.split=3", note: "train.batch: 30 is no multiple of 4"},
		{name: "a coupled loss", text: moons, sets: "loss.kind=energy_matching", replicas: 2, note: "one shard: loss."},
		{name: "a program's coupled loss", text: moons, sets: "loss.kind=score_matching", replicas: 2, coupled: "it sorts", note: "one shard: it sorts"},
		{name: "the same with chains", text: moons, replicas: 2, coupled: "it sorts", like: "tempering.split=2 tempering.gradient_on=cold", note: "gradient_on: cold"},
		{name: "terms", text: moons + "loss: {terms: [{name: a, path: a.mlir}]}\n", replicas: 2, like: "tempering.split=2", note: "gradient_on: cold"},
		{name: "terms without chains", text: moons + "loss: {kind: score_matching, terms: [{name: a, path: a.mlir}]}\n", replicas: 2, note: "one shard: loss.terms"},
		{name: "bounded steps", text: moons, sets: "optimizer.max_kl=0.1", replicas: 2, like: "tempering.split=2 tempering.gradient_on=cold", note: "gradient_on: cold"},
		{name: "learnt scales", text: moons, sets: "sampler.mass=adapt", replicas: 2, note: "one shard: sampler.mass: adapt"},
		{name: "a ring buffer", text: moons, sets: "loss.kind=persistent_cd loss.compat=torchebm", replicas: 2, note: "one shard: the replay buffer"},
		{name: "all rows", text: table, sets: "loss.kind=contrastive_divergence train.batch=all", replicas: 4, rows: 99, like: "tempering.split=3", note: "99 is no multiple of 4"},
		{name: "all of unknown rows", text: table, sets: "loss.kind=score_matching train.batch=all", replicas: 4, note: "one shard: train.batch is all"},
		{name: "a table", text: table, replicas: 3, like: "tempering.split=3", note: "(tempering.split: 3, chains: 258)"},
		{name: "an alignment", text: family, replicas: 6, like: "tempering.split=6", note: "chains: 516"},
		{name: "contexts", text: given, sets: "train.batch=30", replicas: 3, like: "tempering.split=3", note: "3 shards"},
		{name: "noise levels", text: moons, sets: "tempering.path=noise", replicas: 3, like: "tempering.split=3", note: "chains: 18"},
		{name: "a shard for each rung", text: moons, sets: "tempering.path=trajectory tempering.rungs=4", replicas: 7},
		{name: "two for each rung", text: moons, sets: "tempering.path=trajectory tempering.rungs=4", replicas: 9, like: "tempering.split=2", note: "8 shards"},
		{name: "a given split", text: moons, sets: "tempering.split=1", replicas: 4},
		{name: "a given placement", text: moons, sets: "tempering.placement=ladder", replicas: 4},
		{name: "given parts of the rows", text: moons, sets: "loss.kind=flow_matching train.split=1", replicas: 4},
		{name: "given groups", text: moons, sets: "averaging.groups=2", replicas: 4},
	} {
		t.Run(tc.name, func(t *testing.T) {
			parse := func(text, sets string) *experiment.Config {
				c, err := Parse("e.yaml", []byte(text), strings.Fields(sets))
				if err != nil {
					t.Fatal(err)
				}
				return c
			}
			got, want := parse(tc.text, tc.sets), parse(tc.text, tc.sets+" "+tc.like)
			if note := ChooseShards(got, tc.replicas, tc.rows, tc.coupled); !strings.Contains(note, tc.note) || (note == "") != (tc.note == "") {
				t.Errorf("note %q, want %q in it", note, tc.note)
			}
			resumed := parse(tc.text, tc.sets)
			KeepDefaults(resumed, got)
			for name, c := range map[string]*experiment.Config{"new": got, "resumed": resumed} {
				if differences, err := experiment.Differences([]*experiment.Config{c, want}); err != nil || len(differences) > 0 {
					t.Errorf("a %s run differs from one with %q: %v, %v", name, tc.like, differences, err)
				}
			}
		})
	}
}

func TestShardsKeepWhatAProgramHasChanged(t *testing.T) {
	c, err := Parse("e.yaml", []byte("data: {dataset: csv, path: x.csv}\n"), nil)
	if err != nil {
		t.Fatal(err)
	}
	divided := c.Clone()
	divided.Tempering.Split = 2
	if note := ChooseShards(divided, 4, 0, ""); note != "" || divided.Tempering.Split != 2 {
		t.Errorf("split %d (%s), want the program's 2", divided.Tempering.Split, note)
	}
	c.Tempering.Chains, c.Buffer.Size = 10, 10
	if note := ChooseShards(c, 4, 0, ""); c.Tempering.Split != 2 || c.Tempering.Chains != 10 || c.Buffer.Size != 10 {
		t.Errorf("%s: %d chains in %d shards and a buffer of %d, want 10, 2 and 10", note, c.Tempering.Chains, c.Tempering.Split, c.Buffer.Size)
	}
}
