package ask

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/gonum/floats"
	"gonum.org/v1/gonum/stat"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file prepares the ladders that answer a question by parallel tempering.

const (
	laddersOfRow = 4
	usualScans   = 600 // measured, after half as many that adapt the ladder
	keptOfLadder = 100 // states
	// numbersOfRung limits a batch, so that its states and the activations of a network stay in memory on many rungs.
	numbersOfRung = 1 << 15
	// referenceWidth is that of rung 0 for real states without a box, in standard deviations of the model.
	referenceWidth = 1.5
)

// canTemper reports whether the product is one energy of states. Models of tables have other coordinates for the same category, and chains know no rules.
func (p *Product) canTemper() bool {
	return !slices.ContainsFunc(p.terms, func(t *term) bool {
		return t.Transform != nil && (t.Data.Categories != nil || t.rules() != nil || len(p.terms) == 1 && t.weight == 1 && p.label == nil)
	})
}

// question has rows of the leading model as a conditioned energy takes them.
type question struct {
	cells       []Cell // that are a gap in some row
	known       [][]float64
	gaps        [][]bool
	noise       [][]float64   // nil unless the rungs are noise levels
	denoising   []*rng.Stream // nil without a scale mixture
	logJacobian float64       // of the known cells of the first row
}

// question prepares the rows with the given indices.
func (p *Product) question(rows [][]float64, of []int, seed uint64) (q question) {
	lead := p.lead()
	for _, i := range of {
		x, gaps := lead.expand(p.inLead(rows[i]))
		for j, v := range x {
			var slope float64
			if x[j], slope = lead.coordinate(j, v); !gaps[j] && len(q.known) == 0 {
				q.logJacobian += math.Log(math.Abs(slope))
			}
		}
		q.known, q.gaps = append(q.known, x), append(q.gaps, gaps)
		if lead.scales() != nil { // its known cells have the model's noise in the ladder too
			for j, z := range rng.New(seed, rng.Sample, uint64(i), noiseStream).Normals(len(x)) {
				x[j] += lead.scales().Noise * z
			}
			q.denoising = append(q.denoising, rng.New(seed, rng.Sample, uint64(i), noiseStream+1))
		}
		if lead.Ladder != nil {
			q.noise = append(q.noise, rng.New(seed, rng.Sample, uint64(i), noiseStream).Normals(len(x)))
		}
	}
	for _, c := range lead.cells {
		if slices.ContainsFunc(q.gaps, func(gaps []bool) bool { return gaps[c.At] }) {
			q.cells = append(q.cells, c)
		}
	}
	return q
}

// ladder returns the configuration of so many ladders for a conditioned energy e. Its reference stays fixed.
func (p *Product) ladder(c *conditioned, e models.Energy, cells []Cell, ladders int, seed uint64) (cfg engine.SamplerConfig, err error) {
	lead := p.lead()
	if lead.Ladder != nil {
		cfg = *lead.Ladder
		if e, err = c.withAxes(e.(*models.Noisy)); err != nil {
			return cfg, err
		}
		q, whole := &models.Gaussian{}, cfg.Spec.Gaussian()
		for _, j := range c.free {
			q.Mean, q.Std = append(q.Mean, whole.Mean[j]), append(q.Std, whole.Std[j]/p.noiseShrink())
		}
		cfg.Spec.Network, cfg.Spec.Reference, cfg.Start.Reference, cfg.Beside = e, q, nil, nil
		cfg.Spec.Chains, cfg.Tempering.Chains, cfg.Spec.Seed = ladders, ladders, seed
		return cfg, nil
	}
	if cfg.Tempering, err = sampling.TemperingConfig([]string{fmt.Sprint("rungs=", sampling.Rungs), fmt.Sprint("chains=", ladders)}); err != nil {
		return cfg, err
	}
	cfg.Init, cfg.Spec = "reference", engine.Spec{Network: e, Rungs: sampling.Rungs, Chains: ladders, Seed: seed}
	kernel := append([]string{"kind=mala", "steps=2", "step_size=0.05"}, p.walls()...)
	if d, ok := e.(models.Discrete); ok {
		q := models.UniformSites(d.Space())
		if lead.Sites != nil && c.rows == 1 { // in a batch, the other coordinates are uniform
			q.Logs = nil
			for _, cell := range cells {
				q.Logs = append(q.Logs, lead.Sites.Logs[cell.At:cell.At+cell.Width]...)
			}
		}
		cfg.Spec.Space, cfg.Spec.Reference, cfg.Tempering.Reference, kernel = d.Space(), &q, "uniform", []string{"kind=dmala", "steps=3"}
		if IsPairwise(e) {
			kernel = []string{"kind=gibbs", "steps=2"}
		}
	} else {
		q := &models.Gaussian{Mean: make([]float64, e.Dim()), Std: slices.Repeat([]float64{referenceWidth}, e.Dim())}
		if box := lead.Box; box != nil {
			q.Mean, q.Std = slices.Repeat([]float64{(box.Lo + box.Hi) / 2}, e.Dim()), slices.Repeat([]float64{(box.Hi - box.Lo) / 2}, e.Dim())
		}
		cfg.Spec.Reference, cfg.Spec.Domain = q, c.bounds()
	}
	cfg.Spec.Sampler, err = sampling.SamplerConfig(kernel)
	return cfg, err
}

// walls returns the key of the sampler for the box of the leading model.
func (p *Product) walls() []string {
	if box := p.lead().Box; box != nil {
		return []string{fmt.Sprintf("box=[%g, %g]", box.Lo, box.Hi)}
	}
	return nil
}

// denoise replaces the gaps of states of row k, [n·dim], on the path noise by the mean of the clean values given each state (Tweedie's
// formula; Efron 2011). Pixels stay within the range of the data. For a scale mixture see denoiseImages. For other models it
// does nothing.
func (p *Product) denoise(ctx context.Context, z []float64, q question, k int) error {
	lead := p.lead()
	if q.denoising != nil {
		p.denoiseImages(z, q.denoising[k])
	}
	if lead.Ladder == nil || len(z) == 0 {
		return nil
	}
	if p.whole == nil {
		p.whole = p.newConditioned(lead.cells, 1)
		p.wholeEnergy = p.whole.energy(lead.cells).(*models.Noisy)
	}
	dim, sigma := lead.Data.Dim, p.wholeEnergy.SigmaMin
	for at := range z {
		if !q.gaps[k][at%dim] {
			z[at] += sigma * q.noise[k][at%dim]
		}
	}
	theta := p.whole.weights([][]float64{make([]float64, dim)}, [][]bool{slices.Repeat([]bool{true}, dim)}, nil)
	_, gradient, err := engine.AtPointsAgain(ctx, p.backend, &p.gradients, p.wholeEnergy, theta, z, true)
	if err != nil {
		return err
	}
	floats.AddScaled(z, -sigma*sigma, gradient)
	if _, _, _, image := lead.Data.Picture(); image {
		for at, v := range z {
			z[at] = min(max(v, p.wholeEnergy.Low), p.wholeEnergy.High)
		}
	}
	return nil
}

// findSpread measures where the real states of imported models are, by sampling the product without any known cell.
func (p *Product) findSpread(ctx context.Context, seed uint64) error {
	lead := p.lead()
	if p.spread != nil || lead.discrete() {
		return nil
	}
	c := p.newConditioned(lead.cells, 1)
	o, err := sampling.Defaults(c, 1000, nil, nil)
	if err != nil {
		return err
	}
	o.Seed = seed
	o.Weights = c.weights([][]float64{make([]float64, c.Dim())}, [][]bool{slices.Repeat([]bool{true}, c.Dim())}, nil)
	// Only a scale is wanted, and known cells may make the rest a proper distribution.
	got, err := sampling.SampleEnergy(ctx, p.backend, c, sampling.Accepting(o, advice.ListWrongCodes()))
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return fmt.Errorf("%s: finding the scale of its states: %w", lead.Name, err)
	}
	p.spread = &models.Gaussian{}
	x := sampling.Values(got)
	for j := range c.Dim() {
		mean, std := stat.MeanStdDev(rng.Column(x, c.Dim(), j), nil)
		p.spread.Mean, p.spread.Std = append(p.spread.Mean, mean), append(p.spread.Std, cmp.Or(std, 1))
	}
	return nil
}

// checkNormalisable returns an error if a negative weight makes the density of the product fail to fall in some direction. It looks along
// random rays and the axes, each moved downhill on a sphere far out, and compares the mass of that sphere with that of nearer ones.
func (p *Product) checkNormalisable(ctx context.Context, row []float64) error {
	lead := p.lead()
	negative := slices.IndexFunc(p.terms, func(t *term) bool { return t.weight < 0 })
	if negative < 0 || lead.discrete() || lead.Box != nil || lead.Domain.Compact() || !slices.ContainsFunc(row, math.IsNaN) {
		return nil
	}
	fail := fmt.Errorf("%s: with the weight %g the product cannot be normalised, since its density does not fall far from the data: want a weight nearer to 0", p.terms[negative].Name, p.terms[negative].weight)
	if lead.Ladder != nil { // the energies of noise levels all grow alike
		if !(p.noiseShrink() > 0) {
			return fail
		}
		return nil
	}
	if !p.canTemper() { // importance weights show it
		return nil
	}
	q := p.question([][]float64{row}, []int{0}, 0)
	c, compiled := p.newConditioned(q.cells, 1), &engine.Programs{}
	defer compiled.Close()
	theta, dim := c.weights(q.known, q.gaps, nil), c.Dim()
	rays := rng.New(0, rng.Sample, 0, rayStream).Normals(256 * dim)
	for j := range min(2*dim, 128) {
		clear(rays[j*dim : (j+1)*dim])
		rays[j*dim+j/2] = float64(j%2*2 - 1)
	}
	logMass := func(radius float64, turn float64) (float64, error) {
		for ray := range slices.Chunk(rays, dim) {
			floats.Scale(radius/floats.Norm(ray, 2), ray)
		}
		energy, gradient, err := engine.AtPointsAgain(ctx, p.backend, compiled, c, theta, rays, true)
		if err != nil {
			return 0, err
		}
		best := math.Inf(-1)
		for i, e := range energy {
			if !math.IsNaN(e) {
				best = max(best, float64(dim)*math.Log(radius)-e)
			}
			ray, g := rays[i*dim:(i+1)*dim], gradient[i*dim:(i+1)*dim]
			floats.AddScaled(g, -floats.Dot(g, ray)/(radius*radius), ray)
			if norm := floats.Norm(g, 2); norm > 0 && !math.IsInf(norm, 0) {
				floats.AddScaled(ray, -turn*radius/norm, g)
			}
		}
		return best, nil
	}
	const far = 1024 // standard deviations of the leading model
	var outer, inner float64
	var err error
	for turn := 0.5; turn > 0.005 && err == nil; turn *= 0.9 {
		outer, err = logMass(far, turn)
	}
	inner = math.Inf(-1)
	for radius := 0.25; radius < far && err == nil; radius *= 2 {
		var mass float64
		mass, err = logMass(radius, 0)
		inner = max(inner, mass)
	}
	if err == nil && !(outer < inner-3) {
		return fail
	}
	return err
}

// errNoGap is returned for a question that leaves nothing to sample.
var errNoGap = errors.New("every column is given, want one to sample; `coordinator energies` gives the likelihood of whole rows")

// logZOf returns log Z of a round with its standard error, or why it is not reliable.
func logZOf(r *tempering.Round) (logZ, stdErr float64, doubt string) {
	if r == nil {
		return math.NaN(), math.NaN(), "it needs a ladder"
	}
	if doubt = r.LogZDoubt(); doubt != "" || r.LogZ == nil {
		return math.NaN(), math.NaN(), cmp.Or(doubt, "it needs a ladder")
	}
	return r.LogZ.Bridge, r.LogZ.BridgeErr, ""
}
