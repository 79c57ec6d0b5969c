package usertext

import (
	"regexp"
	"strings"
	"testing"
)

func TestName(t *testing.T) {
	for text, want := range map[string]string{
		"two-moons": "two-moons", "two-moons copy": "two-moons-copy", "two moons (2)": "two-moons-2", "größe": "grosse", "gro\u0308ße": "grosse", "Çeşme_1.2": "Cesme_1.2",
		".hidden": "hidden", "a  &  b": "a-b", "Ⅳ": "IV", "½ x": "1-2-x",
	} {
		if got := Name(text, 100); got != want {
			t.Errorf("%q is %q, want %q", text, got, want)
		}
	}
	if a, b := Name("実験 2", 100), Name("試験 2", 100); a == b || !strings.HasPrefix(a, "2-") || a != Name("実験 2", 100) {
		t.Errorf("%q and %q, want names that begin with 2 and differ", a, b)
	}
}

func FuzzName(f *testing.F) {
	for _, seed := range []string{"", "実験", "a/b\\c", strings.Repeat("é", 300), "..", "\xff", "-x-"} {
		f.Add(seed)
	}
	form := regexp.MustCompile(`^[A-Za-z0-9_][A-Za-z0-9._-]{0,99}$`)
	f.Fuzz(func(t *testing.T, text string) {
		if name := Name(text, 100); !form.MatchString(name) {
			t.Errorf("%q gives %q", text, name)
		}
	})
}
