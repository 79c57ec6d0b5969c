package experiment

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/unicode"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
)

// TestFaultsHaveTheirLine: faults have the right line number, with any text above them and any line ends.
func TestFaultsHaveTheirLine(t *testing.T) {
	for name, above := range map[string]string{
		"comments":                   "# a\n# b\n\n# c\n",
		"a comment beside a value":   "seed: 3 # x\n# y\n",
		"comments in a section":      "data:\n  # a\n\n# b\n  dataset: two_moons # c\n",
		"folded text":                "name: >-\n  a\n  b\n\n  c\n# x\n",
		"literal text":               "name: |\n  abc\n\n  def\nseed: 3\n",
		"text in double quotes":      "name: \"abc\n  def\n\n  x\"\nseed: 3\n",
		"text in single quotes":      "name: 'it''s\n  def'\nseed: 3\n",
		"text in no quotes":          "name: abc\n  def\n  ghi\nseed: 3\n",
		"line ends that are spelt":   "name: \"a\\nb\\r\\nc\"\nseed: 4\n",
		"lists over lines":           "model: {hidden: [3,\n   4,\n  # c\n  5],\n   kind: mlp}\n",
		"lists by dashes":            "model:\n  hidden:\n  - 3\n  # c\n  - 4\n",
		"tabs between":               "seed:\t3\t# x\n",
		"a document's start":         "%YAML 1.2\n---\nseed: 3\n",
		"an anchor":                  "seed: &a 3\n",
		"lines of spaces":            "seed: 3   \n   \n  \n",
		"wide letters":               "name: 'größe 漢字' # 漢\n",
		"the fence of a Markdown":    "```yaml\n# x\n",
		"blanks of a word processor": "seed:\u00a03\n\u00a0\u00a0\n",
	} {
		for _, end := range []string{"\n", "\r\n", "\r"} {
			text := above + "smapler: {kind: mala}\n# end\ntrain:\n  # c\n  stps: 3\n"
			line := strings.Count(above, "\n") + 1
			if strings.HasPrefix(above, "```") {
				text += "```\n"
			}
			_, err := Parse("f", []byte("\ufeff"+strings.ReplaceAll(text, "\n", end)), nil)
			for _, want := range []string{fmt.Sprintf("f:%d:1: unknown key `smapler`", line), fmt.Sprintf("f:%d:3: unknown key `stps`", line+4),
				fmt.Sprintf("%5d | smapler: {kind", line)} {
				if err == nil || !strings.Contains(err.Error(), want) {
					t.Errorf("%s, lines end with %q: want %s in\n%v", name, end, want, err)
				}
			}
		}
	}
}

func TestExperimentsAsProgramsSaveThem(t *testing.T) {
	const text = "# Größe: 3 µm\nname: moons\ndata: {dataset: two_moons}\nmodel:\n  kind: mlp\n  hidden: [8, 4]\ntrain:\n  steps: 100\n"
	utf16 := func(order unicode.Endianness, mark unicode.BOMPolicy, text string) string {
		out, err := unicode.UTF16(order, mark).NewEncoder().String(text)
		if err != nil {
			t.Fatal(err)
		}
		return out
	}
	want := parse(t, text)
	for name, written := range map[string]string{
		"with a mark":              "\ufeff" + text,
		"by Windows":               strings.ReplaceAll(text, "\n", "\r\n"),
		"by an old Mac":            strings.ReplaceAll(text, "\n", "\r"),
		"by PowerShell":            utf16(unicode.LittleEndian, unicode.UseBOM, strings.ReplaceAll(text, "\n", "\r\n")),
		"in UTF-16, big end first": utf16(unicode.BigEndian, unicode.UseBOM, text),
		"copied from a web page":   strings.ReplaceAll(strings.ReplaceAll(text, ": ", ":\u00a0"), "  ", "\u00a0\u00a0"),
		"copied from Markdown":     "\n```yaml\n" + text + "```\n\n",
		"with typeset quotes":      strings.Replace(text, "name: moons", "name: “moons”", 1),
		"with capitals":            strings.Replace(text, "kind: mlp", "kind: MLP", 1),
		"with spaces after lines":  strings.ReplaceAll(text, "\n", "  \n"),
	} {
		c, err := Parse("folder/f.yaml", []byte(written), nil)
		if err != nil {
			t.Errorf("%s: %v", name, err)
		} else if !c.Equal(want) {
			t.Errorf("%s: another experiment", name)
		}
	}
}

// TestBlanksWithinNamesStay: macOS uses such a space in the names of screenshots.
func TestBlanksWithinNamesStay(t *testing.T) {
	const path = "shot 9.41\u202fAM.npz"
	for _, written := range []string{path, `"` + path + `"`, "'" + path + "'", "\u00a0" + path + "\u00a0 # \u00a0"} {
		c := parse(t, "data:\n  dataset: npz\n  path: "+written+"\ntrain: {steps: 1}\n")
		if diff := cmp.Diff(path, c.Data.Path); diff != "" {
			t.Errorf("%q (-want +got):\n%s", written, diff)
		}
	}
}

func TestBytesThatAreNoText(t *testing.T) {
	for text, want := range map[string]string{
		"# caf\xe9\r\nname: 'x \xe9'\r\n":    "f.yaml:1:6: the byte 0xe9 is not UTF-8, want a text file saved as UTF-8",
		"# x\nmodel: {hidd\xe9n: 3}\n":       "f.yaml:2:13: the byte 0xe9 is not UTF-8, want a text file saved as UTF-8",
		"name: é\nseed: \xe9\n":              "f.yaml:2:7: the byte 0xe9 is not UTF-8, want a text file saved as UTF-8",
		"\xff\xfea\x00\n\x00b":               "f.yaml:2:1: bytes that are not UTF-16, want a text file saved as UTF-8",
		"PK\x03\x04\x14\x00":                 "f.yaml:1:3: the control character 0x03, want a text file",
		"name: |\n  a\n  b\xe9\ntrain: {}\n": "f.yaml:3:4: the byte 0xe9 is not UTF-8, want a text file saved as UTF-8",
	} {
		_, err := Parse("f.yaml", []byte(text), nil)
		faults, ok := errors.AsType[*Error](err)
		if !ok || len(faults.Faults) != 1 || faults.Faults[0].At.String()+": "+faults.Faults[0].Text != want {
			t.Errorf("%q: %v\nwant %s", text, err, want)
		}
	}
}

// TestExamplesFromWindows: `config explain` names the same lines.
func TestExamplesFromWindows(t *testing.T) {
	raw, err := os.ReadFile(filepath.Join(testutil.Root(), "examples", "two-moons.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var texts [2]string
	for i, end := range []string{"\n", "\r\n"} {
		if texts[i], err = Explain(parse(t, strings.ReplaceAll(string(raw), "\n", end))); err != nil {
			t.Fatal(err)
		}
	}
	if diff := cmp.Diff(texts[0], texts[1]); diff != "" {
		t.Errorf("-LF +CRLF:\n%s", diff)
	}
}
