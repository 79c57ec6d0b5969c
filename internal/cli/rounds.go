package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/training/display"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// roundTable prints a row for each round when it ends. The columns have fixed widths for the usual numbers. If show asks for a brief
// progress, it draws a bar on a terminal, and elsewhere prints a line now and then.
type roundTable struct {
	w       io.Writer
	feed    *runlog.Feed            // events for programs; may be nil
	show    display.ProgressOptions // zero for the table
	started bool
	err     error // first error of writing
	bar     display.Progress
	last    display.Status
	told    time.Time // of the last event about the scans
	logged  time.Time // of the last such line
}

// sampler is [query.Model.Sample] or [query.Model.SampleConditional].
type sampler func(context.Context, query.SampleRequest) (*query.Samples, error)

// sampleWithProgress draws the samples of a request, and meanwhile shows its rounds on standard error and tells programs about them. The
// error includes that of writing the rounds.
func sampleWithProgress(cmd console.Call, show display.ProgressOptions, sample sampler, asked query.SampleRequest) (*query.Samples, error) {
	feed := console.ListenerOf(cmd).Feed
	feed.Phase(runlog.PhaseSample, 0, 0)
	rounds := &roundTable{w: cmd.ErrOrStderr(), feed: feed, show: show}
	asked.Each, asked.Scan = rounds.add, rounds.scan
	samples, err := sample(cmd.Context(), asked)
	rounds.done()
	return samples, errors.Join(err, rounds.err)
}

// asBar reports whether a bar replaces the rows.
func (t *roundTable) asBar() bool { return t.show.Terminal && t.show.Brief }

// scan moves the bar, and tells programs how far the scans are.
func (t *roundTable) scan(made, maxScans int) {
	if t.feed != nil && time.Since(t.told) > time.Second/2 {
		t.told = time.Now()
		t.feed.Tell("scans", map[string]int{"made": made, "most": maxScans})
	}
	if !t.asBar() {
		t.log(made)
		return
	}
	if t.bar == nil {
		t.show.Total, t.last.Loss = maxScans, math.NaN()
		t.bar = display.NewProgress(t.w, t.show)
	}
	t.bar.Update(made*t.show.Total/max(maxScans, 1), t.last) // most may change
}

// log shows the progress of a long sampling where there is neither a bar nor a table.
func (t *roundTable) log(made int) {
	const every = 30 * time.Second
	if t.logged.IsZero() {
		t.logged = time.Now()
	}
	if t.show.Brief && time.Since(t.logged) >= every {
		t.logged = time.Now()
		_ = console.Printf(t.w, "sampling: %d scans so far\n", made) // the samples matter more than this line
	}
}

// done ends the bar, so that other lines can follow.
func (t *roundTable) done() {
	if t.bar != nil {
		t.bar.Done("")
	}
}

// widths has the widths of the columns of [tempering.Round.Row], after the round's number.
var widths = []int{5, 5, 8, 5, 5, 6, 9, 20, 9, 5, 6, 7}

func (t *roundTable) add(r *tempering.Round) {
	t.feed.Tell("round", r)
	if t.show.Brief {
		t.last.SwapAccept = r.SwapAccept()
		return
	}
	if !t.started {
		t.line(append([]string{"round"}, r.Header()...))
		t.started = true
	}
	name := fmt.Sprint(r.Number)
	switch {
	case r.Path == tempering.PathTrajectory:
		name = "past"
	case r.Kind == "measure":
		name = "final"
	}
	t.line(append([]string{name}, r.Row()...))
}

func (t *roundTable) line(cells []string) {
	var b strings.Builder
	for i, c := range cells {
		b.WriteString(strings.Repeat(" ", max(widths[i]-utf8.RuneCountInString(c), 0)) + c)
		if i < len(cells)-1 {
			b.WriteString("  ")
		}
	}
	if err := console.Printf(t.w, "%s\n", b.String()); t.err == nil {
		t.err = err
	}
}

// rungTable prints a row for each rung. The numbers of a pair are in the row of its hotter rung.
func rungTable(w io.Writer, r *tempering.Round) {
	place, places := "β", r.Betas
	switch {
	case len(r.RungSteps) > 0:
		place = "model of step"
	case len(r.Sigmas) > 0:
		place, places = "σ", r.Sigmas
	}
	t := console.NewTable(w, "rung", place, "step size", "swaps", "accept", "ρ_V", "overlap", "up")
	t.SetTitle("%d rungs, %d ladders, %s path, %s, %s", len(r.Betas), r.Ladders, r.Path, r.Schedule, r.Sampler())
	swaps := r.SwapAccept()
	for k, value := range places {
		step, accept := share("%.3g", r.StepSizes, k), share("%.3f", r.Accept, k)
		if k == 0 && r.Fresh() {
			step, accept = "drawn", "–"
		}
		at := fmt.Sprintf("%.4g", value)
		if k < len(r.RungSteps) {
			if at = strconv.Itoa(r.RungSteps[k]); k == 0 {
				at = "reference"
			}
		}
		t.AppendRow(table.Row{k, at, step, share("%.3f", swaps, k), accept, share("%.2f", r.RhoV, k), share("%.3f", r.Overlap, k), share("%.2f", r.Up, k)})
	}
	var right []table.ColumnConfig
	for i := range 8 {
		right = append(right, table.ColumnConfig{Number: i + 1, Align: text.AlignRight, AlignHeader: text.AlignRight})
	}
	t.SetColumnConfigs(right)
	t.Render()
}

// share formats an element of a list; a missing one is a dash.
func share(format string, v []float64, i int) string {
	if i >= len(v) || math.IsNaN(v[i]) {
		return "–"
	}
	return fmt.Sprintf(format, v[i])
}

// swapLines describes the swaps of the last round, and why it ended.
func swapLines(t *sampling.Tempering, stop *stopFlags) []string {
	r := t.Final()
	return []string{fmt.Sprintf("swap acceptance %s, %d %s; %s", evaluate.Shares(r.SwapAccept()), r.Restarts, console.Plural(int(r.Restarts), "restart"), stop.ended(t, true))}
}

// yieldLine describes the effective samples per time and per gradient in the last round; empty if not known.
func yieldLine(r *tempering.Round) []string {
	name, samples, perSecond, perGradient := r.Yield()
	if math.IsNaN(samples) {
		return nil
	}
	return []string{fmt.Sprintf("effective samples: %.0f of %s, the lowest; %.3g per second, %.3g per thousand gradients", samples, name, perSecond, 1e3*perGradient)}
}

// logZLines describes the estimate of log Z in the last round; known is the true value, nil if it is not known.
func logZLines(t *sampling.Tempering, known *float64, verbose bool) []string {
	r := t.Final()
	if r.LogZ == nil {
		switch {
		case r.LogZFault != "":
			return []string{"log Z not known: " + r.LogZFault}
		case r.Path == "power":
			return []string{"log Z not measured: the power path has no rung with a known one"}
		case r.Unadjusted:
			return []string{"log Z not measured: " + r.Explorer + " is biased, want a sampler with a Metropolis test"}
		}
		return nil
	}
	z := r.LogZ
	line := fmt.Sprintf("log Z %s by bridge sampling", sampling.Uncertain(z.Bridge, z.BridgeErr))
	if known != nil {
		line += fmt.Sprintf(", known %.4f", *known)
	}
	if r.LogZDoubt() != "" {
		line += ", not reliable"
	}
	lines := []string{line}
	if verbose || outOfOrder(z) {
		lines = append(lines, fmt.Sprintf("  forward %s (%s), reverse %s (%s)",
			sampling.Uncertain(z.Forward, z.ForwardErr), evaluate.ParetoRemark(z.ForwardK), sampling.Uncertain(z.Reverse, z.ReverseErr), evaluate.ParetoRemark(z.ReverseK)))
	}
	if outOfOrder(z) {
		lines = append(lines, "  the estimates violate the order forward ≤ bridge ≤ reverse by more than three standard errors")
	}
	if both := model.BothPaths(r); both != "" {
		lines = append(lines, console.Wrap("", both))
	}
	return lines
}

// outOfOrder reports whether estimates of log Z contradict their expected order beyond their errors. Noise alone often reverses them.
func outOfOrder(z *tempering.LogZ) bool {
	const standardErrors = 3
	return z.Forward-z.Bridge > standardErrors*math.Hypot(z.ForwardErr, z.BridgeErr) ||
		z.Bridge-z.Reverse > standardErrors*math.Hypot(z.BridgeErr, z.ReverseErr)
}

// verdictLines returns the verdict of a round, the comparison with known values, further warnings, and the limits of the verdict.
func verdictLines(c advice.Caller, r *tempering.Round) []string {
	return formatVerdict(c, r, c.Render(r.Judge().Conclusion))
}

// formatVerdict is [verdictLines] with another sentence as the verdict.
func formatVerdict(c advice.Caller, r *tempering.Round, verdict string) (lines []string) {
	sentence := func(prefix, s string) { lines = append(lines, console.Wrap(prefix, s)) }
	if r.Reference == tempering.MixtureReference && r.Search == nil && r.Flags {
		sentence("reference: ", "a mixture of normal distributions, fitted to the chains, since with a single one they hardly came from one place to another")
	}
	sentence("verdict: ", verdict)
	if c, ok := r.FarthestOff(); ok && !r.OffKnown() { // otherwise the verdict or a warning mentions it
		sentence("known distribution: ", fmt.Sprintf("all %d numbers that are known agree; farthest off is %s, by %.1f of its errors", len(r.Known), c.Name(), math.Abs(c.Off())))
	}
	for _, s := range c.RenderAll(r.Judge().Warnings) {
		sentence("warning: ", s)
	}
	if r.Mixes() {
		sentence("note: ", tempering.Unseen)
	}
	return lines
}
