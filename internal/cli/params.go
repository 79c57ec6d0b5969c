package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/clustercmd"
	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/cluster/remote"
	"github.com/kelvin-ebm/kelvin/internal/data/residues"
	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/samplejob"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

func newParamsCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "params",
		Short: "Export the parameters of a model",
	}
	cmd.AddCommand(newParamsExportCommand())
	return cmd
}

func newParamsExportCommand() *cobra.Command {
	var from sourceFlags
	var out string
	var whole, gradient, rowHashes, removesHashes bool
	var inUse string
	cmd := &cobra.Command{
		Use:   "export NAME | --run DIR",
		Short: "Write the parameters as safetensors or for plmc, or the whole model as ONNX",
		Long: `Write the parameters of the model to a safetensors file, with their names in it: those that early stopping has kept, else
those of the last checkpoint, or those of --cut. They are averaged over the groups, and over steps if optimizer.ema is set.
Other commands read the file with --params.

The energy also depends on the mean and deviation of a Gaussian base and on the scaling of the data. These are in the
metadata of the file; --whole adds them as tensors whose names start with "kelvin.". For checkpoints of earlier versions
they are computed from the experiment's data, which must be on this machine.

The file does not tell which rows were in the data, so a warm start from it withholds its test figures. --row-hashes adds a
hash of each row, with which anyone can look a row up: share such a file only as you would the data.

If the name ends in .onnx, the file has the whole trained model of a run, for ONNX runtimes: scaling, network, and base or
blend. Its input x has rows in the units of the data. Its outputs are log_prob, if log Z is reliable, energy, and with
--gradient the gradient of the energy. This needs a plain energy of real numbers.

A Potts model of aligned sequences is written as adabmDCA's text if the name ends in .dat, and in plmc's binary format if it
ends in .params. --params reads both.`,
		Example: `  coordinator params export two-moons --out two-moons.safetensors
  coordinator params export --run runs/two-moons --cut 300 --whole --out early.safetensors
  coordinator params export --run runs/two-moons --out model.onnx`,
	}
	from.add(cmd, "to read, instead of the weights that early stopping has kept")
	cmd.Flags().BoolVar(&whole, "whole", false, "add the base and the scaling of the data as tensors")
	cmd.Flags().BoolVar(&gradient, "gradient", false, "give an ONNX file the gradient of the energy as a further output")
	cmd.Flags().BoolVar(&rowHashes, "row-hashes", false, "add a hash of each row of the data, for the test figures of a warm start")
	cmd.Flags().BoolVar(&removesHashes, "remove-row-hashes", false, "for the Python package: remove the hashes of rows from --run, which is a copy")
	cmd.Flags().Lookup("remove-row-hashes").Hidden = true
	cmd.Flags().StringVar(&out, "out", "", "the `file`: .safetensors, .onnx, .dat or .params")
	cmd.Flags().StringVar(&inUse, "in-use", "", "for the Python package: write both files of the weights with which --run answers questions into this `folder`")
	cmd.Flags().Lookup("in-use").Hidden = true
	console.AddEvents(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if removesHashes {
			return runs.RemoveRowHashes(from.run)
		}
		if inUse != "" {
			return writeWeightsInUse(cmd.Context(), from.run, inUse)
		}
		if out == "" {
			return console.FlagErrorf("--out", "missing, want the safetensors file to write")
		}
		formats := []string{"safetensors", "onnx"}
		if !whole {
			formats = append(formats, residues.ADABM, residues.PLMC)
		}
		if err := console.CheckOutput("--out", out, formats...); err != nil {
			return err
		}
		if rowHashes && (console.FormatOf(out) == "onnx" || residues.DetectPottsFormat(out) != "") {
			return console.FlagErrorf("--row-hashes", "%s has no place for them: leave it out, or give a name that ends in .safetensors", out)
		}
		if console.FormatOf(out) == "onnx" {
			return exportONNX(cmd, from.run, out, gradient)
		}
		if gradient {
			return console.FlagErrorf("--gradient", "is an output of an ONNX file, and %s has only parameters: leave it out, or give a name that ends in .onnx", out)
		}
		cut, src, done, err := from.load(cmd, args)
		if err != nil {
			return err
		}
		defer done()
		cfg, err := src.Config(cmd.Context())
		if err != nil {
			return err
		}
		m, err := model.NewModelFile(cfg, cut)
		if err != nil {
			return err
		}
		which := fmt.Sprintf("step %d", cut.Step)
		if !console.Changed(cmd, "cut") {
			kept, err := src.Kept(cmd.Context())
			if err != nil {
				return err
			}
			if kept != nil {
				m.Params, which = kept, "the best up to "+which
			}
		}
		if rowHashes {
			if err := model.IncludeSeenRows(m); err != nil {
				return console.FlagErrorf("--row-hashes", "%v: restore the data, or leave it out", err)
			}
		}
		write := m.WriteParams
		if whole {
			write = m.WriteWhole
		} else if residues.DetectPottsFormat(out) != "" {
			write = func(path string) error { return exportPotts(cfg, cut, m.Params, path) }
		}
		if err := write(out); err != nil {
			return err
		}
		if m.Constants == nil {
			if err := console.Printf(cmd.ErrOrStderr(), "without the base and the scaling of the data: %v\n", m.Why); err != nil {
				return err
			}
		}
		return console.Printf(cmd.OutOrStdout(), "%d tensors, %s → %s\n", len(m.Params), which, out)
	}
	return cmd
}

// exportONNX writes the model with which the run in dir answers questions.
func exportONNX(cmd *cobra.Command, dir, out string, withGradient bool) (err error) {
	if dir == "" {
		return console.FlagErrorf("--out", "%s needs the folder of a run: fetch it with `coordinator export NAME --out DIR`, and give --run DIR", out)
	}
	if err := console.RefuseFlags(cmd, "does not work with an ONNX file, which has the weights that the run uses: leave it out", "cut"); err != nil {
		return err
	}
	s, err := openRunSource(cmd, dir, backendFlags{kind: backend.Go, withoutRows: true})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	file, err := s.Export(cmd.Context(), out, withGradient)
	if err != nil {
		return err
	}
	warnOfPoorFit(cmd, s.Model)
	if c, doubt := console.CallerOf(cmd), file.LogZDoubt; doubt != nil {
		text := "the file has only the energy: " + c.RestateError(doubt.Message.Spell(c.Name), doubt)
		if err := console.PrintNotes(cmd, []runlog.Note{{Code: "log_z", Text: text, Warning: true}}); err != nil {
			return err
		}
	}
	if file.Loops {
		fmt.Fprintln(cmd.ErrOrStderr(), "note: the file computes one row after another, since the network could not be written for whole batches")
	}
	outputs := strings.Replace(strings.Join(file.Outputs, " and "), " and ", ", ", max(0, len(file.Outputs)-2))
	return console.Printf(cmd.OutOrStdout(), "%s of x, %s rows of the shape %v → %s\n", outputs, file.InputType, file.Shape, out)
}

// writeWeightsInUse writes the files of a run's model into a folder. It opens the run as every question does, so the weights are
// those that early stopping has kept in a finished run, and else those of the last checkpoint.
func writeWeightsInUse(ctx context.Context, dir, out string) (err error) {
	run, err := runs.OpenRun(ctx, dir, runs.OpenOptions{Kind: backend.Go, WithoutRows: true})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, run.Close()) }()
	params, err := run.Trainer.Params()
	if err != nil {
		return err
	}
	m, err := run.Parts.ModelFile(params)
	if err != nil {
		return err
	}
	return errors.Join(model.WriteSeenRows(m, out), m.WriteParams(filepath.Join(out, runs.ParamsFile)), m.WriteWhole(filepath.Join(out, runlog.ModelFile)))
}

func newExportCommand() *cobra.Command {
	var cluster clustercmd.Flags
	var out string
	from := sourceFlags{}
	cmd := &cobra.Command{
		Use:   "export NAME",
		Short: "Download an experiment into a folder",
		Long: `Write an experiment of a cluster as the folder of a run, from one of its checkpoints. ` + "`evaluate`" + `, ` + "`sample`" + `, ` + "`plot`" + `,
` + "`tempering`" + ` and ` + "`train --resume`" + ` can use it like the folder of a local training. If the experiment is completed, the folder
also has the evaluation, report, figures and samples that its replicas have made. If they have made none, as those of earlier
versions, the model is evaluated here, or a line says why it cannot be. --no-report leaves out all but a stored evaluation.json.

If a completed experiment has been continued with other settings, --cut with the step at which it was completed fetches that
result, with its evaluation and its settings. run.json lists the changes.

A pattern such as 'moons-*' exports every experiment that matches and has a checkpoint, each into OUT/NAME.

The folder of a sampling gets its checkpoint and, once it is completed, samples.npz and for an energy a report.`,
		Example: "  coordinator export two-moons --out runs/two-moons && coordinator evaluate --run runs/two-moons",
		Args:    clustercmd.ExactlyOneName, ValidArgsFunction: cluster.Complete,
	}
	cluster.Add(cmd)
	cmd.Flags().StringVar(&out, "out", "", "the `folder`, new or empty (default runs/NAME); for a pattern, the one that gets these (default runs)")
	cmd.Flags().StringVar(&from.cut, "cut", "last", "`step` of the checkpoint to export")
	noReport := false
	cmd.Flags().BoolVar(&noReport, "no-report", false, "no report, figures and samples, and nothing is computed")
	console.AddEvents(cmd)
	cmd.Flags().Lookup("events").Hidden = true // for the Python package, which turns the notes into warnings
	var b backendFlags
	b.add(cmd)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := console.CheckFolderName("--out", out); err != nil {
			return err
		}
		step, err := from.step()
		if err != nil {
			return err
		}
		return cluster.With(cmd, func(ctx context.Context, c *api.Client) error {
			names, err := clustercmd.MatchNames(ctx, c, args[0], func(e api.Experiment) bool { return e.LastCut != nil })
			if err != nil {
				return err
			}
			return clustercmd.Each(names, func(name string) error {
				dir := out
				if dir == "" || name != args[0] {
					dir = path.Join(cmp.Or(out, "runs"), name)
				}
				return exportExperiment(ctx, cmd, c, name, step, dir, b, noReport)
			})
		})
	}
	return cmd
}

// exportExperiment writes the checkpoint of a step as the folder of a run or of a sampling.
func exportExperiment(ctx context.Context, cmd *cobra.Command, c *api.Client, name string, step int, out string, b backendFlags, noReport bool) error {
	exp, err := c.Experiment(ctx, name)
	if err != nil {
		return err
	}
	if spec, ok := samplejob.Parse([]byte(exp.YAML)); ok {
		return exportSampling(cmd, clustercmd.OpenCuts(c, exp.Name), spec, step, out, !noReport)
	}
	cut, err := remote.ExportRun(ctx, c, name, step, out, replica.Version(), cmd.ErrOrStderr())
	if err != nil {
		return err
	}
	if cut.Experiment.Phase == api.Completed {
		if err := concludeExport(cmd, clustercmd.OpenCuts(c, exp.Name), cut, out, b, !noReport); ctx.Err() != nil {
			return context.Cause(ctx)
		} else if err != nil { // the run was exported anyway
			if err := console.Printf(cmd.ErrOrStderr(), "no report: %v\n", err); err != nil {
				return err
			}
		}
	}
	return console.Printf(cmd.OutOrStdout(), "%s, step %d → %s; `%s` reads it\n", name, cut.Step, out, runlog.CommandLine("coordinator", "evaluate", "--run", out))
}

// concludeExport adds the results to the folder of a completed experiment, and prints them as `train` does. Without report it adds only a
// stored evaluation.
func concludeExport(cmd *cobra.Command, from remote.ClusterCuts, cut api.Cut, dir string, b backendFlags, report bool) error {
	results, err := remote.StoredResults(cmd.Context(), from, cut)
	switch {
	case err != nil:
		return err
	case results == nil && report:
		return concludeRun(cmd, dir, b)
	case results == nil:
		return nil
	case !report:
		return runs.WriteFile(filepath.Join(dir, runs.EvaluationFile), results.Files[runs.EvaluationFile])
	}
	if err := results.Write(dir); err != nil {
		return err
	}
	ev, err := query.StoredEvaluation(dir)
	if err != nil {
		return err
	}
	return printConcluded(cmd, dir, ev, results.Notes)
}

// concludeRun writes the results of a finished training, and prints them as `train` does.
func concludeRun(cmd *cobra.Command, dir string, b backendFlags) (err error) {
	run, err := openRun(cmd, dir, b)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, run.Close()) }()
	ev, err := run.Finish(cmd.Context())
	if err != nil {
		return err
	}
	return printConcluded(cmd, dir, ev, run.Parts.Data.Notes)
}

// printConcluded prints the notes about a finished training's data, and its summary.
func printConcluded(cmd *cobra.Command, dir string, ev *evaluate.Evaluation, notes []string) error {
	info, err := runlog.ReadRunInfo(dir)
	if err != nil {
		return err
	}
	for _, note := range notes {
		console.TellNote(cmd, runlog.Note{Code: "data", Text: "data: " + note, Warning: true})
		if err := console.Printf(cmd.ErrOrStderr(), "data: %s\n", note); err != nil {
			return err
		}
	}
	return printSummary(cmd, &runs.Summary{Dir: dir, Steps: info.Steps, Seconds: info.Seconds, Evaluation: ev})
}
