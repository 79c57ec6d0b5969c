package couplings

import (
	"errors"
	"fmt"

	"github.com/kelvin-ebm/kelvin/pkg/kinds"
)

// Config names a coupling and sets its options. [Kinds] lists the keys that each kind reads; setting any other key is an error. A key that
// is left out has the kind's default.
type Config struct {
	Kind        string   `yaml:"kind"`                   // one of KindNames, or ot for exact_ot
	Reg         *float64 `yaml:"reg,omitempty"`          // sinkhorn, unbalanced_sinkhorn
	RegMarginal *float64 `yaml:"reg_marginal,omitempty"` // unbalanced_sinkhorn
	Iterations  *int     `yaml:"iterations,omitempty"`   // sinkhorn, unbalanced_sinkhorn
	// WithinClasses asks the caller for PairWithinClasses instead of Pair, for every kind except independent, which needs no
	// classes.
	WithinClasses *bool `yaml:"within_classes,omitempty"`
	// Teacher and Steps are for reflow: the file with the weights of a trained flow, and the steps in which that is integrated. A training
	// reads them; the coupling of Build has no flow yet, see [NewReflow].
	Teacher string `yaml:"teacher,omitempty"`
	Steps   *int   `yaml:"steps,omitempty"`
}

// WithDefaults fills in the keys that the kind reads and c leaves out, and replaces the kind ot by exact_ot.
func (c Config) WithDefaults() Config {
	if c.Kind == "ot" {
		c.Kind = "exact_ot"
	}
	kind, _ := allKinds().Find(c.Kind)
	for _, p := range kind.Params {
		if p.Value != nil && !kinds.IsSet(&c, p.Key) {
			kinds.Put(&c, p.Key, p.Value)
		}
	}
	return c
}

// Validate reports every fault of the section with its key.
func (c Config) Validate() error {
	c = c.WithDefaults()
	kind, err := allKinds().Find(c.Kind)
	if err != nil {
		return err
	}
	_, err = kind.New(c)
	return errors.Join(append(kinds.Foreign(&c, kind.Describe()), err)...)
}

// Build returns the coupling. If Classwise is true, use it with [PairWithinClasses].
func (c Config) Build() (Coupling, error) {
	if err := c.Validate(); err != nil {
		return nil, fmt.Errorf("couplings: %w", err)
	}
	c = c.WithDefaults()
	kind, _ := allKinds().Find(c.Kind)
	return kind.New(c)
}

// Classwise reports whether within_classes is set.
func (c Config) Classwise() bool { return c.WithinClasses != nil && *c.WithinClasses }

// Kind describes a kind of coupling: a value of loss.coupling.
type Kind struct {
	Name    string // the value of `kind`
	Doc     string // one sentence
	Formula string // the pairing
	Source  string // where it comes from
	Params  []KindParam
	// New makes the coupling of a section with its defaults.
	New func(Config) (Coupling, error)
}

// KindParam describes an option of a kind.
type KindParam = kinds.Param

// Describe implements [kinds.Kind].
func (k Kind) Describe() kinds.Description {
	return kinds.Description{Name: k.Name, Doc: k.Doc, Formula: k.Formula, Source: k.Source, Params: k.Params}
}

var table kinds.Table[Kind]

func allKinds() *kinds.Table[Kind] { return table.With(builtIn) }

// Kinds describes every kind of coupling, in the order of documentation. The caller owns the result.
func Kinds() []Kind { return allKinds().All() }

// KindNames are the names that Config.Kind knows, besides ot, which is exact_ot.
func KindNames() []string { return allKinds().Names() }

// builtIn are the kinds of this package.
func builtIn() []Kind {
	option := kinds.Option
	within := option("within_classes", "pair rows of one label only, so that the noise of every label stays standard normal; a model with labels (model.num_classes) has true as its default", false)
	reg := option("reg", "weight of the entropy, in units of the batch's largest squared distance; small is close to exact_ot", 0.05)
	iterations := option("iterations", "rounds of Sinkhorn's iteration", 100)
	const torchEBM = "TorchEBM 0.8.9, "
	return []Kind{
		{"independent", "Row i with row i: noise and data at random.", "j = i", torchEBM + "IndependentCoupling", nil, plain(Independent{})},
		{"exact_ot", "Optimal transport between the two batches, solved exactly; every data row once. Also called ot.",
			"the permutation j with the smallest Σᵢ |x₀ᵢ − x₁ⱼ₍ᵢ₎|²", torchEBM + "ExactOTCoupling, by shortest augmenting paths (Jonker and Volgenant 1987) in place of an auction", []KindParam{within}, plain(ExactOT{})},
		{"sinkhorn", "A draw from the plan of entropic optimal transport; a data row may come twice.",
			"j ~ Pᵢ, P = argmin Σ P·C + reg Σ P log P with row and column sums 1/n; C = |x₀ᵢ − x₁ⱼ|²/max", torchEBM + "SinkhornCoupling", []KindParam{reg, iterations, within},
			func(c Config) (Coupling, error) { return sinkhornOr(NewSinkhorn(*c.Reg, *c.Iterations)) }},
		{"unbalanced_sinkhorn", "The same with marginals that may give way; rows far from all data weigh less.",
			"as sinkhorn, plus reg_marginal·KL of both marginals; weight ∝ Σⱼ Pᵢⱼ", torchEBM + "UnbalancedSinkhornCoupling", []KindParam{
				reg, option("reg_marginal", "price of a marginal that differs from 1/n", 1.0), iterations, within},
			func(c Config) (Coupling, error) {
				return sinkhornOr(NewUnbalancedSinkhorn(*c.Reg, *c.RegMarginal, *c.Iterations))
			}},
		{"greedy", "The closest pair, then the closest of the rest, and so on; every data row once.",
			"repeat: (i, j) = argmin C over free rows", torchEBM + "GreedyCoupling", []KindParam{within}, plain(Greedy{})},
		{"reflow", "Noise with its image under a trained flow, the teacher, instead of the data: the new flow has straighter paths, and needs fewer steps. Not with labels.",
			"x₁ᵢ = Φ(x₀ᵢ), Φ the ODE of the teacher, integrated as the section sampler says", torchEBM + "ReflowCoupling; Liu, Gong and Liu 2023", []KindParam{
				kinds.Open("teacher", "the folder of a run with the same model and data, or its params.safetensors", "required"),
				option("steps", "steps of the teacher from noise to data, at least 1", 50)}, Config.makeReflow},
	}
}

// makeReflow checks the keys of reflow. Reading the teacher needs the network, which this package does not know.
func (c Config) makeReflow() (Coupling, error) {
	var errs []error
	if c.Teacher == "" {
		errs = append(errs, errors.New("teacher: missing, want the folder of a trained flow, or its params.safetensors"))
	}
	if *c.Steps < 1 {
		errs = append(errs, fmt.Errorf("steps: %d, want at least 1", *c.Steps))
	}
	return NewReflow(func([]float64, int) ([]float64, error) {
		return nil, fmt.Errorf("the teacher %s was not read: train an experiment, or give NewReflow a flow", c.Teacher)
	}), errors.Join(errs...)
}

// plain is the constructor of a coupling without numbers.
func plain(c Coupling) func(Config) (Coupling, error) {
	return func(Config) (Coupling, error) { return c, nil }
}

func sinkhornOr(s *Sinkhorn, err error) (Coupling, error) {
	if err != nil {
		return nil, err
	}
	return s, nil
}
