package experiment

import (
	"cmp"
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has what differs in the recipe of plain.go and dense.go for flow matching, equilibrium matching and fields of scores. They carry
// standard normal noise to the rows, so the rows themselves are scaled, and they are validated by their loss.

// A step of a field of rows costs a third of an energy's, and no chains have to follow its rate. benchmarks/learning/losses.py measures these.
const budgetOfFields, rateFactorOfFields = 6000, 3

// followsFieldRecipe reports whether a new run of such a loss gets the recipe.
func (c *Config) followsFieldRecipe() bool {
	isKnown := c.followsRows() || c.Model.FromFile() || c.facts.ownNetwork || c.facts.ownRows != nil
	return c.learnsField() && isKnown && c.recipe != unchosen && c.facts.earlier == nil && !c.likeTorchEBM() && !c.discrete()
}

// learnsField reports whether the loss carries noise to the rows, or fits a field to their scores.
func (c *Config) learnsField() bool { return c.transport() || c.Model.IsField() && c.scores() }

// fillField sets the scaling, the optimizer and the batch.
func (c *Config) fillField() {
	if c.followsFieldRecipe() {
		c.fillSpread()
		c.fillSOAP()
	}
}

// fillFieldTraining sets the average of the weights and the validation.
func (c *Config) fillFieldTraining() {
	if !c.followsFieldRecipe() {
		return
	}
	fill(c, "optimizer.ema", &c.Optimizer.EMA, c.chooseEMA())
	if s := c.sizeOf(c.Data); s.rows >= minRowsToSpare {
		c.fillValidation(s)
	}
}

// takesFewRows reports whether a larger batch would cost a field more than it gains: the pixels of an image average the gradient already,
// and pairing rows takes longer than in proportion to their number.
func (c *Config) takesFewRows() bool {
	hasImages := c.Model.TakesImages() || c.sizeOf(c.Data).image != nil || c.hasContext() && c.imageContext()
	return hasImages || cmp.Or(c.Loss.Coupling.Kind, "independent") != "independent"
}

// fillSpread brings the rows to the spread of the noise, unless a key scales them or is in their units. It replaces the general defaults,
// with which the rows had to be read. Some images get one scale for all pixels, see [measurePixels].
func (c *Config) fillSpread() {
	d := &c.Data
	isScaled := value(d.Standardise) || cmp.Or(value(d.Divide), 1) != 1 || value(d.Subtract) != 0
	if c.isGiven("data.standardise") || isScaled || c.facts.ownRows != nil || !c.dataTakes("standardise") || d.Path == "" || c.hasKeysInUnits() {
		return
	}
	s := c.sizeOf(*d)
	pixels := s.pixels
	if start := c.facts.startScaling; start != nil { // Its weights keep their units, which a standardised warm start adopts by itself.
		pixels = *start
	}
	switch {
	case s.image != nil && (c.isGiven("data.divide") || c.isGiven("data.subtract")):
	case s.image != nil && pixels.divide > 0:
		d.Divide, d.Subtract = new(pixels.divide), new(pixels.subtract)
		c.defaults["data.divide"], c.defaults["data.subtract"] = decision{layer: c.layer}, decision{layer: c.layer}
	case s.dim == 0 && c.Model.TakesImages(), c.hasContext() && c.imageContext():
	default:
		d.Standardise = new(true)
		c.defaults["data.standardise"] = decision{layer: c.layer}
	}
}

// validateSpread refuses rows that are far from the spread of the noise, if a key in their units is all that has kept them from being scaled.
func (c *Config) validateSpread() (errs clashes) {
	const farFactor = 10
	d, key := c.Data, c.findKeyInUnits()
	isScaled := value(d.Standardise) || cmp.Or(value(d.Divide), 1) != 1 || value(d.Subtract) != 0
	if key == "" || isScaled || !c.followsFieldRecipe() || !c.hasDefault("data.standardise") || d.Path == "" || c.facts.ownRows != nil {
		return nil
	}
	spread := c.sizeOf(d).spread
	if spread == nil || c.sizeOf(d).image != nil {
		return nil
	}
	for j, width := range spread.Width {
		isFar := width > farFactor || width > 0 && width < 1.0/farFactor || math.Abs(spread.Centre[j]) > farFactor
		if errs.when(isFar, "%s: needs the rows in their own units, and a field cannot learn these, since number %d lies around %.3g ± %.2g and its noise around 0 ± 1: "+
			"use data.standardise: true and write %[1]s for standardised rows, or false to keep the units", key, j+1, spread.Centre[j], width) {
			break
		}
	}
	return errs
}

// commonScaling has the values of data.divide and data.subtract; zero for none.
type commonScaling struct{ divide, subtract float64 }

// measurePixels returns the scaling that gives the numbers of some images a mean of about 0 and a standard deviation of about 1. It is zero for
// small images whose pixels can each have their own: none varies so little that its rare values would be huge.
func measurePixels(d *datasets.Dataset) commonScaling {
	const images, hundredths, maxWidthRatio = 256, 100, 50
	numbers := readEvenly(d, min(d.N(), images))
	mean, squares := 0.0, 0.0
	for i, v := range numbers {
		off := v - mean
		mean += off / float64(i+1)
		squares += float64(off * (v - mean))
	}
	if !(squares > 0) {
		return commonScaling{}
	}
	divide := twoDigits(math.Sqrt(squares / float64(len(numbers))))
	each, err := models.FitGaussian(numbers, d.Dim, 1) // It gives a constant pixel a hundredth of the largest width.
	if err == nil && d.Dim <= maxMixturePixels && maxWidthRatio*slices.Min(each.Std) > slices.Max(each.Std) {
		return commonScaling{}
	}
	return commonScaling{divide, math.Round(hundredths*mean/divide) / hundredths}
}

// countFieldWeights returns the number of parameters of the network of such a loss, without those for contexts; 0 if it is not known.
func (c *Config) countFieldWeights() int {
	if c.facts.ownEnergy.weights > 0 || c.facts.files == nil {
		return c.facts.ownEnergy.weights
	}
	if c.Model.FromFile() {
		return c.energyInFile().weights
	}
	s, section := c.sizeOf(c.Data), c.Model
	if s.dim == 0 {
		return 0
	}
	if section.TakesImages() && section.Image == nil {
		section.Image = s.image
	}
	section.Transform, section.Bounds = "", nil
	standard := models.Gaussian{Mean: make([]float64, s.dim), Std: slices.Repeat([]float64{1}, s.dim)}
	network, err := section.BuildFitted(c.ReadFile, s.dim, 0, models.Fit{Gaussian: &standard})
	if err != nil {
		return 0
	}
	return models.NumParams(network)
}

// followsEquilibria reports whether the sampler follows a field of equilibrium matching for a duration.
func (c *Config) followsEquilibria() bool {
	return value(c.Loss.CTMultiplier) > 0 && c.Sampler.IsFlow() && c.Sampler.WithDefaults().Duration != nil
}

// ChoosesDuration reports whether sampler.duration is left to the validation rows, which choose it for the trained weights.
func ChoosesDuration(c *Config) bool { return c.Sampler.Duration == nil && c.followsEquilibria() }

// ImpliedDuration returns the time in which a field of equilibrium matching covers a path but for 7 %: its speed is ct_multiplier, and falls
// in proportion to the rest of the path from ct_threshold on. That is 1/ct_multiplier for the default shape, and never less.
func ImpliedDuration(l losses.Config) float64 {
	const rest, thousandths = 0.2 / math.E, 1000
	slowed := map[string]float64{"linear": 1, "truncated": 1 - value(l.CTThreshold)}[l.CT]
	time := 1.0
	if slowed > rest {
		time = max(1, math.Round(thousandths*(1-slowed+float64(slowed*math.Log(slowed/rest))))/thousandths)
	}
	return time / *l.CTMultiplier
}

// LossOfNetwork returns the section loss as the network needs it: if model.energy makes the energy of loss.energy_type, the loss does not.
func LossOfNetwork(c *Config) losses.Config {
	l := c.Loss
	formula := func(kind string) string { return pick(kind == "mean", "dot", kind) }
	if slices.Contains(models.FieldEnergies(), l.EnergyType) && formula(l.EnergyType) == formula(c.Model.Energy) {
		l.EnergyType = "none"
	}
	return l
}

// ForOwnField returns the experiment of flow matching or equilibrium matching with defaults that follow a program's network and its training
// rows, either of which may be nil. Only rows with a Validation are validated, and none are scaled. Other experiments are returned as they are.
func ForOwnField(c *Config, network models.Network, rows *datasets.Dataset) *Config {
	if !c.learnsField() || network == nil && rows == nil || c.facts.text.isStored() {
		return c
	}
	own, f := c.Clone(), c.facts
	if network != nil {
		f.ownEnergy.weights = models.NumParams(network)
	}
	f.ownRows, f.files, f.onlyRate = rows, &fileCache{}, false
	own.update(f)
	return own
}

// WithScalingOfStart returns the experiment of such a loss for first weights that were trained on rows with a scaling, which images then keep.
func WithScalingOfStart(c *Config, scaling datasets.Affine) *Config {
	if !c.learnsField() || len(scaling.Scale) == 0 {
		return c
	}
	warm, f := c.Clone(), c.facts
	f.startScaling = &commonScaling{}
	if scale, shift := scaling.Scale, scaling.Shift; slices.Min(scale) == slices.Max(scale) && slices.Min(shift) == slices.Max(shift) {
		f.startScaling = &commonScaling{1 / scale[0], shift[0] * scale[0]}
	}
	warm.update(f)
	return warm
}
