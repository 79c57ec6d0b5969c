package cli

import (
	"fmt"
	"io"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/engine/plan"
	"github.com/kelvin-ebm/kelvin/internal/training/layout"
)

// scale estimates the speed-up of the replicas, from the timed steps if there are any.
func (p *planned) scale(on layout.Machines) {
	var measured *plan.Work
	if p.Time != nil {
		measured = &p.Time.Work
	}
	p.Scaling = p.Plan.Scaling(measured)
	p.cards = on.Cards
	if s := p.Scaling; s.Step > 0 && !s.Timed { // This is the step by which the layout is chosen.
		step := p.StepOnMachines(on.Cards, on.Speed)
		s.Speedup *= s.Step / step
		s.Step = step
	}
}

// scalingLines prints the serial share, the speed-up, and the warnings about it.
func (p *planned) scalingLines(w io.Writer) {
	s := p.Scaling
	basis := "counted for a CPU core in each replica; --time measures it"
	if s.Step > 0 {
		basis = "counted for an A100 in each replica; --time measures it"
	}
	if s.Timed {
		basis = "timed for such a machine in each replica"
	}
	if n := len(p.Replicas); s.Step > 0 {
		fmt.Fprintf(w, "the mean step on %d %s in %s: ~%s ms", n, console.Plural(n, "GPU"), s.Precision, twoDigits(1000*s.Step))
		if n > 1 {
			fmt.Fprintf(w, ", efficiency ~%s %%, with %d in a machine", twoDigits(100*s.Speedup/float64(n)), p.cards)
		}
		fmt.Fprintln(w)
	}
	fmt.Fprintf(w, "serial work: ~%s %% of the training on one replica (%s)\n", twoDigits(100*s.Serial), basis)
	if n := len(p.Replicas); n > 1 {
		fmt.Fprintf(w, "speed-up of %d replicas over one: training ~%s", n, twoDigits(s.Speedup))
		if s.Evaluation > 0 {
			fmt.Fprintf(w, ", the evaluation's chains up to %s", twoDigits(s.Evaluation))
		}
		fmt.Fprintln(w)
	}
	for _, text := range s.Warnings {
		fmt.Fprintf(w, "warning: %s\n", text)
	}
}
