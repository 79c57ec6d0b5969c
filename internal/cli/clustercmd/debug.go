package clustercmd

import (
	"archive/tar"
	"cmp"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func newDebugCommand() *cobra.Command {
	cmd := &cobra.Command{Use: "debug", Short: "Collect information for debugging a cluster"}
	cmd.AddCommand(newBundleCommand())
	return cmd
}

func newBundleCommand() *cobra.Command {
	var cluster Flags
	cmd := &cobra.Command{
		Use:   "bundle [FILE]",
		Short: "Write members, versions, events, logs, metrics and settings to one file",
		Long: `Collect what is needed to find a fault of a cluster in one file, a compressed tar: members, replicas and quotas; the
version, settings, metrics and last 2,000 log lines of each coordinator that the command reaches; and the file, events,
checkpoints and last 1,000 records of each experiment that is active, and of the last 20 that have ended. problems.txt lists
what could not be collected.

Tokens, keys and passwords are removed, but names, paths and addresses are not, so check the file before you share it.
Settings and logs need a token of scope admin.`,
		Example: "  coordinator debug bundle",
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) > 1 {
				return console.UsageErrorf("%d arguments, want one FILE at most: %s", len(args), cmd.UseLine())
			}
			return nil
		},
	}
	cluster.Add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		now := time.Now()
		path := "kelvin-debug-" + now.Format("2006-01-02-150405") + ".tar.gz"
		if len(args) > 0 {
			path = args[0]
		}
		if err := console.CheckFreeName("debug bundle", path, "tar.gz", "tgz"); err != nil && !strings.HasSuffix(strings.ToLower(path), ".tar.gz") {
			return err
		}
		access, err := cluster.Access()
		if err != nil {
			return err
		}
		b := &bundle{at: now}
		if access.TokenFile != "" || os.Getenv(api.TokenVariable) != "" {
			token, err := api.ExperimentToken(access.TokenFile)
			if err != nil {
				return console.UsageError{Err: err}
			}
			b.known = append(b.known, token)
		}
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			if _, err := c.Build(ctx); err != nil { // if no coordinator answers, there is nothing to collect
				return err
			}
			err := runs.WriteSecret(path, func(w io.Writer) error {
				packed := gzip.NewWriter(w)
				b.tar = tar.NewWriter(packed)
				b.cluster(ctx, c)
				for i, endpoint := range access.Endpoints {
					one := access
					one.Endpoints = []string{endpoint}
					b.coordinator(ctx, &cluster, one, i)
				}
				b.experiments(ctx, c)
				b.add("problems.txt", []byte(strings.Join(b.problems, "\n")+"\n"))
				return errors.Join(b.failed, ctx.Err(), b.tar.Close(), packed.Close())
			})
			if err != nil {
				return err
			}
			missing := ""
			if n := len(b.problems); n > 0 {
				missing = fmt.Sprintf("; %d %s could not be collected, see problems.txt in it", n, console.Plural(n, "part"))
			}
			return console.Printf(cmd.OutOrStdout(), "%d files → %s%s\n", b.files, path, missing)
		})
	}
	return cmd
}

const (
	bundledRecords = 1000 // number of the latest records of an experiment
	bundledEnded   = 20   // number of ended experiments
)

// bundle is a file with information for debugging.
type bundle struct {
	at       time.Time
	known    []string // secrets to remove to remove
	tar      *tar.Writer
	files    int
	problems []string // what could not be collected, and why
	failed   error    // first error of writing
}

// add adds a file after removing secrets.
func (b *bundle) add(name string, data []byte) {
	if b.failed != nil {
		return
	}
	text := api.Redact(string(data), b.known...)
	b.failed = b.tar.WriteHeader(&tar.Header{Name: "kelvin-debug/" + name, Mode: 0o600, Size: int64(len(text)), ModTime: b.at})
	if b.failed == nil {
		_, b.failed = io.WriteString(b.tar, text)
	}
	b.files++
}

// object adds the answer to a call, or records the error.
func (b *bundle) object(name string, v any, err error) {
	var data []byte
	if err == nil {
		data, err = json.MarshalIndent(v, "", "  ")
	}
	if err != nil {
		b.problems = append(b.problems, fmt.Sprintf("%s: %v", name, err))
		return
	}
	b.add(name, append(data, '\n'))
}

func (b *bundle) cluster(ctx context.Context, c *api.Client) {
	members, err := c.Members(ctx)
	b.object("members.json", members.Items, err)
	pool, err := c.Pool(ctx)
	b.object("pool.json", pool.Items, err)
	quotas, err := c.Quotas(ctx)
	b.object("quotas.json", quotas.Items, err)
}

// coordinator adds what the coordinator at an endpoint reports about itself. The token is only sent to endpoints that the user named.
func (b *bundle) coordinator(ctx context.Context, flags *Flags, at Access, number int) {
	folder := fmt.Sprintf("coordinators/%d", number+1)
	c, err := flags.client(at)
	if err != nil {
		b.problems = append(b.problems, fmt.Sprintf("%s: %v", folder, err))
		return
	}
	defer c.Close()
	build, err := c.Build(ctx)
	if err == nil {
		folder = "coordinators/" + build.Node
	}
	b.object(folder+"/version.json", build, err)
	if err != nil {
		return
	}
	metrics, err := c.Prometheus(ctx)
	if err != nil {
		b.problems = append(b.problems, fmt.Sprintf("%s/metrics.txt: %v", folder, err))
	} else {
		b.add(folder+"/metrics.txt", metrics)
	}
	debug, err := c.Debug(ctx)
	b.object(folder+"/settings.json", debug.Settings, err)
	if err == nil {
		b.add(folder+"/log.jsonl", []byte(strings.Join(debug.Log, "\n")+"\n"))
	}
}

func (b *bundle) experiments(ctx context.Context, c *api.Client) {
	all, err := c.Experiments(ctx)
	b.object("experiments.json", all.Items, err)
	slices.SortStableFunc(all.Items, func(x, y api.Experiment) int { return cmp.Compare(y.Changed.UnixNano(), x.Changed.UnixNano()) })
	ended := 0
	for _, e := range all.Items {
		if api.Final(e.Phase) {
			if ended++; ended > bundledEnded {
				continue
			}
		}
		folder := "experiments/" + e.Name
		whole, err := c.Experiment(ctx, e.Name)
		b.object(folder+"/experiment.json", whole, err)
		events, err := c.Events(ctx, e.Name)
		b.object(folder+"/events.json", events.Items, err)
		cuts, err := c.Cuts(ctx, e.Name)
		b.object(folder+"/checkpoints.json", cuts.Items, err)
		replicas, err := c.Replicas(ctx, e.Name)
		b.object(folder+"/replicas.json", replicas.Items, err)
		records, err := c.LastMetrics(ctx, e.Name, -1, bundledRecords)
		if err != nil {
			b.problems = append(b.problems, fmt.Sprintf("%s/metrics.jsonl: %v", folder, err))
			continue
		}
		var lines strings.Builder
		for _, r := range records {
			lines.Write(append(r.Line, '\n'))
		}
		b.add(folder+"/metrics.jsonl", []byte(lines.String()))
	}
}
