package sampling

import (
	"fmt"
	"math"

	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// Observable is a mean over the distribution of the samples, with its standard error from the jackknife over the independent chains; NaN
// for one chain.
type Observable struct {
	Name  string  `json:"name"`
	Value float64 `json:"value"`
	Err   float64 `json:"std_err"`
}

// eachEnergy applies a function to the energies of all states.
func (s *EnergySamples) eachEnergy(change func(v float64) float64) {
	for i, v := range s.Energy {
		s.Energy[i] = change(v)
	}
	if s.Trace != nil {
		for i, v := range s.Trace.TrajectoryEnergy {
			s.Trace.TrajectoryEnergy[i] = change(v)
		}
	}
}

// spins converts the states from bits to −1 and 1.
func (s *EnergySamples) spins() {
	for i, v := range s.X {
		s.X[i] = 2*v - 1
	}
	if s.Trace != nil {
		for i, v := range s.Trace.Trajectory {
			s.Trace.Trajectory[i] = 2*v - 1
		}
	}
}

// observe computes the observables that are defined for the states.
func (s *EnergySamples) observe(e models.Energy, o SampleOptions) {
	n, chains := len(s.Energy), min(s.Chains, len(s.Energy))
	if chains < 1 {
		return
	}
	counts := make([]float64, chains)
	for i := range n {
		counts[i%chains]++
	}
	// sums returns the sums over the states of each chain for some quantities.
	sums := func(of func(i int) []float64) [][]float64 {
		out := make([][]float64, chains)
		for i := range n {
			for k, v := range of(i) {
				if len(out[i%chains]) <= k {
					out[i%chains] = append(out[i%chains], 0)
				}
				out[i%chains][k] += v
			}
		}
		return out
	}
	// jackknife adds an observable that is a function f of means. without is a further argument of f: for all chains, and without each of them.
	jackknife := func(name string, of [][]float64, f func(means []float64, without int) float64) {
		total, weight := make([]float64, len(of[0])), float64(n)
		for _, sum := range of {
			for k, v := range sum {
				total[k] += v
			}
		}
		means := func(sum []float64, weight float64) []float64 {
			out := make([]float64, len(total))
			for k, v := range total {
				out[k] = (v - sum[k]) / (weight)
			}
			return out
		}
		value := f(means(make([]float64, len(total)), weight), -1)
		values, mean := make([]float64, chains), 0.0
		for c := range chains {
			values[c] = f(means(of[c], weight-counts[c]), c)
			mean += values[c] / float64(chains)
		}
		square := 0.0
		for _, v := range values {
			square += (v - mean) * (v - mean)
		}
		err := math.NaN()
		if chains > 1 {
			err = math.Sqrt(square * float64(chains-1) / float64(chains))
		}
		s.Observables = append(s.Observables, Observable{name, value, err})
	}
	middle := 0.0 // subtract the mean energy, so that squares keep their digits
	for _, v := range s.Energy {
		middle += v / float64(n)
	}
	energies := sums(func(i int) []float64 { v := s.Energy[i] - middle; return []float64{v, v * v} })
	jackknife("energy", energies, func(m []float64, _ int) float64 { return middle + m[0] })
	jackknife("heat capacity", energies, func(m []float64, _ int) float64 { return o.Beta * o.Beta * (m[1] - m[0]*m[0]) })
	if r := s.Round; r.LogZ != nil && len(r.LogZ.Without) == chains && r.LogZDoubt() == "" {
		jackknife("entropy", energies, func(m []float64, without int) float64 {
			logZ := r.LogZ.Bridge
			if without >= 0 {
				logZ = r.LogZ.Without[without]
			}
			return logZ + o.Beta*(middle+m[0])
		})
	}
	d, discrete := e.(models.Discrete)
	if !discrete || !d.Space().Binary() {
		return
	}
	name, dim := "ones", e.Dim()
	if o.Spins {
		name = "magnetisation"
	}
	of := sums(func(i int) []float64 {
		m := 0.0
		for _, v := range s.X[i*dim : (i+1)*dim] {
			m += float64(v) / float64(dim)
		}
		return []float64{m, math.Abs(m), m * m}
	})
	jackknife(name, of, func(m []float64, _ int) float64 { return m[0] })
	if o.Spins {
		jackknife("|magnetisation|", of, func(m []float64, _ int) float64 { return m[1] })
	}
}

// String formats the value with as many digits as its error justifies.
func (o Observable) String() string { return fmt.Sprintf("%s %s", o.Name, Uncertain(o.Value, o.Err)) }

// Uncertain formats a number with its standard error, to two digits of the error.
func Uncertain(v, stdErr float64) string {
	if !(stdErr > 0) || math.IsInf(stdErr, 0) {
		return fmt.Sprintf("%.4f", v)
	}
	decimals := min(max(1-int(math.Floor(math.Log10(stdErr))), 0), 6)
	return fmt.Sprintf("%.*f ± %.*f", decimals, v, decimals, stdErr)
}
