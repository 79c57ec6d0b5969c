package tables

import (
	"fmt"
	"io"
	"strings"
	"testing"
)

// sheet gives the rows of a text as the cells of a sheet, apart by pipes.
func sheet(text string) Cells {
	rows := strings.Split(text, "\n")
	return Cells{
		Next: func() ([]string, error) {
			if len(rows) == 0 {
				return nil, io.EOF
			}
			cells := strings.Split(rows[0], "|")
			rows = rows[1:]
			return cells, nil
		},
		Place: func(row, column int) string { return fmt.Sprintf("Sheet1!%c%d", 'A'+column-1, row) },
	}
}

func TestCellsAreReadByTheRulesOfText(t *testing.T) {
	for _, tc := range []struct {
		name, text string
		o          Options
		want       string
	}{
		{"a title, names, units and a source", "Report\n\nx|y|kind\nmm|kg|\n1.25|1000|a\n3.5|2000|b\n4.5|3000|a\n\nSource: us", Options{}, `x y | 1.25 1000 =0 | 3.5 2000 =1 | 4.5 3000 =0 ["a" "b"]`},
		{"rows that are skipped", "1|2|3\nx|y\n1.234|2\n5|6", Options{Skip: 1}, "x y | 1.234 2 | 5 6"},
		{"no names", "0.5|1.5\n2.5|3.5", Options{}, "1 2 | 0.5 1.5 | 2.5 3.5"},
		{"commas within text", "name|x\na, b|1\nc, d|2\n", Options{}, "x | 1 | 2"},
	} {
		got, err := ReadCells(sheet(tc.text), "x.xlsx", tc.o)
		if err != nil {
			t.Errorf("%s: %v", tc.name, err)
		} else if summary(got) != tc.want {
			t.Errorf("%s: %s, want %s", tc.name, summary(got), tc.want)
		}
	}
	long := "x|y\n" + strings.Repeat("0.5|1.5\n", sampleCells+10)
	got, err := ReadCells(sheet(long), "x.xlsx", Options{})
	if err != nil || len(got.Data) != 2*(sampleCells+10) {
		t.Errorf("beyond the sample: %v", err)
	}
	_, err = ReadCells(sheet(long+"\n2|many"), "x.xlsx", Options{})
	if want := fmt.Sprintf("x.xlsx: Sheet1!B%d: \"many\"", sampleCells+13); err == nil || !strings.HasPrefix(err.Error(), want) {
		t.Errorf("%v, want %s", err, want)
	}
}
