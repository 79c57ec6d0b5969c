package cli

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/data/rowset"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/runs/autoconfig"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

func newDataCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "data",
		Short: "Look at data as a training run would read them",
	}
	cmd.AddCommand(newDataShowCommand(), newDataSplitCommand())
	return cmd
}

func newDataShowCommand() *cobra.Command {
	var output, picture string
	cmd := &cobra.Command{
		Use:   "show FILE|EXPERIMENT",
		Short: "Show what is read from a file or a folder, or for an experiment",
		Long: `Show the data that a training run would get: the number and the shape of the rows, the columns with their moments in the units
of the file and how they were recorded (steps, bounds, point masses, rare categories), the classes, and what was left out, converted or assumed. The format is detected from the content: a table
(text, Excel, Parquet, JSON Lines), arrays (npz, npy, safetensors, PyTorch tensors, IDX), aligned sequences, or a folder of
images. For an experiment (.yaml), its data section is used. --set accepts the keys of that section, with or without "data."
in front.

The last line is a data section for this file, ready for an experiment in the same folder. It has the given keys, and those
that the notes recommend.`,
		Example: `  coordinator data show iris.csv --set labels=species
  coordinator data show digits/ --out digits.png
  coordinator data show two-moons.yaml -o json`,
		Args: console.ExactlyOneFile,
	}
	sets := console.AddSetFlag(cmd)
	cmd.Flags().StringVar(&picture, "out", "", "of images: draw the first ones into this `file`, .png, .svg or .pdf")
	console.AddOutputFlag(cmd, &output, "table", "table", "json")
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if err := console.CheckOutput("--out", picture, plots.Formats()...); err != nil {
			return err
		}
		cfg, err := dataOf(cmd, args[0], *sets)
		if err != nil {
			return err
		}
		if !console.IsExperiment(args[0]) && cfg.Model.Transform == "auto" && len(cfg.Data.Context) == 0 && !cfg.Flagged("data.categories") {
			cfg.Data.Categories = trainedCategories(cfg, args[0], *sets)
		}
		d, err := datasets.Whole(cfg.Data, cfg.Seed, cfg.Dir)
		if err != nil {
			return err
		}
		if len(cfg.Data.DequantiseColumns) > 0 || cfg.Data.Dequantise == "uniform" && cfg.Data.IsTable() { // Whole ignores these keys, a training run does not
			whole := cfg.Data
			whole.ValidationFraction, whole.TestFraction, whole.TestPath, whole.TestLabels = nil, new(0.0), "", ""
			if _, _, err := datasets.Open(whole, cfg.Seed, cfg.Dir, datasets.View{}); err != nil {
				return err
			}
		}
		if picture != "" {
			fig, err := report.DataFigure(d)
			if err != nil {
				return console.FlagErrorf("--out", "%w", err)
			}
			if err := runs.SaveFigure(fig, picture, cmp.Or(console.FormatOf(picture), "png")); err != nil {
				return err
			}
		}
		about := d.Describe()
		if err := d.Verify(nil); err != nil {
			return err
		}
		about.Dataset = cfg.Data.Dataset
		suggested := datasets.Suggest(cfg.Data, cfg.Seed, cfg.Dir, d, about)
		if !console.IsExperiment(args[0]) && suggested.Path != "" {
			suggested.Path = args[0] // relative to the working directory, not to the folder of the data
		}
		if about.Keys, err = experiment.DataLine(suggested); err != nil {
			return err
		}
		if output == "json" {
			return console.WriteJSON(cmd.OutOrStdout(), about)
		}
		if err := renderData(cmd.OutOrStdout(), about); err != nil {
			return err
		}
		if picture != "" {
			if err := console.Printf(cmd.OutOrStdout(), "%s\n", picture); err != nil {
				return err
			}
		}
		return console.Printf(cmd.OutOrStdout(), "%s\n", about.Keys)
	}
	return cmd
}

// trainedCategories returns the categories that `train FILE` would model. cfg is the result of dataOf for the file.
func trainedCategories(cfg *experiment.Config, path string, sets []string) []string {
	if choice, err := autoconfig.ForData(path, console.InDataSection(sets)); err == nil {
		return choice.Config.Data.Categories
	}
	return datasets.FindCategories(cfg.Data, cfg.Dir) // Reading then gives the error of the table.
}

// dataOf returns an experiment with the data section to show: from an experiment's file, or made for a data file.
func dataOf(cmd console.Call, path string, sets []string) (*experiment.Config, error) {
	sets = console.InDataSection(sets)
	if console.IsExperiment(path) {
		return console.LoadExperiment(cmd, path, sets)
	}
	path = rowset.Each(path, filepath.Clean) // photos/ is a folder too
	kind, err := datasets.KindOf(path)
	if err != nil {
		return nil, err
	}
	folder := rowset.Folder(path)
	name, err := filepath.Rel(folder, path)
	if err != nil || rowset.Listed(path) != nil {
		folder, name = ".", path
	}
	return parseDataSection(kind, folder, name, sets)
}

// parseDataSection returns an experiment with the data section for a file of a kind in a folder. It opens no file.
func parseDataSection(kind, folder, name string, sets []string) (*experiment.Config, error) {
	text := fmt.Sprintf("data: {dataset: %s, path: %s}\ntrain: {steps: 1}\n", kind, strconv.Quote(name))
	cfg, err := recipes.Parse(filepath.Join(folder, "data.yaml"), []byte(text), sets)
	if err != nil {
		return nil, console.UsageError{Err: err}
	}
	return cfg, nil
}

// shownColumns and shownClasses limit the output.
const shownColumns, shownClasses = 16, 20

func renderData(w io.Writer, d *datasets.Description) error {
	if err := console.Printf(w, "%s (%s): %d %s of shape %s\n", d.Name, d.Dataset, d.Rows, console.Plural(d.Rows, "row"), listOf(d.Shape)); err != nil {
		return err
	}
	if err := renderColumns(w, d); err != nil {
		return err
	}
	if len(d.Classes) > 0 {
		var parts []string
		for i, name := range d.Classes[:min(len(d.Classes), shownClasses)] {
			parts = append(parts, fmt.Sprintf("%s (%d)", console.OneLine(name), d.Counts[i]))
		}
		if more := len(d.Classes) - shownClasses; more > 0 {
			parts = append(parts, fmt.Sprintf("and %d more", more))
		}
		if err := console.Printf(w, "%d %s, with their rows: %s\n", len(d.Classes), map[bool]string{true: "class", false: "classes"}[len(d.Classes) == 1], strings.Join(parts, ", ")); err != nil {
			return err
		}
	}
	for _, note := range d.Notes {
		if err := console.Printf(w, "note: %s\n", console.OneLine(note)); err != nil {
			return err
		}
	}
	return nil
}

// listOf writes numbers as YAML and JSON have them: [3, 8, 8].
func listOf(v []int) string { return strings.ReplaceAll(fmt.Sprint(v), " ", ", ") }

func renderColumns(w io.Writer, d *datasets.Description) error {
	if d.Alignment != nil {
		return renderAlignment(w, d.Alignment)
	}
	head := "column"
	if len(d.Shape) == 3 {
		head = "channel, y, x"
	}
	heads := []string{head, "mean", "std", "min", "max"}
	recorded := slices.ContainsFunc(d.Recorded, func(s string) bool { return s != "" })
	if recorded {
		heads = append(heads, "recorded as")
	}
	t := console.NewTable(w, heads...)
	shown := shownColumns
	if len(d.Columns) > 0 { // unlike pixels, each column of a table says something else
		shown *= 4
	}
	for i := range min(len(d.Mean), shown) {
		name := strconv.Itoa(i + 1)
		switch {
		case i < len(d.Columns):
			name = console.OneLine(d.Columns[i])
		case len(d.Shape) == 3:
			name = fmt.Sprintf("%d, %d, %d", i/(d.Shape[1]*d.Shape[2]), i/d.Shape[2]%d.Shape[1], i%d.Shape[2])
		}
		row := table.Row{name}
		mean := d.Mean[i]
		if math.Abs(mean) < 1e-12*d.Std[i] { // a rounding error of 0
			mean = 0
		}
		for _, v := range []float64{mean, d.Std[i], d.Least[i], d.Largest[i]} {
			row = append(row, fmt.Sprintf("%.5g", v))
		}
		if recorded {
			row = append(row, d.Recorded[i])
		}
		t.AppendRow(row)
	}
	rightAligned(t, 5)
	t.Render()
	if more := len(d.Mean) - shown; more > 0 {
		if err := console.Printf(w, "and %d more: -o json has them all\n", more); err != nil {
			return err
		}
	}
	return nil
}
