package losses

import (
	"fmt"
	"slices"

	"github.com/gomlx/gomlx/core/graph"

	"github.com/kelvin-ebm/kelvin/internal/support/lazyregexp"
	"github.com/kelvin-ebm/kelvin/pkg/schedules"
)

// TermConfig is an item of loss.terms: a scalar function of the model's parameters and a batch that was written in Python. A training adds
// it to the loss of the section's kind. [Config.Build] leaves it out, since reading it needs the network.
type TermConfig struct {
	// Name is that of the term in the metrics, after "term_".
	Name string `yaml:"name"`
	// Path is the exported file: ONNX from PyTorch, or StableHLO from JAX.
	Path string `yaml:"path"`
	// Weight is the factor of the term, a number or a schedule over training steps; 1 if it is not set.
	Weight schedules.Config `yaml:"weight,omitempty"`
}

// noTerms is the built-in kind that takes no terms: its model also has a noise level as an input.
const noTerms = "denoising_cd"

// onlyTerms is the kind whose terms are the whole loss.
const onlyTerms = "custom"

// zero is the loss of that kind, to which a training adds the terms.
type zero struct{ negatives bool }

func (c Config) makeZero() (Loss, error) { return zero{c.WithChains}, nil }

// Needs implements [Loss].
func (l zero) Needs(int, int) Needs { return Needs{Negatives: l.negatives, Weighted: true} }

// Build implements [Loss].
func (zero) Build(_ Model, in Batch) Result {
	return Result{Loss: graph.ScalarZero(in.X.Graph(), in.X.DType())}
}

// withTerms adds the key terms to the descriptions of kinds.
func withTerms(all []Kind) []Kind {
	terms := KindParam{Key: "terms", Default: "none",
		Doc: "terms from PyTorch or JAX that are added to the loss, each {name, path, weight}: its name in the metrics after term_, the file of kelvin.export_term, and a number or a schedule, 1 by default"}
	for i, k := range all {
		if k.Name != noTerms {
			all[i].Params = append(slices.Clip(k.Params), terms)
		}
	}
	return all
}

var termName = lazyregexp.New(`^[A-Za-z0-9_]{1,60}$`)

// checkTerms validates loss.terms, without reading their files.
func (c Config) checkTerms(f *faults) {
	if len(c.Terms) > 0 && c.Kind == noTerms {
		f.add("terms", "not for kind %s, whose model also takes a noise level: use another kind, or leave them out", c.Kind)
		return
	}
	if len(c.Terms) == 0 && c.Kind == onlyTerms {
		f.add("terms", "missing, and they are the whole loss of kind %s: want at least one", c.Kind)
	}
	if c.Source != "" && c.WithChains {
		f.add("source", "does not work with chains: use terms that take either a source or negatives")
	}
	for i, t := range c.Terms {
		key := fmt.Sprintf("terms[%d]", i)
		switch {
		case !termName.MatchString(t.Name):
			f.add(key+".name", "%q, want 1 to 60 letters, digits and underscores: it names the term in the metrics", t.Name)
		case slices.ContainsFunc(c.Terms[:i], func(other TermConfig) bool { return other.Name == t.Name }):
			f.add(key+".name", "%q twice, want another name for each term", t.Name)
		}
		if t.Path == "" {
			f.add(key+".path", "missing, want the exported file of the term")
		}
		if t.Weight.Kind != "" {
			f.join(t.Weight.ValidateNonNegative(key + ".weight"))
		}
	}
}
