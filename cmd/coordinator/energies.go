package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/evaluation"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// energiesRequest has the settings of the command energies, and of a session's call energy.
type energiesRequest struct {
	pointsRequest
	out                                 string
	scores, outliers, oddCells, classes bool
	judge                               energyJudge
}

func newEnergiesCommand() *cobra.Command {
	var r energiesRequest
	cmd := &cobra.Command{
		Use:   "energies POINTS --run DIR | --energy NAME | --model FILE",
		Short: "Evaluate an energy at given points",
		Long: `Evaluate an energy at the points of a file or a folder: the energy of a trained model (--run), an analytic energy
(--energy), or one from a file (--model, see ` + "`coordinator sample --help`" + `). Points can have any format of training data:
tables (text, Excel, Parquet, JSON Lines), aligned sequences (FASTA, Stockholm, Clustal), arrays (npz, npy, safetensors,
PyTorch tensors, IDX) or images. You get one result for each row, in the same order: rules that select rows for a training run
are not applied, and a row without an energy has NaN and a note. The npz file has energy [n], with --gradients score [n,
dim], and the names of the rows if there are any. --out scores.csv writes the same as a table.

Points are in the units of the run's data. exp(-energy) is the density in these units up to a constant, and score = -∇E the
gradient of its logarithm. ` + "`coordinator evaluate`" + ` gives the constant, log Z.

For the default model of tables, --outliers adds outlier_score [n], by which --top and --labels then rank the rows. It is about
-log of the share of the model's rows that are as unusual: as far from the others, or of a far higher energy. The energy alone
also makes a row look unusual for not having a frequent value, such as 0.

A row with empty cells or NaN gets the energy of its known cells, -log ∫ exp(-E) over the others, and their number in gaps; it
has no score and no outlier score. --odd-cells adds odd_column, odd_value, odd_expected and odd_score: by how many nats the rest
of the row makes that value less likely. --classes adds class, the likeliest one, and p_CLASS for each.

A file with the format of the run's data is read with the settings of the experiment; --read changes them. From an npz file
with several arrays, x is used, or the one given by --read array=….`,
		Example: `  coordinator energies points.csv --run runs/two-moons --gradients --out energies.npz
  coordinator energies mutants.fasta --run runs/family --out scores.csv
  coordinator energies orders.csv --run runs/orders --top 10 --labels odd --figure energies.png
  coordinator energies orders.csv --run runs/orders --top 10 --odd-cells --out odd.csv
  coordinator energies runs/two-moons/samples.npz --run runs/two-moons
  coordinator energies grid.npy --energy double_well --set h=3 -o json
  coordinator energies points.npy --model energy.onnx --gradients`,
		Args: exactlyOneFile,
	}
	r.bind(cmd)
	runOnPoints(cmd, &r.pointsRequest, r.evaluate)
	return cmd
}

// bind gives every setting but the points its name and its default.
func (r *energiesRequest) bind(cmd call) {
	f := cmd.Flags()
	r.bindShared(cmd, "coordinates of a point, with --energy and --model (default: as in the points)", "how POINTS are read")
	f.BoolVar(&r.scores, "gradients", false, "write the score -∇E too")
	f.BoolVar(&r.outliers, "outliers", false, "write outlier scores too, for the default model of tables; --top and --labels imply it there")
	f.StringVar(&r.out, "out", "energies.npz", "npz `file`, or a table if it ends in .csv")
	f.BoolVar(&r.oddCells, "odd-cells", false, "name the cell of each row that is least likely given the others, with the value that was expected")
	f.BoolVar(&r.classes, "classes", false, "write p(class | x) too, for a run whose rows have labels")
	r.judge.add(cmd)
}

func (r *energiesRequest) answer(cmd call) (any, error) { return r.evaluate(cmd) }

// evaluate writes the energies of the points, and returns their summary.
func (r *energiesRequest) evaluate(cmd call) (_ *energySummary, err error) {
	if err := cmp.Or(r.energy.oneOf(r.dir), checkOutput("--out", r.out, "npz", "csv"), r.product.check()); err != nil {
		return nil, err
	}
	if err := r.judge.read(cmd, r.points, r.readings); err != nil {
		return nil, err
	}
	switch {
	case r.outliers && r.dir == "":
		return nil, usageErrorf("--outliers: works only with --run, for the default model of tables; rank by the energy instead")
	case r.product.asked() && (r.outliers || r.scores):
		return nil, usageErrorf("--gradients, --outliers: are those of one model, and do not work with --times or --weight: leave them out")
	}
	s, points, err := openWithPoints(cmd, r.dir, &r.energy, r.backend, r.points, r.readings, "known")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	got, err := r.score(cmd, s, points)
	if err != nil {
		return nil, err
	}
	if err := got.Write(r.out); err != nil {
		return nil, err
	}
	if err := sayUnfit(cmd.ErrOrStderr(), r.points, got); err != nil {
		return nil, err
	}
	summary := summarise(got, r.out)
	return summary, r.judge.judge(got, summary)
}

// ofWholeRows evaluates one model at the points that are not unfit. A run adds outlier scores if they are asked for, or would rank the rows.
func (r *energiesRequest) ofWholeRows(cmd call, s *source, points *datasets.Dataset) (*evaluation.Scores, error) {
	ctx, run := cmd.Context(), s.run
	if run == nil {
		m, _ := s.model() // only that of a run can fail
		if m.Data.Dim != points.Dim {
			return nil, fmt.Errorf("%s: rows of %d numbers, want %d as %s has", r.points, points.Dim, m.Data.Dim, m.Name)
		}
		return evaluation.ScoreRows(points, func(x []float64) (*evaluation.PointEnergies, error) {
			switch k := keptFor(cmd); {
			case s.file == nil:
				return evaluation.EnergiesOf(ctx, s.device, m.Energy, x, r.scores)
			case k != nil:
				return s.file.EnergiesBy(ctx, k.points, x, r.scores)
			}
			return evaluation.EnergiesOfFile(ctx, s.device, s.file, x, r.scores)
		})
	}
	if run.Parts.NoLaw {
		if err := printf(cmd.ErrOrStderr(), "loss.kind: %s teaches an energy whose exp(-E) is no density\n", run.Parts.Config.Loss.Kind); err != nil {
			return nil, err
		}
	}
	return run.Score(ctx, points, r.scores)
}

// readPoints reads the rows of a file in their own units, and prints the notes. like is the data section of a run. A file of the same
// format is read in the same way if possible, with the same columns, and otherwise with detected settings.
func readPoints(cmd call, path string, readings []string, like *datasets.Config, read func(data datasets.Config, dir string) (*datasets.Dataset, error)) (*datasets.Dataset, error) {
	cfg, err := dataOf(cmd, path, readings)
	if err != nil {
		return nil, err
	}
	sections := []datasets.Config{cfg.Data}
	if own := &sections[0]; own.Dataset == "npz" && own.Array == "" {
		names, err := datasets.ArrayNames(path)
		if err != nil {
			return nil, err
		}
		if len(names) > 1 {
			own.Array = "x"
		}
	}
	if like != nil && like.Dataset == cfg.Data.Dataset && len(readings) == 0 {
		as := *like
		as.Path = cfg.Data.Path
		sections = slices.Insert(sections, 0, as)
	}
	var last error // the error with detected settings is the most useful one
	for _, section := range sections {
		d, err := read(section, cfg.Dir)
		if err != nil {
			last = err
			continue
		}
		for _, note := range d.Notes {
			if err := printf(cmd.ErrOrStderr(), "%s: %s\n", path, note); err != nil {
				return nil, err
			}
		}
		return d, nil
	}
	return nil, last
}

// saidUnfit limits how many rows without an energy are listed.
const saidUnfit = 5

// sayUnfit lists rows without an energy, with the reasons.
func sayUnfit(w io.Writer, path string, s *evaluation.Scores) error {
	rows := slices.Sorted(maps.Keys(s.Unfit))
	for _, i := range rows[:min(len(rows), saidUnfit)] {
		name := fmt.Sprintf("row %d", i+1)
		if s.Names != nil {
			name += fmt.Sprintf(" (%.40s)", s.Names[i])
		}
		if err := printf(w, "%s: %s has no energy: %s\n", path, name, s.Unfit[i]); err != nil {
			return err
		}
	}
	if more := len(rows) - saidUnfit; more > 0 {
		return printf(w, "%s: and %d more, each with its note in the file\n", path, more)
	}
	return nil
}

// energySummary summarises many energies for the output.
type energySummary struct {
	Points    int      `json:"points"`
	Dim       int      `json:"dim"`
	Mean      *float64 `json:"mean"` // over the finite energies, like the fields below; null without any
	Std       *float64 `json:"std"`
	Least     *float64 `json:"min"`
	Largest   *float64 `json:"max"`
	NotFinite int      `json:"not_finite"`
	WithGaps  int      `json:"with_gaps,omitempty"` // rows with the energy of their known cells, which are left out of all other fields
	Scores    bool     `json:"scores"`
	Out       string   `json:"out"`

	ROCArea       *float64    `json:"roc_area,omitempty"`        // with --labels; of the outlier scores if there are any
	EnergyROCArea *float64    `json:"roc_area_energy,omitempty"` // that of the energies, beside it
	Top           []scoredRow `json:"top,omitempty"`             // with --top

	about string // the ROC area in words
}

type scoredRow struct {
	Name    string   `json:"name"`
	Energy  float64  `json:"energy"`
	Outlier *float64 `json:"outlier_score,omitempty"`
	OddCell string   `json:"odd_cell,omitempty"`
}

// energyJudge finds the rows of a file with the highest energies, and measures how well energies separate known classes.
type energyJudge struct {
	labels string
	top    int
	to     figureFile

	known []int // the class of each row, 0 or 1
	names []string
}

func (j *energyJudge) add(cmd call) {
	f := cmd.Flags()
	f.StringVar(&j.labels, "labels", "", "a `column` of POINTS with two values, the second of which marks the known outliers; prints the AUROC with which they are found")
	f.IntVar(&j.top, "top", 0, "name this many rows with the highest energies or outlier scores, which fit the model least")
	j.to.what = "how the energies are distributed"
	j.to.add(cmd)
}

func (j *energyJudge) read(cmd call, path string, readings []string) error {
	if j.top < 0 {
		return usageErrorf("--top: %d, want 0 or more rows", j.top)
	}
	if err := j.to.read(cmd); err != nil || j.labels == "" {
		return err
	}
	cfg, err := dataOf(cmd, path, readings)
	if err != nil {
		return err
	}
	cfg.Data.Labels, cfg.Data.Columns = j.labels, nil
	if cfg.Data.Categories == nil && cfg.Data.StateKind() == "real" { // ranks such as 3+ cannot be read otherwise
		cfg.Data.Categories = datasets.FindCategories(cfg.Data, cfg.Dir)
	}
	d, err := datasets.Whole(cfg.Data, 0, cfg.Dir)
	if err != nil {
		return usageErrorf("--labels: %w", err)
	}
	if j.known, j.names = d.Labels, d.ClassNames; d.Classes() != 2 {
		return usageErrorf("--labels: column %s has %d values, want two", j.labels, d.Classes())
	}
	if j.names == nil {
		j.names = []string{"0", "1"}
	}
	return nil
}

// judge adds the results to the summary and draws them.
func (j *energyJudge) judge(s *evaluation.Scores, into *energySummary) error {
	if j.known != nil && len(j.known) != len(s.Energy) {
		return usageErrorf("--labels: column %s has %d rows with a value, and there are %d energies: want a value in each row", j.labels, len(j.known), len(s.Energy))
	}
	sets := make([]plots.Named, 1)
	if j.known != nil {
		sets = []plots.Named{{Name: j.labels + " " + j.names[0]}, {Name: j.labels + " " + j.names[1]}}
	} else {
		sets[0].Name = "rows"
	}
	by, title, axis := s.Energy, "Energies", "energy (nats)"
	if s.Outlier != nil {
		by, title, axis = s.Outlier, "Outlier scores", "outlier score"
	}
	var order []int
	var energies [2][]float64
	for i, v := range s.Energy {
		if math.IsNaN(v) || math.IsInf(v, 0) || hasGaps(s, i) {
			continue
		}
		order = append(order, i)
		set := 0
		if j.known != nil {
			set = j.known[i]
		}
		sets[set].Values, energies[set] = append(sets[set].Values, by[i]), append(energies[set], v)
	}
	if area := diagnostics.ROCArea(sets[0].Values, sets[len(sets)-1].Values); j.known != nil && !math.IsNaN(area) {
		into.ROCArea = &area
		into.about = fmt.Sprintf("area under the ROC curve %.3f: how often a row with %s has more energy than one with %s", area, sets[1].Name, sets[0].Name)
		if s.Outlier != nil {
			into.EnergyROCArea = new(diagnostics.ROCArea(energies[0], energies[1]))
			into.about = fmt.Sprintf("area under the ROC curve %.3f: how often a row with %s has a higher outlier score than one with %s; %.3f by energy", area, sets[1].Name, sets[0].Name, *into.EnergyROCArea)
		}
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(by[b], by[a]) })
	for _, i := range order[:min(j.top, len(order))] {
		row := scoredRow{Name: s.Name(i), Energy: s.Energy[i], OddCell: oddCellOf(s, i)}
		if s.Outlier != nil {
			row.Outlier = &s.Outlier[i]
		}
		into.Top = append(into.Top, row)
	}
	return j.to.save(func() (*plots.Figure, error) {
		area, _, _ := strings.Cut(into.about, ":")
		return plots.Histograms(title, area, axis, sets...)
	})
}

func summarise(p *evaluation.Scores, out string) *energySummary {
	s := &energySummary{Points: len(p.Energy), Dim: p.Dim, Scores: p.Score != nil, Out: out}
	var finite []float64
	for i, v := range p.Energy {
		if math.IsNaN(v) || math.IsInf(v, 0) {
			s.NotFinite++
		} else if hasGaps(p, i) {
			s.WithGaps++
		} else {
			finite = append(finite, v)
		}
	}
	if len(finite) == 0 {
		return s
	}
	d := (&datasets.Dataset{Dim: 1, Rows: finite}).Describe()
	s.Mean, s.Std, s.Least, s.Largest = &d.Mean[0], &d.Std[0], &d.Least[0], &d.Largest[0]
	return s
}

func (s *energySummary) print(w io.Writer) error {
	what := "energies"
	if s.Scores {
		what = "energies and scores"
	}
	if s.Mean != nil {
		t := newTable(w, "points", "mean energy", "std", "min", "max")
		t.AppendRow([]any{s.Points, fmt.Sprintf("%.5g", *s.Mean), fmt.Sprintf("%.5g", *s.Std), fmt.Sprintf("%.5g", *s.Least), fmt.Sprintf("%.5g", *s.Largest)})
		rightAligned(t, 5)
		t.Render()
	}
	if len(s.Top) > 0 {
		heads := []string{"row", "energy"}
		if s.Top[0].Outlier != nil {
			heads = append(heads, "outlier score")
		}
		if s.Top[0].OddCell != "" {
			heads = append(heads, "odd cell")
		}
		t := newTable(w, heads...)
		for _, row := range s.Top {
			cells := []any{oneLine(row.Name), fmt.Sprintf("%.5g", row.Energy)}
			if row.Outlier != nil {
				cells = append(cells, fmt.Sprintf("%.3g", *row.Outlier))
			}
			if row.OddCell != "" {
				cells = append(cells, oneLine(row.OddCell))
			}
			t.AppendRow(cells)
		}
		t.Render()
	}
	if s.about != "" {
		if err := printf(w, "%s\n", sentence(w, "", s.about)); err != nil {
			return err
		}
	}
	if s.WithGaps > 0 {
		if err := printf(w, "%d %s missing values: the file has the energy of the known cells, which is not compared here\n", s.WithGaps, map[bool]string{true: "row has", false: "rows have"}[s.WithGaps == 1]); err != nil {
			return err
		}
	}
	if s.NotFinite > 0 {
		if err := printf(w, "%d of %d energies are not finite\n", s.NotFinite, s.Points); err != nil {
			return err
		}
	}
	return printf(w, "%s of %d %s → %s\n", what, s.Points, map[bool]string{true: "point", false: "points"}[s.Points == 1], s.Out)
}
