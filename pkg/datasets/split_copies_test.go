package datasets

import (
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
)

// normalRows returns n rows of four independent numbers.
func normalRows(seed uint64, n int) [][]float64 {
	r, rows := rand.New(rand.NewPCG(seed, 0)), make([][]float64, n)
	for i := range rows {
		rows[i] = []float64{r.NormFloat64(), r.NormFloat64(), r.NormFloat64(), r.NormFloat64()}
	}
	return rows
}

func rowsArray(name string, rows [][]float64) Array {
	return Array{Name: name, Shape: []int{len(rows), len(rows[0])}, Data: slices.Concat(rows...)}
}

// archiveOf writes an npz file and returns its path.
func archiveOf(t *testing.T, arrays ...Array) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "rows.npz")
	f, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if err := WriteNPZ(f, arrays); err != nil {
		t.Fatal(err)
	}
	return path
}

// splitOf returns the training, validation and test rows of the array x, as a new run gets them.
func splitOf(t *testing.T, cfg Config, earlier *dependence.Record, arrays ...Array) (train, validation, test *Dataset) {
	t.Helper()
	cfg.Dataset, cfg.Path, cfg.Array, cfg.ValidationFraction = "npz", archiveOf(t, arrays...), "x", new(0.15)
	train, test, err := Open(cfg, 1, "", View{Earlier: earlier})
	if err != nil {
		t.Fatal(err)
	}
	return train, train.Validation, test
}

// countShared returns how many rows of a set begin with the same number as a row of other sets.
func countShared(d *Dataset, others ...*Dataset) (shared int) {
	seen := map[float64]bool{}
	for _, other := range others {
		for i := range other.N() {
			seen[other.Row(i)[0]] = true
		}
	}
	for i := range d.N() {
		if seen[d.Row(i)[0]] {
			shared++
		}
	}
	return shared
}

var withCopies = Config{Copies: dependence.CopiesAuto, BlockRows: new(-1)}

func TestCopiesAreHeldOutTogether(t *testing.T) {
	rows := normalRows(1, 200)
	var neighbours, bootstrap [][]float64
	r := rand.New(rand.NewPCG(2, 0))
	for _, row := range rows {
		neighbours, bootstrap = append(neighbours, row, row, row), append(bootstrap, rows[r.IntN(len(rows))])
	}
	for name, all := range map[string][][]float64{
		"joined files":   slices.Repeat(rows, 3),
		"neighbours":     neighbours,
		"bootstrap":      bootstrap,
		"a frequent row": slices.Concat(rows, slices.Repeat(rows[:1], 100)),
	} {
		train, validation, test := splitOf(t, withCopies, nil, rowsArray("x", all))
		if n := countShared(test, train, validation) + countShared(validation, train); n > 0 || train.N()+validation.N()+test.N() != len(all) {
			t.Errorf("%s: %d held-out rows are trained ones; the parts have %d, %d and %d of %d rows", name, n, train.N(), validation.N(), test.N(), len(all))
		}
		if !train.Split.HasCopies || train.Blocks.IsSeries() || math.Abs(test.Blocks.ESS-float64(test.Blocks.CountDistinct())) > 1e-9 {
			t.Errorf("%s: blocks %v, want those of copies, which count once", name, test.Blocks)
		}
	}
	_, _, once := splitOf(t, withCopies, nil, rowsArray("x", rows))
	if _, _, test := splitOf(t, withCopies, nil, rowsArray("x", slices.Repeat(rows, 3))); !slices.Equal(test.Rows, slices.Repeat(once.Rows, 3)) {
		t.Error("the test rows are not those of the rows without their copies")
	}
}

func TestRowsFarFromTheOriginAreNoCopies(t *testing.T) {
	rows := normalRows(1, 400)
	for _, row := range rows {
		for j := range row {
			row[j] = 1e12 + 2e5*row[j] // float32 has steps of 65,536 here
		}
	}
	cfg := withCopies
	cfg.Copies = dependence.CopiesTogether
	if train, _, _ := splitOf(t, cfg, nil, rowsArray("x", rows)); train.Split.HasCopies {
		t.Error("rows that differ are copies")
	}
	if train, _, _ := splitOf(t, cfg, nil, rowsArray("x", slices.Repeat(rows, 2))); !slices.ContainsFunc(train.Notes, func(note string) bool {
		return strings.HasPrefix(note, "400 of 800 rows are copies")
	}) {
		t.Errorf("notes %q, want 400 copies", train.Notes)
	}
}

func TestWithoutCopiesOrTheKeyTheSplitGoesByPosition(t *testing.T) {
	rounded := normalRows(1, 600)
	for _, row := range rounded {
		for j, v := range row {
			row[j] = math.Round(v)
		}
	}
	for name, tc := range map[string]struct {
		copies string
		rows   [][]float64
	}{
		"different rows":  {dependence.CopiesAuto, normalRows(1, 600)},
		"rounded rows":    {dependence.CopiesAuto, rounded},
		"rows of zeros":   {dependence.CopiesTogether, slices.Concat(normalRows(1, 400), slices.Repeat([][]float64{make([]float64, 4)}, 200))},
		"a stored run":    {"", slices.Repeat(normalRows(1, 200), 3)},
		"the user's word": {dependence.CopiesApart, slices.Repeat(normalRows(1, 200), 3)},
	} {
		_, _, want := splitOf(t, Config{}, nil, rowsArray("x", normalRows(2, 600)))
		train, _, got := splitOf(t, Config{Copies: tc.copies}, nil, rowsArray("x", tc.rows))
		if !slices.Equal(got.positions, want.positions) || train.Blocks != nil {
			t.Errorf("%s: test rows %v, want %v and no blocks", name, got.positions, want.positions)
		}
	}
}

func TestAContextIsAPartOfItsRow(t *testing.T) {
	contexts := slices.Repeat(normalRows(1, 200), 3)
	var signs [][]float64
	for _, x := range contexts {
		signs = append(signs, []float64{math.Copysign(1, x[0])})
	}
	cfg := withCopies
	cfg.Context = []string{"u"}
	train, validation, test := splitOf(t, cfg, nil, rowsArray("x", signs), rowsArray("u", contexts))
	if n := countShared(test.Context, train.Context, validation.Context); n > 0 || test.N() != 120 {
		t.Errorf("%d of %d test contexts are trained ones, want none of 120", n, test.N())
	}
	for i := range test.N() {
		if test.Row(i)[0]*test.Context.Row(i)[0] < 0 {
			t.Fatalf("test row %d has the context of another one", i)
		}
	}
}

func TestATestFileLosesItsTrainedRows(t *testing.T) {
	rows, cfg := normalRows(1, 200), withCopies
	cfg.TestPath = archiveOf(t, rowsArray("x", slices.Concat(rows[:30], normalRows(2, 50))))
	train, validation, test := splitOf(t, cfg, nil, rowsArray("x", rows))
	if countShared(test, train, validation) > 0 || test.N() != 50 || !strings.Contains(strings.Join(train.Notes, "\n"), "30 of the 80 rows") || train.Split.Withheld != "" {
		t.Errorf("%d test rows, notes %q and %q, want the 50 new ones and a note", test.N(), train.Notes, train.Split.Withheld)
	}
	cfg.TestPath = archiveOf(t, rowsArray("x", rows[:30]))
	if train, _, _ := splitOf(t, cfg, nil, rowsArray("x", rows)); !strings.Contains(train.Split.Withheld, "all test rows are training rows") {
		t.Errorf("withheld: %q, want the reason", train.Split.Withheld)
	}
}

func TestAChainOfWarmStartsHoldsOutNoTrainedRow(t *testing.T) {
	rows := normalRows(1, 900)
	train, validation, firstTest := splitOf(t, withCopies, nil, rowsArray("x", rows))
	if _, _, test := splitOf(t, withCopies, train.Split.Record(), rowsArray("x", rows)); !slices.Equal(test.Rows, firstTest.Rows) {
		t.Error("a warm start on the same rows has other test rows")
	}
	trained, validated := []*Dataset{train}, []*Dataset{validation}
	added := normalRows(2, 900)
	for step, all := range [][][]float64{slices.Concat(added[:50], rows), added[50:], slices.Concat(added, rows)} {
		var test *Dataset
		train, validation, test = splitOf(t, withCopies, train.Split.Record(), rowsArray("x", all))
		if n := countShared(test, slices.Concat(trained, validated)...) + countShared(validation, trained...); n > 0 || train.Split.Withheld != "" {
			t.Errorf("warm start %d: %d held-out rows were learnt from; withheld: %q", step+1, n, train.Split.Withheld)
		}
		if share := float64(test.N()) / float64(len(all)); math.Abs(share-0.2) > 0.01 || train.N()+validation.N()+test.N() != len(all) {
			t.Errorf("warm start %d: %d, %d and %d rows, want the usual shares of %d", step+1, train.N(), validation.N(), test.N(), len(all))
		}
		if step == 0 && math.Abs(float64(test.N()-countShared(test, firstTest))-10) > 1 {
			t.Errorf("%d test rows are new, want a fifth of the 50", test.N()-countShared(test, firstTest))
		}
		trained, validated = append(trained, train), append(validated, validation)
	}
}
