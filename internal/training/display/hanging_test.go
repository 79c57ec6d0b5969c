package display

import (
	"bytes"
	"strings"
	"testing"
)

// Next to the bar, a line that is longer than the terminal ends with a whole word; a path stays whole.
func TestLinesNextToTheBarBreakAtWords(t *testing.T) {
	var out bytes.Buffer
	p := NewProgress(&out, ProgressOptions{Total: 10, Terminal: true, Width: 40})
	p.Log("moons: 3000 rows of 2 numbers, linear path, 300 steps → runs/a\nshort  line")
	p.Done("")
	const want = "moons: 3000 rows of 2 numbers, linear\npath, 300 steps → runs/a\nshort  line\n"
	if !strings.Contains(strings.ReplaceAll(out.String(), "\r", ""), want) {
		t.Errorf("%q lacks %q", out.String(), want)
	}
}
