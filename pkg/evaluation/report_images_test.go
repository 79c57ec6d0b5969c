package evaluation

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// If each row of one class has nine times the weight of the others, samples have the right classes if nine of ten belong to this class.
func TestClassesCountByTheWeightsOfTheirRows(t *testing.T) {
	path := filepath.Join(t.TempDir(), "weighted.csv")
	table := "a,b,c,label,w\n" + strings.Repeat("1,1,0,x,9\n", 50) + strings.Repeat("0,0,1,y,1\n", 50)
	if err := os.WriteFile(path, []byte(table), 0o600); err != nil {
		t.Fatal(err)
	}
	cfg := parse(t, backend.Go, small, "data={dataset: csv, path: "+path+", test_path: "+path+", labels: label, row_weights: w, states: binary}", "model={kind: pairwise}", "sampler={steps: 1}")
	p, err := Build(cfg, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	ev := &Evaluation{samples: &Samples{}}
	for i := range 1000 {
		if i%10 > 0 {
			ev.samples.X = append(ev.samples.X, 1, 1, 0)
		} else {
			ev.samples.X = append(ev.samples.X, 0, 0, 1)
		}
	}
	if err := p.classify(ev); err != nil {
		t.Fatal(err)
	}
	if *ev.ClassTV > 1e-9 {
		t.Errorf("total variation %g, want 0", *ev.ClassTV)
	}
	if *ev.Frechet > 5**ev.FrechetNull+1e-3 {
		t.Errorf("Fréchet distance %g, and %g between halves of the data", *ev.Frechet, *ev.FrechetNull)
	}
}
