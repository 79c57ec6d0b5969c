package cli

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/evaluate/report"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

func newPlotCommand() *cobra.Command {
	cmd := &cobra.Command{
		Use:   "plot",
		Short: "Draw a run's landscape, samples, curves or ladder",
	}
	cmd.AddCommand(
		newPlotAllCommand(),
		newPlotKind("landscape", "Draw the model's density in two dimensions; as GIF, how it formed", "png", "svg", "pdf", "gif"),
		newPlotKind("samples", "Draw samples of the model next to held-out data", "png", "svg", "pdf"),
		newPlotKind("pairs", "Draw frequencies and pair correlations of bits or categories, samples against training rows", "png", "svg", "pdf"),
		newPlotKind("contacts", "Draw how strongly each pair of sites of a pairwise model is coupled", "png", "svg", "pdf"),
		newPlotKind("weights", "Draw the weights of a restricted Boltzmann machine on binary images", "png", "svg", "pdf"),
		newPlotKind("curves", "Draw loss, energies and acceptance over the training", "png", "svg", "pdf"),
		newPlotKind("ladder", "Draw β of every rung, how often neighbours swap, and how the ladder moved", "png", "svg", "pdf"),
		newPlotKind("trips", "Draw round trips and restarts over the rounds", "png", "svg", "pdf"),
		newPlotKind("updown", "Draw the share of walkers on every rung that come from the hottest one", "png", "svg", "pdf"),
		newPlotKind("energies", "Draw the energies on every rung, and what neighbours share", "png", "svg", "pdf"),
		newPlotKind("barrier", "Draw the communication barrier along the ladder", "png", "svg", "pdf"),
		newPlotKind("index", "Draw the rung of every walker, scan by scan", "png", "svg", "pdf"),
	)
	return cmd
}

func newPlotKind(kind, short string, formats ...string) *cobra.Command {
	var dirs []string
	var output, file string
	var b backendFlags
	cmd := &cobra.Command{
		Use:     kind + " --run DIR",
		Short:   short,
		Example: fmt.Sprintf("  coordinator plot %s --run runs/two-moons -o %s", kind, formats[len(formats)-1]),
		Args:    console.NoArgs,
	}
	about := "the run's folder"
	if kind == "curves" {
		about += "; given several times, the held-out curves and the loss of all runs are drawn together, in compared.<format> of the first folder"
	}
	cmd.Flags().StringArrayVar(&dirs, "run", nil, about)
	cmd.Flags().StringVar(&file, "file", "", "where to write it (default <run>/"+kind+".<format>)")
	cmd.Flags().StringVar(&file, "out", "", "the same as --file")
	var paper paperFlags
	paper.add(cmd)
	console.AddOutputFlag(cmd, &output, "png", formats...)
	known := cmd.PreRunE
	cmd.PreRunE = func(cmd *cobra.Command, args []string) error {
		if ending := console.FormatOf(output); ending != "" && file == "" { // -o fig.svg
			file, output = output, ending
		}
		return known(cmd, args)
	}
	tempered := slices.Contains(report.TemperingFigures, kind)
	if tempered {
		cmd.Long = short + ". It is read from the " + sampling.TemperingFile + " that\n" +
			"training with a ladder leaves in the run's folder, and that `coordinator tempering diagnose` and\n" +
			"`coordinator sample --tempering-out` write, also into folders that hold nothing else."
	} else if kind != "curves" {
		b.add(cmd)
	}
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		flag := "--file"
		if console.Changed(cmd, "out") {
			flag = "--out"
		}
		if err := console.CheckOutput(flag, file, formats...); err != nil {
			return err
		}
		if ending := console.FormatOf(file); ending != "" && ending != output {
			if console.Changed(cmd, "output") {
				return console.FlagErrorf(flag, "%s, want a name that ends in .%s, as -o says", file, output)
			}
			output = ending
		}
		on, err := paper.read(cmd)
		if err != nil {
			return err
		}
		if output == "gif" && on != (plots.Paper{}) {
			return console.FlagErrorf("-o", "gif, and the animation has its own layout: leave out --width, --font-size, --title and --panel")
		}
		if len(dirs) == 0 {
			return needRun("")
		}
		for _, dir := range dirs {
			if err := needRun(dir); err != nil {
				return err
			}
		}
		name := kind
		if len(dirs) > 1 {
			if kind != "curves" {
				return console.FlagErrorf("--run", "%d folders, want one: only `plot curves` draws several runs", len(dirs))
			}
			name = "compared"
		}
		if file == "" {
			file = filepath.Join(dirs[0], name+"."+output)
		}
		switch {
		case len(dirs) > 1:
			err = saved(file, output, on)(runs.CompareCurves(dirs))
		case tempered:
			err = saved(file, output, on)(report.TemperingFigure(dirs[0], kind))
		default:
			err = drawTo(cmd, kind, dirs[0], output, file, on, b)
		}
		if err != nil {
			return err
		}
		return console.Printf(cmd.OutOrStdout(), "%s\n", file)
	}
	return cmd
}

// paperFlags describe the layout of figures in a document.
type paperFlags struct {
	width, title, panel string
	fontSize            float64
}

var paperFlagNames = []string{"width", "font-size", "title", "panel"}

func (p *paperFlags) add(cmd console.Call) {
	f := cmd.Flags()
	f.StringVar(&p.width, "width", "", "`length` of the figure on paper, such as 3.3in, 84mm or 240pt (default: as on a screen)")
	f.Float64Var(&p.fontSize, "font-size", 9, "points of the names of axes")
	f.StringVar(&p.title, "title", "", "another `text` above the figure, or none")
	f.StringVar(&p.panel, "panel", "", "draw one panel alone, by its `name` or a part of it")
}

// lengthUnits are in points.
var lengthUnits = []struct {
	name   string
	points float64
}{{"in", 72}, {"mm", 72 / 25.4}, {"cm", 72 / 2.54}, {"pt", 1}}

func (p *paperFlags) read(cmd console.Call) (on plots.Paper, err error) {
	if console.Changed(cmd, "width") {
		for _, unit := range lengthUnits {
			if number, is := strings.CutSuffix(p.width, unit.name); is {
				if v, err := strconv.ParseFloat(strings.TrimSpace(number), 64); err == nil && v > 0 {
					on.Width = v * unit.points
				}
			}
		}
		if on.Width == 0 {
			return on, console.FlagErrorf("--width", "%q, want a length such as 3.3in, 84mm, 8.4cm or 240pt", p.width)
		}
	}
	if console.Changed(cmd, "font-size") {
		if on.FontSize = p.fontSize; !(on.FontSize > 0) {
			return on, console.FlagErrorf("--font-size", "%g, want points above 0", p.fontSize)
		}
	}
	if console.Changed(cmd, "title") {
		if on.Title = &p.title; p.title == "none" {
			on.Title = new(string)
		}
	}
	on.Panel = p.panel
	return on, nil
}

// figureFile is the flag --figure of a command that draws its results.
type figureFile struct {
	what  string // what it shows; the samples by default
	path  string
	paper paperFlags
	on    plots.Paper
}

func (f *figureFile) add(cmd console.Call) {
	cmd.Flags().StringVar(&f.path, "figure", "", "draw "+cmp.Or(f.what, "the samples")+" into this `file`, .png, .svg or .pdf")
	f.paper.add(cmd)
}

func (f *figureFile) read(cmd console.Call) (err error) {
	if f.path == "" {
		for _, name := range paperFlagNames {
			if console.Changed(cmd, name) {
				return console.FlagErrorf("--"+name, "is about a figure, use --figure with it")
			}
		}
		return nil
	}
	if _, err := pictureFormat("figure", f.path); err != nil {
		return err
	}
	f.on, err = f.paper.read(cmd)
	return err
}

func (f *figureFile) save(draw func() (*plots.Figure, error)) error {
	if f.path == "" {
		return nil
	}
	format, err := pictureFormat("figure", f.path)
	if err != nil {
		return err
	}
	return saved(f.path, format, f.on)(draw())
}

// saved returns a function that writes a figure, and passes on the error of drawing it.
func saved(file, output string, on plots.Paper) func(*plots.Figure, error) error {
	return func(fig *plots.Figure, err error) error {
		if err != nil {
			return err
		}
		if fig, err = fig.On(on); err != nil {
			return console.UsageError{Err: err}
		}
		return runs.SaveFigure(fig, file, output)
	}
}

func newPlotAllCommand() *cobra.Command {
	var dir, out, output string
	var b backendFlags
	var paper paperFlags
	cmd := &cobra.Command{
		Use:   "all --run DIR",
		Short: "Draw every figure of a run's report, a file each",
		Long: `Draw every figure of a run's report into its own file. For runs in two dimensions with train.frames above 0, landscape.gif
shows how the landscape formed; it always has its own layout.`,
		Example: "  coordinator plot all --run runs/two-moons -o pdf --width 3.3in --font-size 8 --title none",
		Args:    console.NoArgs,
	}
	cmd.Flags().StringVar(&dir, "run", "", "the run's folder")
	cmd.Flags().StringVar(&out, "out", "", "`folder` of the files (default: the run's)")
	console.AddOutputFlag(cmd, &output, "png", plots.Formats()...)
	paper.add(cmd)
	b.add(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) (err error) {
		if err := needRun(dir); err != nil {
			return err
		}
		if err := console.CheckFolderName("--out", out); err != nil {
			return err
		}
		if paper.panel != "" {
			return console.FlagErrorf("--panel", "%q, and figures have panels of their own: use `coordinator plot KIND` for one", paper.panel)
		}
		on, err := paper.read(cmd)
		if err != nil {
			return err
		}
		if out == "" {
			out = dir
		}
		run, err := openRun(cmd, dir, b)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, run.Close()) }()
		save := func(kind string) func(*plots.Figure, error) error {
			return func(fig *plots.Figure, err error) error {
				file := filepath.Join(out, kind+"."+output)
				if err := saved(file, output, on)(fig, err); err != nil {
					return fmt.Errorf("%s: %w", kind, err)
				}
				return console.Printf(cmd.OutOrStdout(), "%s\n", file)
			}
		}
		if err := os.MkdirAll(out, 0o777); err != nil {
			return console.FlagErrorf("--out", "%w", err)
		}
		for _, kind := range report.New(run.Parts).FigureKinds() {
			if err := save(kind)(run.Figure(cmd.Context(), kind)); err != nil {
				return err
			}
		}
		if err := save("curves")(report.CurvesFigure(dir, run.Parts.Config.Name)); err != nil {
			return err
		}
		kinds, err := report.TemperingKinds(dir)
		if err != nil {
			return err
		}
		for _, kind := range kinds {
			if err := save(kind)(report.TemperingFigure(dir, kind)); err != nil {
				return err
			}
		}
		gif, err := report.FormingGIF(dir, run.Parts.Config.Name)
		if gif == nil || err != nil { // nil: the training kept no pictures of the landscape
			return err
		}
		file := filepath.Join(out, "landscape.gif")
		if err := runs.WriteFile(file, gif); err != nil {
			return err
		}
		return console.Printf(cmd.OutOrStdout(), "%s\n", file)
	}
	return cmd
}

func drawTo(cmd *cobra.Command, kind, dir, output, file string, on plots.Paper, b backendFlags) (err error) {
	cfg, err := runs.LoadExperiment(dir)
	if err != nil {
		return err
	}
	var fig *plots.Figure
	switch {
	case output == "gif":
		gif, err := report.FormingGIF(dir, cfg.Name)
		if err != nil {
			return err
		}
		if gif == nil {
			return fmt.Errorf("run %s: no frames in it, use train.frames above 0 and data of 2 dimensions", dir)
		}
		return runs.WriteFile(file, gif)
	case kind == "curves":
		if fig, err = report.CurvesFigure(dir, cfg.Name); err != nil {
			return err
		}
	default:
		run, err := openRun(cmd, dir, b)
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, run.Close()) }()
		if fig, err = run.Figure(cmd.Context(), kind); err != nil {
			return err
		}
	}
	return saved(file, output, on)(fig, nil)
}
