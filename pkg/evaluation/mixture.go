package evaluation

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/diagnostics"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/internal/rng"
	"github.com/kelvin-ebm/kelvin/pkg/mixtures"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// mostFitted limits the number of rows for fitting a mixture.
const mostFitted = 20_000

// mixture returns the mixture in the given constants, which may be nil, or without constants a mixture that is fitted to the rows.
func (p *Parts) mixture(given *Constants) (*models.NormalMixture, error) {
	if given != nil {
		return given.Mixture, nil
	}
	return p.fitMixture()
}

// fitMixture fits the mixture to the training rows, including those that judge the network, since the mixture is selected with its own
// held-out rows.
func (p *Parts) fitMixture() (*models.NormalMixture, error) {
	sets := []*datasets.Dataset{p.Data}
	if p.Data.Validation != nil {
		sets = append(sets, p.Data.Validation)
	}
	all := 0
	for _, d := range sets {
		all += d.N()
	}
	var rows []float64
	row := make([]float64, p.Data.Dim)
	for _, d := range sets {
		n := d.N()
		if all > mostFitted {
			n = max(1, n*mostFitted/all)
		}
		for i := range n {
			augmented(d)(row, i*d.N()/n)
			rows = append(rows, row...)
		}
	}
	q, _, err := mixtures.Fit(rows, p.Data.Dim, mixtures.Options{Seed: p.Config.Seed})
	return q, err
}

// mixtureDraws has states of a mixture for measuring log Z. They are the same for all measurements in a training, so that these can be compared.
type mixtureDraws struct {
	x    []float32 // [n·dim]
	logs []float64 // log q
}

const manyDraws = 10_000

func (p *Parts) drawsOfMixture() *mixtureDraws {
	dim, stream := p.Data.Dim, rng.New(p.Config.Seed, rng.Evaluate, 0, 4)
	d, row := &mixtureDraws{}, make([]float64, dim)
	for range manyDraws {
		p.Mixture.Draw(stream.Float64, stream.Normal, row)
		for i, v := range row {
			d.x = append(d.x, float32(v))
			row[i] = float64(float32(v))
		}
		d.logs = append(d.logs, p.Mixture.LogProb(row))
	}
	return d
}

// logZ is log E[exp(−f)] under the mixture, with its standard error. sure reports whether the importance weights are reliable: their tail
// has a finite variance, and the error is small.
func (d *mixtureDraws) logZ(l engine.Learner) (logZ, stdErr float64, sure bool, err error) {
	energy, err := l.Energies(d.x)
	if err != nil {
		return 0, 0, false, err
	}
	weights, top := make([]float64, len(energy)), math.Inf(-1)
	for i, e := range energy {
		weights[i] = -e - d.logs[i]
		top = max(top, weights[i])
	}
	shares := make([]float64, len(weights))
	for i, w := range weights {
		shares[i] = math.Exp(w - top)
	}
	mean, spread := meanAndError(shares)
	logZ, stdErr = top+math.Log(mean), spread/mean
	// Equal weights have no tail, which gives NaN.
	k := diagnostics.ParetoK(weights)
	return logZ, stdErr, stdErr < 0.05 && (k <= 0.7 || stdErr < 1e-3), nil
}

// nllOfMixture returns the mean −log q over the test rows, in nats.
func (p *Parts) nllOfMixture() float64 {
	row, sum := make([]float64, p.Test.Dim), 0.0
	for i := range p.Test.N() {
		p.Test.ReadRow(row, i)
		sum -= p.Mixture.LogProb(row)
	}
	return sum / float64(p.Test.N())
}

// gain returns how much better the network explains the test rows than the mixture alone, in nats per row, with the standard error over the rows.
func (p *Parts) gain(nll float64, l engine.Learner) (gain, stdErr float64, err error) {
	energy, err := rowEnergies(l, p.Test, p.Test.N())
	if err != nil {
		return 0, 0, err
	}
	_, stdErr = p.aboveMixture(p.Test, energy).mean()
	return p.nllOfMixture() - nll, stdErr, nil
}

// aboveMixture returns the network's part of the energies from [rowEnergies].
func (p *Parts) aboveMixture(d *datasets.Dataset, energy weighed) weighed {
	out, row := weighed{values: slices.Clone(energy.values), weights: energy.weights}, make([]float64, d.Dim)
	for i := range out.values {
		d.ReadRow(row, i*d.N()/len(out.values))
		out.values[i] += p.Mixture.LogProb(row)
	}
	return out
}
