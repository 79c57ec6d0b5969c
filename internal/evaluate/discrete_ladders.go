package evaluate

import (
	"math"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Settings of the ladders that measure log Z of discrete states.
const (
	// fewLadders make up to as many scans as all that they replace. R̂ and the restarts need a certain number of independent states from every
	// ladder, so that few long ladders give a reliable log Z with less work than many short ones.
	fewLadders      = 8
	minLengthFactor = 4   // times evaluate.measure scans are made even if log Z is reliable earlier: its error is then small too
	minAdaptScans   = 500 // scans in which the number of rungs can change a few times
	layeredRungs    = 16  // at the start; the joint distribution of two layers needs more than the visible states alone

	// A Potts model of an alignment trains with fewer sweeps than renew its energy, and its barrier is so even that few scans place the rungs.
	familySweeps    = 8
	familyAdapting  = 62
	familyMaxLength = 10 // times evaluate.measure: with the defaults of alignments, about a sixth of the sweeps of the training
	familyMinLength = 2  // replaces minLengthFactor
	// familyRungs times the root of the columns are a few more rungs than the barrier of a protein, which grows like that root.
	familyRungs = 0.6
)

// hasLayers reports whether log Z can be measured on the joint distribution of two layers, see [models.Layers].
func (e discreteRecipe) hasLayers() bool {
	_, rbm := e.model.Network.(*models.RBM)
	return rbm && e.model.Spec().Base == nil && e.model.Spec().Kernel == nil
}

// useFewLadders replaces the ladders for log Z by a few that choose their own rungs, and those of a restricted Boltzmann machine by ladders of
// both of its layers.
func (e discreteRecipe) useFewLadders(cfg *engine.SamplerConfig, o *sampling.TemperOptions, theta []float32) error {
	t, all := &cfg.Tempering, min(cfg.Spec.Chains, model.MaxDiscreteLadders)
	cfg.Spec.Chains = min(all, fewLadders)
	t.Chains, t.Split = cfg.Spec.Chains, 1
	adapting := minAdaptScans
	if e.model.Discrete().IsFamily() {
		adapting = familyAdapting
		*o = sampling.CheckedFromAlignment(*o, e.model.Sampler().StartingRows)
		if rungs := int(math.Ceil(familyRungs * math.Sqrt(float64(e.model.Data.Space.Sites)))); rungs > t.Rungs {
			cfg.Spec.Rungs, t.Rungs = rungs, rungs
		}
		cfg.Spec.Aligned = true
		cfg.Spec.Sampler.Steps = max(cfg.Spec.Sampler.Steps, familySweeps)
	}
	o.Tune, o.AdaptScans = true, e.model.Lengths().Adapting(o.AdaptScans, adapting)
	longer := all / cfg.Spec.Chains
	shortest, longest := min(longer, minLengthFactor), longer*e.model.Lengths().Longest()
	if e.model.Discrete().IsFamily() && e.model.Config.Optimizer.Centre {
		shortest, longest = min(shortest, familyMinLength), min(longest, familyMaxLength)
	}
	o.Scans, o.Stop = untilReliable(e.model.Config.Evaluate.Measure*shortest, e.model.Config.Evaluate.Measure*longest, cfg.Spec.Chains)
	o.Stop.LogZ.Expect = true
	if !e.hasLayers() {
		return nil
	}
	rbm := e.model.Network.(*models.RBM)
	layers := model.LayersOf(rbm, cfg.Spec.Chains)
	*o = sampling.ByShard(*o, func(ladders int) models.Energy { return model.LayersOf(rbm, ladders) })
	q, err := layers.Reference(*e.model.Discrete().Sites(), theta)
	if err != nil {
		return err
	}
	cfg.Spec.Network, cfg.Spec.Space, cfg.Spec.Reference = layers, layers.Space(), &q
	cfg.Spec.Sampler, cfg.Start = samplers.Config{Kind: "gibbs", Steps: e.model.Config.Sampler.Steps}.WithDefaults(), engine.Adapted{}
	cfg.Spec.Rungs, cfg.Spec.Exchange = layeredRungs, "state"
	t.Rungs, t.Betas, t.Ladder, t.Path, t.Reference, t.Exchange, t.Schedule = layeredRungs, nil, "adaptive", "linear", "sites", "state", "deo"
	*o = sampling.CheckedFrom(*o, func() []float32 {
		if rows := e.model.Sampler().StartingRows(); rows != nil {
			return layers.States(rows, theta)
		}
		return nil
	})
	return nil
}
