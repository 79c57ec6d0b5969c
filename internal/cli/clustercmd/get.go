package clustercmd

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// shown is an object from the coordinators with its log index, for all forms of output.
type shown struct {
	object any
	sheets []func() *console.Sheet
}

// noun is a kind of object that get shows.
type noun struct {
	name    string
	aliases []string
	short   string
	about   string // what NAME means; "" if there is no NAME; a leading ? means that it is optional
	fetch   func(ctx context.Context, c *api.Client, name string) (shown, error)
	labels  *selector // labels that fetch uses; nil if it does not
}

func listed[T any](l api.List[T], err error, show func() *console.Sheet) (shown, error) {
	return shown{l, []func() *console.Sheet{show}}, err
}

func nouns() []noun {
	labels := new(selector)
	return []noun{
		{"experiments", []string{"experiment", "exp"}, "Show all experiments, or one", "?of the experiment", func(ctx context.Context, c *api.Client, name string) (shown, error) {
			if isPattern(name) || labels.given() {
				l, err := c.Experiments(ctx)
				if err == nil {
					l.Items, err = matched(cmp.Or(name, "*"), l.Items)
					l.Items = slices.DeleteFunc(l.Items, func(e api.Experiment) bool { return !labels.picks(e) })
				}
				return listed(l, err, experimentSheet(l.Items))
			}
			if name != "" {
				e, err := c.Experiment(ctx, name)
				return shown{e, []func() *console.Sheet{experimentSheet([]api.Experiment{e})}}, err
			}
			l, err := c.Experiments(ctx)
			return listed(l, err, experimentSheet(l.Items))
		}, labels},
		{"data", nil, "Show the files of data that the coordinators keep", "", func(ctx context.Context, c *api.Client, _ string) (shown, error) {
			l, err := c.DataFiles(ctx)
			return listed(l, err, dataSheet(l.Items))
		}, nil},
		{"replicas", []string{"replica"}, "Show the replicas of an experiment", "of the experiment", func(ctx context.Context, c *api.Client, name string) (shown, error) {
			l, err := c.Replicas(ctx, name)
			return shown{l, replicaSheets(l.Items)}, err
		}, nil},
		{"shards", []string{"shard"}, "Show the shards of an experiment, and the replicas that hold them", "of the experiment", func(ctx context.Context, c *api.Client, name string) (shown, error) {
			l, err := c.Shards(ctx, name)
			return listed(l, err, shardSheet(l.Items))
		}, nil},
		{"ladder", nil, "Show the ladder of an experiment", "of the experiment", func(ctx context.Context, c *api.Client, name string) (shown, error) {
			l, err := c.Ladder(ctx, name)
			return shown{l, []func() *console.Sheet{ladderSheet(l)}}, err
		}, nil},
		{"buffer", nil, "Show the replay buffer of an experiment", "of the experiment", func(ctx context.Context, c *api.Client, name string) (shown, error) {
			b, err := c.Buffer(ctx, name)
			return shown{b, []func() *console.Sheet{heldSheet(b)}}, err
		}, nil},
		{"cuts", []string{"cut"}, "Show the checkpoints of an experiment", "of the experiment", func(ctx context.Context, c *api.Client, name string) (shown, error) {
			l, err := c.Cuts(ctx, name)
			return listed(l, err, CutSheet(l.Items))
		}, nil},
		{"events", []string{"event"}, "Show the last events of an experiment", "of the experiment", func(ctx context.Context, c *api.Client, name string) (shown, error) {
			l, err := c.Events(ctx, name)
			return listed(l, err, eventSheet(l.Items))
		}, nil},
		{"members", []string{"member"}, "Show the coordinators", "", func(ctx context.Context, c *api.Client, _ string) (shown, error) {
			l, err := c.Members(ctx)
			return listed(l, err, memberSheet(l.Items))
		}, nil},
		{"tokens", []string{"token"}, "Show the tokens, without their secrets", "", func(ctx context.Context, c *api.Client, _ string) (shown, error) {
			l, err := c.Tokens(ctx)
			return listed(l, err, tokenSheet(l.Items))
		}, nil},
		{"quotas", []string{"quota"}, "Show the limits of owners, and what they use", "?of the owner", func(ctx context.Context, c *api.Client, name string) (shown, error) {
			if name != "" {
				q, err := c.Quota(ctx, name)
				return shown{q, []func() *console.Sheet{quotaSheet([]api.Quota{q})}}, err
			}
			l, err := c.Quotas(ctx)
			return listed(l, err, quotaSheet(l.Items))
		}, nil},
		{"pool", nil, "Show the replicas that ask for work", "", func(ctx context.Context, c *api.Client, _ string) (shown, error) {
			l, err := c.Pool(ctx)
			return listed(l, err, poolSheet(l.Items))
		}, nil},
		{"machines", []string{"machine"}, "Show the processes of the pool with their cards", "", func(ctx context.Context, c *api.Client, _ string) (shown, error) {
			l, err := c.Pool(ctx)
			return listed(l, err, machineSheet(l.Items))
		}, nil},
	}
}

func newGetCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "get",
		Short: "List experiments, replicas and other resources",
		Long: `Show objects of the cluster as a table, or for programs as JSON, YAML or a single value. --watch shows them again after
every change.`,
		Example: `  coordinator get experiments
  coordinator get experiments 'ada-*' -l kind=toy
  coordinator get experiments two-moons -o jsonpath='{.phase}'
  coordinator get ladder two-moons --watch
  coordinator get members -o wide`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 {
				return nil
			}
			var names []string
			for _, n := range nouns() {
				names = append(names, n.name)
			}
			return console.UsageErrorf("get: %q, want %s", args[0], console.OneOf(names))
		},
	}
	for _, n := range nouns() {
		cmd.AddCommand(n.command())
	}
	return cmd
}

func (n noun) command() *cobra.Command {
	var cluster Flags
	var out console.OutputFlag
	var watch bool
	var consistency string
	about, optional := strings.CutPrefix(n.about, "?")
	use := n.name
	switch {
	case optional:
		use += " [NAME]"
	case about != "":
		use += " NAME"
	}
	cmd := &cobra.Command{Use: use, Aliases: n.aliases, Short: n.short}
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		switch {
		case len(args) > 1 || about == "" && len(args) > 0:
			return console.UsageErrorf("%d names, want %s", len(args), cmd.UseLine())
		case len(args) == 0 && about != "" && !optional:
			return console.UsageErrorf("no name, want that %s: %s", about, cmd.UseLine())
		}
		return nil
	}
	if strings.HasSuffix(about, "experiment") {
		cmd.ValidArgsFunction = cluster.Complete
	} else {
		cmd.ValidArgsFunction = cobra.NoFileCompletions
	}
	cluster.Add(cmd)
	out.Add(cmd)
	if n.labels != nil {
		n.labels.add(cmd)
	}
	cmd.Flags().BoolVarP(&watch, "watch", "w", false, "show it again after every change")
	consistency = api.Leader
	if n.name != "pool" { // only the leader knows the pool
		cmd.Flags().StringVar(&consistency, "consistency", api.Leader, "stale: of any coordinator; leader; linearizable: with everything that was acknowledged before")
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if consistency != api.Stale && consistency != api.Leader && consistency != api.Linearizable {
			return console.FlagErrorf("--consistency", "%q, want stale, leader or linearizable", consistency)
		}
		if n.labels != nil {
			if err := n.labels.check(); err != nil {
				return err
			}
		}
		name := ""
		if len(args) > 0 {
			name = args[0]
		}
		with := cluster.With
		if watch {
			with = cluster.withUntilInterrupt
		}
		return with(cmd, func(ctx context.Context, c *api.Client) error {
			show := func() (string, error) {
				got, err := n.fetch(ctx, c.Reading(consistency), name)
				if err != nil {
					return "", err
				}
				var b bytes.Buffer
				err = out.Print(&b, got.object, got.sheets...)
				return b.String(), err
			}
			var index uint64 // 0 before the first output
			if watch {
				list, err := c.Experiments(ctx)
				if err != nil {
					return err
				}
				index = list.Index
			}
			text, err := show()
			if err != nil {
				return err
			}
			if err := console.Printf(cmd.OutOrStdout(), "%s", text); err != nil || !watch {
				return err
			}
			for change, err := range c.Watch(ctx, index) {
				if err != nil {
					return err
				}
				if change.Kind == api.KindInventory {
					continue
				}
				again, err := show()
				if err != nil {
					return err
				}
				if again == text {
					continue
				}
				if text = again; out.Format == "yaml" {
					again = "---\n" + again
				}
				if err := console.Printf(cmd.OutOrStdout(), "%s", again); err != nil {
					return err
				}
			}
			return nil
		})
	}
	return cmd
}

func newDescribeCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "describe",
		Short: "Show details of a resource",
	}
	cmd.AddCommand(newDescribeExperimentCommand())
	return cmd
}

// description has everything about an experiment.
type description struct {
	api.Meta
	Experiment api.Experiment `json:"experiment"`
	Replicas   []api.Replica  `json:"replicas"`
	Shards     []api.Shard    `json:"shards"`
	Cuts       []api.Cut      `json:"cuts"`
	Events     []api.Event    `json:"events"`
}

func newDescribeExperimentCommand() *cobra.Command {
	var cluster Flags
	var out console.OutputFlag
	cmd := &cobra.Command{
		Use: "experiment NAME", Aliases: []string{"experiments", "exp"},
		Short:   "Show an experiment's progress, replicas, checkpoints and events",
		Example: "  coordinator describe experiment two-moons",
		Args:    ExactlyOneName, ValidArgsFunction: cluster.Complete,
	}
	cluster.Add(cmd)
	out.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			d, err := describe(ctx, c, args[0])
			if err != nil {
				return err
			}
			sheets := append([]func() *console.Sheet{aboutSheet(d.Experiment)}, replicaSheets(d.Replicas)...)
			return out.Print(cmd.OutOrStdout(), d, append(sheets, CutSheet(d.Cuts), eventSheet(d.Events))...)
		})
	}
	return cmd
}

func describe(ctx context.Context, c *api.Client, name string) (description, error) {
	d := description{Meta: api.Kind("ExperimentDescription")}
	var err error
	if d.Experiment, err = c.Experiment(ctx, name); err != nil {
		return d, err
	}
	replicas, err := c.Replicas(ctx, name)
	if err != nil {
		return d, err
	}
	shards, err := c.Shards(ctx, name)
	if err != nil {
		return d, err
	}
	cuts, err := c.Cuts(ctx, name)
	if err != nil {
		return d, err
	}
	events, err := c.Events(ctx, name)
	d.Replicas, d.Shards, d.Cuts, d.Events = replicas.Items, shards.Items, cuts.Items, events.Items
	return d, err
}

// evaluationFacts adds the properties of an evaluation, and returns the sentences that are too long for a table.
func evaluationFacts(ev api.Evaluation, fact func(name, format string, args ...any)) (notes []string) {
	if ev.State == api.Running {
		fact("evaluation", "running, %s", ev.Progress)
	} else {
		fact("evaluation", "%s", ev.State)
	}
	switch {
	case ev.NLL != nil && ev.NLLError != nil:
		fact("test NLL", "%.3f ± %.3f nats", *ev.NLL, *ev.NLLError)
	case ev.NLL != nil:
		fact("test NLL", "%.3f nats", *ev.NLL)
	}
	for _, line := range [][2]string{{"no evaluation: ", ev.Error}, {"no reliable test NLL: ", console.ShortenDoubt(ev.NLLDoubt, ev.Verdict)}, {"verdict: ", ev.Verdict}, {"model: ", ev.Fit}} {
		if line[1] != "" {
			notes = append(notes, console.Wrap(line[0], line[1]))
		}
	}
	return notes
}

// aboutSheet shows an experiment as a list of properties.
func aboutSheet(e api.Experiment) func() *console.Sheet {
	return func() *console.Sheet {
		s := &console.Sheet{Title: e.Name, Header: []string{"", "value"}}
		fact := func(name, format string, args ...any) { s.Row(name, fmt.Sprintf(format, args...)) }
		fact("phase", "%s", e.ShownPhase())
		if e.Message != "" {
			fact("because", "%s", e.Message)
		}
		fact("wanted", "%s", e.Desired)
		fact("step", "%s, %d redone", stepOf(e), e.StepsRedone)
		if e.Evaluation != nil {
			s.Notes = evaluationFacts(*e.Evaluation, fact)
		}
		fact("replicas", "%d, at most %s, at least %d", e.LiveReplicas, wantedReplicas(e), e.MinReplicas)
		fact("shards", "%d", e.Shards)
		from := "the very beginning"
		if e.From != nil {
			from = fmt.Sprintf("the checkpoint of step %d", *e.From)
		}
		if e.Generation > 0 {
			fact("generation", "%d, from %s", e.Generation, from)
		}
		if e.LastCut != nil {
			fact("last checkpoint", "step %d, %s", e.LastCut.Step, console.FormatSince(e.LastCut.At))
		}
		worked := inSeconds(e.WorkedSeconds).String()
		if e.TimeLimitSeconds > 0 {
			worked += fmt.Sprintf(" of at most %v", inSeconds(e.TimeLimitSeconds))
		}
		fact("worked", "%s", worked)
		fact("blobs", "%s", console.FormatSize(float64(e.Bytes)))
		fact("priority", "%d", e.Priority)
		fact("owner", "%s", console.OrDash(e.Owner))
		fact("labels", "%s", console.OrDash(string(e.Labels)))
		if e.Tags != "" {
			fact("tags", "%s", strings.Join(e.Tags.List(), ", "))
		}
		if e.Note != "" {
			fact("note", "%s", e.Note)
		}
		fact("uid", "%s", e.UID)
		fact("created", "%s", console.FormatSince(e.Created))
		fact("changed", "%s", console.FormatSince(e.Changed))
		if e.Expires != nil {
			fact("will be deleted", "%s", e.Expires.Local().Format("2006-01-02 15:04"))
		}
		fact("data start at", "%s", console.OrDash(e.Dir))
		return s
	}
}
