package runs

import (
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// The replicas of a run's first start choose its shards, and those of later starts do not matter.
func TestARunKeepsTheShardsOfItsFirstReplicas(t *testing.T) {
	train := func(o Options, sets ...string) (digest, said string) {
		var out strings.Builder
		o.Progress, o.StartOrResume = &out, true
		sets = append(sets, "optimizer.lr=0.01", "train.frames=0", "data.test_samples=0", "evaluate={samples: 16, scans: 1, measure: 0, figures: false}")
		s, err := Train(t.Context(), parse(t, backend.Go, small, sets...), o)
		if err != nil {
			t.Fatal(err)
		}
		return s.Digest, out.String()
	}
	for split, replicas := range map[string][]int{"1": {1, 2, 2}, "2": {2, 4, 0}} {
		want, _ := train(Options{Out: t.TempDir()}, "train.steps=3", "tempering.split="+split)
		dir, got := t.TempDir(), ""
		for i, steps := range []string{"1", "2", "3"} {
			var said string
			got, said = train(Options{Out: dir, Replicas: replicas[i]}, "train.steps="+steps)
			if chooses := i == 0 && replicas[i] > 1; strings.Contains(said, "the run gets") != chooses {
				t.Errorf("start %d on %v replicas: want a note about the shards: %t, in\n%s", i, replicas, chooses, said)
			}
		}
		if got != want {
			t.Errorf("digest %.12s on %v replicas, want %.12s, that of split %s", got, replicas, want, split)
		}
	}
}
