package model

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// Names of the constants of a conditional model. Its mixture density network has the first name if it is the base, and the second if it is only
// the reference; see [mdn.Network.Numbers].
const (
	mixtureNetworkKey   = constantsPrefix + "base.network"
	referenceNetworkKey = constantsPrefix + "reference.network"
	contextShift        = constantsPrefix + "context.shift"
	contextScale        = constantsPrefix + "context.scale"
	supportKey          = constantsPrefix + "context.support" // JSON
)

// ofContext has these names.
var ofContext = []string{mixtureNetworkKey, referenceNetworkKey, contextShift, contextScale}

// addConstants sets the constants that only a conditional model has.
func (cx Contexts) addConstants(c *Constants) {
	x := cx.model.Data.Context
	if x == nil {
		return
	}
	c.context = datasets.Affine{Shift: make([]float64, x.Dim), Scale: slices.Repeat([]float64{1}, x.Dim)}
	if cx.model.Config.Data.Path != "" && x.Scale != nil {
		c.context = x.Affine
	}
	c.contextMixture, c.contextBase, c.support = cx.mixture, cx.CorrectsMixture(), cx.support
	if c.contextBase {
		c.Base = nil
	}
}

// contextTensors returns them as tensors.
func (c Constants) contextTensors() []checkpoint.Tensor {
	name := referenceNetworkKey
	if c.contextBase {
		name = mixtureNetworkKey
	}
	out := slices.Concat(vector(contextShift, c.context.Shift), vector(contextScale, c.context.Scale), vector(name, c.contextMixture.Numbers()))
	if c.support != nil {
		out = append(out, asJSON(supportKey, c.support))
	}
	return out
}

// contextFormula returns the name of the base and the energy of a conditional model, see [Constants.formula].
func (c Constants) contextFormula() (base, energy string) {
	scalings := " / temperature, z = (y - data.shift) * data.scale"
	if c.transform != nil {
		scalings = " / temperature - log |det dz/dy|, z = transform(y)"
	}
	scalings += ", u = (x - context.shift) * context.scale"
	switch {
	case c.contextBase:
		return "mixture_network", "E(y | x) = (f(z, u) - log q(z | u))" + scalings + ", q the mixture density network base.network"
	case c.flat != nil:
		return "flat", "E(y | x) = (f(z, u) + 2 max(0, |(z - mean) / std| - radius)^2)" + scalings + ", base.flat = [mean, std, radius]"
	case c.Base != nil:
		return "gaussian", "E(y | x) = (f(z, u) - log N(z; base.mean, base.std))" + scalings
	}
	return "none", "E(y | x) = f(z, u)" + scalings
}

// takeContext sets them from the lists of a file and the JSON of its support, if it has them.
func (c *Constants) takeContext(lists map[string][]float64, support []byte) (err error) {
	c.context = datasets.Affine{Shift: lists[contextShift], Scale: lists[contextScale]}
	unusable := func(v float64) bool { return v-v != 0 }
	if x := c.context; len(x.Shift) != len(x.Scale) || slices.Contains(x.Scale, 0) || slices.ContainsFunc(slices.Concat(x.Shift, x.Scale), unusable) {
		return fmt.Errorf("%s, %s: want as many finite numbers in both, and no scale of 0", contextShift, contextScale)
	}
	if len(support) > 0 {
		c.support = &columns.Support{}
		if err := cmp.Or(json.Unmarshal(support, c.support), c.support.Validate(len(c.context.Scale))); err != nil {
			return fmt.Errorf("%s: %w", supportKey, err)
		}
	}
	for _, name := range []string{referenceNetworkKey, mixtureNetworkKey} {
		if numbers := lists[name]; numbers != nil {
			if c.contextMixture, err = mdn.Parse(numbers); err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
			c.contextBase = name == mixtureNetworkKey
		}
	}
	return nil
}

// contextDiffers is [Constants.Differs] for these constants.
func (c Constants) contextDiffers(from Constants) (what []string) {
	near := func(a, b []float64) bool {
		return slices.EqualFunc(a, b, func(x, y float64) bool { return math.Abs(x-y) <= 1e-9*(1+math.Abs(x)) })
	}
	if c.contextBase != from.contextBase || c.contextBase && !near(c.contextMixture.Numbers(), from.contextMixture.Numbers()) {
		what = append(what, "the mixture density network")
	}
	if !near(c.context.Shift, from.context.Shift) || !near(c.context.Scale, from.context.Scale) {
		what = append(what, "the scaling of the contexts")
	}
	return what
}

// sameContextKinds reports whether the constants of two models describe contexts of one size, and mixtures in the same roles.
func (c Constants) sameContextKinds(other Constants) bool {
	return len(c.context.Scale) == len(other.context.Scale) && c.contextBase == other.contextBase && (c.contextMixture == nil) == (other.contextMixture == nil)
}

// scaleContexts gives the contexts of the sets, where they have any, the scaling of these constants.
func (c Constants) scaleContexts(sets ...*datasets.Dataset) {
	for _, d := range sets {
		if d != nil && d.Context != nil && len(c.context.Scale) == d.Context.Dim && !sameScaling(d.Context.Affine, c.context) {
			d.Context.Rescale(c.context)
		}
	}
}
