package datasets

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
)

// mutants returns n sequences that descend from some ancestors: each site is drawn again with a probability.
func mutants(random *rand.Rand, n, sites, values, ancestors int, rate float64) []uint8 {
	from := make([]uint8, ancestors*sites)
	for i := range from {
		from[i] = uint8(random.IntN(values))
	}
	rows := make([]uint8, 0, n*sites)
	for range n {
		a := random.IntN(ancestors)
		for _, v := range from[a*sites : (a+1)*sites] {
			if random.Float64() < rate {
				v = uint8(random.IntN(values))
			}
			rows = append(rows, v)
		}
	}
	return rows
}

// slowly does the same as relate, directly from the definition.
func slowly(rows []uint8, sites int, identity float64) kinship {
	n := len(rows) / sites
	out := kinship{make([]int, n), make([]int, n)}
	near := make([][]int, n)
	for i := range n {
		for j := range n {
			equal := 0
			for s := range sites {
				if rows[i*sites+s] == rows[j*sites+s] {
					equal++
				}
			}
			if float64(equal) >= identity*float64(sites)-1e-9 {
				out.alike[i]++
				near[i] = append(near[i], j)
			}
		}
		out.cluster[i] = -1
	}
	for i := range n {
		for next := []int{i}; len(next) > 0; {
			at := next[len(next)-1]
			next = next[:len(next)-1]
			if out.cluster[at] < 0 {
				out.cluster[at] = i
				next = append(next, near[at]...)
			}
		}
	}
	return out
}

func TestRelativesAreThoseOfTheDefinition(t *testing.T) {
	testlength.Slow(t)
	random := rand.New(rand.NewPCG(1, 2))
	for _, tc := range []struct {
		n, sites, values, ancestors int
		rate, identity              float64
	}{
		{300, 50, 21, 1, 0.6, 0.8},    // a family
		{700, 100, 21, 1, 0.12, 0.8},  // about half of the pairs are alike
		{700, 300, 5, 3, 0.02, 0.9},   // strains of a virus
		{600, 200, 4, 40, 0.1, 0.8},   // subfamilies
		{500, 400, 21, 5, 0.25, 0.62}, // long sequences
		{200, 64, 256, 4, 0.2, 0.7},
		{400, 5, 3, 1, 1, 0.8}, // many are equal
		{100, 1, 2, 1, 1, 0.8},
		{200, 65, 21, 2, 0.05, 1}, // only equal sequences are similar
		{200, 30, 21, 1, 1, 0.05}, // nearly all are similar similar
		{1, 7, 21, 1, 0, 0.8},
	} {
		rows := mutants(random, tc.n, tc.sites, tc.values, tc.ancestors, tc.rate)
		got, want := relate(rows, tc.sites, tc.identity), slowly(rows, tc.sites, tc.identity)
		if !slices.Equal(got.alike, want.alike) || !slices.Equal(got.cluster, want.cluster) {
			t.Errorf("%+v: not what the definition gives", tc)
		}
	}
}

func TestLongWorkIsTold(t *testing.T) {
	old := manySequences
	manySequences = 10
	var told []string
	Tell(func(line string) { told = append(told, line) })
	defer func() { Tell(nil); manySequences = old }()
	random := rand.New(rand.NewPCG(1, 2))
	relate(mutants(random, 9, 20, 21, 1, 0.6), 20, 0.8)
	if relate(mutants(random, 11, 20, 21, 1, 0.6), 20, 0.8); len(told) != 1 || !strings.HasPrefix(told[0], "comparing 11 sequences") {
		t.Errorf("told %q", told)
	}
	// Sequences for scoring have no weights, and are not compared.
	family := strings.Builder{}
	for i := range 30 {
		fmt.Fprintf(&family, ">s%d\nAC%cGU%c\n", i, "ACGU"[i%4], "ACGU"[i/8])
	}
	dir := folder(t, map[string][]byte{"x.fasta": []byte(family.String())})
	cfg := Config{Dataset: "fasta", Path: "x.fasta", Duplicates: "keep", TestFraction: new(0.0)}
	if _, err := ToScore(cfg, 1, dir, View{}); err != nil || len(told) != 1 {
		t.Errorf("to score: %v, told %q", err, told)
	}
	if _, _, err := Load(cfg, 1, dir); err != nil || len(told) != 2 {
		t.Errorf("to train: %v, told %q, want the comparison of 30 sequences", err, told)
	}
}

// BenchmarkRelate compares the sequences of families of realistic size.
func BenchmarkRelate(b *testing.B) {
	for _, tc := range []struct {
		name      string
		n, sites  int
		ancestors int
		rate      float64
	}{
		{"family", 10_000, 100, 1, 0.6},
		{"family", 40_000, 100, 1, 0.6},
		{"family", 200_000, 100, 1, 0.6},
		{"subfamilies", 200_000, 250, 2000, 0.3},
		{"virus", 200_000, 1200, 20, 0.005},
	} {
		b.Run(fmt.Sprintf("%s-%dx%d", tc.name, tc.n, tc.sites), func(b *testing.B) {
			rows := mutants(rand.New(rand.NewPCG(1, 2)), tc.n, tc.sites, 21, tc.ancestors, tc.rate)
			for b.Loop() {
				relate(rows, tc.sites, 0.8)
			}
		})
	}
}
