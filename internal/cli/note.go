package cli

import (
	"context"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/dashboard"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// notebook is where notes are kept: in the folders of runs, or with a cluster's experiments.
type notebook interface {
	// read reads the note on a run.
	read(name string) (dashboard.Note, error)
	// write keeps a note in the place of the one before, and gives it back as it is kept.
	write(name string, n dashboard.Note) (dashboard.Note, error)
}

type runNotes struct{}

func (runNotes) read(dir string) (n dashboard.Note, err error) {
	if err := needRun(dir); err != nil {
		return n, err
	}
	return runs.ReadNote(dir)
}

func (runNotes) write(dir string, n dashboard.Note) (dashboard.Note, error) {
	if err := runs.WriteNote(dir, n); err != nil {
		return n, console.UsageError{Err: err}
	}
	return runs.ReadNote(dir)
}

type clusterNotes struct {
	ctx    context.Context
	client *api.Client
}

func noteOn(e api.Experiment, err error) (dashboard.Note, error) {
	return dashboard.Note{Text: e.Note, Tags: e.Tags.List()}, err
}

func (c clusterNotes) read(name string) (dashboard.Note, error) {
	return noteOn(c.client.Experiment(c.ctx, name))
}

func (c clusterNotes) write(name string, n dashboard.Note) (dashboard.Note, error) {
	n, err := n.Tidy()
	if err != nil {
		return n, console.UsageError{Err: err}
	}
	tags := api.MakeTags(n.Tags)
	return noteOn(c.client.Patch(c.ctx, name, api.Patch{Note: &n.Text, Tags: &tags}, 0))
}

// newNoteCommand writes down what people want to remember of a run, where the page shows it.
func newNoteCommand() *cobra.Command {
	var text string
	var tags, untag []string
	var out console.OutputFlag
	var cluster clustercmd.Flags
	cmd := &cobra.Command{
		Use:   "note RUN…",
		Short: "Write a note or tags on runs, or read them",
		Long: `Write a note or tags on runs, or show them. They are saved in notes.json in the run's folder. The page (` + "`coordinator ui`" + `)
shows them, and can search and group runs by them. With --context or --server, RUN is an experiment of that cluster, which
stores them.`,
		Example: `  coordinator note runs/two-moons --text "the one in figure 2" --tag paper
  coordinator note runs/* --untag old
  coordinator note runs/two-moons
  coordinator note moons --context lab --tag baseline`,
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
			return nil, cobra.ShellCompDirectiveFilterDirs
		},
	}
	cmd.Flags().StringVar(&text, "text", "", `the note, in the place of the one before; "" takes it away`)
	cmd.Flags().StringArrayVar(&tags, "tag", nil, "add this tag; may be given several times")
	cmd.Flags().StringArrayVar(&untag, "untag", nil, "remove this tag; may be given several times")
	out.Add(cmd)
	cluster.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return console.UsageErrorf("no run, want folders of runs: %s", cmd.UseLine())
		}
		var kept notebook = runNotes{}
		if cluster.Named() {
			client, err := cluster.Open()
			if err != nil {
				return err
			}
			defer client.Close()
			kept = clusterNotes{cmd.Context(), client}
		}
		notes := make([]dashboard.Note, len(args))
		for i, name := range args { // all are read before one is changed
			var err error
			if notes[i], err = kept.read(name); err != nil {
				return err
			}
		}
		type noted struct {
			Run string `json:"run"`
			dashboard.Note
		}
		var list []noted
		for i, name := range args {
			n := &notes[i]
			if console.Changed(cmd, "text") {
				n.Text = text
			}
			n.Tags = slices.DeleteFunc(append(n.Tags, tags...), func(tag string) bool { return slices.Contains(untag, tag) })
			if console.Changed(cmd, "text") || len(tags)+len(untag) > 0 {
				var err error
				if *n, err = kept.write(name, *n); err != nil {
					return err
				}
			}
			list = append(list, noted{name, *n})
		}
		return out.Print(cmd.OutOrStdout(), list, func() *console.Sheet {
			s := &console.Sheet{Header: []string{"run", "tags", "note"}}
			for _, n := range list {
				s.Row(n.Run, console.OrDash(strings.Join(n.Tags, ", ")), console.OrDash(n.Text))
			}
			return s
		})
	}
	return cmd
}
