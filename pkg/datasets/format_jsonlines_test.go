package datasets

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
)

func TestJSONLinesTakeMemoryInProportionToTheirSize(t *testing.T) {
	const records, bytesPerByte = 2000, 400
	dir := t.TempDir()
	var text strings.Builder
	for i := range records {
		fmt.Fprintf(&text, `{"x": %g, "y": %g, "seen": {"id%d": 1}}`+"\n", float64(i*37%101)/7, float64(i%13)/3, i)
	}
	long := fmt.Sprintf(`{"%s": [%s0]}`+"\n", strings.Repeat("k", 20_000), strings.Repeat("0,", 20_000))
	for name, text := range map[string]string{"a.jsonl": text.String(), "b.jsonl": `{"x": 1, "y": 2}`, "long.json": long + long} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, tc := range []struct {
		cfg   Config
		rows  int
		fault string
	}{
		{cfg: Config{Path: "a.jsonl"}, fault: `2000 records have 2002 different keys, such as "seen.id0"`},
		{cfg: Config{Path: "*.jsonl"}, fault: `data.leave_out: ["seen.*"]`},
		{cfg: Config{Path: "long.json"}, fault: "a key of 20000 bytes"},
		{cfg: Config{Path: "a.jsonl", Columns: []string{"x", "y"}}, rows: records},
		{cfg: Config{Path: "a.jsonl", LeaveOut: []string{"seen.*"}}, rows: records},
		{cfg: Config{Path: "*.jsonl", LeaveOut: []string{"seen.*"}}, rows: records + 1},
	} {
		tc.cfg.Dataset, tc.cfg.TestFraction = "jsonl", new(0.0)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		d, _, err := Load(tc.cfg, 1, dir)
		runtime.ReadMemStats(&after)
		switch {
		case err != nil && (tc.fault == "" || !strings.Contains(err.Error(), tc.fault)):
			t.Errorf("%s: %v, want %q", tc.cfg.Path, err, tc.fault)
		case err == nil && (d.N() != tc.rows || !slices.Equal(d.Columns, []string{"x", "y"})):
			t.Errorf("%s: %d rows of %d columns, want %d of x and y, or %q", tc.cfg.Path, d.N(), len(d.Columns), tc.rows, tc.fault)
		}
		if allocated := int(after.TotalAlloc - before.TotalAlloc); allocated > bytesPerByte*text.Len() {
			t.Errorf("%s: %d bytes were allocated for %d", tc.cfg.Path, allocated, text.Len())
		}
	}
}

func TestASingleListOfValuesIsOneRecord(t *testing.T) {
	for text, want := range map[string][]float64{"[1, 2]\n": {1, 2}, "[[1, 2]]\n": {1, 2}, "[]\n": nil} {
		path := filepath.Join(t.TempDir(), "rows.jsonl")
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		d, _, err := Load(Config{Dataset: "jsonl", Path: path, TestFraction: new(0.0)}, 1, "")
		if want == nil {
			if err == nil || !strings.Contains(err.Error(), "no r") {
				t.Errorf("%q: %v, want an error that it has no rows", text, err)
			}
		} else if err != nil || d.N() != 1 || !slices.Equal(d.Rows, want) {
			t.Errorf("%q: %v (%v), want the one row %v", text, d, err, want)
		}
	}
}
