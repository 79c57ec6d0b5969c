package usertext

import (
	"bytes"
	"encoding/json"
	"testing"
)

func TestPrintableSpellsControlCharacters(t *testing.T) {
	for text, want := range map[string]string{
		"β →\tgröße\n":            "β →\tgröße\n",
		"b\x1b[31m\x1b]0;title\a": `b\u001b[31m\u001b]0;title\u0007`,
		"a\rb\x7f\u009b2J":        `a\u000db\u007f\u009b2J`,
		"gr\xf6\xdfe.csv":         "gr\xf6\xdfe.csv",
	} {
		if got := Printable(text); got != want {
			t.Errorf("%q: %q, want %q", text, got, want)
		}
	}
}

func TestGuardedJSONKeepsItsText(t *testing.T) {
	const name = "b\x1b[31m\x7f\\\u009b"
	var out bytes.Buffer
	if err := json.NewEncoder(Guard(&out)).Encode(name); err != nil {
		t.Fatal(err)
	}
	var got string
	if err := json.Unmarshal(out.Bytes(), &got); err != nil || got != name || bytes.ContainsAny(out.Bytes(), "\x1b\x7f\u009b") {
		t.Errorf("%q is read as %q (%v), want %q from printable characters", &out, got, err, name)
	}
}
