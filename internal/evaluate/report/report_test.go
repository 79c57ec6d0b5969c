package report

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/subset"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/plots"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// The curves of a ladder have the names of its pairs, even with few records.
func TestCurvesAreNamedByTheirPairs(t *testing.T) {
	dir := t.TempDir()
	w, err := runlog.Create(dir)
	if err != nil {
		t.Fatal(err)
	}
	rec := runlog.Record{Step: 1}
	rec.Set("loss", 1)
	rec.SetList("swap_accept", []float64{0.1, 0.2, 0.3})
	if err := errors.Join(w.Write(rec), w.Close()); err != nil {
		t.Fatal(err)
	}
	fig, err := CurvesFigure(dir, "x")
	if err != nil {
		t.Fatal(err)
	}
	svg, err := fig.SVG(plots.Light)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"rungs 0–1", "rungs 1–2", "rungs 2–3"} {
		if !strings.Contains(string(svg), name) {
			t.Errorf("no curve is called %q", name)
		}
	}
}

// Figures of a table show only a few columns: first numbers and, if there are few of them, also the indicators of categories.
func TestPicturesOfTablesBeginWithNumbers(t *testing.T) {
	path := filepath.Join(t.TempDir(), "orders.csv")
	table := "kind,price,hour,mass\n"
	for i := range 60 {
		table += fmt.Sprintf("%s,%d.5,%d.25,%d.125\n", []string{"books", "tools"}[i%2], 10+i, i%24, 1+i%7)
	}
	if err := os.WriteFile(path, []byte(table), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct{ data, has, lacks string }{
		{"", "mass", "kind="},
		{", leave_out: [mass]", "kind=books", "mass"},
	} {
		cfg := modeltest.Parse(t, backend.Go, modeltest.Small, "data={dataset: csv, path: "+path+", categories: [kind], test_fraction: 0.2"+tc.data+"}")
		p, err := model.Build(cfg, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		fig, err := New(p).SamplesFigure(&model.Samples{X: backend.To32(p.Data.Block(0, p.Data.N()))}, 1)
		if err != nil {
			t.Fatal(err)
		}
		svg, err := fig.SVG(plots.Light)
		if err != nil {
			t.Fatal(err)
		}
		if text := string(svg); !strings.Contains(text, "price") || !strings.Contains(text, tc.has) || strings.Contains(text, tc.lacks) {
			t.Errorf("data%s: want price and %s in the figure, and no %s", tc.data, tc.has, tc.lacks)
		}
		whole := slices.Concat(subset.All(p.Data), subset.All(p.Test))
		if v := p.Data.Validation; v != nil {
			whole = append(whole, subset.All(v)...)
		}
		if rows := New(p).categoriesSection(&model.Samples{X: backend.To32(whole)}).Tables[0].Rows; len(rows) != 2 || rows[1][1] != "tools" || rows[1][3] != "50.0 %" {
			t.Errorf("data%s: categories %q, want half of the file to be tools", tc.data, rows)
		}
		if s := NewCamera(p).Sample(); s.Names[0] != "price" || s.Names[len(s.Names)-1] != "kind=tools" || len(s.Rows)%len(s.Names) != 0 {
			t.Errorf("data%s: the page has the columns %q", tc.data, s.Names)
		}
	}
}
