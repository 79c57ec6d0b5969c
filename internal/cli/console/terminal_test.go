package console

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/jedib0t/go-pretty/v6/table"
	"github.com/jedib0t/go-pretty/v6/text"
)

func TestTablesFitTheirTerminal(t *testing.T) {
	for _, columns := range []int{40, 60, 80, 120} {
		var out bytes.Buffer
		var header []string
		row := table.Row{"runs/two-moons"}
		for i := range 9 {
			header = append(header, fmt.Sprintf("key%d", i))
			if i > 0 {
				row = append(row, fmt.Sprintf("%d.25", i))
			}
		}
		header, row = append(header, "why"), append(row, "the loss was not finite at step twelve")
		w := newTableOf(&out, columns, header...)
		w.SetTitle("one of %d", 2)
		w.AppendRow(row)
		w.Render()
		for line := range strings.SplitSeq(out.String(), "\n") {
			if width := text.StringWidthWithoutEscSequences(line); width > columns {
				t.Errorf("%d columns: a line has %d: %s", columns, width, line)
			}
		}
		for _, word := range append(header, "8.25", "finite", "twelve") {
			if !strings.Contains(out.String(), word) {
				t.Errorf("%d columns: %q is missing:\n%s", columns, word, out.String())
			}
		}
	}
}

func TestTablesForLogsStayWhole(t *testing.T) {
	var out bytes.Buffer
	w := NewTable(&out, "why")
	w.AppendRow(table.Row{strings.Repeat("word ", 60) + "end"})
	w.Render()
	if !strings.Contains(out.String(), strings.Repeat("word ", 60)+"end") {
		t.Errorf("broken: %s", out.String())
	}
}

func TestParagraphsAreBrokenAgainAndExamplesAreNot(t *testing.T) {
	got := reflowed("Train an experiment in this\nprocess.\n\n  --set a=1   one value, whatever the width", 20)
	want := "Train an experiment\nin this process.\n\n  --set a=1   one value, whatever the width"
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
