package plan

import (
	"math"
	"slices"
	"testing"
)

const usualSpeed = 25e9

// onMachines is JEM's training with eight chains and rows for each card, so that a card computes for about 80 ms in a step.
func onMachines(t *testing.T, machines, steps int) *Plan {
	t.Helper()
	e := wideResNet(8 * machines)
	e.Layout.Chains, e.Batch = 64*machines, 64*machines
	e.Job = &Job{Steps: steps, TimedGradients: float64(20 * 64 * machines), LearningGradients: float64(192 * machines)}
	return onCards(t, e, 8*machines)
}

func TestMachinesGetGroups(t *testing.T) {
	for _, machines := range []int{2, 8, 64} {
		p := onMachines(t, machines, 100_000)
		g := p.Grouping(8, usualSpeed)
		if t.Logf("%d machines: %+v", machines, g); g == nil || g.Groups != machines || g.Before > 0.25 || g.After < 2*g.Before {
			t.Fatalf("%d machines: %+v, want a group for each, and twice a share of less than 25 %%", machines, g)
		}
		// The advice of the plan is the same layout.
		computing := 4 * 6.4e9 * (20*8 + 24) / 55e12
		if e := p.Efficiency(usualSpeed, computing, computing); math.Abs(e.BetterShare-g.After) > 1e-3 || !slices.Contains(e.Better, "averaging.outer=sync") {
			t.Errorf("%d machines: %+v, want the share of %+v", machines, e, g)
		}
	}
	if g := onMachines(t, 1, 100_000).Grouping(8, usualSpeed); g != nil {
		t.Errorf("one machine: %+v, want no groups", g)
	}
	if g := onMachines(t, 2, 100_000).Grouping(4, usualSpeed); g == nil || g.Groups != 4 {
		t.Errorf("machines of four cards: %+v, want four groups", g)
	}
}

// Each lead sends 2(G − 1)/G copies of two bytes a weight. A delay hides most of that behind a longer step.
func TestGroupsOfMachinesExchangeHalfTheBytes(t *testing.T) {
	const machines = 8
	a, _ := onMachines(t, machines, 1000).experiment.groupByMachine(8 * machines)
	step := func(speed float64) float64 { return onCards(t, a.Experiment, 8*machines).StepOnMachines(8, speed) }
	want := 16 * float64(a.Params) * 2 * (machines - 1) / machines * (1 + framing) / usualSpeed
	if wire := step(usualSpeed) - step(math.Inf(1)); math.Abs(wire/want-1) > 0.01 {
		t.Errorf("%.4f s on the wire, want %.4f", wire, want)
	}
	a.Averaging.Delay = true
	if wire := step(usualSpeed) - step(math.Inf(1)); math.Abs(wire/want-(1-hiddenShare)) > 0.01 {
		t.Errorf("a delayed step waits %.4f s for the wire, want %.4f", wire, (1-hiddenShare)*want)
	}
}
