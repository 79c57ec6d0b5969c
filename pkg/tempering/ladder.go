// Package tempering is parallel tempering without the chains: the ladder of β, the even-odd pairing, the swap rule, the
// walkers that swaps move, and the diagnostics from them. It gets energies and returns permutations; the caller stores
// and explores the states. It uses no clock, no I/O and no graphs.
//
//	ladder, err := tempering.NewLadder(cfg)
//	ensemble, err := tempering.NewEnsemble(tempering.Settings{Ladder: ladder, Columns: 128, Seed: 7, Fresh: true})
//	for scan := uint64(0); ; scan++ {
//		v := explore(states, ladder.Betas())            // V of every chain, [K·B], rung-major
//		swept, err := ensemble.Sweep(scan, nil, v)
//		states = permute(states, swept.Perm)
//	}
//	fmt.Println(ensemble.Stats().Rejections(), ensemble.TripRate())
//
// The rejection rates give the communication barrier along the ladder, a [Curve], and with it the ladder on which all pairs have the same
// rejection rate; an [Adapter] moves the ladder there during training, and [StepSizes] adapt the step size of every rung.
//
// Every path is exponential in β: log π_β(x) = log q(x) + β·V(x) − log Z(β). On the linear path from a reference q,
// V = −E − log q and β runs from 0; on the power path q is 1, V = −E and β runs from beta_min. One swap rule serves
// both. The method is that of Syed, Bouchard-Côté, Deligiannidis and Doucet, JRSS B 84 (2022), "Non-reversible
// parallel tempering".
package tempering

import (
	"fmt"
	"iter"
	"math"
	"slices"
)

// Ladder is a list of inverse temperatures β_0 < … < β_{K−1} = 1. Rung 0 is the hottest, rung K−1 the target. It never changes.
type Ladder struct{ betas []float64 }

// NewLadder returns the ladder that cfg describes, or the first one if it is adaptive, with N = K−1 and β_min = 0 on the
// linear path:
//
//	cubic      β_j = β_min + (1 − β_min)·(j/N)³
//	uniform    β_j = β_min + (1 − β_min)·j/N
//	geometric  β_j = β_min^{1 − j/N}: one ratio between neighbours; on the power path
//	adaptive   cfg.Betas if given, else cubic; geometric on the power path, uniform on the path noise
//	fixed      cfg.Betas
//
// One rung is the target alone, [1], on either path.
func NewLadder(cfg Config) (*Ladder, error) {
	if err := cfg.Validate(); err != nil {
		return nil, fmt.Errorf("tempering: %w", err)
	}
	if len(cfg.Betas) > 0 {
		return LadderOf(cfg.Betas)
	}
	n, lowest, form := cfg.Rungs-1, 0.0, cfg.Ladder
	if cfg.Path == "power" {
		lowest = cfg.BetaMin
	}
	if form == "adaptive" {
		form = "cubic"
		switch cfg.Path {
		case "power":
			form = "geometric"
		case PathNoise:
			form = "uniform"
		}
	}
	betas := make([]float64, cfg.Rungs)
	for j := range n {
		x := float64(j) / float64(n)
		switch form {
		case "geometric":
			betas[j] = pow(lowest, 1-x)
		case "uniform":
			betas[j] = lowest + float64((1-lowest)*x)
		default:
			betas[j] = lowest + float64((1-lowest)*float64(x*x*x))
		}
	}
	betas[n] = 1
	return LadderOf(betas)
}

// LadderOf returns the ladder of given β, which must increase from 0 or more to exactly 1.
func LadderOf(betas []float64) (*Ladder, error) {
	n := len(betas) - 1
	if n < 0 {
		return nil, fmt.Errorf("tempering: ladder: no rungs, want at least 1")
	}
	for j, beta := range betas {
		if !(beta >= 0) || j > 0 && !(beta > betas[j-1]) {
			return nil, fmt.Errorf("tempering: ladder: β = %g on rung %d, want numbers that increase from 0 or more to 1", beta, j)
		}
	}
	if betas[n] != 1 {
		return nil, fmt.Errorf("tempering: ladder: β = %g on the last rung, want 1", betas[n])
	}
	return &Ladder{slices.Clone(betas)}, nil
}

// Betas returns a copy of β, rung 0 first.
func (l *Ladder) Betas() []float64 { return slices.Clone(l.betas) }

// NumRungs is K.
func (l *Ladder) NumRungs() int { return len(l.betas) }

// Schedules are the orders in which a ladder tries its pairs. All of them try the pairs of one parity at once:
//
//	deo       the parity alternates with the scans (deterministic even-odd; Okabe et al. 2001, Syed et al. 2022). Not
//	          reversible: a walker keeps its direction until a rejection reverses it.
//	seo       the parity is a fair coin at every scan (stochastic even-odd). Reversible: walkers diffuse.
//	windowed  the parity stays the same for a window of W scans, in which a pair swaps at most once (Deng et al., AAAI 2023).
//	          For few rungs with an acceptance below a tenth: a walker has W attempts before its direction is reversed.
//
// The first two preserve the joint distribution of the rungs, whatever happens between the sweeps. The windowed schedule stops a pair after
// it has swapped, so that the attempts depend on earlier states. It is exact if the energies are independent from scan to scan, and for W =
// 1, which is deo. A pair of Gaussians with α = 0.05 and W = 20 kept its variances within 1.5 % (noise) at a correlation of V before and
// after exploration of 0.36, and missed them by 3 % at 0.81 and by 14 % at 0.98: explore until it is below one half.
var Schedules = []string{"deo", "seo", "windowed"}

// Pairs returns the lower rungs i of the pairs (i, i+1) that a ladder of K rungs tries in its scan t in the deterministic even-odd scheme:
// those with i ≡ t (mod 2). A ladder of two rungs tries nothing in odd scans, but they are counted.
func Pairs(rungs int, scan uint64) iter.Seq[int] {
	return func(yield func(int) bool) {
		for i := int(scan & 1); i < rungs-1; i += 2 {
			if !yield(i) {
				return
			}
		}
	}
}

// Window is the number of scans W = ⌈(ln N + ln ln N) / −ln(1 − α)⌉ for which the windowed schedule keeps a parity, for N rungs
// whose pairs accept with probability α (Deng et al., AAAI 2023): long enough that a pair fails to swap in a window with
// probability 1/(N ln N). It is at least 1, and at most [math.MaxInt32], which it is for α = 0; an unknown acceptance, NaN,
// gives 1.
func Window(acceptance float64, rungs int) int {
	n := math.Log(float64(max(rungs, 2)))
	w := math.Ceil((n + math.Log(n)) / -math.Log1p(-min(max(acceptance, 0), 1)))
	if math.IsNaN(w) {
		return 1
	}
	return int(min(max(w, 1), math.MaxInt32))
}

// Pair has the logarithms of the ratio of two neighbouring distributions, by ladder and scan: Up is log π̃_{i+1} − log π̃_i at the states
// of rung i, Down the same with the other sign at those of rung i+1.
type Pair struct{ Up, Down [][]float64 }

// LogZAlong estimates log Z of the last distribution of a path whose rungs are any distributions, with the first one normalised, by the
// estimates of [LogZ] except Thermodynamic.
func LogZAlong(pairs []Pair) (LogZ, error) {
	if len(pairs) == 0 || len(pairs[0].Up) == 0 {
		return LogZ{}, fmt.Errorf("tempering: log Z: no pairs of rungs, or no ladders")
	}
	z, err := logZOfPairs(len(pairs), len(pairs[0].Up), func(i int) Pair { return pairs[i] })
	z.Thermodynamic = math.NaN()
	return z, err
}
