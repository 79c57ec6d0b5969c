package training

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
)

// metronome makes a step in a second.
type metronome struct {
	engine.Learner
	step int
}

func (m *metronome) Step() int { return m.step }

func (m *metronome) TrainStep() (engine.Report, error) {
	time.Sleep(time.Second)
	m.step++
	return engine.Report{Step: m.step, GradNorm: 1}, nil
}

func TestSlowCutsAreTakenLessOften(t *testing.T) {
	cfg, err := recipes.Parse("slow.yaml", []byte("data: {dataset: two_moons}\nloss: {kind: denoising_score_matching}\ntrain: {steps: 1000, log_every: 1000}\n"), nil)
	if err != nil {
		t.Fatal(err)
	}
	// Quick cuts come every 10 steps. Slow ones at steps 10 and 20, then every 100, and after the last.
	for took, want := range map[time.Duration]int{time.Millisecond: 100, 5 * time.Second: 12} {
		synctest.Test(t, func(t *testing.T) {
			cuts, said := 0, ""
			loop := Loop{Config: cfg, Steps: 1000, Learner: &metronome{}, Hooks: Hooks{CutEvery: 10 * time.Second, Say: func(text string) { said += text }, Cut: func() error {
				cuts++
				time.Sleep(took)
				return nil
			}}}
			if err := loop.Run(t.Context()); err != nil {
				t.Fatal(err)
			}
			if told := strings.Count(said, "stopped the training for 5s: checkpoints are now 1m40s apart"); cuts != want || (told == 1) != (took > time.Second) {
				t.Errorf("cuts of %v: %d, said %q, want %d", took, cuts, said, want)
			}
		})
	}
}
