package experiment

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// written is a table as a person would write it, and its meaning.
type written struct {
	text    string
	names   []string
	data    []float64 // [rows, len(names)], NaN for a missing value
	decimal string    // point or comma, for the reader
	habits  []string
}

// write draws a random table, and how it is written.
func write(t *rapid.T) *written {
	has := func(habit string) bool { return rapid.IntRange(0, 5).Draw(t, habit) == 0 }
	out := &written{decimal: "point"}
	note := func(habit string) bool {
		if has(habit) {
			out.habits = append(out.habits, habit)
			return true
		}
		return false
	}
	comma := rapid.SampledFrom([]string{",", ";", "\t", "|"}).Draw(t, "separator")
	if comma == ";" && rapid.Bool().Draw(t, "decimal comma") {
		out.decimal = "comma"
	}
	width, n := rapid.IntRange(1, 4).Draw(t, "columns"), rapid.IntRange(6, 12).Draw(t, "rows")
	places := rapid.SampledFrom([]int{1, 2, 4}).Draw(t, "places")
	number := func(v float64) string {
		text := strconv.FormatFloat(v, 'f', places, 64)
		if out.decimal == "comma" {
			text = strings.Replace(text, ".", ",", 1)
		}
		return text
	}
	all := []string{"length", "width (mm)", "größe", "v4"}
	out.names = all[:width]
	for i := range n * width {
		v := rapid.Float64Range(-50, 80).Draw(t, "number") + 0.3*float64(i/width) // no constant columns
		v, _ = strconv.ParseFloat(strconv.FormatFloat(v, 'f', places, 64), 64)
		out.data = append(out.data, v+0) // no −0
	}

	// The columns next to the numbers, each with its name, its unit and its cells.
	type column struct {
		name, unit string
		cell       func(row int) string
		sum        string // in a row of sums
	}
	var columns []column
	named := false // some column can say that a row is a total
	switch rapid.IntRange(0, 5).Draw(t, "first column") {
	case 0:
		columns, named = append(columns, column{"", "", func(row int) string { return strconv.Itoa(row) }, "Total"}), true
		out.habits = append(out.habits, "an index")
	case 1:
		columns, named = append(columns, column{"sample_id", "", func(row int) string { return strconv.Itoa(7000 + 13*row) }, "Total"}), true
		out.habits = append(out.habits, "identifiers")
	case 2:
		columns, named = append(columns, column{"site", "", func(row int) string { return "site " + string(rune('a'+row)) }, "Total"}), true
		out.habits = append(out.habits, "names")
	case 3:
		columns, named = append(columns, column{"when", "", func(row int) string { return fmt.Sprintf("2024-03-%02d", row+1) }, "Total"}), true
		out.habits = append(out.habits, "dates")
	}
	for j := range width {
		unit := ""
		if comma != "|" && rapid.IntRange(0, 9).Draw(t, "money") == 0 {
			unit = " €"
			out.habits = append(out.habits, "money")
		}
		columns = append(columns, column{out.names[j], rapid.SampledFrom([]string{"mm", "m/s", "°C", "[kg]"}).Draw(t, "unit"), func(row int) string {
			return number(out.data[row*width+j]) + unit
		}, ""})
	}
	if note("words") {
		columns = append(columns, column{"remark", "", func(row int) string { return []string{"fine", "good", "poor"}[row%3] }, ""})
	}

	var lines []string
	line := func(cell func(c column, i int) string) {
		cells := make([]string, len(columns))
		for i, c := range columns {
			cells[i] = cell(c, i)
			if strings.Contains(cells[i], comma) {
				cells[i] = `"` + cells[i] + `"`
			}
		}
		lines = append(lines, strings.Join(cells, comma))
	}
	if width > 1 && note("a title") {
		lines = append(lines, "Measurements of March", "")
	}
	if note("a comment") {
		mark := rapid.SampledFrom([]string{"# ", "% ", "! ", "; ", "// "}).Draw(t, "mark")
		lines = append(lines, mark+`it's "raw`)
	}
	line(func(c column, _ int) string { return c.name })
	if note("units") {
		line(func(c column, _ int) string { return c.unit })
	}
	gap := -1
	if note("a missing value") {
		gap = rapid.IntRange(0, n*width-1).Draw(t, "gap")
	}
	mark := ""
	if gap >= 0 {
		mark = rapid.SampledFrom([]string{"", "NA", "n/a", "#N/A", "error", "-9999"}).Draw(t, "mark of it")
		if len(columns) == 1 && (mark == "" || mark == "error" && gap == 0) {
			mark = "NA" // an empty line is not a row, and a word below a word may be the name
		}
		out.data[gap] = math.NaN()
	}
	first := len(columns) - width
	if columns[len(columns)-1].name == "remark" {
		first--
	}
	for row := range n {
		line(func(c column, i int) string {
			if gap >= 0 && row == gap/width && i-first == gap%width {
				return mark
			}
			return c.cell(row)
		})
	}
	if named && gap < 0 && note("a total") {
		line(func(c column, i int) string {
			if c.sum != "" || c.name == "remark" {
				return c.sum
			}
			sum := 0.0
			for row := range n {
				sum += out.data[row*width+i-first]
			}
			return number(sum)
		})
	}
	if width > 1 && note("a source") {
		lines = append(lines, "", "Source: our own")
	}
	end := rapid.SampledFrom([]string{"\n", "\r\n"}).Draw(t, "line end")
	out.text = strings.Join(lines, end) + end
	if note("a byte order mark") {
		out.text = "\ufeff" + out.text
	}
	return out
}

var advised = regexp.MustCompile(`data\.([a-z_]+): (\[[^\]]*\]|"[^"]*"|[^\s,;]+)`)

// If a user follows the errors literally, the table can be read; and the last line of `data show` reads the same rows again.
func TestAdviceOnTablesWorks(t *testing.T) {
	dir := t.TempDir()
	read := func(section string, sets []string) (*Config, *datasets.Dataset, error) {
		cfg, err := Parse(filepath.Join(dir, "x.yaml"), []byte(section+"\ntrain: {steps: 1}\n"), sets)
		if err != nil {
			return nil, nil, err
		}
		d, err := datasets.Whole(cfg.Data, 1, dir)
		return cfg, d, err
	}
	rapid.Check(t, func(t *rapid.T) {
		w := write(t)
		if err := os.WriteFile(filepath.Join(dir, "x.csv"), []byte(w.text), 0o600); err != nil {
			t.Fatal(err)
		}
		var sets []string
		cfg, d, err := read("data: {dataset: csv, path: x.csv}", nil)
		said := fmt.Sprint(err)
		if err != nil {
			advice, _, _ := strings.Cut(strings.TrimPrefix(said, "data: "), "; or ")
			problem, way, _ := strings.Cut(advice, "; data.")
			way, _, _ = strings.Cut("data."+way, "; ")
			for _, key := range advised.FindAllStringSubmatch(way, -1) {
				if key[1] == "decimal" {
					key[2] = w.decimal
				}
				sets = append(sets, "data."+key[1]+"="+key[2])
			}
			if cfg, d, err = read("data: {dataset: csv, path: x.csv}", sets); err != nil || len(sets) == 0 {
				t.Fatalf("%s\n%s\nthen, with %q: %v\n%q\n%s", problem, way, sets, err, w.habits, w.text)
			}
		}
		if slices.Contains(w.habits, "dates") {
			const firstDay = 19783 // 1 March 2024
			var dated []float64
			for i, row := range slices.Collect(slices.Chunk(w.data, len(w.names))) {
				dated = slices.Concat(dated, []float64{firstDay + float64(i)}, row)
			}
			w.names, w.data = append([]string{"when"}, w.names...), dated
		}
		var want []float64
		width := len(w.names)
		marked := false
		for row := range slices.Chunk(w.data, width) {
			if slices.ContainsFunc(row, math.IsNaN) {
				marked = true
				if cfg.Data.Missing == "drop" || slices.ContainsFunc(d.Notes, func(note string) bool { return strings.Contains(note, "left out because") }) {
					continue
				}
			}
			want = append(want, row...)
		}
		got := slices.Clone(d.Rows)
		for i := range got {
			if gaps := d.Gaps; gaps != nil && gaps[i/width] != nil && gaps[i/width][i%width] && i < len(want) && math.IsNaN(want[i]) {
				got[i], want[i] = 0, 0
			}
			if i < len(want) && math.IsNaN(want[i]) && got[i] == -9999 { // a note reports it
				got[i], want[i] = 0, 0
			}
		}
		if !slices.Equal(got, want) || !slices.Equal(d.Columns, w.names) {
			t.Fatalf("columns %q, rows %v\nwant %q, %v\n%s, %q\n%q\n%s", d.Columns, d.Rows, w.names, want, said, sets, w.habits, w.text)
		}

		line, err := DataLine(datasets.Suggest(cfg.Data, 1, dir, d, d.Describe()))
		if err != nil {
			t.Fatal(err)
		}
		again, d2, err := read(line, nil)
		if err != nil {
			t.Fatalf("%s: %v\n%s", line, err, w.text)
		}
		if !slices.Equal(d2.Columns, d.Columns) || !marked && !slices.Equal(d2.Rows, d.Rows) {
			t.Fatalf("%s: columns %q, rows %v\nwant %q, %v\n%s", line, d2.Columns, d2.Rows, d.Columns, d.Rows, w.text)
		}
		if _, _, err := datasets.Open(again.Data, 1, dir, datasets.View{}); err != nil {
			t.Fatalf("%s: a training reads %v\n%s", line, err, w.text)
		}
		if twice, err := DataLine(datasets.Suggest(again.Data, 1, dir, d2, d2.Describe())); err != nil || twice != line {
			t.Fatalf("%s\nthen %s, %v\n%s", line, twice, err, w.text)
		}
	})
}

// A date shows that its line is a row, although its only number is a word.
func TestAWordBesideADateIsAdvisedAsMissing(t *testing.T) {
	dir := t.TempDir()
	const text = "when;length\n2024-03-01;1.0\n2024-03-02;error\n2024-03-03;1.6\n2024-03-04;1.9\n2024-03-05;2.2\n2024-03-06;2.5\n"
	if err := os.WriteFile(filepath.Join(dir, "x.csv"), []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	_, err := datasets.Whole(parse(t, "data: {dataset: csv, path: x.csv}").Data, 1, dir)
	if err == nil || !strings.Contains(err.Error(), "data.missing_values") {
		t.Errorf("%v, want data.missing_values as the way out", err)
	}
}
