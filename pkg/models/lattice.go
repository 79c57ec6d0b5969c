package models

import (
	"math"
	"slices"

	. "github.com/gomlx/gomlx/core/graph"
	"github.com/kelvin-ebm/kelvin/pkg/states"
	"gonum.org/v1/gonum/mat"
)

// IsingLattice is the Ising model on a square lattice with periodic boundaries, E = −k Σ sᵢsⱼ over neighbours, with spins s = 2x − 1 of
// bits x. Its normaliser is known (Kaufman 1949).
type IsingLattice struct {
	analytic
	side int
	k    float64
}

// NewIsingLattice makes a lattice of side·side spins. With side 2, every neighbour of a spin counts twice.
func NewIsingLattice(side int, k float64) (*IsingLattice, error) {
	var f faults
	if side < 2 || side > 1024 {
		f.add("side", "%d, want 2 to 1024", side)
	}
	if math.IsNaN(k) || math.Abs(k) > 1e3 {
		f.add("k", "%g, want a number from −1000 to 1000", k)
	}
	if err := f.err(); err != nil {
		return nil, err
	}
	return &IsingLattice{analytic{"ising_lattice", side * side}, side, k}, nil
}

// Space is the set of states: bits, row by row.
func (e *IsingLattice) Space() states.Space { return states.Space{Sites: e.side * e.side, Values: 2} }

// shift returns the matrix that moves the spins by one position along a ring, in either direction.
func (e *IsingLattice) shift(x *Node, by int) *Node {
	m := make([][]float64, e.side)
	for i := range m {
		m[i] = make([]float64, e.side)
		m[i][(i+by+e.side)%e.side] = 1
	}
	return ConstAs(x, m)
}

func (e *IsingLattice) spins(x *Node) *Node {
	return AddScalar(MulScalar(Reshape(x, x.Shape().Dimensions[0], e.side, e.side), 2), -1)
}

// Energy builds E(x), [batch].
func (e *IsingLattice) Energy(x *Node, _ []*Node) *Node {
	e.check(x)
	s := e.spins(x)
	next := e.shift(x, 1)
	neighbours := Add(Einsum("bij,jk->bik", s, next), Einsum("bij,ik->bkj", s, next))
	return MulScalar(ReduceSum(Mul(s, neighbours), 1, 2), -e.k)
}

// Uniforms is one for each spin.
func (e *IsingLattice) Uniforms() int { return e.dim }

// colour assigns numbers to spins so that neighbours have different ones: 0 and 1 as on a checkerboard, and 0 to 2 if the side is odd,
// since a periodic checkerboard needs an even side.
func (e *IsingLattice) colour(i int) int {
	row, column := i/e.side, i%e.side
	if e.side%2 == 0 {
		return (row + column + 1) % 2
	}
	ring := func(i int) int { // colour on a ring of odd length
		if i == e.side-1 {
			return 2
		}
		return i % 2
	}
	return (ring(row) + ring(column)) % 3
}

// Sweep draws the spins of one colour given the others, then those of the next colour.
func (e *IsingLattice) Sweep(x, beta, logs, u *Node, _ []*Node) (y, logRatio *Node) {
	rows := x.Shape().Dimensions[0]
	around := Add(e.shift(x, 1), e.shift(x, -1))
	column := ExpandAxes(beta, -1)
	y = x
	for colour := range 2 + e.side%2 {
		board := make([]float64, e.dim)
		for i := range board {
			if e.colour(i) == colour {
				board[i] = 1
			}
		}
		s := e.spins(y)
		neighbours := Add(Einsum("bij,jk->bik", s, around), Einsum("bij,ik->bkj", s, around))
		logits := Mul(column, MulScalar(Reshape(neighbours, rows, e.dim), 2*e.k))
		if logs != nil {
			logits = Add(logits, Mul(OneMinus(column), logs))
		}
		drawn := SiteDistribution{e.Space(), logits}.Draw(u)
		y = Add(y, Mul(ExpandAxes(ConstAs(x, board), 0), Sub(drawn, y)))
	}
	return y, nil
}

// Bonds implements [Bonded]: with s = 2x − 1, k·sᵢsⱼ is 4k·xᵢxⱼ − 2k·xᵢ − 2k·xⱼ and a constant.
func (e *IsingLattice) Bonds() (fields []float64, bonds []Bond) {
	for i := range e.dim {
		fields = append(fields, -8*e.k)
		bonds = append(bonds, Bond{i, i/e.side*e.side + (i+1)%e.side, 4 * e.k}, Bond{i, (i + e.side) % e.dim, 4 * e.k})
	}
	return fields, bonds
}

// Known returns the normaliser, the sum of exp(−E) over all states, and the means.
func (e *IsingLattice) Known() Facts {
	f := Facts{Mean: make([]float64, e.dim), Variance: make([]float64, e.dim)}
	for i := range f.Mean {
		f.Mean[i], f.Variance[i] = 0.5, 0.25
	}
	frustrated := e.k < 0 && e.side%2 == 1 // otherwise flipping the spins of one colour makes k positive
	if logZ, known := isingLogZ(e.side, math.Abs(e.k), frustrated); known {
		f.LogZ = &logZ
	}
	low := -2 * math.Abs(e.k) * float64(e.dim)
	if frustrated { // one pair in every row and every column is equal
		low = 2 * e.k * float64(e.dim-2*e.side)
	}
	f.MinEnergy = &low
	if e.k > 0 {
		up, down := make([]float64, e.dim), make([]float64, e.dim)
		for i := range up {
			up[i] = 1
		}
		f.Minima = [][]float64{down, up}
	}
	return f
}

// isingLogZ is Kaufman's sum for a lattice of side·side spins, with k ≥ 0. frustrated selects the lattice of odd side with −k, whose terms
// have different signs. If they cancel almost completely, the result is not known.
func isingLogZ(side int, k float64, frustrated bool) (logZ float64, known bool) {
	n := float64(side)
	if k == 0 {
		return n * n * math.Ln2, true
	}
	gamma := func(l int) float64 {
		if l == 0 {
			return 2*k + math.Log(math.Tanh(k))
		}
		c := math.Cosh(2*k)*math.Cosh(2*k)/math.Sinh(2*k) - math.Cos(math.Pi*float64(l)/n)
		return math.Acosh(max(c, 1))
	}
	// Logarithms of ∏ 2cosh(½nγ) and of |∏ 2sinh(½nγ)| over odd and even l; for the last one the sign is needed too.
	var cosh, sinh [2]float64
	sign := 1.0
	for l := range 2 * side {
		g, parity := gamma(l)*n/2, l%2
		size := math.Abs(g)
		cosh[parity] += size + math.Log1p(math.Exp(-2*size))
		sinh[parity] += size + math.Log(-math.Expm1(-2*size))
		if g < 0 {
			sign = -sign
		}
	}
	largest := max(cosh[0], cosh[1], sinh[1])
	even, odd := math.Exp(cosh[0]-largest)+sign*math.Exp(sinh[0]-largest), math.Exp(cosh[1]-largest)+math.Exp(sinh[1]-largest)
	if frustrated {
		even, odd = math.Exp(cosh[0]-largest)-sign*math.Exp(sinh[0]-largest), math.Exp(sinh[1]-largest)-math.Exp(cosh[1]-largest)
	}
	return -math.Ln2 + n*n/2*math.Log(2*math.Sinh(2*k)) + largest + math.Log(even+odd), even+odd > 1e-4
}

// PottsRing is a ring of sites that prefer the values of their neighbours, E = −k Σ [xᵢ = xᵢ₊₁] − Σ h[xᵢ]. The powers of a small matrix
// give its distribution.
type PottsRing struct {
	analytic
	space  states.Space
	k      float64
	fields []float64 // h, one for each value
}

// NewPottsRing makes a ring; fields has a number for each value, at least 2: with two values the sites are bits. In a ring of two sites,
// the pair counts twice, and a single site is its own neighbour.
func NewPottsRing(sites int, k float64, fields []float64) (*PottsRing, error) {
	var f faults
	if sites < 1 || sites > 1<<16 {
		f.add("sites", "%d, want 1 to %d", sites, 1<<16)
	}
	if len(fields) < 2 || len(fields) > states.MaxValues {
		f.add("fields", "%d numbers, want one for each of 2 to %d values", len(fields), states.MaxValues)
	}
	if slices.ContainsFunc(append([]float64{k}, fields...), func(v float64) bool { return math.IsNaN(v) || math.Abs(v) > 100 }) {
		f.add("fields", "%v with k %g, want numbers from −100 to 100", fields, k)
	}
	if err := f.err(); err != nil {
		return nil, err
	}
	space := states.Space{Sites: sites, Values: len(fields)}
	return &PottsRing{analytic{"potts_ring", space.Dim()}, space, k, slices.Clone(fields)}, nil
}

// Space is the set of states.
func (e *PottsRing) Space() states.Space { return e.space }

// Energy builds E(x), [batch].
func (e *PottsRing) Energy(x *Node, _ []*Node) *Node {
	e.check(x)
	n := e.space.Sites
	next := make([][]float64, n)
	for i := range next {
		next[i] = make([]float64, n)
		next[i][(i+1)%n] = 1
	}
	if e.space.Binary() { // one number a bit
		x = Stack([]*Node{OneMinus(x), x}, -1)
	}
	s := Reshape(x, x.Shape().Dimensions[0], n, e.space.Values)
	agree := ReduceSum(Mul(s, Einsum("bia,ij->bja", s, ConstAs(x, next))), 1, 2)
	return Neg(Add(MulScalar(agree, e.k), ReduceSum(Mul(s, Reshape(ConstAs(x, e.fields), 1, 1, len(e.fields))), 1, 2)))
}

// Uniforms is one for each site.
func (e *PottsRing) Uniforms() int { return e.space.Sites }

// Sweep draws every other site given the rest, then those between them, and the last one of an odd ring by itself.
func (e *PottsRing) Sweep(x, beta, logs, u *Node, _ []*Node) (y, logRatio *Node) {
	rows, n, width := x.Shape().Dimensions[0], e.space.Sites, e.space.Width()
	around, single := make([][]float64, n), n == 1
	for i := range around {
		around[i] = make([]float64, n)
	}
	for i := range n { // a single site is its own neighbour, whatever its value
		if single {
			break
		}
		around[i][(i+1)%n]++
		around[(i+1)%n][i]++
	}
	fields, k := e.fields, e.k
	if width == 1 { // log odds of a bit; a neighbour of 0 speaks against it
		fields, k = []float64{fields[1] - fields[0]}, 2*k
		if !single {
			fields[0] -= 2 * e.k
		}
	}
	column := ExpandAxes(beta, -1)
	y = x
	for colour := range 3 {
		sites, some := make([][]float64, n), false
		for i := range sites {
			sites[i] = make([]float64, width)
			if c := i % 2; colour == 2 && n%2 == 1 && i == n-1 || colour == c && (n%2 == 0 || i < n-1) {
				some = true
				for a := range sites[i] {
					sites[i][a] = 1
				}
			}
		}
		if !some {
			continue
		}
		logits := MulScalar(Einsum("bia,ij->bja", Reshape(y, rows, n, width), ConstAs(x, around)), k)
		logits = Reshape(Add(logits, Reshape(ConstAs(x, fields), 1, 1, width)), rows, e.dim)
		logits = Mul(column, logits)
		if logs != nil {
			logits = Add(logits, Mul(OneMinus(column), logs))
		}
		drawn := SiteDistribution{e.space, logits}.Draw(u)
		y = Add(y, Mul(Reshape(ConstAs(x, sites), 1, e.dim), Sub(drawn, y)))
	}
	return y, nil
}

// Bonds implements [Bonded].
func (e *PottsRing) Bonds() (fields []float64, bonds []Bond) {
	n, width := e.space.Sites, e.space.Width()
	for i := range n {
		next := (i + 1) % n
		if width == 1 { // two bits agree at 2xy − x − y and a constant
			field := e.fields[1] - e.fields[0]
			if n > 1 {
				field -= 2 * e.k
				bonds = append(bonds, Bond{i, next, 2 * e.k})
			}
			fields = append(fields, field)
			continue
		}
		fields = append(fields, e.fields...)
		for a := 0; a < width && n > 1; a++ {
			bonds = append(bonds, Bond{i*width + a, next*width + a, e.k})
		}
	}
	return fields, bonds
}

// Known gives the normaliser and the frequencies of the values.
func (e *PottsRing) Known() Facts {
	q := e.space.Values
	transfer := mat.NewSymDense(q, nil)
	for a := range q {
		for b := a; b < q; b++ {
			t := (e.fields[a] + e.fields[b]) / 2
			if a == b {
				t += e.k
			}
			transfer.SetSym(a, b, math.Exp(t))
		}
	}
	var eigen mat.EigenSym
	if !eigen.Factorize(transfer, true) {
		return Facts{}
	}
	var vectors mat.Dense
	eigen.VectorsTo(&vectors)
	values := eigen.Values(nil)
	largest, z := slices.Max(values), 0.0 // the largest is positive, as all elements are
	weight := make([]float64, q)
	for i, v := range values {
		w := math.Pow(v/largest, float64(e.space.Sites))
		z += w
		for a := range q {
			weight[a] += w * vectors.At(a, i) * vectors.At(a, i)
		}
	}
	f := Facts{LogZ: new(float64(e.space.Sites)*math.Log(largest) + math.Log(z))}
	if e.space.Binary() {
		weight = weight[1:]
	}
	for range e.space.Sites {
		for _, w := range weight {
			f.Mean = append(f.Mean, w/z)
			f.Variance = append(f.Variance, w/z*(1-w/z))
		}
	}
	return f
}
