package tables

import (
	"bytes"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
	"pgregory.net/rapid"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// summary returns a table as one line: names, rows, classes.
func summary(t *Table) string {
	var b strings.Builder
	b.WriteString(strings.Join(t.Columns, " "))
	for i := 0; i < len(t.Data); i += len(t.Columns) {
		fmt.Fprintf(&b, " | %v", strings.Trim(fmt.Sprint(t.Data[i:i+len(t.Columns)]), "[]"))
		if t.Labels != nil {
			fmt.Fprintf(&b, " =%d", t.Labels[i/len(t.Columns)])
		}
	}
	if t.Classes != nil {
		fmt.Fprintf(&b, " %q", t.Classes)
	}
	return b.String()
}

func TestWhatIsCertainIsRead(t *testing.T) {
	for _, tc := range []struct {
		name, text string
		o          Options
		want       string
		notes      []string // a part of each, in their order
	}{
		{"a title and an empty line above", "Lab report 2024,,\n,,\nx,y,z\n1,2,3.5\n4,5,6\n", Options{}, "x y z | 1 2 3.5 | 4 5 6", []string{"line 1 above the names"}},
		{"narrow titles above", "Report of the lab\nby someone, on Monday\n\nx,y,z\n1,2,3.5\n4,5,6\n", Options{}, "x y z | 1 2 3.5 | 4 5 6", []string{"line 1 above", "line 2 above"}},
		{"lines that are skipped", "1,2\nfoo\nx,y\n1,2\n", Options{Skip: 2}, "x y | 1 2", nil},
		{"a line of units", "x,y\nmm,kg\n1,2\n3,4\n", Options{}, "x y | 1 2 | 3 4", []string{"line 2 below the names of the columns is left out: mm, kg"}},
		{"a source below", "x,y\n1,2\n3,4\n\nSource: WHO\n", Options{}, "x y | 1 2 | 3 4", []string{"line 5 below the rows"}},
		{"comments", "# by hand\nx,y\n1,2\n# it's \"good\"\n#3,4\n5,6\n", Options{}, "x y | 1 2 | 5 6", []string{"comments are left out: line 1, line 4, line 5"}},
		{"sums below", "kind,x\na,1\na,2\nb,3\nTotal,6\n", Options{}, `x | 1 =0 | 2 =0 | 3 =1 ["a" "b"]`, []string{"line 5 (Total) sums up other rows", "column kind is text: used as the classes"}},
		{"a line for Excel", "sep=;\nx;y\n1,5;2\n", Options{}, "x y | 1.5 2", nil},
		{"pipes", "x|y\n1|2\n", Options{}, "x y | 1 2", nil},
		{"a separator of one's own", "x:y\n1:2\n", Options{Separator: ":"}, "x y | 1 2", nil},
		{"aligned columns", "  1.0e+00  -2.5e-01\n  3.5e+00   4.0e+00\n", Options{}, "1 2 | 1 -0.25 | 3.5 4", []string{"no header"}},
		{"a table printed by pandas", "      x    y\n0  0.25  1.5\n1  0.50  2.5\n", Options{}, "x y | 0.25 1.5 | 0.5 2.5", []string{"row numbers are left out"}},
		{"a table of R with named rows", "\"mpg\" \"cyl\"\n\"Mazda RX4\" 21 6\n\"Datsun 710\" 22.8 4\n", Options{}, "mpg cyl | 21 6 | 22.8 4", []string{"the names of the rows are left out"}},
		{"a table of Markdown", "```\n| x | y |\n|---|---|\n| 0.5 | 1 |\n```\n", Options{}, "x y | 0.5 1", []string{"---, ---", "comments are left out: line 1, line 5"}},
		{"a shuffled index", ",x,y\n17,1,2.5\n3,4,5.5\n", Options{}, "x y | 1 2.5 | 4 5.5", []string{"row numbers"}},
		{"an index written twice", "Unnamed: 0,x,y\n0,1,2.5\n1,4,5.5\n", Options{}, "x y | 1 2.5 | 4 5.5", []string{"row numbers are left out: column Unnamed: 0"}},
		{"row numbers with a name", "PassengerId,x\n1,5.5\n2,6.5\n", Options{}, "x | 5.5 | 6.5", []string{"column PassengerId"}},
		{"row numbers that are asked for", "id,x\n1,5.5\n2,6.5\n", Options{Columns: []string{"id", "x"}}, "id x | 1 5.5 | 2 6.5", nil},
		{"an id that does not count", "id,x\n7,5.5\n3,6.5\n", Options{}, "x | 5.5 | 6.5", []string{"row numbers are left out: column id"}},
		{"a column that merely counts is data", "t,x\n0,1\n1,2.5\n2,3\n", Options{}, "t x | 0 1 | 1 2.5 | 2 3", nil},
		{"a first column of reals without a name", ",x\n0.1,2.5\n0.2,3.5\n", Options{}, "1 x | 0.1 2.5 | 0.2 3.5", []string{"column 1 has no name"}},
		{"years as names", "x,2019,2020\n1,2.5,3\n4,5.5,6\n", Options{}, "x 2019 2020 | 1 2.5 3 | 4 5.5 6", nil},
		{"years beside a column that is asked for", "land,2019,2020\nA,2.5,3\nB,5.5,6\n", Options{Labels: "land"}, `2019 2020 | 2.5 3 =0 | 5.5 6 =1 ["A" "B"]`, nil},
		{"numbers for names that are asked for", "0,1\n5,3\n2,7\n", Options{Header: new(true)}, "0 1 | 5 3 | 2 7", nil},
		{"columns by number without a header", "5.1,a\n4.9,b\n", Options{Labels: "2"}, `1 | 5.1 =0 | 4.9 =1 ["a" "b"]`, nil},
		{"names in another case", "Length,KIND\n1,a\n2,b\n", Options{Labels: "kind", Columns: []string{"length"}}, `Length | 1 =0 | 2 =1 ["a" "b"]`, nil},
		{"rows that lack a value", "x,y\n1,2\n,4\n5,NA\n6,7\n8\n", Options{Missing: "drop"}, "x y | 1 2 | 6 7", []string{"3 rows of 5 left out"}},
		{"a column that lacks all", "x,y,z\n1,,2\n3,,4\n", Options{Missing: "drop"}, "x z | 1 2 | 3 4", []string{"column y has no values"}},
		{"classes that are missing", "x,kind\n1,a\n2,\n3,b\n", Options{Missing: "drop", Labels: "kind"}, `x | 1 =0 | 3 =1 ["a" "b"]`, []string{"1 row of 3"}},
		{"true and false that are asked for", "x,on\n1,True\n2,False\n", Options{Columns: []string{"x", "on"}}, "x on | 1 1 | 2 0", nil},
		{"several columns of text", "a,b,x\nred,round,1\nblue,flat,2\n", Options{}, "x | 1 | 2", []string{"columns a, b are text"}},
		{"text that never repeats", "who,x\nAda,1\nBob,2\n", Options{}, "x | 1 | 2", []string{"column who is text: left out"}},
		{"classes with accents apart", "x,kind\n1,\u00e9\n2,e\u0301\n3,o\n", Options{}, `x | 1 =1 | 2 =1 | 3 =0 ["o" "é"]`, []string{"column kind"}},
		{"decimal commas in quotes", "x,y\n\"0,25\",\"1,5\"\n", Options{}, "x y | 0.25 1.5", nil},
		{"one column of decimal commas", "x\n0,25\n1,5\n", Options{}, "x | 0.25 | 1.5", nil},
		{"thousands with points", "x;y\n1.234,5;2\n987,25;1.000\n", Options{}, "x y | 1234.5 2 | 987.25 1000", []string{"marks between thousands"}},
		{"thousands as the experiment says", "x;y\n1.234;2\n", Options{Decimal: "comma"}, "x y | 1234 2", []string{"marks between thousands"}},
		{"a name of two lines", "\"x\n(mm)\",y\n1,2\n", Options{}, "x\n(mm) y | 1 2", nil},
		{"Windows-1252", "gr\xf6\xdfe,y\n1,2\n", Options{Encoding: "windows-1252"}, "größe y | 1 2", nil},
		{"an encoding with a name", "\xe2\xe5\xf1,y\n1,2\n", Options{Encoding: "windows-1251"}, "вес y | 1 2", nil},
		{"classes that look alike", "x,kind\n1,a\n2,A\n3,b\n4,b\n", Options{Labels: "kind"}, `x | 1 =1 | 2 =0 | 3 =2 | 4 =2 ["A" "a" "b"]`, []string{`"A" and "a" look alike`}},
		{"a line of words that ends early", "x,y\na,b\na\n", Options{Discrete: true, Words: true}, "x y | 0 1 | 0 0", []string{"line 3 has 1 of 2 fields"}},
		{"classes of names and numbers", "x,k\n1,a\n2,5\n", Options{Labels: "k"}, `x | 1 =1 | 2 =0 ["5" "a"]`, nil},
		{"descriptions below the names", "x,y,kind\nlength of it,width,name\n1,2,a\n2,3,a\n", Options{Header: new(true)}, "x y | 1 2 | 2 3", []string{"line 2 below the names", "column kind is text"}},
		{"one class alone is a column of text", "x,kind\n1,a\n2,a\n", Options{}, "x | 1 | 2", []string{"column kind is text: left out"}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			got, err := Read(strings.NewReader(tc.text), "x.csv", int64(len(tc.text)), tc.o)
			if err != nil {
				t.Fatal(err)
			}
			if summary(got) != tc.want {
				t.Errorf("got  %s\nwant %s", summary(got), tc.want)
			}
			if len(got.Notes) != len(tc.notes) {
				t.Fatalf("notes %q, want %q", got.Notes, tc.notes)
			}
			for i, want := range tc.notes {
				if !strings.Contains(got.Notes[i], want) {
					t.Errorf("note %q, want %q in it", got.Notes[i], want)
				}
			}
		})
	}
}

func TestWhatIsAmbiguousIsRefused(t *testing.T) {
	for _, tc := range []struct {
		name, text string
		o          Options
		want       []string
	}{
		{"thousands or decimals", "x;y\n1.234;2\n", Options{}, []string{"x.csv:2:1:", `"1.234"`, "data.decimal"}},
		{"thousands or decimals in quotes", "x,y\n\"1,234\",2\n", Options{}, []string{`"1,234"`, "data.decimal"}},
		{"both marks", "x;y\n1.5;2,5\n", Options{}, []string{"x.csv:2:5:", `"2,5"`, "data.decimal"}},
		{"decimal commas without another separator", "x,y\n0,25,1,5\n", Options{}, []string{"4 fields, want 2", "semicolons"}},
		{"whole numbers alone", "0,0,0\n0,1,1\n1,0,1\n", Options{}, []string{"x.csv:1:1:", "data.header: false"}},
		{"years alone", "2019,2020\n1.5,2.5\n", Options{}, []string{"data.header: false"}},
		{"a word among amounts, below a line of units", "x,y\nmm,mm\nerror,1 €\n1.3 €,1.3 €\n1.6 €,1.6 €\n1.9 €,1.9 €\n2.2 €,2.2 €\n2.5 €,2.5 €\n\nSource: our own\n", Options{}, []string{`"error"`, "data.missing_values: [error]", "leave out such rows"}},
		{"a percentage among numbers", "x,y\n45%,1\n0.5,2\n", Options{}, []string{`"45%"`, "a percentage", `data.leave_out: [x] leaves out column "x"`}},
		{"two currencies", "x,y\n$45,1\n45 €,1\n", Options{}, []string{"an amount of money", "data.leave_out: [x]"}},
		{"a date", "day,x\n01/02/2024,1\n", Options{}, []string{"the day or the month first", "data.leave_out: [day]"}},
		{"two units", "x,y\n5 kg,1\n5 lb,2\n", Options{}, []string{"a number with a unit"}},
		{"numbers among text", "x,ticket\n1,A5\n2,113\n", Options{}, []string{"x.csv:2:3:", `"A5"`, `column "ticket"`}},
		{"a column without values", "x,y\n1,\n2,\n", Options{}, []string{"x.csv:2:3:", "column y has no values", `data.leave_out: ["y"]`}},
		{"a word among few numbers", "x,kind\nlength,name\n1,a\n2,a\n", Options{Header: new(true)}, []string{"x.csv:2:1:", `"length", want a number`}},
		{"a file that was cut", "x,y\n1.5,2\n3", Options{}, []string{"x.csv:3:1:", "1 fields, want 2", "data.missing: drop"}},
		{"words below that are followed by rows", "x,y\n1,2\nnonsense\n3,4\n", Options{}, []string{"x.csv:3:1:", `"nonsense"`}},
		{"nothing is left", "x,y\n1,\n,2\n", Options{Missing: "drop"}, []string{"leaves no row"}},
		{"fewer lines than skipped", "x\n1\n", Options{Skip: 9}, []string{"data.skip: 9", "2 lines"}},
		{"another script", "x,\xe2\xe5\xf1\n1,2\n", Options{}, []string{"x.csv:1:", "data.encoding", `windows-1251 reads "вес"`}},
		{"all text", "a,b\nc,d\ne,f\n", Options{}, []string{"x.csv:1:1:", "no column of numbers: a, b have words"}},
		{"a label that is no class", "x,k\n1,1\n2,2.5\n", Options{Labels: "k"}, []string{"x.csv:3:3:", `"2.5"`, "whole numbers"}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			got, err := Read(strings.NewReader(tc.text), "x.csv", 0, tc.o)
			if err == nil {
				t.Fatalf("read: %s", summary(got))
			}
			for _, want := range tc.want {
				if !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n") {
					t.Errorf("%v, want %q in it", err, want)
				}
			}
		})
	}
}

// A fault after the sample is reported with its line, and content that the sample did not have is never silently changed.
func TestRowsBeyondTheSample(t *testing.T) {
	testlength.Slow(t)
	lines := 3 * sampleSize / 8
	text := "x,y\n" + strings.Repeat("0.5,1.5\n", lines)
	got, err := Read(strings.NewReader(text+"2.5,3.5\n"), "x.csv", 0, Options{})
	if err != nil || len(got.Data) != 2*(lines+1) || got.Data[len(got.Data)-1] != 3.5 {
		t.Fatalf("%v", err)
	}
	for row, want := range map[string]string{"2,5": "", "abc,1": `"abc", want a number`, "1,2,3": "3 fields, want 2", "\"2,5\",1": "data.decimal", "1,": "data.missing"} {
		_, err := Read(strings.NewReader(text+row+"\n"), "x.csv", 0, Options{Missing: "refuse"})
		if place := fmt.Sprintf("x.csv:%d:", lines+2); (err == nil) != (want == "") || err != nil && (!strings.Contains(err.Error(), want) || !strings.HasPrefix(err.Error(), place)) {
			t.Errorf("%s: %v, want %s %s", row, err, place, want)
		}
	}
}

// A table written in any unambiguous form reads back as the same numbers.
func TestEveryFormReadsBack(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		width, n := rapid.IntRange(1, 6).Draw(t, "columns"), rapid.IntRange(1, 12).Draw(t, "rows")
		data := make([]float64, width*n)
		for i := range data {
			data[i] = math.Round(rapid.Float64Range(-3000, 3000).Draw(t, "number")*1e4)/1e4 + 1e-5 // five digits after the mark: no thousands
		}
		comma := rapid.SampledFrom([]string{",", ";", "\t", "|", " "}).Draw(t, "separator")
		decimal := "."
		if comma != "," {
			decimal = rapid.SampledFrom([]string{".", ","}).Draw(t, "decimal")
		}
		end := rapid.SampledFrom([]string{"\n", "\r\n", "\r"}).Draw(t, "line end")
		header := rapid.Bool().Draw(t, "header") || width == 1 && decimal == ","
		quote := rapid.SampledFrom([]string{"", `"`}).Draw(t, "quotes")
		index := rapid.Bool().Draw(t, "index") && header && comma != " "
		trailing := rapid.SampledFrom([]string{"", comma}).Draw(t, "trailing separator")
		var lines []string
		if header {
			if rapid.Bool().Draw(t, "title") && width > 1 {
				lines = append(lines, "Title", "")
			}
			var names []string
			if index {
				names = append(names, "")
			}
			for j := range width {
				names = append(names, quote+string(rune('a'+j))+quote)
			}
			lines = append(lines, strings.Join(names, comma)+trailing)
		}
		for i := range n {
			var cells []string
			if index {
				cells = append(cells, strconv.Itoa(i))
			}
			for _, v := range data[i*width : (i+1)*width] {
				cells = append(cells, quote+strings.Replace(strconv.FormatFloat(v, 'f', 5, 64), ".", decimal, 1)+quote)
			}
			lines = append(lines, strings.Join(cells, comma)+trailing)
		}
		text := []byte(strings.Join(lines, end) + end)
		switch rapid.SampledFrom([]string{"utf-8", "marked", "utf-16"}).Draw(t, "encoding") {
		case "marked":
			text = append([]byte("\ufeff"), text...)
		case "utf-16":
			text, _ = unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes(text)
		}
		for i := range data {
			data[i], _ = strconv.ParseFloat(strconv.FormatFloat(data[i], 'f', 5, 64), 64)
		}
		got, err := Read(bytes.NewReader(text), "x.csv", int64(len(text)), Options{})
		if err != nil {
			t.Fatalf("%v of\n%s", err, strings.Join(lines, "\n"))
		}
		if !slices.Equal(got.Data, data) || len(got.Columns) != width {
			t.Fatalf("%s\nwant %v of\n%s", summary(got), data, strings.Join(lines, "\n"))
		}
	})
}

// FuzzRead: nothing panics, and accepted tables are finite, have a consistent shape and labels for all rows.
func FuzzRead(f *testing.F) {
	for _, s := range []string{"x,y\n1,2\n", "x;y\n1,5;2\n", ",x\n0,1\n1,2\n", "# x y\n1 2\n", "a,b\nmm,kg\n1,2\nTotal,3\n", "1,2\n3,NA\n", "\"a\n\",\"\"\"\n", "x\n0,5\n", "sep=;\n1;2", "a\tb\n'1\t−2"} {
		f.Add([]byte(s), byte(0))
		f.Add([]byte(s), byte(7))
	}
	f.Fuzz(func(t *testing.T, text []byte, choice byte) {
		o := Options{Separator: []string{"", ",", " ", ";"}[choice&3], Missing: []string{"", "drop"}[choice>>2&1], Decimal: []string{"", "comma"}[choice>>3&1], Labels: []string{"", "1"}[choice>>4&1]}
		if choice>>5&1 == 1 {
			o.Header = new(choice>>6&1 == 1)
		}
		got, err := Read(bytes.NewReader(text), "x.csv", int64(len(text)), o)
		if err != nil {
			return
		}
		n := len(got.Data) / max(1, len(got.Columns))
		if n == 0 || n*len(got.Columns) != len(got.Data) || got.Labels != nil && len(got.Labels) != n {
			t.Errorf("%d numbers of %d columns, %d labels", len(got.Data), len(got.Columns), len(got.Labels))
		}
		if slices.ContainsFunc(got.Data, func(v float64) bool { return math.IsNaN(v) || math.IsInf(v, 0) }) {
			t.Errorf("%v", got.Data)
		}
		for _, label := range got.Labels {
			if label < 0 || got.Classes != nil && label >= len(got.Classes) {
				t.Errorf("label %d of %q", label, got.Classes)
			}
		}
	})
}

// Advice from reading real tables: classes that look like bounds are classes, a cap is no mark for a missing value, and a table may lose a
// quarter of its rows with a note, but no more.
func TestColumnsOfRealTables(t *testing.T) {
	text := "gain,age,band\n"
	for i := range 40 {
		text += fmt.Sprintf("%d,%d,%s\n", []int{0, 7688, 41310, 99999}[i%4], 20+i, []string{"<=50K", ">50K", "18-24", "65+"}[i%4])
	}
	got, err := Read(strings.NewReader(text), "x.csv", 0, Options{})
	if err != nil || len(got.Classes) != 4 || len(got.Data) != 80 || got.Advice.MissingValues != nil {
		t.Fatalf("%+v, %v, want four classes and no missing values", got, err)
	}
	if got, err = Read(strings.NewReader(text+strings.Repeat(",30,65+\n", 13)), "x.csv", 0, Options{}); err != nil || !strings.Contains(fmt.Sprint(got.Notes), "13 rows of 53 left out") {
		t.Errorf("%+v, %v, want a note about 13 rows", got, err)
	}
	if _, err = Read(strings.NewReader(text+strings.Repeat(",30,65+\n", 14)), "x.csv", 0, Options{}); err == nil || !strings.Contains(err.Error(), "data.missing: drop") {
		t.Errorf("%v, want a refusal of 14 rows with the key that reads the table", err)
	}
}
