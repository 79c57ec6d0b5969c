package cli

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

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/usertext"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// energiesRequest has the settings of the command energies, and of a session's calls energy and log_prob.
type energiesRequest struct {
	pointsRequest
	out      string
	contexts string
	label    string
	effort   effortFlags
	asked    query.ScoreRequest
	ranking  rankingFlags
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
gradient of its logarithm. ` + "`coordinator evaluate`" + ` gives the constant, log Z. --log-prob adds log_prob [n], the
normalised log density in nats. It is refused unless the run's evaluation has a reliable log Z of these weights.

For the default model of tables, --outliers adds outlier_score [n], by which --top and --labels then rank the rows. It is about
-log of the share of the model's rows that are as unusual: as far from the others, or of a far higher energy. The energy alone
also makes a row look unusual for not having a frequent value, such as 0.

A row with empty cells or NaN gets the energy of its known cells, -log ∫ exp(-E) over the others, their number in gaps, and
its standard error in std_err; it has no score. --odd-cells adds odd_column, odd_value, odd_expected and odd_score: by how
many nats the rest of the row makes that value less likely. --classes adds class, the likeliest one, and p_CLASS for each.

The energy of a flow is -log p, by its divergence, and needs complete rows. With more than 64 numbers in a row it is an estimate,
whose standard error is in std_err [n]. Labels have the shares of the training rows, unless --label names one.

A conditional model gives E(y | x). Its contexts x are in --contexts, or else beside y in POINTS. --log-prob then measures
log Z(x) of each context as ` + "`coordinator predict`" + ` does, and adds log_z and log_z_error [n].

A file with the format of the run's data is read with the settings of the experiment; --read changes them. From an npz file
with several arrays, x is used, or the one given by --read array=….`,
		Example: `  coordinator energies points.csv --run runs/two-moons --gradients --out energies.npz
  coordinator energies points.csv --run runs/two-moons --log-prob --out densities.csv
  coordinator energies mutants.fasta --run runs/family --out scores.csv
  coordinator energies orders.csv --run runs/orders --top 10 --labels odd --figure energies.png
  coordinator energies orders.csv --run runs/orders --top 10 --odd-cells --out odd.csv
  coordinator energies runs/two-moons/samples.npz --run runs/two-moons
  coordinator energies grid.npy --energy double_well --set h=3 -o json
  coordinator energies points.npy --model energy.onnx --gradients`,
		Args: console.ExactlyOneFile,
	}
	r.bind(cmd)
	runSummarised(cmd, &r.points, r.evaluate)
	return cmd
}

// bind gives every setting but the points its name and its default.
func (r *energiesRequest) bind(cmd console.Call) {
	f := cmd.Flags()
	r.bindShared(cmd, "coordinates of a point, with --energy and --model (default: as in the points)", "how POINTS are read")
	f.BoolVar(&r.asked.Gradients, "gradients", false, "write the score -∇E too")
	f.BoolVar(&r.asked.LogProb, "log-prob", r.asked.LogProb, "write the log density too, in nats and in the units of the data")
	f.BoolVar(&r.asked.Outliers, "outliers", false, "write outlier scores too, for the default model of tables; --top and --labels imply it there")
	f.StringVar(&r.out, "out", "energies.npz", "npz `file`, or a table if it ends in .csv")
	f.BoolVar(&r.asked.OddCells, "odd-cells", false, "name the cell of each row that is least likely given the others, with the value that was expected")
	f.BoolVar(&r.asked.Classes, "classes", false, "write p(class | x) too, for a run whose rows have labels")
	f.BoolVar(&r.asked.OfMixture, "mixture", false, "ask the Student mixture with which the run is compared, in place of its model")
	f.StringVar(&r.contexts, "contexts", "", "`file` with a context for each point, or one for all, for a conditional model (default: those in POINTS)")
	f.StringVar(&r.label, "label", "", "`class` of all points, for p(x | class) of a flow with labels")
	r.effort.add(cmd)
	r.ranking.add(cmd)
}

// bindSession adds the field for estimators, which must return a number, and that for the energies which a call of sample has deferred.
func (r *energiesRequest) bindSession(cmd console.Call) {
	cmd.Flags().BoolVar(&r.asked.DespiteDoubt, "despite-doubt", false, "give log-probabilities without a reliable log Z, and say so in log_z_doubt")
	cmd.Flags().BoolVar(&r.asked.OfSamples, "of-samples", false, "the points are samples of a table, which have values in the cells that a rule empties")
}

func (r *energiesRequest) answer(cmd console.Call) (any, error) { return r.evaluate(cmd) }

// evaluate writes the energies of the points, and returns their summary.
func (r *energiesRequest) evaluate(cmd console.Call) (_ *energySummary, err error) {
	if err := cmp.Or(r.energy.oneOf(r.dir), console.CheckOutput("--out", r.out, "npz", "csv"), r.product.check()); err != nil {
		return nil, err
	}
	if err := r.ranking.read(cmd, r.points, r.readings); err != nil {
		return nil, err
	}
	s, points, err := openWithPoints(cmd, r.dir, &r.energy, r.backend, r.points, r.readings, "known")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	r.asked.ForRanking = r.ranking.top > 0 || r.ranking.labels != ""
	if r.asked.Product, err = r.product.read(cmd, s.Model); err != nil {
		return nil, err
	}
	if r.label != "" {
		r.asked.Product.Label = &r.label
	}
	if err := r.addContexts(cmd, s.Model); err != nil {
		return nil, err
	}
	got, err := s.Score(cmd.Context(), points, r.asked)
	if err != nil {
		return nil, err
	}
	if err := writeScores(cmd, r.out, got); err != nil {
		return nil, err
	}
	if err := sayUnfit(cmd.ErrOrStderr(), r.points, got); err != nil {
		return nil, err
	}
	summary := summarise(console.CallerOf(cmd), got, r.out)
	summary.Breaches = breachNotes(got)
	for _, note := range summary.Breaches {
		if err := console.Printf(cmd.ErrOrStderr(), "%s: %s\n", r.points, console.OneLine(note)); err != nil {
			return nil, err
		}
	}
	summary.Unseen = points.UnseenNotes()
	if x := r.asked.Contexts; x != nil {
		summary.Unseen = x.UnseenNotes()
		if got.Integrals != nil {
			summary.Contexts = new(summariseContexts(console.CallerOf(cmd), *got.Integrals, x))
		}
	}
	return summary, r.ranking.show(got, summary)
}

// addContexts reads the contexts of a conditional model into the request. Without --contexts they may be in the file of the points.
func (r *energiesRequest) addContexts(cmd console.Call, m *query.Model) (err error) {
	if m.Context() == nil && r.contexts == "" || !r.asked.LogProb {
		if err := console.RefuseFlags(cmd, "works only with --log-prob of a conditional model", "scans", "seed"); err != nil {
			return err
		}
	}
	r.asked.Effort = r.effort.read(cmd)
	switch {
	case r.contexts != "":
		r.asked.Contexts, err = readModelContexts(cmd, m, r.contexts, nil)
	case m.Context() != nil:
		like, array := m.ContextSettings()
		if r.asked.Contexts, err = readPointsOr(cmd, r.points, encodingAmong(r.readings), &like, array, m.ReadContextsBeside); err != nil {
			return nil // the question is refused for the lack of contexts, unless it has a worse fault
		}
	}
	return err
}

// writeScores writes all results for each row, as a table or as arrays.
func writeScores(cmd console.Call, path string, s *query.Scores) error {
	file, n := s.Scores, len(s.Energy)
	add := func(name string, column any) {
		file.More = append(file.More, datasets.Array{Name: name, Shape: []int{n}, Data: column})
	}
	if s.LogProb != nil {
		add("log_prob", s.LogProb)
	}
	if in := s.Integrals; in != nil {
		add("log_z", in.LogZ)
		add("log_z_error", in.LogZError)
		doubts := make([]string, n)
		for i, why := range in.Unreliable {
			doubts[i] = why
		}
		add("log_z_doubt", doubts)
	}
	if s.Missing != nil {
		add("gaps", s.Missing)
	}
	if slices.ContainsFunc(s.Broken, func(rules []string) bool { return rules != nil }) {
		texts := make([]string, n)
		for i, rules := range s.Broken {
			texts[i] = strings.Join(rules, "; ")
		}
		add("broken_rules", texts)
	}
	if s.OddCells != nil {
		columns, values, expected, scores := make([]string, n), make([]string, n), make([]string, n), make([]float64, n)
		for i, c := range s.OddCells {
			columns[i], values[i], expected[i], scores[i] = c.Column, c.ValueText, c.ExpectedText, c.Score
		}
		add("odd_column", columns)
		add("odd_value", values)
		add("odd_expected", expected)
		add("odd_score", scores)
	}
	if c := s.Classes; c != nil {
		likeliest := make([]string, n)
		add("class", likeliest)
		for class, name := range c.Names {
			column := slices.Repeat([]float64{math.NaN()}, n)
			for i, of := range c.Probabilities {
				if of != nil {
					column[i], likeliest[i] = of[class], c.Names[slices.Index(of, slices.Max(of))]
				}
			}
			add("p_"+name, column)
		}
	}
	if s.StdErr != nil {
		add("std_err", s.StdErr)
	}
	if findPipe(cmd, path) != nil {
		return writeArrays(cmd, path, file.ListArrays())
	}
	return file.Write(path)
}

// readPoints reads the rows of a file in their own units, and prints the notes. like is the data section of a run. A file of the same
// format is read in the same way if possible, with the same columns, and otherwise with detected settings.
func readPoints(cmd console.Call, path string, readings []string, like *datasets.Config, read pointsReader) (*datasets.Dataset, error) {
	return readPointsOr(cmd, path, readings, like, "x", read)
}

// A pointsReader reads the rows of a file.
type pointsReader = func(query.RowsFile) (*datasets.Dataset, error)

// readFlatRows is the pointsReader for vectors that belong to no run. gaps is that of [datasets.View].
func readFlatRows(gaps string) pointsReader {
	return func(f query.RowsFile) (*datasets.Dataset, error) {
		return datasets.ToScore(f.Data, 0, f.Dir, datasets.View{Flat: true, Gaps: gaps, Content: f.Content})
	}
}

// readPointsOr is readPoints with the array that is taken from an npz file with several.
func readPointsOr(cmd console.Call, path string, readings []string, like *datasets.Config, array string, read pointsReader) (*datasets.Dataset, error) {
	file, err := locateRows(cmd, path, readings)
	if err != nil {
		return nil, err
	}
	sections := []datasets.Config{file.Data}
	if own := &sections[0]; own.Dataset == "npz" && own.Array == "" {
		names, err := datasets.ArrayNames(path)
		if err != nil {
			return nil, err
		}
		if len(names) > 1 {
			own.Array = array
		}
	}
	if like != nil && like.Dataset == file.Data.Dataset && len(readings) == len(encodingAmong(readings)) {
		as := *like
		as.Path = file.Data.Path
		if len(readings) > 0 {
			as.Encoding = file.Data.Encoding
		} else if as.Encoding != "" { // It is that of the run's own file. Others, such as its samples, may be UTF-8.
			as.Encoding = "utf-8"
		}
		sections = slices.Insert(sections, 0, as)
	}
	var last error // the error with detected settings is the most useful one
	for _, file.Data = range sections {
		d, err := read(file)
		if _, unread := errors.AsType[*usertext.Error](err); unread && len(sections) > 1 && len(readings) == 0 && like.Encoding != "" {
			file.Data.Encoding = like.Encoding
			d, err = read(file)
		}
		if _, unread := errors.AsType[*usertext.Error](err); unread && cmd.Flags().Lookup("read") != nil {
			err = fmt.Errorf("%w; for this file use --read encoding=NAME", err)
		}
		if err != nil {
			last = err
			continue
		}
		if err := console.PrintFileNotes(cmd.ErrOrStderr(), path, d.Notes); err != nil {
			return nil, err
		}
		d.Name = path // as the user wrote it, for messages
		return d, nil
	}
	return nil, last
}

// encodingAmong returns the values of --read that name the encoding.
func encodingAmong(readings []string) []string {
	return slices.DeleteFunc(console.InDataSection(readings), func(set string) bool { return !strings.HasPrefix(set, "data.encoding=") })
}

// saidUnfit limits how many rows without an energy are listed.
const saidUnfit = 5

// sayUnfit lists rows without an energy, with the reasons.
func sayUnfit(w io.Writer, path string, s *query.Scores) error {
	rows := slices.Sorted(maps.Keys(s.Unfit))
	for _, i := range rows[:min(len(rows), saidUnfit)] {
		name := fmt.Sprintf("row %d", i+1)
		if s.Names != nil {
			name += fmt.Sprintf(" (%.40s)", s.Names[i])
		}
		if err := console.Printf(w, "%s: %s has no energy: %s\n", path, name, s.Unfit[i]); err != nil {
			return err
		}
	}
	if more := len(rows) - saidUnfit; more > 0 {
		return console.Printf(w, "%s: and %d more, each with its note in the file\n", path, more)
	}
	return nil
}

// breachNotes names the first rows that break a rule, and counts the others.
func breachNotes(s *query.Scores) (notes []string) {
	rows := 0
	for i, rules := range s.Broken {
		if rules == nil {
			continue
		}
		if rows++; rows <= saidUnfit {
			notes = append(notes, fmt.Sprintf("row %.40s breaks the %s %s", s.Name(i), console.Plural(len(rules), "rule"), strings.Join(rules, "; ")))
		}
	}
	if rows > saidUnfit {
		notes = append(notes, fmt.Sprintf("%d more rows break a rule, see broken_rules", rows-saidUnfit))
	}
	return notes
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
	Unseen    []string `json:"unseen,omitempty"`   // a note for each column with categories that no training row has
	Breaches  []string `json:"breaches,omitempty"` // notes on the rows that break a rule of the table

	LogZDoubt   string   `json:"log_z_doubt,omitempty"`   // with despite_doubt in a session: a template, as that of an error
	MeanLogProb *float64 `json:"mean_log_prob,omitempty"` // with --log-prob, of the same rows as Mean, if it is finite

	MeanStdErr *float64 `json:"mean_std_err,omitempty"` // of the same rows, if their energies are estimates

	Contexts *contextsSummary `json:"contexts,omitempty"` // with --log-prob of a conditional model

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

func summarise(c advice.Caller, p *query.Scores, out string) *energySummary {
	s := &energySummary{Points: len(p.Energy), Dim: p.Dim, Scores: p.Score != nil, Out: out}
	if p.LogZDoubt != nil {
		s.LogZDoubt = c.RestateError(spellTemplate(c, p.LogZDoubt.Message), p.LogZDoubt)
	}
	var energies []float64
	var logProb, stdErr float64
	for i, v := range p.Energy {
		if math.IsNaN(v) || math.IsInf(v, 0) {
			s.NotFinite++
		} else if p.Incomplete(i) {
			s.WithGaps++
		} else {
			energies = append(energies, v)
			if p.LogProb != nil {
				logProb += p.LogProb[i]
			}
			if p.StdErr != nil {
				stdErr += p.StdErr[i]
			}
		}
	}
	if len(energies) == 0 {
		return s
	}
	if p.LogProb != nil {
		s.MeanLogProb = finite(logProb / float64(len(energies)))
	}
	if stdErr > 0 { // Beside rows with gaps, complete ones are exact.
		s.MeanStdErr = finite(stdErr / float64(len(energies)))
	}
	d := (&datasets.Dataset{Dim: 1, Rows: energies}).Describe()
	s.Mean, s.Std, s.Least, s.Largest = &d.Mean[0], &d.Std[0], &d.Least[0], &d.Largest[0]
	return s
}

func (s *energySummary) print(w io.Writer) error {
	what := "energies"
	if s.Scores {
		what = "energies and scores"
	}
	if s.Mean != nil {
		t := console.NewTable(w, "points", "mean energy", "std", "min", "max")
		t.AppendRow([]any{s.Points, fmt.Sprintf("%.5g", *s.Mean), fmt.Sprintf("%.5g", *s.Std), fmt.Sprintf("%.5g", *s.Least), fmt.Sprintf("%.5g", *s.Largest)})
		rightAligned(t, 5)
		t.Render()
	}
	if s.MeanLogProb != nil {
		if err := console.Printf(w, "mean log density %.5g nats\n", *s.MeanLogProb); err != nil {
			return err
		}
	}
	if s.MeanStdErr != nil {
		if err := console.Printf(w, "the divergence of the flow is estimated: a row has a standard error of about %.2g nats, see std_err\n", *s.MeanStdErr); err != nil {
			return err
		}
	}
	if s.Contexts != nil {
		if err := console.Printf(w, "%s\n", console.Wrap("log Z(x): ", s.Contexts.Verdict)); err != nil {
			return err
		}
	}
	if len(s.Top) > 0 {
		heads := []string{"row", "energy"}
		if s.Top[0].Outlier != nil {
			heads = append(heads, "outlier score")
		}
		if s.Top[0].OddCell != "" {
			heads = append(heads, "odd cell")
		}
		t := console.NewTable(w, heads...)
		for _, row := range s.Top {
			cells := []any{console.OneLine(row.Name), fmt.Sprintf("%.5g", row.Energy)}
			if row.Outlier != nil {
				cells = append(cells, fmt.Sprintf("%.3g", *row.Outlier))
			}
			if row.OddCell != "" {
				cells = append(cells, console.OneLine(row.OddCell))
			}
			t.AppendRow(cells)
		}
		t.Render()
	}
	if s.about != "" {
		if err := console.Printf(w, "%s\n", console.Sentence(w, "", s.about)); err != nil {
			return err
		}
	}
	if s.WithGaps > 0 {
		if err := console.Printf(w, "%d %s missing values: the file has the energy of the known cells, which is not compared here\n", s.WithGaps, map[bool]string{true: "row has", false: "rows have"}[s.WithGaps == 1]); err != nil {
			return err
		}
	}
	if s.NotFinite > 0 {
		if err := console.Printf(w, "%d of %d energies are not finite\n", s.NotFinite, s.Points); err != nil {
			return err
		}
	}
	return console.Printf(w, "%s of %d %s → %s\n", what, s.Points, map[bool]string{true: "point", false: "points"}[s.Points == 1], s.Out)
}
