package cli

import (
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
)

// estimate computes the efficiency on links with a speed in bits a second. computing is the time of a step on each replica; 0 takes the
// predicted one.
func (p *planned) estimate(speed float64, computing time.Duration) {
	mean, busiest := computing.Seconds(), computing.Seconds()
	if computing == 0 {
		mean, busiest = p.Time.Shared/float64(len(p.Replicas)), p.Time.Step
	}
	p.Efficiency = new(p.OnMachines(p.cards).Efficiency(speed, mean, busiest))
}

// linkLines prints the busiest link and the efficiency.
func (p *planned) linkLines(w io.Writer) {
	if l := p.Links; l.Bytes > 0 {
		fmt.Fprintf(w, "busiest link: %s, ~%s a step, %.2g times the parameters\n", l.Busiest, console.FormatSize(l.Bytes), l.Bytes/float64(4*p.Params))
	}
	e := p.Efficiency
	if e == nil {
		return
	}
	awaited := "the network"
	if p.Scaling.Step > 0 && len(p.Replicas) > 1 {
		awaited = "the other GPUs, the hosts and the network"
	}
	fmt.Fprintf(w, "at %g Gbit/s: a step computes for %.2g s and waits for %s for ~%.2g s; efficiency ~%.0f %%\n", e.Speed/1e9, e.Computing, awaited, e.Waiting, 100*e.Share)
	if e.Better == nil {
		return
	}
	fmt.Fprintf(w, "better layout, ~%.0f %%: --set %s\n", 100*e.BetterShare, strings.Join(e.Better, " --set "))
	if strings.HasPrefix(e.Better[len(e.Better)-1], "averaging.every=") {
		fmt.Fprintln(w, "  its groups learn apart between two rounds, which changes the result")
	}
}
