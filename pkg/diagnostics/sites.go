package diagnostics

import (
	"cmp"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"math/bits"
	"runtime"
	"sync"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/compute/stats"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Pairs has the frequencies of values at single sites and at pairs of sites, in rows of discrete states.
type Pairs struct {
	Space states.Space
	// One [sites·values] has the frequency of each value at each site. Two [sites·values][sites·values] has the frequency of each pair of
	// values at two sites i < j.
	One []float64
	Two [][]float64
}

// maxPairedValues is the largest number of values over all sites, at which the pairs take a gigabyte.
const maxPairedValues = 12_000

// CountPairs counts rows [n·sites]; weights [n] are the weights of the rows; nil: all equal. It takes time n·sites², on all
// cores, and about a fiftieth of it for bits without weights.
func CountPairs(space states.Space, rows []uint8, weights []float64) (*Pairs, error) {
	s, err := NewSiteRows(space, rows, weights)
	if err != nil {
		return nil, err
	}
	sites, values := space.Sites, space.Values
	if sites*values > maxPairedValues {
		return nil, tooManyPairs(space)
	}
	p := &Pairs{space, s.one, make([][]float64, sites*values)}
	for k := range p.Two {
		p.Two[k] = make([]float64, sites*values)
	}
	next := make(chan int)
	var wait sync.WaitGroup
	for range runtime.GOMAXPROCS(0) { // each site belongs to one goroutine, so that the order of the sums is fixed
		wait.Go(func() {
			for i := range next {
				s.count(i, p.Two[i*values:][:values])
			}
		})
	}
	for i := range sites {
		next <- i
	}
	close(next)
	wait.Wait()
	return p, nil
}

func tooManyPairs(space states.Space) error {
	return fmt.Errorf("diagnostics: pairs of sites: %v are %d numbers, want at most %d: no pair correlations", space, space.Sites*space.Values, maxPairedValues)
}

// fewValues is the largest number of values at a site for which intersecting sets of 64 rows a word is faster than going through the rows.
const fewValues = 8

// rowSets returns, for each value at each site, the set of rows that have it, with one bit for a row: [sites·values][n/64].
func rowSets(space states.Space, rows []uint8) [][]uint64 {
	sets := make([][]uint64, space.Sites*space.Values)
	words := (len(rows)/space.Sites + 63) / 64
	all := make([]uint64, len(sets)*words)
	for k := range sets {
		sets[k] = all[k*words : (k+1)*words]
	}
	for at, v := range rows {
		row, site := at/space.Sites, at%space.Sites
		sets[site*space.Values+int(v)][row/64] |= 1 << (row % 64)
	}
	return sets
}

// common returns the number of rows in both of two sets.
func common(a, b []uint64) (n int) {
	for i, word := range a {
		n += bits.OnesCount64(word & b[i])
	}
	return n
}

// weigh checks rows [n·sites] of states and their weights [n], which may be nil, and returns the sum of the weights.
func weigh(space states.Space, rows []uint8, weights []float64) (total float64, err error) {
	if err := space.Check(rows); err != nil {
		return 0, err
	}
	n := len(rows) / space.Sites
	switch {
	case n == 0:
		return 0, errors.New("no rows, want at least 1")
	case weights != nil && len(weights) != n:
		return 0, fmt.Errorf("%d weights for %d rows, want one for each row", len(weights), n)
	}
	for i := range n {
		total += weightOf(weights, i)
	}
	if !(total > 0) || math.IsInf(total, 0) {
		return 0, fmt.Errorf("weights sum to %g, want a positive number", total)
	}
	return total, nil
}

func weightOf(weights []float64, i int) float64 {
	if weights == nil {
		return 1
	}
	return weights[i]
}

// correlation is f_ij(a, b) − f_i(a)·f_j(b) for the numbers k = (i, a) and l = (j, b), i < j.
func (p *Pairs) correlation(k, l int) float64 { return p.Two[k][l] - p.One[k]*p.One[l] }

// Agreement compares the pair correlations of two sets of rows.
type Agreement struct {
	Pearson float64 `json:"pearson"` // of the correlations f_ij(a, b) − f_i(a)·f_j(b) over all i < j, a, b (as adabmDCA reports it)
	Slope   float64 `json:"slope"`   // of the second set's on the first set's
	// OneMax and OneRMS are the largest and the root-mean-square difference between the frequencies of single sites.
	OneMax float64 `json:"frequency_max"`
	OneRMS float64 `json:"frequency_rms"`
}

// MarshalJSON writes null for values that do not exist: correlations for a single site, or for sites that never vary.
func (a Agreement) MarshalJSON() ([]byte, error) {
	number := func(v float64) *float64 {
		if math.IsNaN(v) || math.IsInf(v, 0) {
			return nil
		}
		return &v
	}
	return json.Marshal(struct {
		Pearson *float64 `json:"pearson"`
		Slope   *float64 `json:"slope"`
		OneMax  *float64 `json:"frequency_max"`
		OneRMS  *float64 `json:"frequency_rms"`
	}{number(a.Pearson), number(a.Slope), number(a.OneMax), number(a.OneRMS)})
}

// Agree compares the rows of a model with those of the data, whose space is the same.
func (p *Pairs) Agree(model *Pairs) (Agreement, error) {
	if !p.Space.Equal(model.Space) {
		return Agreement{}, fmt.Errorf("diagnostics: pairs of %v and of %v, want the same states", p.Space, model.Space)
	}
	var sums pearson
	values := p.Space.Values
	for k := range p.One {
		for l := (k/values + 1) * values; l < len(p.One); l++ {
			sums.add(p.correlation(k, l), model.correlation(k, l))
		}
	}
	return newAgreement(p.One, model.One, sums), nil
}

// newAgreement compares the frequencies of single sites, and adds the results of the correlations.
func newAgreement(data, model []float64, sums pearson) (out Agreement) {
	for k, f := range data {
		d := math.Abs(f - model[k])
		out.OneMax, out.OneRMS = max(out.OneMax, d), out.OneRMS+d*d
	}
	out.OneRMS = math.Sqrt(out.OneRMS / float64(len(data)))
	out.Pearson, out.Slope = sums.coefficient(), sums.covariance()/(sums.xx-sums.x*sums.x/sums.n)
	return out
}

const (
	maxTriples = 10_000 // largest number of triples that are compared
	maxWork    = 2e8    // limit for their counts and correlations, so that it does not take too long for sites with many values
)

// TriplesAgreement is Pearson's coefficient of the correlations of three sites, ⟨(x_i − f_i)(x_j − f_j)(x_k − f_k)⟩ for every choice of
// their values, of two sets of rows [n·sites] and [m·sites]: which a pairwise model is not trained to reproduce. weights [n] are the
// weights of the rows in the first set; nil: all equal. If there are many triples, some are chosen at random. It is NaN for fewer than
// three sites, and if nothing varies.
func TriplesAgreement(space states.Space, data []uint8, weights []float64, model []uint8, seed uint64) (float64, error) {
	_, ofData := weigh(space, data, weights)
	_, ofModel := weigh(space, model, nil)
	if err := cmp.Or(ofData, ofModel); err != nil {
		return 0, fmt.Errorf("diagnostics: triples of sites: %w", err)
	}
	return agreeOnTriples(space, data, weights, model, seed), nil
}

func agreeOnTriples(space states.Space, data []uint8, weights []float64, model []uint8, seed uint64) float64 {
	const perCorrelation = 10 // its work, in counts of a row
	cube := space.Values * space.Values * space.Values
	work := float64(len(data)+len(model))/float64(space.Sites) + perCorrelation*float64(cube)
	a, b := make([]float64, cube), make([]float64, cube)
	var sums pearson
	for _, sites := range triples(space.Sites, min(maxTriples, max(1, int(maxWork/work))), seed) {
		triple(space, sites, data, weights, a)
		triple(space, sites, model, nil, b)
		for i := range a {
			sums.add(a[i], b[i])
		}
	}
	return sums.coefficient()
}

// triples returns all choices of three sites, or if there are more than limit, a random selection.
func triples(sites, limit int, seed uint64) (out [][3]int) {
	if n := float64(sites); n*(n-1)*(n-2)/6 <= float64(limit) {
		for i := range sites {
			for j := i + 1; j < sites; j++ {
				for k := j + 1; k < sites; k++ {
					out = append(out, [3]int{i, j, k})
				}
			}
		}
		return out
	}
	random := rng.New(seed, rng.Evaluate, 0, 3)
	for len(out) < limit {
		i, j, k := random.IntN(sites), random.IntN(sites), random.IntN(sites)
		if i < j && j < k {
			out = append(out, [3]int{i, j, k})
		}
	}
	return out
}

// triple writes the correlations of three sites in rows into out, [values³].
func triple(space states.Space, sites [3]int, rows []uint8, weights, out []float64) {
	clear(out)
	q, total := space.Values, 0.0
	for row := range len(rows) / space.Sites {
		state, w := rows[row*space.Sites:(row+1)*space.Sites], weightOf(weights, row)
		out[(int(state[sites[0]])*q+int(state[sites[1]]))*q+int(state[sites[2]])] += w
		total += w
	}
	floats.Scale(1/total, out)
	fi, fj, fk := make([]float64, q), make([]float64, q), make([]float64, q)
	fij, fik, fjk := make([]float64, q*q), make([]float64, q*q), make([]float64, q*q)
	for ab := range fij {
		a, b, line := ab/q, ab%q, out[ab*q:][:q]
		fij[ab] = floats.Sum(line)
		fi[a] += fij[ab]
		fj[b] += fij[ab]
		floats.Add(fk, line)
		floats.Add(fik[a*q:][:q], line)
		floats.Add(fjk[b*q:][:q], line)
	}
	for ab := range fij {
		a, b := ab/q, ab%q
		for c := range q {
			out[ab*q+c] += (2*fi[a]*fj[b]-fij[ab])*fk[c] - fi[a]*fjk[b*q+c] - fj[b]*fik[a*q+c]
		}
	}
}

// pearson has the sums for a correlation coefficient.
type pearson struct{ n, x, y, xx, xy, yy float64 }

func (s *pearson) add(x, y float64) {
	s.n++
	s.x += x
	s.y += y
	s.xx += x * x
	s.xy += x * y
	s.yy += y * y
}

// coefficient returns the correlation coefficient; NaN if one of the two does not vary.
func (s *pearson) coefficient() float64 {
	return s.covariance() / math.Sqrt((s.xx-s.x*s.x/s.n)*(s.yy-s.y*s.y/s.n))
}

func (s *pearson) covariance() float64 { return s.xy - s.x*s.y/s.n }

// Diversity measures how much samples of discrete states differ from each other, and from the data.
type Diversity struct {
	// Identity is the mean share of sites at which two samples have the same value, DataIdentity that of two rows of the data.
	Identity     float64 `json:"identity"`
	DataIdentity float64 `json:"data_identity"`
	// Copies is the share of the samples that equal a row of the data. Nearest is the median share of sites at which a sample differs from
	// its nearest row. Both are measured on Compared samples.
	Copies   float64 `json:"copies"`
	Nearest  float64 `json:"nearest"`
	Compared int     `json:"compared"`
}

// Diversify compares samples [m·sites] with rows of data [n·sites], whose weights [n] may be nil.
func Diversify(space states.Space, data []uint8, weights []float64, samples []uint8) (Diversity, error) {
	of, err := CountSites(space, data, weights)
	if err != nil {
		return Diversity{}, err
	}
	with, err := CountSites(space, samples, nil)
	if err != nil {
		return Diversity{}, err
	}
	rows, sites := len(data)/space.Sites, space.Sites
	out := Diversity{Identity: identity(with, sites, nil, len(samples)/sites), DataIdentity: identity(of, sites, weights, rows)}
	const maxComparisons = 2e9 // limit of the comparisons of sites
	m := len(samples) / sites
	out.Compared = min(m, max(1, int(maxComparisons/float64(len(data)))))
	distances, copies := make([]float64, out.Compared), 0
	for i := range distances {
		state, nearest := samples[i*m/out.Compared*sites:], sites
		for row := 0; row < len(data) && nearest > 0; row += sites {
			nearest = min(nearest, hamming(data[row:row+sites], state, nearest))
		}
		if nearest == 0 {
			copies++
		}
		distances[i] = float64(nearest) / float64(sites)
	}
	out.Nearest, out.Copies = stats.Median(distances), float64(copies)/float64(out.Compared)
	return out, nil
}

// hamming counts the bytes of a that differ from those of b, eight at a time. It may stop once it has found enough.
func hamming(a, b []uint8, enough int) (n int) {
	const low = 0x7f7f7f7f7f7f7f7f
	for ; len(a) >= 8; a, b = a[8:], b[8:] {
		x := binary.LittleEndian.Uint64(a) ^ binary.LittleEndian.Uint64(b)
		n += bits.OnesCount64((x&low + low | x) &^ low) // the high bit of each byte that is not 0
	}
	for j := 0; j < len(a) && n < enough; j++ {
		if a[j] != b[j] {
			n++
		}
	}
	return n
}

// CountSites are the frequencies of the values of each site in rows [n·sites], [sites·values]; weights [n] may be nil.
func CountSites(space states.Space, rows []uint8, weights []float64) ([]float64, error) {
	total, err := weigh(space, rows, weights)
	if err != nil {
		return nil, fmt.Errorf("diagnostics: sites: %w", err)
	}
	out := make([]float64, space.Sites*space.Values)
	for row := range len(rows) / space.Sites {
		w := weightOf(weights, row)
		for i, v := range rows[row*space.Sites : (row+1)*space.Sites] {
			out[i*space.Values+int(v)] += w
		}
	}
	for i := range out {
		out[i] /= total
	}
	return out, nil
}

// identity is the mean share of sites at which two different rows agree, by the frequencies of all; 1 for a single row.
func identity(frequencies []float64, sites int, weights []float64, n int) float64 {
	same, total, squares := 0.0, 0.0, 0.0
	for _, f := range frequencies {
		same += f * f / float64(sites)
	}
	for i := range n {
		w := weightOf(weights, i)
		total, squares = total+w, squares+w*w
	}
	self := squares / total / total // share of the pairs that are a row with itself
	if self >= 1 {
		return 1
	}
	return (same - self) / (1 - self)
}
