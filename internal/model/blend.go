package model

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"gonum.org/v1/gonum/floats"

	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has model.blend. A model with that key is the network alone while it is trained, and becomes the blend once [WithBlending]
// has given it the β and the factors for its weights. Package evaluate chooses them, and internal/model/DESIGN.md has the reasons.

// BlendKey is the key of an experiment that makes the blend its model.
const BlendKey = "model.blend"

// blendPrefix begins the names of a blend's tensors in a file: beta and student. One of an earlier version has, in place of the latter, those
// that a mixture has after "base.".
const blendPrefix = constantsPrefix + "blend."

// blendFactors takes the place of the mixture if that is the base, see [IsCorrection].
const blendFactors = blendPrefix + "log_factors"

// describeBlend returns what follows the energy of the network in the metadata of a file with the tensors of a blend.
func describeBlend(tensors []checkpoint.Tensor) string {
	const formula = "; the model is blend.beta E(x) - (1 - blend.beta) log q(z), "
	if tensors[1].Name == blendFactors {
		return "; the model is blend.beta (E(x) + log t(z)) - log q(z), where q is t with blend.log_factors added to its log weights"
	}
	if tensors[1].Name == blendPrefix+studentBase {
		return formula + "where q is blend.student" + studentsFormula
	}
	return formula + "q(z) = sum over k, j of blend.weights[k] blend.shares[j] N(z; blend.means[k], blend.widths[j]^2 L L^T), L = blend.factors[k]"
}

// errNoBeta is the error of a question to a model that is to be a blend, and is none yet.
var errNoBeta = advice.Keyf(BlendKey, "true, and no β has been chosen for these weights: open the folder of their run, or leave the key out")

// WhyNoBlend returns why the network of a model cannot be blended with a mixture, and the way out; "" if it can.
func WhyNoBlend(m *Model) string {
	const leaveOut = "leave the key out"
	trained := cmp.Or(m.trainedWith, m.Config) // The settings of a question do not change the model.
	switch status := trained.Recipe(); {
	case m.Kind() == Table || m.Kind() == Plain && m.Mixture != nil:
		return "the network corrects a mixture already: " + leaveOut + ", or train it with model.base: flat"
	case m.molecule != nil:
		return "the energy is the potential of a molecule, whose forces a mixture of torsions would make jump: " + leaveOut
	case m.Kind() != Plain:
		return "the recipe is " + string(m.Kind()) + ", and only a plain energy of real numbers has a blend: " + leaveOut
	case status.Level < experiment.RecipeWall && (m.reference == nil || trained == m.Config), withoutBlend(m.chains.Spec).Wall() == nil:
		return "it does not work with " + cmp.Or(status.Obstacle, "a model without a wall") + ": " + leaveOut + ", or train with model.base: flat and tempering.reference: mixture"
	case m.reference == nil || m.domain.Constraints() > 0 && m.facts != nil && m.facts.large == nil:
		return "the run has fitted no mixture for it: " + leaveOut
	case m.WhyNoDensity() != "":
		return "the training does not fit exp(−E) by maximum likelihood: " + leaveOut + ", or use the default loss and sampler"
	case m.students.base != nil:
		return ""
	}
	// A network that Go cannot evaluate counts as dense, as it does for the defaults.
	if isStructured, _ := flat.IsStructured(m.Network.(models.Energy), m.measureSpread()); isStructured {
		return "the energy is a formula or a potential, whose coefficients a mixture would blur: " + leaveOut
	}
	return ""
}

// checkBlend returns an error if the experiment asks for a blend that the model cannot have.
func (m *Model) checkBlend() error {
	if !m.Config.Model.Blend {
		return nil
	}
	if why := WhyNoBlend(m); why != "" {
		return advice.Keyf(BlendKey, "true, but %s", why)
	}
	if m.Data.N() > 0 && cmp.Or(m.Data.Validation, m.Test).N() == 0 {
		return advice.Keyf(BlendKey, "true, but no rows are held out to choose β: use data.test_fraction or data.validation_fraction above 0")
	}
	return nil
}

// checkBeta returns an error if the model is to be a blend, and lacks its β.
func (m *Model) checkBeta() error {
	if m.Config.Model.Blend && m.blending == nil {
		return errNoBeta
	}
	return nil
}

// SmallBaseline returns the mixture that was fitted as the reference of a model, which must have one. Its defensive components only keep
// a weight for gross outliers.
func SmallBaseline(m *Model) *models.NormalMixture {
	const outlierFactor = 1e-5
	q := *cmp.Or(m.reference, m.Mixture)
	q.Weights = slices.Clone(q.Weights)
	floats.Scale(outlierFactor, q.Weights[:q.Defensive])
	floats.Scale(1/floats.Sum(q.Weights), q.Weights)
	return &q
}

// BlendSpec returns chains of the model with the energy of a blend of its network. [WhyNoBlend] must have no objection.
func BlendSpec(m *Model, spec engine.Spec, blending flat.Blending) engine.Spec {
	spec.Network, spec.Base = m.newBlend(m.blendedNetwork(), withoutBlend(spec).Wall(), blending), nil
	return spec
}

// newBlend returns the blend of a network that stands for [Model.blendedNetwork].
func (m *Model) newBlend(network models.Energy, wall flat.Base, blending flat.Blending) flat.Blend {
	blend := flat.Blend{Network: network, Wall: wall, Mixture: ReweighMixture(m, blending), Blending: blending}
	if IsCorrection(m) {
		blend.Corrected = m.students.base
	}
	return blend
}

// blendedNetwork returns what β multiplies, without the wall: the network with its base, or a correction by itself.
func (m *Model) blendedNetwork() models.Energy {
	if IsCorrection(m) {
		return m.Network.(models.Energy)
	}
	return withoutBlend(m.chains.Spec).Network
}

// blendedEnergy is [Model.blendedNetwork] with the wall.
func (m *Model) blendedEnergy() models.Energy {
	spec := withoutBlend(m.chains.Spec)
	spec.Network = m.blendedNetwork()
	return spec.Energy()
}

// MixturePowerOf returns the power of the mixture's density in that of a blend of the model.
func MixturePowerOf(m *Model, blending flat.Blending) float64 {
	return blending.MixturePower(IsCorrection(m))
}

// withoutBlend is the inverse of [BlendSpec]. It returns other chains as they are.
func withoutBlend(spec engine.Spec) engine.Spec {
	if blend, ok := spec.Network.(flat.Blend); ok {
		spec.Network = models.WithDensity(blend.Network, blend.Corrected)
		spec.Base = blend.Wall
	}
	return spec
}

// WithBlending returns a copy of the model that knows the blending of its weights. It is their blend whenever it has model.blend, also after
// [Model.With].
func WithBlending(m *Model, blending flat.Blending) *Model {
	out := *m
	out.blending = &blending
	out.followBlendKey()
	return &out
}

// followBlendKey gives the chains the energy that model.blend asks for.
func (m *Model) followBlendKey() {
	m.chains.Spec = withoutBlend(m.chains.Spec)
	if m.Config.Model.Blend && m.blending != nil {
		m.chains.Spec = BlendSpec(m, m.chains.Spec, *m.blending)
	}
}

// BlendingOf returns that of the model if it is a blend; else nil.
func BlendingOf(m *Model) *flat.Blending {
	if !m.Config.Model.Blend {
		return nil
	}
	return m.blending
}

// EstimateBlendSlowdown returns how many times as long as in the training a chain step of the model takes: 1 unless it is a blend, whose
// chains evaluate the large mixture too.
func EstimateBlendSlowdown(m *Model) float64 {
	if BlendingOf(m) == nil || m.studentMixtures().largeMixture() == nil {
		return 1
	}
	square := len(m.reference.Factors[0])
	return 1 + float64(m.studentMixtures().largeMixture().Components()*square)/float64(models.NumParams(m.Network)+len(m.reference.Weights)*square)
}

// SwitchesBlend reports whether [Model.With] has given a model another model.blend than its run has.
func SwitchesBlend(m *Model) bool {
	return m.trainedWith != nil && m.trainedWith.Model.Blend != m.Config.Model.Blend
}

// SplitBlendSets separates the overrides of model.blend from the others. Each is key=value.
func SplitBlendSets(sets []string) (ofBlend, others []string) {
	for _, set := range sets {
		if key, _, _ := strings.Cut(set, "="); strings.TrimSpace(key) == BlendKey {
			ofBlend = append(ofBlend, set)
		} else {
			others = append(others, set)
		}
	}
	return ofBlend, others
}

// WithRows returns a trained model with its rows, and reads them if it was built without.
func WithRows(m *Model) (*Model, error) {
	if m.Data.N() > 0 || m.Missing != nil || m.facts == nil {
		return m, m.Missing
	}
	r := rowReader{facts: m.facts}
	if err := errors.Join(r.read(m.Config, Own{}, new(m.Constants()), true), r.missing); err != nil {
		return nil, err
	}
	out := *m
	out.Data = r.data
	out.Test = r.test
	return &out, nil
}

// blendLearner is a learner whose energies are those of a blend of its network.
type blendLearner struct {
	engine.Learner
	mixture   BlendMixture // with the factors
	corrected BlendMixture // without them, if it is in the energies of the Learner; else nil
	blending  flat.Blending
}

func (l blendLearner) Energies(x []float32) ([]float64, error) {
	if len(x) == 0 {
		return nil, nil
	}
	energies, err := l.Learner.Energies(x)
	if err != nil {
		return nil, err
	}
	states := backend.To64(x)
	if l.corrected != nil {
		floats.Add(energies, l.corrected.LogDensities(states))
	}
	floats.Scale(l.blending.Beta, energies)
	floats.AddScaled(energies, -l.blending.MixturePower(l.corrected != nil), l.mixture.LogDensities(states))
	return energies, nil
}

// LearnerFor returns a learner with the weights of l whose energies are those of the model, be it a blend or not.
func LearnerFor(m *Model, l engine.Learner) engine.Learner {
	if blending := BlendingOf(m); blending != nil {
		return BlendLearner(m, l, *blending)
	}
	return NetworkLearner(l)
}

// BlendLearner returns a learner with the weights of l whose energies are those of a blend of them.
func BlendLearner(m *Model, l engine.Learner, blending flat.Blending) engine.Learner {
	blend := blendLearner{Learner: NetworkLearner(l), mixture: ReweighMixture(m, blending), blending: blending}
	if IsCorrection(m) {
		blend.corrected = m.students.base
	}
	return blend
}

// NetworkLearner is the inverse of [LearnerFor]: its energies are those of the network alone.
func NetworkLearner(l engine.Learner) engine.Learner {
	if blend, ok := l.(blendLearner); ok {
		return blend.Learner
	}
	return l
}

// blendTensors returns what a file needs to make the model's network its blend; nil unless the model is one.
func (m *Model) blendTensors() []checkpoint.Tensor {
	blending := BlendingOf(m)
	if blending == nil {
		return nil
	}
	out := []checkpoint.Tensor{{Name: blendPrefix + "beta", Shape: []int{}, Data: []float64{blending.Beta}}}
	if IsCorrection(m) {
		logFactors := make([]float32, CountBlendComponents(m))
		copy(logFactors, blending.LogFactors)
		return append(out, checkpoint.Tensor{Name: blendFactors, Shape: []int{len(logFactors)}, Data: logFactors})
	}
	if numbers := m.studentMixtures().largeMixture().Reweigh(blending.LogFactors).Numbers(); numbers != nil {
		return append(out, checkpoint.Tensor{Name: blendPrefix + studentBase, Shape: []int{len(numbers)}, Data: numbers})
	}
	for _, t := range (Constants{Mixture: SmallBaseline(m)}).tableTensors() {
		if name, ofMixture := strings.CutPrefix(t.Name, baseKey+"."); ofMixture {
			t.Name = blendPrefix + name
			out = append(out, t)
		}
	}
	return out
}
