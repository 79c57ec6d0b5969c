package runs

import (
	"fmt"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
)

func TestTheMixtureReferenceGivesTheSameBitsOnReplicasAndAfterAResume(t *testing.T) {
	_, load := modeltest.WriteTwoModes(t)
	if c := load(); c.Optimizer.Kind != "soap" || c.Train.ScorePrior == 0 || c.Train.SearchPoints == 0 {
		t.Fatalf("optimizer %s, train %+v: want SOAP, the prior and the search, whose states must be resumed too", c.Optimizer.Kind, c.Train)
	}
	for i, kind := range append(kinds(), "go") {
		sets := []string{"tempering.split=3", "tempering.reference=mixture", "sampler.steps=1", "backend.kind=" + kind}
		if i == len(kinds()) {
			sets = append(sets, "model.base=student", "model.hidden=[24]", `model.bounds=["-4.."]`)
		}
		train := func(dir string, replicas, steps int) string {
			o := options(dir)
			o.Replicas = replicas
			o.StartOrResume = true
			s, err := Train(t.Context(), load(append(sets, fmt.Sprint("train.steps=", steps))...), o)
			if err != nil {
				t.Fatal(err)
			}
			return s.Digest
		}
		want := train(t.TempDir(), 0, 6)
		dir := t.TempDir()
		train(dir, 3, 3)
		if got := train(dir, 0, 6); got != want {
			t.Errorf("%s: digest %.12s after three replicas and a resume, want %.12s", sets, got, want)
		}
	}
}
