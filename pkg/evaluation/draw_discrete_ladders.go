package evaluation

import (
	"math"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/engine"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Settings of the ladders that measure log Z of discrete states.
const (
	// fewLadders make up to as many scans as all that they replace. R̂ and the restarts need a certain number of independent states from every
	// ladder, so that few long ladders give a reliable log Z with less work than many short ones.
	fewLadders     = 8
	fewestLonger   = 4   // times evaluate.measure scans are made even if log Z is reliable earlier: its error is then small too
	fewestAdapting = 500 // scans in which the number of rungs can change a few times
	layeredRungs   = 16  // at the start; the joint distribution of two layers needs more than the visible states alone
	coldRungs      = 2   // that make additional sweeps

	// A Potts model of an alignment trains with fewer sweeps than renew its energy, and its barrier is so even that few scans place the rungs.
	familySweeps   = 8
	familyAdapting = 62
	familyLongest  = 10 // times evaluate.measure: with the defaults of alignments, about a sixth of the sweeps of the training
	familyShortest = 2  // replaces fewestLonger
	// familyRungs times the root of the columns are a few more rungs than the barrier of a protein, which grows like that root.
	familyRungs = 0.6
)

// family reports whether the model is a Potts model of aligned sequences.
func (p *Parts) family() bool {
	return p.Config.Data.Aligned() && p.Config.Model.Kind == "pairwise" && !p.Own
}

// layered reports whether log Z can be measured on the joint distribution of two layers, see [models.Layers].
func (p *Parts) layered() bool {
	_, rbm := p.Network.(*models.RBM)
	return rbm && p.chains.Spec.SiteBase == nil && p.chains.Spec.Kernel == nil && p.sites != nil
}

// fewLadders replaces the ladders for log Z by a few that choose their own rungs, and those of a restricted Boltzmann machine by ladders of
// both of its layers.
func (p *Parts) fewLadders(cfg *engine.SamplerConfig, o *TemperOptions, theta []float32) error {
	t, all := &cfg.Tempering, min(cfg.Spec.Chains, ladderChains)
	cfg.Spec.Chains = min(all, fewLadders)
	t.Chains, t.Split = cfg.Spec.Chains, 1
	adapting := fewestAdapting
	if p.family() {
		adapting = familyAdapting
		*o = sampling.CheckedFromAlignment(*o, p.startingRows)
		if rungs := int(math.Ceil(familyRungs * math.Sqrt(float64(p.Data.Space.Sites)))); rungs > t.Rungs {
			cfg.Spec.Rungs, t.Rungs = rungs, rungs
		}
		cfg.Spec.Aligned = true
		cfg.Spec.Sampler.Steps = max(cfg.Spec.Sampler.Steps, familySweeps)
	}
	o.Tune, o.AdaptScans = true, p.lengths.adapting(o.AdaptScans, adapting)
	longer := all / cfg.Spec.Chains
	shortest, longest := min(longer, fewestLonger), longer*p.lengths.longest()
	if p.family() && p.Config.Optimizer.Centre {
		shortest, longest = min(shortest, familyShortest), min(longest, familyLongest)
	}
	o.Scans, o.Stop = untilSure(p.Config.Evaluate.Measure*shortest, p.Config.Evaluate.Measure*longest, cfg.Spec.Chains)
	o.Stop.LogZ.Expect = true
	if !p.layered() {
		return nil
	}
	e := models.NewLayers(p.Network.(*models.RBM), coldRungs*cfg.Spec.Chains)
	q, err := e.Reference(*p.sites, theta)
	if err != nil {
		return err
	}
	cfg.Spec.Network, cfg.Spec.Space, cfg.Spec.SiteReference = e, e.Space(), &q
	cfg.Spec.Sampler, cfg.Start = samplers.Config{Kind: "gibbs", Steps: p.Config.Sampler.Steps}.WithDefaults(), engine.Adapted{}
	cfg.Spec.Rungs, cfg.Spec.Exchange = layeredRungs, "state"
	t.Rungs, t.Betas, t.Ladder, t.Path, t.Reference, t.Exchange, t.Schedule = layeredRungs, nil, "adaptive", "linear", "sites", "state", "deo"
	*o = sampling.CheckedFrom(*o, func() []float32 {
		if rows := p.startingRows(); rows != nil {
			return e.States(rows, theta)
		}
		return nil
	})
	return nil
}
