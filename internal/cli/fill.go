package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"math"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/kelvin-ebm/kelvin/internal/cli/console"
	"github.com/kelvin-ebm/kelvin/internal/runs/query"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/sampling/ask"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
)

// fillRequest has the settings of the command fill, and of a session's call with that name.
type fillRequest struct {
	pointsRequest
	out, mask, page string
	options         ask.FillOptions
	figure          figureFile
}

func newFillCommand() *cobra.Command {
	var r fillRequest
	cmd := &cobra.Command{
		Use:   "fill FILE --run DIR | --energy NAME | --model FILE",
		Short: "Fill the empty cells of a table, or inpaint images",
		Long: `Fill the empty cells of a table, or the NaN or masked numbers of arrays and images, from their distribution given the rest of
each row. A number gets its conditional mean, a category or a site its likeliest value. A CSV file keeps every other byte.

--interval 0.9 adds COLUMN_lower and COLUMN_upper for each column with gaps, or COLUMN_probability for a category. --draws N
writes N completions of each row instead, with the columns row and draw; unlike the mean, they keep steps, bounds and separate
modes. Both add the columns ess and note. An npz file has x, filled (1 where a number was filled), ess and note, the words of
filled categories, and on request lower, upper and draws [rows, N, …].

Tables, plain energies with a mixture, and rows with few missing values are filled by importance sampling. Other rows, and those
where it fails, get four ladders each, which takes seconds for an image. A row is named as not reliable if its effective sample
size (ESS) is below 30, if its own ladders had too few restarts to find other modes, or if its known cells are unlike any
training row. If few rows have doubtful ladders, they first run again, with twice the ladders and scans. FILE is read as by ` + "`coordinator energies`" + `.`,
		Example: `  coordinator fill gaps.csv --run runs/houses --out filled.csv
  coordinator fill gaps.csv --run runs/houses --interval 0.9 --out filled.csv --page filled.html
  coordinator fill digits.npy --run runs/mnist --mask lower-half.npy --draws 6 --out filled.npz --figure filled.png
  coordinator fill spins.csv --model glass.npz --set states=spins --out filled.csv`,
		Args: console.ExactlyOneFile,
	}
	r.bind(cmd)
	runSummarised(cmd, &r.points, r.fill)
	return cmd
}

// bind gives every setting but the file its name and its default.
func (r *fillRequest) bind(cmd console.Call) {
	f := cmd.Flags()
	r.bindShared(cmd, "coordinates of a row, with --energy and --model (default: as in FILE)", "how FILE is read")
	f.StringVar(&r.mask, "mask", "", "`file` of an array with one mask for all rows or one for each: numbers are filled where it is not 0")
	f.StringVar(&r.out, "out", "", "`file` of the result: .csv, .parquet or .npz (default filled.csv for a table, else filled.npz)")
	f.IntVar(&r.options.Draws, "draws", 0, "write this many completions of each row")
	f.Float64Var(&r.options.Interval, "interval", 0, "write central intervals of this `probability`, such as 0.9")
	f.IntVar(&r.options.Scans, "scans", 0, "measured scans for rows that need ladders (default 600)")
	f.Uint64Var(&r.options.Seed, "seed", sampling.Seed, "seed")
	f.StringVar(&r.page, "page", "", "write an HTML `file` that shows the first rows with their filled parts marked")
	r.figure.what = "the first rows with their filled parts"
	r.figure.add(cmd)
}

func (r *fillRequest) answer(cmd console.Call) (any, error) { return r.fill(cmd) }

func (r *fillRequest) check(cmd console.Call) error {
	if err := r.options.Validate(); err != nil {
		return advice.WithFlag("--"+advice.KeyOf(err), console.UsageErrorf("--%w", err))
	}
	return cmp.Or(r.energy.oneOf(r.dir), r.product.check(), console.CheckOutput("--out", r.out, "csv", "tsv", "txt", "parquet", "npz"), console.CheckOutput("--page", r.page, "html"), r.figure.read(cmd))
}

// fill writes the filled rows, and returns their summary.
func (r *fillRequest) fill(cmd console.Call) (_ *fillSummary, err error) {
	if err := r.check(cmd); err != nil {
		return nil, err
	}
	s, points, err := openWithPoints(cmd, r.dir, &r.energy, r.backend, r.points, r.readings, "fill")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, s.close()) }()
	if r.out == "" {
		r.out = map[bool]string{true: "filled.csv", false: "filled.npz"}[points.Sheet != nil]
	}
	asked := query.FillRequest{FillOptions: r.options}
	if asked.Mask, err = r.readMask(cmd); err != nil {
		return nil, err
	}
	if asked.Product, err = r.product.read(cmd, s.Model); err != nil {
		return nil, err
	}
	show, _ := detailFlags{}.show(cmd.ErrOrStderr())
	bar := &roundTable{w: cmd.ErrOrStderr(), show: show}
	if bar.asBar() {
		asked.Progress = bar.scan
	}
	job := &filling{draws: r.options.Draws, points: points}
	job.Filled, err = s.Fill(cmd.Context(), points, asked)
	if bar.done(); err != nil {
		return nil, err
	}
	if err := job.write(cmd, r.out); err != nil {
		return nil, err
	}
	summary := job.summarise(r.out)
	summary.Unseen = points.UnseenNotes()
	title := fmt.Sprintf("%s, filled by %s", filepath.Base(r.points), r.product.name(s.Name()))
	figure := func() (*plots.Figure, error) { return job.Figure(title) }
	if err := r.figure.save(figure); err != nil || r.page == "" {
		return summary, err
	}
	return summary, job.writePage(r.page, title, summary, figure)
}

// readMask reads the file of --mask; nil without one.
func (r *fillRequest) readMask(cmd console.Call) (*datasets.Dataset, error) {
	if r.mask == "" {
		return nil, nil
	}
	mask, err := readPoints(cmd, r.mask, nil, nil, readFlatRows(""))
	if err != nil {
		return nil, advice.Flagf("--mask", "%w", err)
	}
	return mask, nil
}

// filling has the rows of a file with their answers, for the output.
type filling struct {
	*query.Filled
	draws  int // of each row
	points *datasets.Dataset
}

// fillSummary summarises filled rows for the output.
type fillSummary struct {
	Rows         int `json:"rows"`
	RowsWithGaps int `json:"rows_with_gaps"`
	Cells        int `json:"cells"`
	Empty        int `json:"rows_without_known_cells"`
	Tempered     int `json:"rows_by_ladders"`
	// The median and the lowest ESS of the rows with gaps; null if all answers are exact.
	MedianESS  *float64      `json:"ess_median"`
	LowestESS  *float64      `json:"ess_min"`
	Unreliable []doubtfulRow `json:"unreliable"`
	Unfilled   []string      `json:"columns_not_in_model"` // that have empty cells
	Out        string        `json:"out"`
	Unseen     []string      `json:"unseen,omitempty"` // as in energySummary
}

type doubtfulRow struct {
	Row  int    `json:"row"` // from 1 on
	Name string `json:"name,omitempty"`
	Why  string `json:"why"`
}

func (f *filling) summarise(out string) *fillSummary {
	s := &fillSummary{Rows: len(f.Given), Tempered: f.Tempered, Unreliable: []doubtfulRow{}, Unfilled: []string{}, Out: out}
	var sizes []float64
	for i, row := range f.Given {
		before := s.Cells
		for j := range row {
			if f.WasMissing(i, j) && !math.IsNaN(f.Rows[i][j]) {
				s.Cells++
			}
		}
		if s.Cells > before {
			s.RowsWithGaps++
		}
		if s.Cells-before == len(f.Cells) {
			s.Empty++
		}
		if !math.IsInf(f.ESS[i], 1) {
			sizes = append(sizes, f.ESS[i])
		}
	}
	if slices.Sort(sizes); len(sizes) > 0 {
		s.MedianESS, s.LowestESS = &sizes[len(sizes)/2], &sizes[0]
	}
	for _, i := range slices.Sorted(maps.Keys(f.Doubts)) {
		row := doubtfulRow{Row: i + 1, Why: f.Doubts[i]}
		if f.points.Names != nil {
			row.Name = f.points.Names[i]
		}
		s.Unreliable = append(s.Unreliable, row)
	}
	if sheet := f.points.Sheet; sheet != nil {
		for field, name := range sheet.Names {
			if !slices.Contains(sheet.Fields, field) && slices.ContainsFunc(sheet.Rows, func(row []string) bool { return field >= len(row) || row[field] == "" }) {
				s.Unfilled = append(s.Unfilled, name)
			}
		}
	}
	return s
}

// verdict says in one sentence how good the answers are.
func (s *fillSummary) verdict() string {
	text := "all answers are exact"
	switch {
	case s.Cells == 0:
		text = "nothing to fill"
	case s.MedianESS != nil:
		text = fmt.Sprintf("ESS of a row: median %.0f, lowest %.0f", *s.MedianESS, *s.LowestESS)
	}
	if s.Tempered > 0 {
		text += fmt.Sprintf("; ladders for %d %s", s.Tempered, console.Plural(s.Tempered, "row"))
	}
	if n := len(s.Unreliable); n > 0 {
		text += fmt.Sprintf("; %d %s not reliable", n, map[bool]string{true: "row is", false: "rows are"}[n == 1])
	}
	return text
}

// doubts returns a line for each of the first rows that are not reliable, and lines for empty rows and for columns that stay empty.
func (s *fillSummary) doubts(maxLines int) (lines []string) {
	for _, row := range s.Unreliable[:min(len(s.Unreliable), maxLines)] {
		name := "row " + strconv.Itoa(row.Row)
		if row.Name != "" {
			name += fmt.Sprintf(" (%.40s)", console.OneLine(row.Name))
		}
		lines = append(lines, name+": "+console.OneLine(row.Why))
	}
	if more := len(s.Unreliable) - maxLines; more > 0 {
		lines = append(lines, fmt.Sprintf("and %d more; -o json lists all", more))
	}
	if s.Empty > 0 {
		lines = append(lines, fmt.Sprintf("%d %s without any known cell: filled from the model alone", s.Empty, console.Plural(s.Empty, "row")))
	}
	for _, name := range s.Unfilled {
		lines = append(lines, fmt.Sprintf("column %s is not one of the model's: its empty cells stay", console.OneLine(name)))
	}
	return lines
}

func (s *fillSummary) print(w io.Writer) error {
	for _, line := range append([]string{s.verdict()}, s.doubts(saidUnfit)...) {
		if err := console.Printf(w, "%s\n", console.Sentence(w, "", line)); err != nil {
			return err
		}
	}
	return console.Printf(w, "%d %s in %d of %d %s → %s\n", s.Cells, console.Plural(s.Cells, "cell"), s.RowsWithGaps, s.Rows, console.Plural(s.Rows, "row"), s.Out)
}
