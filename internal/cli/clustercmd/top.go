package clustercmd

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func newTopCommand() *cobra.Command {
	var cluster Flags
	var interval time.Duration
	var times int
	cmd := &cobra.Command{
		Use:   "top",
		Short: "Show the speed of the experiments and the state of the coordinators",
		Long: `Show the active experiments with their speed since the last update, and the coordinators. The output is updated every
--interval until Ctrl-C.`,
		Example: "  coordinator top --interval 5s",
		Args:    console.NoArgs,
	}
	cmd.Flags().Var(experiment.Duration(&interval, 2*time.Second), "interval", "time between two updates")
	cmd.Flags().IntVar(&times, "times", 0, "end after this many updates (default: never)")
	cluster.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		if interval <= 0 {
			return console.FlagErrorf("--interval", "%v, want more than 0", interval)
		}
		if times < 0 {
			return console.FlagErrorf("--times", "%d, want 0 or more", times)
		}
		clear, screen := "", usertext.Unguard(cmd.OutOrStdout())
		if f, ok := screen.(*os.File); ok && term.IsTerminal(int(f.Fd())) {
			clear = "\x1b[H\x1b[2J"
		}
		return cluster.withUntilInterrupt(cmd, func(ctx context.Context, c *api.Client) error {
			tick := time.NewTicker(interval)
			defer tick.Stop()
			var t top
			for look := 1; ; look++ {
				text, err := t.look(ctx, c, time.Now())
				if err != nil {
					return err
				}
				if err := console.Printf(screen, "%s%s", clear, usertext.Printable(text)); err != nil || look == times {
					return err
				}
				select {
				case <-ctx.Done():
					return nil
				case <-tick.C:
				}
			}
		})
	}
	return cmd
}

// top has the steps of the experiments at the last update.
type top struct {
	at    time.Time
	steps map[string]uint64 // by uid
}

// number formats a number that may be unknown.
func number(v *float64, format string) string {
	if v == nil {
		return "–"
	}
	return fmt.Sprintf(format, *v)
}

func (t *top) look(ctx context.Context, c *api.Client, now time.Time) (string, error) {
	list, err := c.Experiments(ctx)
	if err != nil {
		return "", err
	}
	members, err := c.Members(ctx)
	if err != nil {
		return "", err
	}
	s := &console.Sheet{Header: []string{"experiment", "phase", "step", "steps/s", "left", "loss", "trend", "replicas", "generation", "last checkpoint"}}
	steps := map[string]uint64{}
	for _, e := range list.Items {
		if api.Final(e.Phase) {
			continue
		}
		steps[e.UID] = e.Step
		rate, left, cut := "–", "–", "–"
		if was, seen := t.steps[e.UID]; seen && e.Step >= was {
			perSecond := float64(e.Step-was) / now.Sub(t.at).Seconds()
			rate = fmt.Sprintf("%.1f", perSecond)
			if perSecond > 0 && progress.KnownSteps(int(e.Steps)) > 0 {
				left = time.Duration(float64(e.Steps-min(e.Step, e.Steps)) / perSecond * float64(time.Second)).Round(time.Second).String()
			}
		}
		if e.LastCut != nil {
			cut = console.FormatAge(e.LastCut.At)
		}
		s.Row(e.Name, e.ShownPhase(), stepOf(e), rate, left, number(e.Loss, "%.4g"), number(e.LossTrend, "%+.2g"), fmt.Sprintf("%d of %d", e.LiveReplicas, replicaLimit(e)), e.Generation, cut)
	}
	t.at, t.steps = now, steps
	var b bytes.Buffer
	if err := s.Render(&b, false); err != nil {
		return "", err
	}
	err = memberSheet(members.Items)().Render(&b, false)
	return b.String(), err
}
