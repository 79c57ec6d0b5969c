package experiment

import (
	"archive/tar"
	"bytes"
	"cmp"
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// The experiments in the fixtures of all promised commits keep their lines, and gain only those of the migrations.
func TestStoredExperimentsAreReadLiterally(t *testing.T) {
	migrated := []string{"  chains: same\n", "  table: false\n", "  figures: true\n", "  waves: 0\n"}
	archives, _ := filepath.Glob("../cli/testdata/compat/run*.tar.gz")
	read := 0
	for _, archive := range archives {
		for name, text := range experimentsIn(t, archive) {
			read++
			was, is := slices.Collect(strings.Lines(text)), slices.Collect(strings.Lines(mustWrite(t, Marshal, parse(t, text))))
			if changed := append(rng.Without(was, is), rng.Without(is, append(was, migrated...))...); len(changed) > 0 {
				t.Errorf("%s of %s: %q change", name, archive, changed)
			}
		}
	}
	if read < 30 {
		t.Errorf("only %d experiments were found", read)
	}
}

func experimentsIn(t *testing.T, archive string) map[string]string {
	packed, err := os.ReadFile(archive)
	if err != nil {
		t.Fatal(err)
	}
	unpacked, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		t.Fatal(err)
	}
	texts := map[string]string{}
	for files := tar.NewReader(unpacked); ; {
		header, err := files.Next()
		if err == io.EOF {
			return texts
		}
		text, reading := io.ReadAll(files)
		if err := cmp.Or(err, reading); err != nil {
			t.Fatal(err)
		}
		if strings.HasSuffix(header.Name, "/experiment.yaml") {
			texts[header.Name] = string(text)
		}
	}
}

func TestKindsOfText(t *testing.T) {
	const table = "data: {dataset: csv, path: rows.csv}\n"
	const rareKeys = "name: f\nseed: 0\nloss: {compat: none, data_noise: 0}\noptimizer: {clip_value: 0}\nevaluate: {projections: 256}\nbackend: {threads: 1}\n"
	stored := mustWrite(t, Marshal, parse(t, table))
	keys := strings.TrimPrefix(stored, latestVersion.comment())
	for text, want := range map[string]textKind{
		table:            byHand,
		table + rareKeys: byHand,
		keys:             version1,
		stored:           latestVersion,
		"\ufeff" + strings.ReplaceAll(stored, "\n", "\r\n"): latestVersion,
		mustWrite(t, Explain, parse(t, table)):              byExplain,
		mustWrite(t, Explain, parse(t, stored)):             latestVersion,
	} {
		if got := parse(t, text).text; got != want {
			t.Errorf("%.100q is of kind %d, want %d", text, got, want)
		}
	}
	if _, err := Parse("f.yaml", []byte((latestVersion+1).comment()+keys), nil); err == nil || !strings.Contains(err.Error(), "upgrade Kelvin") {
		t.Errorf("a later version: %v", err)
	}
	edited := parse(t, strings.Replace(stored, "  components: auto\n", "", 1))
	if edited.Model.Components == nil || len(edited.Notes()) != 1 {
		t.Errorf("a copy without a key that it needs has the notes %q", edited.Notes())
	}
}
