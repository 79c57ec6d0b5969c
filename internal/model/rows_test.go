package model_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// buildOnTable builds a model of n rows with the columns a, b and c. row gets the index and two standard normal numbers.
func buildOnTable(t *testing.T, n int, row func(i int, u, v float64) (a, b, c float64), sets ...string) *model.Model {
	t.Helper()
	random := rand.New(rand.NewPCG(1, 2))
	text := []byte("a,b,c\n")
	for i := range n {
		a, b, c := row(i, random.NormFloat64(), random.NormFloat64())
		text = fmt.Appendf(text, "%g,%g,%g\n", a, b, c)
	}
	path := filepath.Join(t.TempDir(), "rows.csv")
	if err := os.WriteFile(path, text, 0o644); err != nil {
		t.Fatal(err)
	}
	m, err := model.Build(modeltest.Parse(t, backend.Go, "data: {dataset: csv, path: "+path+"}\n", sets...), nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func TestNearlyWeightlessRowsMoveNeitherScalingNorStarts(t *testing.T) {
	t.Parallel()
	row := func(i int, u, v float64) (a, b, weight float64) {
		if i%8 > 0 {
			return 1000 * u, 1000 * v, 1e-20
		}
		return u, v, 1
	}
	sets := []string{"data.row_weights=c", "data.standardise=true", "model.base=flat"}
	m := buildOnTable(t, 400, row, sets...)
	if farthest := floats.Norm(backend.To64(m.Sampler().StartingRows()), math.Inf(1)); m.Data.Scale[0] < 0.5 || farthest > 5 {
		t.Errorf("the scale %g and a start at %g, want those of standard normal rows", m.Data.Scale[0], farthest)
	}
	if notes := m.Conditioning().Notes; len(notes) != 1 || notes[0].Code != model.CodeRowWeights {
		t.Errorf("%+v, want only the warning about an ESS of 40", notes)
	}
	if earlier := buildOnTable(t, 400, row, append(sets, "data.normalise_weights=false")...); earlier.Data.Scale[0] > 0.01 {
		t.Errorf("the scale %g, want that of all rows, as stored runs have it", earlier.Data.Scale[0])
	}
}

func TestTheMixtureOfATableFollowsItsWeights(t *testing.T) {
	t.Parallel()
	m := buildOnTable(t, 1000, func(_ int, u, v float64) (a, b, weight float64) { return u, v, math.Exp(u + v/2) }, "data.row_weights=c")
	if m.Table().Transform() == nil || m.Encoded().Test.Weights == nil {
		t.Fatal("want the model of tables, and weights of its test states")
	}
	states := make([]float64, 4000)
	m.Table().DrawBase(rng.New(0, rng.Sample, 0, 0), states)
	// The weights move the means to 1 and 1/2. Their ESS of 230 gives the average a standard error of about 0.07.
	if mean := stat.Mean(model.DecodePoints(m.Table().Transform(), backend.To32(states)), nil); math.Abs(mean-0.75) > 0.2 {
		t.Errorf("draws have the mean %g, want 0.75", mean)
	}
}

func TestATestRowOutsideOfTheSubspaceIsNamedAndLeftOut(t *testing.T) {
	t.Parallel()
	m := buildOnTable(t, 100, func(_ int, u, v float64) (a, b, total float64) { return u, v, u + v }, "model.subspace=true")
	m.Test.Row(3)[2] += 0.1
	notes := m.Conditioning().Notes
	if n := m.Encoded().Test.N(); n != m.Test.N()-1 || len(notes) != 1 || !strings.Contains(notes[0].String(), fmt.Sprintf("row %d ", m.Test.RowNumber(3))) {
		t.Errorf("%d of %d test rows have a likelihood, with the notes %+v", n, m.Test.N(), notes)
	}
}

func TestAnglesAreWrappedAndNeedNoScaling(t *testing.T) {
	t.Parallel()
	for outside, warnings := range map[int]int{2: 0, 50: 1} {
		m := buildOnTable(t, 100, func(i int, u, v float64) (a, b, c float64) {
			if i < outside {
				return 184 + u, 40 * v, 90 * math.Sin(9*u)
			}
			return 40 * u, 40 * v, 90 * math.Sin(9*u)
		}, `model.bounds=["-180..180"]`, `model.periodic=["*"]`)
		if largest := slices.Max(slices.Concat(m.Data.Rows, m.Test.Rows)); largest > 180 || len(m.Data.Notes) != warnings {
			t.Errorf("%d angles outside: the largest is %g, with the notes %q, want %d", outside, largest, m.Data.Notes, warnings)
		}
	}
}

func TestSortedClassesKeepTheBlocksThatTheyWereTrainedWith(t *testing.T) {
	t.Parallel()
	means := rng.New(0, rng.Dataset, 0, 0).Normals(80)
	m := buildOnTable(t, 1200, func(i int, u, v float64) (a, b, c float64) {
		return means[i/30] + u/20, means[40+i/30] + v/20, u * v
	}, "model.base=gaussian")
	if m.Data.Blocks != nil || !strings.Contains(fmt.Sprint(model.SortedClassesNotes(m.Data)), "data.block_rows") {
		t.Fatalf("blocks %v with the notes %q, want none, and a note with the key", m.Data.Blocks, m.Data.Notes)
	}
	cfg := m.Config.Clone()
	cfg.Data.BlockRows = new(dependence.EarlierAuto)
	earlier, err := model.Build(cfg, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	facts, err := earlier.Facts()
	if err != nil {
		t.Fatal(err)
	}
	cfg.Data.BlockRows = new(dependence.Auto)
	if resumed, err := model.BuildFrom(cfg, model.Own{}, facts, true); err != nil || resumed.Changed != "" || resumed.Data.Blocks == nil {
		t.Errorf("error %v, or the rows are not those of the earlier blocks", err)
	}
}
