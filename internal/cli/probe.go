package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/energy/probes"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/autoconfig"
	"github.com/kelvin-ebm/kelvin/internal/runs/unused"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// probeRequest has the settings of the command probe.
type probeRequest struct {
	model, trained, out string
	generator           string
	tape                bool
	rows                bool
	context             int
	weights             bool
	terms               []string
	frame, withhold     bool
	loading             console.Loading
	classes             int
	backend             backendFlags
}

// newProbeCommand is hidden: it serves the Python package, which comes with the same version of the program.
func newProbeCommand() *cobra.Command {
	var r probeRequest
	cmd := &cobra.Command{
		Use:   "probe POINTS --model FILE",
		Short: "Evaluate an exported function as training and sampling do",
		Long: `Evaluate an exported function and its gradient in float32, on the backend and on that of its chains. POINTS is an npz file
with one array [n, dim] of float64; for a function of x and sigma, the last column is sigma. The result has ENGINE.x,
ENGINE.energy and ENGINE.gradient for each engine.

With --weights, POINTS is a batch of a training, and the result has the values of the network and of its loss terms, and their
gradients for the weights. Package internal/energy/probes describes the arrays.`,
		Example: "  coordinator probe points.npz --model energy.onnx --out values.npz",
		Hidden:  true,
		Args:    console.ExactlyOneFile,
		RunE:    func(cmd *cobra.Command, args []string) error { return r.run(cmd, args[0]) },
	}
	f := cmd.Flags()
	f.StringVar(&r.model, "model", "", "the function, an .onnx or .mlir `file`")
	f.StringVar(&r.trained, "trained", "", "safetensors `file` of weights that replace those of the model")
	f.StringVar(&r.out, "out", "values.npz", "npz `file` of the results")
	f.BoolVar(&r.tape, "tape", false, "also evaluate in float64, as the sampler of posteriors does")
	f.IntVar(&r.context, "context-dim", 0, "the number of last columns that are the context of a conditional function")
	f.BoolVar(&r.rows, "rows", false, "POINTS is an experiment with data.context: write its first training rows x and their context as a network gets them")
	f.BoolVar(&r.frame, "frame", false, "POINTS is JSON that describes a data frame: print the keys that suit it")
	f.BoolVar(&r.withhold, "withhold", false, "POINTS is an experiment on a temporary table: replace the values of its unused columns, and print their names")
	r.loading.AddChooseKeys(cmd)
	f.BoolVar(&r.weights, "weights", false, "compute the gradients for the weights at the batch in POINTS")
	f.StringArrayVar(&r.terms, "term", nil, "with --weights: the `file` of a loss term; may be repeated")
	f.StringVar(&r.generator, "generator", "", "with --weights: the `file` of a generator")
	f.IntVar(&r.classes, "classes", 0, "with --weights: the number of classes of the labels")
	r.backend.add(cmd)
	r.backend.addParams(cmd, "those of the .mlir of JAX")
	return cmd
}

func (r *probeRequest) run(cmd console.Call, points string) (err error) {
	if r.frame {
		return printFrameKeys(cmd, points)
	}
	if r.withhold {
		return r.withholdUnused(cmd, points)
	}
	if r.rows {
		return r.writeRows(points)
	}
	if r.model == "" {
		return console.FlagErrorf("--model", "missing, want an .onnx or .mlir file")
	}
	arrays, err := datasets.ReadNPZ(points)
	if err != nil {
		return err
	}
	b, err := r.backend.open(cmd)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, b.Close()) }()
	var results []datasets.Array
	if r.weights {
		results, err = r.gradients(b, arrays)
	} else {
		results, err = r.values(cmd.Context(), b, arrays)
	}
	if err != nil {
		return fmt.Errorf("%s at %s: %w", r.model, points, err)
	}
	return runs.WriteArrays(r.out, results)
}

// values returns the energies and their gradients for x at some points, on each engine.
func (r *probeRequest) values(ctx context.Context, b *backend.Backend, points []datasets.Array) (results []datasets.Array, err error) {
	var x []float64
	if len(points) == 1 && len(points[0].Shape) == 2 {
		x, _ = points[0].Data.([]float64)
	}
	if len(x) == 0 {
		return nil, errors.New("no points, want one array [n, dim] of float64")
	}
	f, err := probes.ReadFunction(r.model, r.backend.params, r.trained, points[0].Shape[1], r.context)
	if err != nil {
		return nil, err
	}
	for _, engine := range slices.Compact([]*backend.Backend{b, b.Chains()}) {
		values, err := f.OnBackend(ctx, engine, x)
		if err != nil {
			return nil, err
		}
		results = append(results, values.Arrays(engine.Kind())...)
	}
	if r.tape {
		values, err := f.OnTape(x)
		if err != nil {
			return nil, err
		}
		results = append(results, values.Arrays("tape")...)
	}
	return results, nil
}

// gradients returns the values and the gradients for the weights at a batch, computed where a training computes its loss.
func (r *probeRequest) gradients(b *backend.Backend, batch []datasets.Array) ([]datasets.Array, error) {
	step, err := probes.ReadStep(r.model, r.backend.params, r.trained, r.terms, batch, r.classes)
	if err == nil && r.generator != "" {
		err = step.AddGenerator(r.generator)
	}
	if err != nil {
		return nil, err
	}
	return step.Gradients(b)
}

// writeRows writes examples for the export of a conditional network, whose inputs depend on how the categories of a table are encoded.
func (r *probeRequest) writeRows(file string) error {
	const maxRows = 1024
	cfg, err := recipes.Load(file, nil)
	if err != nil {
		return err
	}
	d, _, err := datasets.Open(cfg.Data, cfg.Seed, cfg.Dir, datasets.View{Flat: true})
	if err != nil {
		return err
	}
	if d.Context == nil {
		return console.FlagErrorf("--rows", "%s has no data.context", file)
	}
	n := min(d.N(), maxRows)
	array := func(name string, of *datasets.Dataset) datasets.Array {
		return datasets.Array{Name: name, Shape: append([]int{n}, of.Shape...), Data: of.Block(0, n)}
	}
	return runs.WriteArrays(r.out, []datasets.Array{array("x", d), array("context", d.Context)})
}

// withholdUnused writes over the table of an experiment, which the Python package has made of a data frame.
func (r *probeRequest) withholdUnused(cmd console.Call, file string) error {
	cfg, _, err := r.loading.Load(sessionCall{ctx: cmd.Context(), flags: cmd.Flags(), notes: io.Discard}, file, nil)
	if err != nil {
		return console.WriteJSON(cmd.OutOrStdout(), []string{}) // The training reports it, with the advice for its task.
	}
	copies, err := unused.Withhold(cfg)
	if err != nil {
		return console.UsageErrorf("data: the values of unused columns cannot be left out of the run's copy (%v): drop these columns from the frame: %s", err, strings.Join(copies.Columns, ", "))
	}
	table := cfg.DataFiles()[0].At // A file of data.test_path is the user's own.
	if content, has := copies.Files[table]; has {
		if err := runs.WriteFile(table, content); err != nil {
			return err
		}
	}
	return console.WriteJSON(cmd.OutOrStdout(), append([]string{}, copies.Columns...))
}

// printFrameKeys answers a file with an [autoconfig.Frame], which is in a temporary folder.
func printFrameKeys(cmd console.Call, file string) error {
	f, err := os.Open(file)
	if err != nil {
		return err
	}
	defer f.Close()
	var frame autoconfig.Frame
	if err := json.NewDecoder(f).Decode(&frame); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	keys, err := autoconfig.ForFrame(frame, filepath.Dir(file))
	if err != nil {
		return err
	}
	return console.WriteJSON(cmd.OutOrStdout(), keys)
}
