package manual_test

import (
	"fmt"
	"testing"

	"github.com/kelvin-ebm/kelvin/test/internal/manual"
)

func TestPagesAreRead(t *testing.T) {
	page := "text\n```\n$ a b   # why\none 1\n\n$ c \\\n   d\n```\n```yaml\n$ no: command\n```\n```\necho f\nhead g\n```\n```\nerror: h\n```\n"
	var got []string
	for _, c := range manual.Commands(page) {
		got = append(got, fmt.Sprintf("%d %s %q", c.Line, c.Text, c.Want))
	}
	if want := `[3 a b   # why ["one 1"] 6 c d [] 13 echo f [] 14 head g []]`; fmt.Sprint(got) != want {
		t.Errorf("got  %v\nwant %s", got, want)
	}
}
