package report

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
)

func TestTheLeadersCameraShowsToyDataWithoutAModel(t *testing.T) {
	const conditional = "data: {dataset: pinwheel, samples: 100, context: [labels]}\nmodel: {hidden: [4]}\ntempering: {rungs: 2, chains: 8}\ntrain: {steps: 5, batch: 8}\nbackend: go"
	for name, text := range map[string]string{"energy": modeltest.Small, "field": modeltest.SmallField, "slice": modeltest.TwoModesIn3D, "conditional": conditional} {
		m := modeltest.Build(t, text)
		_, learner := modeltest.Start(t, m)
		want, err := NewCamera(m).Take(learner)
		if err != nil {
			t.Fatal(err)
		}
		many := m.Config.Clone()
		many.Data.Samples = new(10 * shownRows)
		camera := CameraOf(many)
		got, ok := camera.Picture(learner)
		if !ok || camera.Sample() == nil || (got.Landscape == nil) != (want.Landscape == nil) || (got.Samples == nil) != (want.Samples == nil) {
			t.Fatalf("%s: the picture (%t) or the data lack a part that the model's camera has", name, ok)
		}
		if r := camera.reporter; r.Network != nil || r.Data.N() > shownRows {
			t.Errorf("%s: the camera has the network %T and %d rows, want none and at most %d", name, r.Network, r.Data.N(), shownRows)
		}
	}
}
