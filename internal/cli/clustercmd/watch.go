package clustercmd

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func newWatchCommand() *cobra.Command {
	var cluster Flags
	var output string
	var since uint64
	cmd := &cobra.Command{
		Use:   "watch [NAME]",
		Short: "Follow changes of experiments",
		Long: `Show changes of all experiments, or of one, as they happen: a line for each, or with -o json a JSON object on each line. No
change is missed if a coordinator or the leader is lost. Each object has an index; --since continues after an index.`,
		Example: "  coordinator watch\n  coordinator watch two-moons -o json",
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) > 1 {
				return console.UsageErrorf("%d names, want one at most: %s", len(args), cmd.UseLine())
			}
			return nil
		},
		ValidArgsFunction: cluster.Complete,
	}
	cluster.Add(cmd)
	console.AddOutputFlag(cmd, &output, "lines", "lines", "json")
	cmd.Flags().Uint64Var(&since, "since", 0, "`index` of the last change seen; 0 shows what there is first")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return cluster.withUntilInterrupt(cmd, func(ctx context.Context, c *api.Client) error {
			changes := c.Watch(ctx, since)
			if len(args) > 0 {
				if _, err := c.Experiment(ctx, args[0]); err != nil { // otherwise it would wait forever for a name that does not exist
					return err
				}
				changes = c.WatchExperiment(ctx, args[0], since)
			}
			for change, err := range changes {
				if err != nil {
					return err
				}
				if err := printChange(cmd.OutOrStdout(), change, output == "json"); err != nil {
					return err
				}
			}
			return nil
		})
	}
	return cmd
}

func printChange(w io.Writer, c api.Change, raw bool) error {
	if raw {
		return json.NewEncoder(w).Encode(c)
	}
	line, err := changeLine(c)
	if err != nil || line == "" {
		return err
	}
	return console.Printf(w, "%s\n", line)
}

// changeLine formats a change; "" if it is not worth showing.
func changeLine(c api.Change) (string, error) {
	switch c.Kind {
	case api.KindExperiment:
		e, err := c.Experiment()
		if c.Deleted {
			return fmt.Sprintf("%-19s  %s: deleted", "", e.Name), err
		}
		line := fmt.Sprintf("%s  %s: %s, step %s, generation %d", clock(e.Changed), e.Name, e.ShownPhase(), stepOf(e), e.Generation)
		if e.Message != "" {
			line += ": " + console.OneLine(e.Message)
		}
		return line, err
	case api.KindEvent:
		e, err := c.Event()
		return eventLine(e), err
	case api.KindMember:
		m, err := c.Member()
		if c.Deleted {
			return fmt.Sprintf("%-19s  coordinator %s: gone", "", m.Name), err
		}
		return fmt.Sprintf("%-19s  coordinator %s: %s at %s", "", m.Name, m.Role, m.API), err
	}
	return "", nil
}

func clock(t time.Time) string { return t.Local().Format(time.DateTime) }

func eventLine(e api.Event) string {
	return fmt.Sprintf("%s  %s: %s: %s", clock(e.At), e.Experiment, e.Reason, console.OneLine(e.Text))
}

func newLogsCommand() *cobra.Command {
	var cluster Flags
	var follow bool
	var output string
	var from int64
	cmd := &cobra.Command{
		Use:   "logs NAME",
		Short: "Print the events and the metrics of an experiment",
		Long: `Print the events and metrics of an experiment, one line each, over its whole life. --from and --tail leave out the first
ones. With -f, new lines follow until the experiment ends. In a terminal, lines are short, and -f starts with the last 10
events and the last 10 records. -o wide shows everything that was measured, and -o json the same for programs.`,
		Example: "  coordinator logs two-moons -f\n  coordinator logs two-moons --tail 100 -o wide\n  coordinator logs two-moons --from 5000 -o json",
		Args:    ExactlyOneName, ValidArgsFunction: cluster.Complete,
	}
	cluster.Add(cmd)
	console.AddOutputFlag(cmd, &output, "lines", "lines", "wide", "json")
	tail := -1
	cmd.Flags().IntVar(&tail, "tail", -1, "only the last `N` events and the last N records; -1: all, and at a terminal with -f 10")
	cmd.Flags().BoolVarP(&follow, "follow", "f", false, "continue until the experiment ends")
	cmd.Flags().Int64Var(&from, "from", -1, "metrics after this `step`")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if tail < -1 {
			return console.FlagErrorf("--tail", "%d, want a number of lines, or -1 for all", tail)
		}
		file, isFile := usertext.Unguard(cmd.OutOrStdout()).(*os.File)
		isTerminal := isFile && term.IsTerminal(int(file.Fd()))
		if isTerminal && follow && from < 0 && !cmd.Flags().Changed("tail") {
			tail = 10
		}
		l := logPrinter{w: cmd.OutOrStdout(), raw: output == "json", short: isTerminal && output == "lines", tail: tail}
		with := cluster.With
		if follow {
			with = cluster.withUntilInterrupt
		}
		return with(cmd, func(ctx context.Context, c *api.Client) error { return l.print(ctx, c, args[0], from, follow) })
	}
	return cmd
}

// logPrinter prints the lines of two streams.
type logPrinter struct {
	raw   bool
	short bool // show only the main values of a record
	tail  int  // -1: all

	mu sync.Mutex
	w  io.Writer
}

func (l *logPrinter) line(text string) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return console.Printf(l.w, "%s\n", text)
}

func (l *logPrinter) event(e api.Event) error {
	if !l.raw {
		return l.line(eventLine(e))
	}
	line, err := json.Marshal(e)
	if err != nil {
		return err
	}
	return l.line(string(line))
}

func (l *logPrinter) metric(m api.Metric) error {
	if l.raw {
		return l.line(string(m.Line))
	}
	line := metricLine
	if l.short {
		line = shortLine
	}
	text, err := line(m)
	if err != nil {
		return err
	}
	return l.line(text)
}

func (l *logPrinter) print(ctx context.Context, c *api.Client, name string, from int64, follow bool) error {
	events, err := c.Events(ctx, name)
	if err != nil {
		return err
	}
	items := events.Items
	if l.tail >= 0 {
		items = items[max(0, len(items)-l.tail):]
	}
	for _, e := range items {
		if err := l.event(e); err != nil {
			return err
		}
	}
	if l.tail >= 0 {
		if from, err = l.last(ctx, c, name, from); err != nil {
			return err
		}
	}
	ctx, stop := context.WithCancelCause(ctx)
	var following sync.WaitGroup
	if follow {
		following.Go(func() {
			if err := l.follow(ctx, c, name, events.Index); err != nil {
				stop(err) // has no effect after the metrics have ended
			}
		})
	}
	err = nil
	for m, failed := range c.Metrics(ctx, name, from, follow) { // they end with the experiment
		if err = failed; err == nil {
			err = l.metric(m)
		}
		if err != nil {
			break
		}
	}
	cause := context.Cause(ctx)
	stop(nil)
	following.Wait()
	return cmp.Or(cause, err)
}

// last prints the latest records, and returns the step of the last one.
func (l *logPrinter) last(ctx context.Context, c *api.Client, name string, from int64) (int64, error) {
	last, err := c.LastMetrics(ctx, name, from, max(l.tail, 1)) // at least one, to know the last step
	if err != nil {
		return from, err
	}
	if len(last) > 0 {
		from = int64(last[len(last)-1].Step)
	}
	for _, m := range last[max(0, len(last)-l.tail):] {
		if err := l.metric(m); err != nil {
			return from, err
		}
	}
	return from, nil
}

func (l *logPrinter) follow(ctx context.Context, c *api.Client, name string, since uint64) error {
	for change, err := range c.WatchExperiment(ctx, name, since) {
		if err != nil {
			return err
		}
		if change.Kind != api.KindEvent {
			continue
		}
		e, err := change.Event()
		if err == nil {
			err = l.event(e)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// shortLine formats the main values of a record for a terminal.
func shortLine(m api.Metric) (string, error) {
	rec, err := runlog.ParseRecord(m.Line)
	if err != nil {
		return "", fmt.Errorf("metrics of step %d: %w", m.Step, err)
	}
	line := fmt.Sprintf("%8s  step %d", time.Duration(rec.Seconds*float64(time.Second)).Round(time.Second), rec.Step)
	for _, n := range []struct{ key, format string }{{"loss", "loss %.4g"}, {"energy_data", "E(data) %.4g"}, {"energy_model", "E(model) %.4g"}, {"steps_per_second", "%.1f steps/s"}} {
		if v, ok := rec.Number(n.key); ok {
			line += "  " + fmt.Sprintf(n.format, v)
		}
	}
	if swaps, ok := rec.List("swap_accept"); ok && len(swaps) > 0 {
		line += fmt.Sprintf("  swaps %.2f–%.2f", slices.Min(swaps), slices.Max(swaps))
	}
	return line, nil
}

// metricLine formats a record of metrics: keys in their order, lists in brackets.
func metricLine(m api.Metric) (string, error) {
	dec := json.NewDecoder(strings.NewReader(string(m.Line)))
	if _, err := dec.Token(); err != nil {
		return "", fmt.Errorf("metrics of step %d: %w", m.Step, err)
	}
	var parts []string
	for dec.More() {
		key, err := dec.Token()
		if err != nil {
			return "", fmt.Errorf("metrics of step %d: %w", m.Step, err)
		}
		var value any
		if err := dec.Decode(&value); err != nil {
			return "", fmt.Errorf("metrics of step %d: %w", m.Step, err)
		}
		parts = append(parts, fmt.Sprintf("%v=%s", key, metricText(value)))
	}
	return strings.Join(parts, " "), nil
}

func metricText(v any) string {
	switch v := v.(type) {
	case float64:
		if v == float64(int64(v)) { // a count
			return strconv.FormatInt(int64(v), 10)
		}
		return strconv.FormatFloat(v, 'g', 4, 64)
	case []any:
		var parts []string
		for _, x := range v {
			parts = append(parts, metricText(x))
		}
		return "[" + strings.Join(parts, " ") + "]"
	}
	return fmt.Sprint(v)
}
