package diagnostics_test

import (
	"math"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

func aligned(letters string, sequences ...string) []uint8 {
	var out []uint8
	for _, s := range sequences {
		for _, c := range s {
			out = append(out, uint8(strings.IndexRune(letters, c)))
		}
	}
	return out
}

// The values are those of adabmDCA's own function, to seven digits.
func TestPearsonOfPairCorrelations(t *testing.T) {
	space := states.Space{Sites: 10, Values: 5}
	data := aligned("-ACGU", "ACGUACGUAC", "ACGUACGUAG", "ACGUACGUUU", "GG-UAC-UCC", "GGAUCC-UCC", "ACGUACGUAC")
	model, err := diagnostics.CountPairs(space, aligned("-ACGU", "ACGUACGUAC", "GGAUACGUCC", "GGAUCC-UCC", "ACGUUCGUAG"), nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		name           string
		weights        []float64
		pearson, slope float64
	}{
		{"weighted", []float64{.25, .25, .25, .5, .5, .25}, 0.8048866765, 0.7774110744},
		{"unweighted", nil, 0.8024615762, 0}, // whose slope was not recorded
	} {
		pairs, err := diagnostics.CountPairs(space, data, tc.weights)
		if err != nil {
			t.Fatal(err)
		}
		got, err := pairs.Agree(model)
		if err != nil || math.Abs(got.Pearson-tc.pearson) > 1e-9 || tc.slope != 0 && math.Abs(got.Slope-tc.slope) > 1e-9 {
			t.Errorf("%s: Pearson %.10f, slope %.10f, want %.10f and %.10f: %v", tc.name, got.Pearson, got.Slope, tc.pearson, tc.slope, err)
		}
	}
}

// For a bit, two columns have the same information as one: each covariance C appears as ±C.
func TestPearsonOfBits(t *testing.T) {
	space := states.Space{Sites: 3, Values: 2}
	count := func(rows ...uint8) *diagnostics.Pairs {
		p, err := diagnostics.CountPairs(space, rows, nil)
		if err != nil {
			t.Fatal(err)
		}
		return p
	}
	a := count(1, 1, 0, 0, 0, 1, 1, 0, 0, 0, 1, 1)
	b := count(1, 1, 1, 0, 0, 0, 1, 0, 1, 1, 1, 0)
	product, squareA, squareB := 0.0, 0.0, 0.0
	for _, ij := range [][2]int{{0, 1}, {0, 2}, {1, 2}} {
		c := func(p *diagnostics.Pairs) float64 {
			k, l := 2*ij[0]+1, 2*ij[1]+1
			return p.Two[k][l] - p.One[k]*p.One[l]
		}
		product, squareA, squareB = product+c(a)*c(b), squareA+c(a)*c(a), squareB+c(b)*c(b)
	}
	got, err := a.Agree(b)
	if want := product / math.Sqrt(squareA*squareB); err != nil || math.Abs(got.Pearson-want) > 1e-12 {
		t.Errorf("Pearson %v, want %v: %v", got.Pearson, want, err)
	}
}

// Equal weights give the same frequencies as none, whichever way rows are counted.
func TestPairsWithEqualWeights(t *testing.T) {
	for _, tc := range []struct{ sites, values, rows int }{{5, 2, 63}, {7, 2, 64}, {4, 8, 129}, {3, 21, 50}, {1, 3, 1}} {
		space, random := states.Space{Sites: tc.sites, Values: tc.values}, rng.New(3, rng.Evaluate, 0, 0)
		rows, ones := make([]uint8, tc.sites*tc.rows), make([]float64, tc.rows)
		for i := range rows {
			rows[i] = uint8(random.IntN(tc.values))
		}
		for i := range ones {
			ones[i] = 1
		}
		plain, err := diagnostics.CountPairs(space, rows, nil)
		if err != nil {
			t.Fatal(err)
		}
		weighted, err := diagnostics.CountPairs(space, rows, ones)
		if err != nil {
			t.Fatal(err)
		}
		for k := range plain.One {
			if math.Abs(plain.One[k]-weighted.One[k]) > 1e-12 {
				t.Errorf("%v: frequency %d is %v without weights and %v with equal ones", space, k, plain.One[k], weighted.One[k])
			}
			for l := range plain.Two[k] {
				if math.Abs(plain.Two[k][l]-weighted.Two[k][l]) > 1e-12 {
					t.Errorf("%v: frequency of %d and %d is %v without weights and %v with equal ones", space, k, l, plain.Two[k][l], weighted.Two[k][l])
				}
			}
		}
	}
}

func TestZeroSumGaugeAndContacts(t *testing.T) {
	space := states.Space{Sites: 4, Values: 3}
	const dim = 12
	fields, couplings := make([]float64, dim), make([]float64, dim*dim)
	for k := range dim {
		fields[k] = 0.5 * math.Sin(2+float64(k))
		for l := range dim {
			couplings[k*dim+l] = 0.9 * math.Cos(1+float64(k*l)+2*float64(k)+2*float64(l))
		}
	}
	c, err := diagnostics.ZeroSum(space, fields, couplings)
	if err != nil {
		t.Fatal(err)
	}
	contacts := c.Contacts()
	for _, v := range []struct {
		name      string
		got, want float64
	}{
		{"constant", c.Constant, 0.5394972629},
		{"field of site 1, value 0", c.Fields[0], 0.296023007},
		{"field of site 1, value 2", c.Fields[2], -0.4221180486},
		{"coupling of sites 1 and 2, values 2 and 1", c.Pairs[2][4], 0.198113898},
		{"strength of sites 1 and 2 with all values", c.Strengths(-1)[0][1], 0.9885252764},
		{"strength of sites 3 and 4 without the gap", c.Strengths(0)[3][2], 0.6362471792},
		{"contact of sites 1 and 2", contacts[0][1], 0.1289504634},
		{"contact of sites 3 and 4", contacts[2][3], 0.1830896588},
	} {
		if math.Abs(v.got-v.want) > 1e-9 {
			t.Errorf("%s: %.10f, want %.10f", v.name, v.got, v.want)
		}
	}
}

// If sites of the samples are different where those of the data are equal, the correlations have the opposite sign.
func TestOppositeCorrelationsHaveANegativeSlope(t *testing.T) {
	space := states.Space{Sites: 2, Values: 2}
	alike, err := diagnostics.CountPairs(space, []uint8{0, 0, 1, 1, 0, 0, 1, 1}, nil)
	if err != nil {
		t.Fatal(err)
	}
	opposite, err := diagnostics.CountPairs(space, []uint8{0, 1, 1, 0, 0, 1, 1, 0}, nil)
	if err != nil {
		t.Fatal(err)
	}
	got, err := alike.Agree(opposite)
	if err != nil || math.Abs(got.Pearson+1) > 1e-12 || math.Abs(got.Slope+1) > 1e-12 {
		t.Errorf("Pearson %g, slope %g, want −1 and −1: %v", got.Pearson, got.Slope, err)
	}
}

func TestStatesWithoutRowsAndWrongWeightsAreRefused(t *testing.T) {
	space := states.Space{Sites: 2, Values: 2}
	for _, tc := range []struct {
		rows    []uint8
		weights []float64
		want    string
	}{{nil, nil, "no rows, want at least 1"}, {[]uint8{0, 1}, []float64{1, 1}, "2 weights for 1 rows"}, {[]uint8{0, 1}, []float64{0}, "weights sum to 0"}} {
		_, pairs := diagnostics.CountPairs(space, tc.rows, tc.weights)
		_, sites := diagnostics.CountSites(space, tc.rows, tc.weights)
		for _, err := range []error{pairs, sites} {
			if err == nil || !strings.Contains(err.Error(), tc.want) || strings.Contains(err.Error(), "%!") {
				t.Errorf("%v, want %q", err, tc.want)
			}
		}
	}
}

// The value was computed from the definition in float64.
func TestCorrelationsOfThreeSites(t *testing.T) {
	space := states.Space{Sites: 10, Values: 5}
	data := aligned("-ACGU", "ACGUACGUAC", "ACGUACGUAG", "ACGUACGUUU", "GG-UAC-UCC", "GGAUCC-UCC", "ACGUACGUAC")
	model := aligned("-ACGU", "ACGUACGUAC", "GGAUACGUCC", "GGAUCC-UCC", "ACGUUCGUAG")
	got, err := diagnostics.TriplesAgreement(space, data, []float64{.25, .25, .25, .5, .5, .25}, model, 1)
	if err != nil || math.Abs(got-0.0859105866) > 1e-9 {
		t.Errorf("Pearson %.10f, want 0.0859105866: %v", got, err)
	}
	// With many sites, random triples are compared. Two samples of a distribution in which groups of three sites are always equal agree in them.
	wide, random := states.Space{Sites: 60, Values: 2}, rng.New(1, rng.Sample, 0, 0)
	sample := func() (rows []uint8) {
		for range 2000 * 20 {
			a, b := uint8(random.IntN(2)), uint8(random.IntN(2))
			rows = append(rows, a, b, a^b)
		}
		return rows
	}
	if got, err = diagnostics.TriplesAgreement(wide, sample(), nil, sample(), 1); err != nil || got < 0.5 {
		t.Errorf("two samples of one distribution: Pearson %.3f, want more than 0.5: %v", got, err)
	}
	if got, err = diagnostics.TriplesAgreement(states.Space{Sites: 2, Values: 2}, []uint8{0, 1}, nil, []uint8{0, 1}, 1); err != nil || !math.IsNaN(got) {
		t.Errorf("two sites: %v, want none: %v", got, err)
	}
}

func TestDiversity(t *testing.T) {
	space := states.Space{Sites: 4, Values: 3}
	data := []uint8{0, 0, 0, 0, 0, 0, 1, 1, 2, 2, 2, 2}
	got, err := diagnostics.Diversify(space, data, []float64{1, 1, 2}, []uint8{0, 0, 0, 0, 0, 0, 1, 2, 0, 0, 0, 1, 1, 1, 1, 1})
	if err != nil {
		t.Fatal(err)
	}
	// Pairs of samples agree at 2, 3, 0, 2, 1 and 1 of 4 sites; the only two rows of data with equal sites, 2 of them, have 1 of the 5
	// parts of the weight.
	want := diagnostics.Diversity{Identity: 9. / 24, DataIdentity: 0.1, Copies: 0.25, Nearest: 0.25, Compared: 4}
	if math.Abs(got.Identity-want.Identity) > 1e-12 || math.Abs(got.DataIdentity-want.DataIdentity) > 1e-12 || got.Copies != want.Copies || got.Nearest != want.Nearest || got.Compared != 4 {
		t.Errorf("%+v, want %+v", got, want)
	}
	if one, err := diagnostics.Diversify(space, data[:4], nil, data[:4]); err != nil || one.Identity != 1 || one.Copies != 1 {
		t.Errorf("one row: %+v, %v", one, err)
	}
}
