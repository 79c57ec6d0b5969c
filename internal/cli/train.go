package cli

import (
	"crypto/tls"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cli/process"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/autoconfig"
	"github.com/kelvin-ebm/kelvin/internal/support/certs"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func newTrainCommand() *cobra.Command {
	var b backendFlags
	var opts runs.Options
	var detail detailFlags
	var tokenFile, ui string
	var fromCut int
	var certificate certs.Files
	var from console.Loading
	cmd := &cobra.Command{
		Use:   "train EXPERIMENT|DATA",
		Short: "Train an experiment, or a model of a file or a folder of data",
		Long: `Train an experiment in this process. The run's folder gets everything: the complete experiment, metrics, checkpoints,
parameters, samples, figures and report.html. Ctrl-C saves the state, and --resume continues with exactly the same results
as without the interruption; --check-serial tests this beforehand. With --resume you can change settings such as
optimizer.lr, train.steps and sampler.step_size with --set; run.json records the changes.

In place of an experiment you can name data: a table, an alignment, an array or a folder of images. The command then says
which recipe it has chosen, and leaves the experiment in NAME.yaml, with comments, as ` + "`coordinator init`" + ` would. It never
overwrites a file, and takes another name if it must.`,
		Example: `  coordinator train my-table.csv
  coordinator train two-moons.yaml
  coordinator train two-moons.yaml --set train.steps=2000 --set seed=3 --out runs/short
  coordinator train two-moons.yaml --ui      # and open the link that it prints
  coordinator train two-moons.yaml --resume
  coordinator train two-moons.yaml --resume --set train.steps=20000 --set optimizer.lr=1e-4
  coordinator train replicas.yaml --replicas 3 --spawn process
  coordinator train replicas.yaml --replicas 2 --spawn none --token-file token   # and replica --coordinator nats://127.0.0.1:4222 …
  coordinator train two-moons.yaml --params runs/short/params.safetensors --out runs/longer`,
		Args: console.ExactlyOneFile,
	}
	sets := console.AddSetFlag(cmd)
	cmd.Flags().StringVar(&opts.Out, "out", "", "the run's folder (default runs/<name>)")
	cmd.Flags().BoolVar(&opts.Resume, "resume", false, "continue from the last checkpoint in the run's folder; if it has no run yet, start one")
	cmd.Flags().BoolVar(&opts.KeepData, "keep-data", false, "copy the data into the run's folder, so that it is complete; unused columns get placeholders")
	cmd.Flags().IntVar(&fromCut, "from-cut", 0, "with --resume: continue from the checkpoint of this `step`, and delete later ones")
	detail.add(cmd)
	cmd.Flags().IntVar(&opts.CheckSerial, "check-serial", 0, "first make this many adaptation rounds of tempering.adapt_every steps twice, with a checkpoint and a restore in between, and compare all bits")
	cmd.Flags().IntVar(&opts.Replicas, "replicas", 1, "number of workers; a new run that sets no shards gets up to as many, and for given shards the results do not depend on it")
	cmd.Flags().StringVar(&opts.Spawn, "spawn", runs.SpawnAuto, "what a worker is: "+console.OneOf(runs.Spawns())+"; auto is goroutine, with a GPU for each if there are several")
	cmd.Flags().StringVar(&opts.Trace, "trace", "", "`file` for a timeline of what each worker computes, sends and waits for, which ui.perfetto.dev opens")
	cmd.Flags().StringVar(&opts.Listen, "listen", "127.0.0.1:4222", "address for replicas that you start yourself, with --spawn none")
	cmd.Flags().StringVar(&tokenFile, "token-file", "", "file with the token with which replicas authenticate, with --spawn none (default: the variable "+api.TokenVariable+")")
	cmd.Flags().StringVar(&certificate.Cert, "tls-cert", "", "`file` with the certificate for --listen, PEM, so that replicas on other machines may connect; see coordinator certs")
	cmd.Flags().StringVar(&certificate.Key, "tls-key", "", "`file` with its key")
	cmd.Flags().StringVar(&ui, "ui", "", "show the run on a page in the browser as it goes; --ui=127.0.0.1:8080 names the `address`")
	cmd.Flags().Lookup("ui").NoOptDefVal = anyPort
	from.AddChooseKeys(cmd)
	cmd.Flags().Bool(callbackFlag, false, "for the Python package: wait for a line on standard input after each record of the metrics")
	cmd.Flags().Lookup(callbackFlag).Hidden = true
	b.add(cmd)
	b.addParams(cmd, "the first weights")
	console.AddEvents(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) (err error) {
		ctx, stop := launch.Warned(cmd.Context())
		defer stop()
		if hasCallback(cmd) {
			ctx, opts.Stop = awaitAnswers(ctx, cmd.InOrStdin())
		}
		from.Trains, from.Out, from.Resume = true, opts.Out, opts.Resume
		cfg, choice, err := from.Load(cmd, args[0], *sets)
		if err != nil {
			return err
		}
		if err := b.override(cfg); err != nil {
			return err
		}
		if opts.Params = b.params; opts.Params != "" && opts.Resume {
			return console.FlagErrorf("--params", "a resumed run has its own weights, leave out --resume")
		}
		if cmd.Flags().Changed("from-cut") {
			if !opts.Resume {
				return console.FlagErrorf("--from-cut", "says where a run continues, add --resume")
			}
			opts.FromCut = &fromCut
		}
		if err := console.CheckPositive(map[string]int{"replicas": opts.Replicas}); err != nil {
			return err
		}
		switch {
		case !slices.Contains(runs.Spawns(), opts.Spawn):
			return console.FlagErrorf("--spawn", "%q, want %s", opts.Spawn, console.OneOf(runs.Spawns()))
		case opts.Trace != "" && opts.Spawn == runs.SpawnNone:
			return console.FlagErrorf("--trace", "is for workers that this command starts, use `replica --trace` with --spawn none")
		case opts.CheckSerial < 0:
			return console.FlagErrorf("--check-serial", "%d, want 0 or more rounds", opts.CheckSerial)
		case opts.CheckSerial > 0 && opts.Resume:
			return console.FlagErrorf("--check-serial", "checks the first steps of a new run, leave out --resume")
		}
		if opts.Spawn == runs.SpawnNone || opts.Spawn != runs.SpawnGoroutine && opts.Replicas > 1 || largeHostArrays(cfg) {
			// It may only coordinate, or its steps need no buffers of a backend.
			process.LimitGarbage()
		} else {
			process.LimitLargeGarbage()
		}
		if opts.Spawn == runs.SpawnNone {
			if opts.Token, err = api.ExperimentToken(tokenFile); err != nil {
				return console.UsageError{Err: err}
			}
		} else if opts.Listen = ""; cmd.Flags().Changed("listen") || tokenFile != "" {
			return console.FlagErrorf("--listen, --token-file", "are for replicas that others start, add --spawn none")
		}
		if certificate != (certs.Files{}) {
			if opts.TLS, err = trainingTLS(certificate, opts.Spawn); err != nil {
				return console.FlagErrorf("--tls-cert, --tls-key", "%w", err)
			}
		}
		stderr := cmd.ErrOrStderr()
		opts.Command = append([]string{"coordinator", "train"}, commandArgs(cmd, args)...)
		opts.Version = replica.Version()
		opts.Backend = b.options(stderr)
		opts.Progress = stderr
		if opts.Show, err = detail.show(stderr); err != nil {
			return err
		}
		if opts.Out == "" {
			opts.Out = "runs/" + cfg.Name
		}
		l := console.ListenerOf(cmd)
		if _, err := runs.LoadExperiment(opts.Out); opts.Resume && opts.FromCut == nil && errors.Is(err, runs.ErrNoRun) {
			opts.Resume = false // so that one command line serves every attempt of a batch job
			if err := console.Printf(stderr, "--resume: %s has no run yet, so one is started\n", opts.Out); err != nil {
				return err
			}
		}
		opts.Events, l.Run = l.Feed, opts.Out
		if ui != "" {
			var p *page
			if p, opts.Page, err = openTrainingPage(ui, opts.Out); err != nil {
				return err
			}
			defer func() { err = errors.Join(err, p.Close()) }()
			if err := console.Printf(stderr, "watch it at %s\n", p.Link()); err != nil {
				return err
			}
		}
		summary, err := runs.Train(ctx, cfg, opts)
		if choice != nil && (err == nil || errors.Is(err, runs.ErrInterrupted) && autoconfig.HasCheckpoint(opts.Out)) {
			err = errors.Join(err, leaveExperiment(stderr, choice))
		}
		if err != nil {
			return err
		}
		tellEvaluation(cmd, summary.Evaluation)
		return printSummary(cmd, summary)
	}
	return cmd
}

// trainingTLS loads the certificate that a training shows to its replicas.
func trainingTLS(files certs.Files, spawn string) (*tls.Config, error) {
	if spawn != runs.SpawnNone {
		return nil, errors.New("are for replicas that others start, add --spawn none")
	}
	loaded, err := certs.Load(files, nil)
	if err != nil {
		return nil, err
	}
	return loaded.Server()
}

// commandArgs returns the arguments for the report and run.json, with the flags after the file.
func commandArgs(cmd *cobra.Command, args []string) []string {
	out := append([]string{}, args...)
	sets, err := cmd.Flags().GetStringArray("set")
	if err == nil {
		for _, s := range sets {
			out = append(out, "--set", s)
		}
	}
	for _, name := range []string{"out", "backend", "params", "replicas", "spawn", "listen", "token-file", "tls-cert", "tls-key"} {
		if f := cmd.Flags().Lookup(name); f != nil && f.Changed {
			out = append(out, "--"+name, f.Value.String())
		}
	}
	return out
}

func printSummary(cmd console.Call, s *runs.Summary) error {
	w, c := cmd.OutOrStdout(), console.CallerOf(cmd)
	c.Run = runlog.CommandLine(s.Dir)
	ev := evaluate.Restate(s.Evaluation, c)
	var parts []string
	switch {
	case ev.NLL != nil && ev.NLLDoubt != "":
		parts = append(parts, "no reliable test NLL ("+console.ShortenDoubt(ev.NLLDoubt, ev.Verdict)+")")
	case ev.NLL != nil:
		text := fmt.Sprintf("test NLL %.3f nats", *ev.NLL)
		if ev.NLLBox != nil {
			text = fmt.Sprintf("test NLL %.1f nats, restricted to [%.3g, %.3g]² since the density has no finite integral", *ev.NLL, ev.NLLBox[0], ev.NLLBox[1])
		}
		if ev.SubspaceDim > 0 {
			text += fmt.Sprintf(" in %d dimensions", ev.SubspaceDim)
		}
		if ev.NLLKind == "bridge" {
			text += " by bridge sampling"
		}
		if ev.BaseNLL != nil {
			text += fmt.Sprintf(" (the mixture alone %.3f)", *ev.BaseNLL)
		}
		if ev.Entropy != nil {
			text += fmt.Sprintf(" (entropy of the data distribution %.3f)", *ev.Entropy)
		}
		parts = append(parts, text)
	}
	if ev.Overfitted {
		parts = append(parts, fmt.Sprintf("overfitted: %.2f ± %.2f nats less likely than training rows", *ev.Gap, *ev.GapError))
	}
	if ev.SamplesDoubt != "" {
		parts = append(parts, "no reliable figure of its samples (their ladder is in doubt)")
	}
	if ev.MMD2 != nil {
		parts = append(parts, fmt.Sprintf("MMD² %.2g (%.1f σ from equal distributions)", *ev.MMD2, *ev.MMD2 / *ev.MMDNullSD))
	}
	if ev.Modes != nil {
		parts = append(parts, fmt.Sprintf("%d of %d modes, TV %.3f", *ev.ModesHit, *ev.Modes, *ev.ModeTV))
	}
	parts = append(parts, fmt.Sprintf("%d steps in %.1f s", s.Steps, s.Seconds))
	lines := []string{console.Sentence(w, ev.Name+": ", strings.Join(parts, "; "))}
	if ev.Drawn() == nil && ev.Verdict != "" { // it was read from its file, or has no ladder
		lines = append(lines, console.Wrap("verdict: ", ev.Verdict))
	}
	lines = append(lines, adviceLines(w, c, ev)...)
	lines = append(lines, "everything is in "+runlog.CommandLine(s.Dir)+"; open "+runlog.CommandLine(s.Dir+"/report.html"))
	console.ListenerOf(cmd).Feed.Tell("summary", map[string][]string{"lines": lines})
	return console.Printf(w, "%s\n", strings.Join(lines, "\n"))
}
