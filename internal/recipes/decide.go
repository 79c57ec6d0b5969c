package recipes

import (
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
)

// decide gives a default to every key of an experiment that the user has left open; nothing else does. family is the result of an earlier
// [draft.classify], which then stays, or "".
func decide(c *experiment.Config, in experiment.Inputs, family experiment.RecipeName) *draft {
	d := &draft{Draft: experiment.NewDraft(c, in), in: in, recipe: c.Recipe()}
	if d.recipe.IsInferred && !d.IsStored() { // An earlier version has explained it.
		d.recipe.SecondPhase = findMilestone(d.Optimizer.LR)
	}
	d.fillAs("as the run began", d.fillFromEarlier)
	d.fillLayout()
	if d.IsStored() { // It is read literally, and gets only the keys that every experiment must have.
		d.fillAs("as in the version that stored it", d.Migrate)
		d.fillData()
		d.fillStructure()
		d.fillRequired()
	} else {
		d.fillNewData()
		d.fillData()
		d.classify(family)
		chosen := recipes()[d.recipe.Name]
		d.fillAs(chosen.layer, func() { chosen.fill(d) })
		d.fillNewRun()
		d.fillRequired()
		d.recordDerived()
	}
	d.SetRecipe(d.recipe)
	settleRecipe(d.Finish())
	return d
}

// The names of the recipes, which runs store.
const (
	Dense       experiment.RecipeName = "dense"       // a network of dense layers, or of shared ones on small images
	Correction  experiment.RecipeName = "correction"  // such a network on many wide rows, where it corrects the large mixture
	Structured  experiment.RecipeName = "structured"  // a formula with a few coefficients, or a potential with shared layers
	LargeImages experiment.RecipeName = "images"      // a plain energy of images that no mixture suits
	Plain       experiment.RecipeName = "plain"       // other energies: of bits, of rows that cannot be read, or trained as written
	Field       experiment.RecipeName = "field"       // flow matching, equilibrium matching and fields of scores
	Custom      experiment.RecipeName = "custom"      // a field or an opaque network whose whole loss is the user's
	Table       experiment.RecipeName = "table"       // an MLP that corrects a mixture
	Conditional experiment.RecipeName = "conditional" // rows with contexts
	Potts       experiment.RecipeName = "potts"       // aligned sequences
	ShortRun    experiment.RecipeName = "short_run"   // short-run MCMC
	Noise       experiment.RecipeName = "noise"       // noise levels
	Scales      experiment.RecipeName = "scales"      // a network that corrects a scale mixture of small images
)

// A recipe is a function that fills the defaults of a family of models.
type recipe struct {
	fill   func(*draft)
	family experiment.RecipeName // recipes of one family differ by the network, which a program may replace
	layer  string                // the words by which [experiment.Explain] names its defaults
}

func recipes() map[experiment.RecipeName]recipe {
	const ofPlain = "default of plain energies"
	return map[experiment.RecipeName]recipe{
		Dense:       {(*draft).fillDense, Plain, ofPlain},
		Correction:  {(*draft).fillCorrection, Plain, ofPlain},
		Structured:  {(*draft).fillStructured, Plain, ofPlain},
		LargeImages: {(*draft).fillLargeImages, Plain, ofPlain},
		Plain:       {(*draft).fillPlain, Plain, ofPlain},
		Field:       {(*draft).fillField, Plain, ofFields},
		Custom:      {(*draft).fillCustom, Plain, ofCustom},
		Table:       {(*draft).fillTable, Table, "default of tables"},
		Conditional: {(*draft).fillConditional, Conditional, ofConditional},
		Potts:       {(*draft).fillPotts, Potts, "default of alignments"},
		ShortRun:    {(*draft).fillShortRun, ShortRun, "default of short-run MCMC"},
		Noise:       {(*draft).fillNoise, Noise, "default of noise levels"},
		Scales:      {(*draft).fillScales, Scales, "default of scale mixtures"},
	}
}

// A draft is an experiment while it gets its defaults, with all that they follow.
type draft struct {
	*experiment.Draft
	in experiment.Inputs
	findings

	recipe experiment.Recipe
	faults []error

	// The recipe sets these on its way.
	level        experiment.Level // once the reference, the base and the whitening are known
	usualSteps   int              // the default of train.steps, before a recipe's own or a larger batch
	limitingRows int              // see [draft.limitRate]; 0 for no limit
}

// fill sets a key to its default unless it has a value.
func fill[T any](d *draft, path string, into *T, value T) {
	experiment.Fill(d.Draft, path, into, value)
}

// fillAs runs a function whose defaults [experiment.Explain] names by other words.
func (d *draft) fillAs(layer string, fill func()) {
	outer := d.Layer
	d.Layer = layer
	fill()
	d.Layer = outer
}

// recordDerived adds the numbers that the recipe has derived beside the keys, and its findings. A run that continues keeps its own.
func (d *draft) recordDerived() {
	if earlier := d.in.Earlier; earlier != nil {
		was := earlier.Recipe()
		d.recipe = experiment.Recipe{Name: was.Name, SecondPhase: was.SecondPhase, UsualRate: was.UsualRate, Sigma: was.Sigma}
		return
	}
	r := &d.recipe
	if r.UsualRate = d.Optimizer.LR.Start; !d.HasDefault("optimizer.lr") {
		r.UsualRate = d.chooseRate().Start
	}
	if d.isStandard {
		r.LengthFactor = max(1, d.usualSteps/d.chooseBudget())
	}
	r.Findings = slices.DeleteFunc([]string{d.describeFailedProbe(), d.describeLostRecipe()}, func(text string) bool { return text == "" })
}

func pick[T any](condition bool, yes, no T) T {
	if condition {
		return yes
	}
	return no
}

// value returns *p, or the zero value if p is nil.
func value[T any](p *T) (v T) {
	if p != nil {
		v = *p
	}
	return v
}
