package tables

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"
)

func TestNoLineIsDroppedInSilence(t *testing.T) {
	const asRows, asComments = "rows that begin like a comment are read as rows: ", "comments are left out: "
	words := Options{Discrete: true, Words: true}
	for _, tc := range []struct {
		name, text string
		o          Options
		want, note string // want is "" for a refusal with the note in it
	}{
		{"sorted channels", "k,x\n#a,1\n#a,2\n%b,3\n!c,4\nd,5\n", Options{Labels: "k"}, `x | 1 =1 | 2 =1 | 3 =2 | 4 =0 | 5 =3 ["!c" "#a" "%b" "d"]`, asRows + "4 lines (line 2, line 3, line 4, …)"},
		{"order numbers", "order,x\n#1001,1.5\n#1002,2\n", Options{}, "x | 1.5 | 2", asRows + "line 2, line 3"},
		{"between spaces", "k x\n#a 1.5\n# by 2\nb 2\n", Options{}, "x | 1.5 | 2", asComments + "line 3"},
		{"a separator at the end", "k;x;\n#a;1,5;\nb;2;\n", Options{}, "x | 1.5 | 2", asRows + "line 2"},
		{"a mark and a space", "k,x\n% of all,1.5\nb,2\n", Options{}, "x | 1.5 | 2", asRows + "line 2"},
		{"an empty first cell", "k;x;y\n; Berlin;1\nb;Rome;2\n", Options{}, "y | 1 | 2", "text"},
		{"quotes in such a row", "tag,k,x\n#a,\"b, c\",1\n# it's \"so\n#a,\"d\ne\",2\n", Options{Labels: "k"}, `x | 1 =0 | 2 =1 ["b, c" "d\ne"]`, asComments + "line 3"},
		{"no names", "#a,1.5\nb,2.5\n", Options{Header: new(false)}, "2 | 1.5 | 2.5", asRows + "line 1"},
		{"names in a comment", "#k,x\n#a,1.5\nb,2.5\n", Options{}, "x | 1.5 | 2.5", asRows + "line 2"},
		{"a comment with numbers above the names", "#run,5\nk,x\na,1.5\nb,2.5\n", Options{}, "x | 1.5 | 2.5", asComments + "line 1"},
		{"one column of colours", "colour\n#f00\n# reds\nblue\n", words, "colour | 0 | 1", asComments + "line 3"},
		{"words alone", "k,l\n#a,b\nc,d\n", words, "k l | 0 0 | 1 1", asRows + "line 2"},
		{"words alone that may be a comment", "k,l\n# a,b\nc,d\n", words, "", "data.comments: none"},
		{"a row that is commented out", "x,y\n#1,2\n3,4\n5,6\n", Options{}, "x y | 3 4 | 5 6", asComments + "line 2"},
		{"a word among codes", "k,x\n#a,1\n101,2\n102,3\n", Options{}, "", `x.csv:2:1: "#a" may begin a comment or a row`},
		{"many such rows", "x,y\n#1,2\n#2,2\n3,4\n5,6\n", Options{}, "", "2 lines are rows with the mark of a comment before them, and 2 have none; data.comments"},
		{"all are comments", "x,y\n#1,2\n#2,2\n3,4\n", Options{Comments: AllComments}, "x y | 3 4", asComments + "line 2, line 3"},
		{"every line has a mark", "#a,1.5\n#b,2.5\n", Options{}, "", "data.comments: none"},
		{"none is a comment", "#a,1.5\n#b,2.5\n", Options{Comments: NoComments, Header: new(false)}, "2 | 1.5 | 2.5", "text"},
		{"a row to score", "ticket,x\n#1,1.5\n2,2.5\n3,3.5\n", Options{Every: true, Columns: []string{"x"}}, "x | 1.5 | 2.5 | 3.5", asRows + "line 2"},
		{"a stored run", "k,x\n#a,1\nb,2\n#c,3\n", Options{EarlierLines: true, Columns: []string{"x"}}, "x | 2 | 3", asComments + "line 2"},

		{"empty cells", "x,y\n,\n\n1,2\n,\n3,4\n,\n", Options{}, "x y | 1 2 | 3 4", "only empty cells are left out: line 2, line 5, line 7"},
		{"pandas' NaN in one column", "x\n\"\"\n1.5\n\"\"\n2\n", Options{}, "x | 1.5 | 2", "only empty cells are left out: line 2, line 4"},
		{"a cell of two lines", "k,x\n\"a\nb\",1\nc,2\n", Options{}, "x | 1 | 2", "continue a cell of the line above: line 3"},
		{"ditto marks", "x,k,y\n1,a,2\n3,\",4\n5,\",6\n7,b,8\n", Options{}, "", "x.csv:3:1: a quote is only closed in line 4"},
		{"an open quote", "x,y\n1,\"2\n3,4\n5,6\n", Options{}, "", "x.csv:2:"},
		{"an open quote in a title", "\"Report\nx,y\n1,2\n3,4\"\nx,y\n5,6\n7,8\n", Options{}, "", "x.csv:1:1: a quote is only closed in line 4"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			got, err := Read(strings.NewReader(tc.text), "x.csv", 0, tc.o)
			if err != nil {
				if tc.want != "" || !strings.Contains(err.Error(), tc.note) {
					t.Fatalf("%v, want %s %q", err, tc.want, tc.note)
				}
				return
			}
			if summary(got) != tc.want || !strings.Contains(strings.Join(got.Notes, "\n"), tc.note) {
				t.Errorf("%s with the notes %q, want %s with %q", summary(got), got.Notes, tc.want, tc.note)
			}
		})
	}
}

// The sample ends within the cell that the quote opens.
func TestAnOpenQuoteInALongFileIsRefused(t *testing.T) {
	rows := strings.Repeat("0.1234567890123456789012345,1.1234567890123456789012345\n", sampleSize/50)
	for _, top := range []string{"x,y\n\"", "x,y\n1.5,\"", "\"", "\"x,y\n", "x,y\n1,2\n\""} {
		if got, err := Read(strings.NewReader(top+rows), "x.csv", 0, Options{}); err == nil {
			t.Errorf("%q: %d numbers are read", top, len(got.Data))
		} else if !strings.Contains(err.Error(), "quote") {
			t.Errorf("%q: %v, want the quote named", top, err)
		}
	}
}

// Whatever the words of the first column begin with, and in any order, each row is read.
func TestRowsMayBeginWithAnyMark(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		comma := rapid.SampledFrom([]string{",", ";", "\t", "|", " "}).Draw(t, "separator")
		word := rapid.SampledFrom([]string{"#a", "%b", "!c", "//d", "#1001", "@data_e", "#", `"#f"`, "g"})
		text := rapid.SampledFrom([]string{"", "# by \"hand\n"}).Draw(t, "top") + "k" + comma + "x" + comma + "y\n"
		var want []float64
		for i := range rapid.IntRange(1, 8).Draw(t, "rows") {
			text += fmt.Sprintf("%s%s%d.5%[2]s0.25\n", word.Draw(t, "word"), comma, i)
			want = append(want, float64(i)+0.5, 0.25)
		}
		if got, err := Read(strings.NewReader(text), "x.csv", 0, Options{}); err != nil || !slices.Equal(got.Data, want) {
			t.Fatalf("%+v, %v of\n%s", got, err, text)
		}
	})
}
