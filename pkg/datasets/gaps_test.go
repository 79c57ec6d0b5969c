package datasets

import (
	"bytes"
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"pgregory.net/rapid"

	"github.com/kelvin-ebm/kelvin/internal/data/cells"
)

// Filling the gaps of a text gives the file that had these values from the start, however it is written.
func TestPatchedTextsKeepEveryOtherByte(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		separator, end := rapid.SampledFrom([]string{",", ";", "\t", "|"}).Draw(r, "separator"), rapid.SampledFrom([]string{"\n", "\r\n", "\r"}).Draw(r, "line end")
		remarks := rapid.SampledFrom([]string{"plain", "größe", `"two` + "\n" + `lines"`, `"a ""quote"" and ` + separator + `"`})
		top := rapid.SampledFrom([]string{"", "# a comment" + end, "A title" + end + end}).Draw(r, "top") + strings.Join([]string{"a", "remark", "b"}, separator) + end
		asked, want, filled := top, top, map[cells.Cell]string{}
		for i := range rapid.IntRange(2, 8).Draw(r, "rows") {
			whole := []string{fmt.Sprint(i, ".5"), remarks.Draw(r, "remark"), fmt.Sprint(i*i, ".25")}
			gapped := slices.Clone(whole)
			for j := range 2 {
				if i > 0 && rapid.Bool().Draw(r, "gap") {
					gapped[2*j], filled[cells.Cell{Row: i, Column: j}] = rapid.SampledFrom([]string{"", `""`, "NA", "?"}).Draw(r, "mark"), whole[2*j]
				}
			}
			asked, want = asked+strings.Join(gapped, separator)+end, want+strings.Join(whole, separator)+end
		}
		encoding := rapid.SampledFrom([]string{"utf-8", "marked", "utf-16", "windows-1252"}).Draw(r, "encoding")
		encode := func(text string) (out []byte) {
			switch encoding {
			case "marked":
				return []byte("\ufeff" + text)
			case "utf-16":
				for _, u := range utf16.Encode([]rune("\ufeff" + text)) {
					out = append(out, byte(u), byte(u>>8))
				}
				return out
			case "windows-1252":
				return []byte(strings.NewReplacer("ö", "\xf6", "ß", "\xdf").Replace(text))
			}
			return []byte(text)
		}
		var cfg Config
		if encoding == "windows-1252" {
			cfg.Encoding = encoding
		}
		d, err := About{Columns: []string{"a", "b"}}.ToScore(located(t, encode(asked), cfg), 1, "", View{Gaps: gapsToFill})
		if err != nil {
			r.Fatal(err)
		}
		for i := range d.N() {
			for j := range 2 {
				if _, gap := filled[cells.Cell{Row: i, Column: j}]; gap != (d.gapsOf(i) != nil && d.Gaps[i][j]) {
					r.Fatalf("row %d: gaps %v of\n%s", i, d.Gaps, asked)
				}
			}
		}
		if got, err := d.Sheet.Patched(filled); err != nil || !bytes.Equal(got, encode(want)) {
			r.Fatalf("%v\n%q, want\n%q", err, got, encode(want))
		}
	})
}

func TestRowsWithGapsAreKept(t *testing.T) {
	read := func(text string) *Dataset {
		d, err := Whole(located(t, []byte(text), Config{Missing: "keep", Categories: []string{"kind"}}), 1, "")
		if err != nil {
			t.Fatal(err)
		}
		return d
	}
	d := read("kind,a\nx,1.5\n,1.5\ny,\ny,1.5\n")
	want := [][]bool{nil, {true, true, false}, {false, false, true}, nil}
	if !reflect.DeepEqual(d.Gaps, want) || !slices.Equal(d.Columns, []string{"kind=x", "kind=y", "a"}) || slices.ContainsFunc(d.Rows, math.IsNaN) {
		t.Errorf("gaps %v of the columns %q in %v, want %v, no empty category, and values in the gaps", d.Gaps, d.Columns, d.Rows, want)
	}
	if gapped, whole := read("kind,a\nx,1.5\ny,\ny,1.5\n"), read("kind,a\nx,1.5\ny,1.5\ny,1.5\n"); !slices.Equal(gapped.Rows, whole.Rows) || Checksum(gapped) == Checksum(whole) {
		t.Errorf("rows %v and %v, want equal ones with different checksums", gapped.Rows, whole.Rows)
	}
}
