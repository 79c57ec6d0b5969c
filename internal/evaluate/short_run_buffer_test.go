package evaluate

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
)

// Without noise, and with gradients below the clip, two steps multiply a state by 0.81.
func TestTheShortRunLossContinuesItsBuffer(t *testing.T) {
	t.Parallel()
	const size, dim = 64, 3
	m := modeltest.Build(t, modeltest.ShortRunIn3D, "loss.kind=short_run", "sampler.clip_value=100", "sampler.clamp=[-9, 9]", "evaluate.samples=128")
	b, l := modeltest.Start(t, m)
	states, err := model.BufferStates(l)
	if err != nil {
		t.Fatal(err)
	}
	ev, err := New(m).Evaluate(t.Context(), b, l)
	if err != nil || ev.samples == nil {
		t.Fatal(ev, err)
	}
	slices.Sort(states)
	for round, factor := range []float64{0.81, 0.81 * 0.81} { // every state serves once in a round, and the second has one more scan
		for i, v := range slices.Sorted(slices.Values(ev.samples.X[round*size*dim:][:size*dim])) {
			if want := factor * float64(states[i]); math.Abs(float64(v)-want) > 1e-4 {
				t.Fatalf("round %d: number %d is %g, want %g", round, i, v, want)
			}
		}
	}
	if ev.NLL != nil || ev.Verdict != "" || !strings.Contains(ev.NLLNote, "not in equilibrium") {
		t.Errorf("NLL %v (%s) and the verdict %q, want neither", ev.NLL, ev.NLLNote, ev.Verdict)
	}
	if fresh, err := m.With([]string{"buffer.init=uniform"}); err != nil || fresh.Sampler().ContinuesBuffer() {
		t.Errorf("buffer.init does not ask for new chains: %v", err)
	}
}
