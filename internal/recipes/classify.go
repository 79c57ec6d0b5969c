package recipes

import (
	"cmp"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes/measure"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file chooses the recipe of an experiment from its keys and from what is measured. Nothing here is decided again while keys are filled.

// findings are what [draft.classify] has found.
type findings struct {
	own     experiment.Parts // those of a program's parts that the family follows
	rows    measure.Rows
	network measure.Network

	hasProgramNetwork bool // a program brings the network, so the defaults of built-in ones are left out
	hasOwnNetwork     bool // it is from a file, or a program's energy of x alone
	followsRows       bool // the rows of the data section are trained on, and may be held out
	readsImages       bool // the rows are images, or a built-in network takes them for such

	// Of the family Plain:
	layers          layerKind // under the usual loss and ladder
	isStandard      bool      // the run is validated on a ladder, and gets the length, the rate and the average of plain energies
	onTemperatures  bool      // its negatives come from a ladder of temperatures that starts at a reference, or from a rung with its proposals
	lacksMixture    bool      // it is whitened, but its images have no mixture as their reference
	hasImageNetwork bool      // the network shares its weights among the pixels, as a CNN or a transformer does
	// A potential ignores translations. If its frames are those of a molecule, a mixture of their internal coordinates suits it; else none does.
	isMolecule, isOtherPotential bool

	isField bool // the run gets the defaults of fields, with or without contexts
}

// layerKind says what a plain energy consists of.
type layerKind int

const (
	unknownLayers    layerKind = iota // The network or its rows cannot be read, or no recipe is made for them.
	denseLayers                       // All energies of discrete states that are the user's count as such.
	structuredLayers                  // a formula, or a potential with shared layers
)

// classify measures the rows and the network, and chooses the recipe within a family; "" lets the keys choose that.
func (d *draft) classify(family experiment.RecipeName) {
	if family == "" {
		d.measureFor("")
		family = d.chooseFamily()
	}
	family = d.replaceUnsuitedFamily(family)
	d.recipe = experiment.Recipe{Name: family, SecondPhase: d.recipe.SecondPhase}
	d.measureFor(family)
	if family != Plain {
		return
	}
	d.fillLossKind()
	if d.in.Start.Network != nil {
		d.fillShapeOfStart()
		d.measureFor(family)
	}
	if d.classifyEnergy(); d.fillScaling() {
		d.measureFor(family)
		d.classifyEnergy()
	}
	d.classifyCorrection()
}

// chooseFamily returns the first family that the keys and the rows ask for.
func (d *draft) chooseFamily() experiment.RecipeName {
	if d.learnsByTermsAlone() && !d.Data.HasContext() {
		return Plain
	}
	pairwise := d.Model
	pairwise.Kind = "pairwise"
	if family := d.chooseForImages(); family != "" {
		return family
	}
	switch {
	case d.IsPotts(), d.Data.Aligned() && d.Model.Kind == "" && pairwise.WithDefaults().Validate() == nil: // It has no key of another model.
		return Potts
	case d.Loss.Kind == shortRun && !d.Data.Discrete(): // Validate reports discrete states.
		return ShortRun
	case d.Data.HasContext():
		return Conditional
	case d.correctsMixture(d.Tempering.Rungs):
		return Table
	case d.Tempering.Rungs == 1 && d.Model.Base == "" && d.correctsMixture(2):
		d.Note("with tempering.rungs: 1 this table gets a plain network instead of its default model, whose mixture is rung 0: " +
			"use tempering.rungs: 2 for the shortest ladder, or model.base: none to confirm")
	}
	return Plain
}

// chooseForImages returns Scales or Noise if a key names one of them, or if there are images and no key that belongs to another recipe; else
// "". A note says which key has ruled out the default.
func (d *draft) chooseForImages() experiment.RecipeName {
	m, l, t := d.Model, d.Loss, d.Tempering
	hasImages := d.rows.Image != nil && d.Data.Path != "" && !d.Data.HasContext() && !d.Data.Discrete()
	prefersScales := func() bool {
		return hasImages && m.Kind == "" && d.rows.PrefersScales(pick(t.SigmaMin > 0, t.SigmaMin, scalesNoise), t.Transform != "none")
	}
	switch {
	case d.IsSet("tempering.path") && t.OnNoise():
		if !d.HasDefault("tempering.path") && prefersScales() {
			d.Note("for images of this size a scale mixture is the default, which trains faster and usually gives better samples than noise levels: " +
				"leave out tempering.path and the keys of its loss, or set model.kind: unet to confirm")
		}
		return Noise
	case !d.IsSet("tempering.path") && (l.Kind == denoisingCD || m.TakesNoise()):
		return Noise
	case m.CorrectsScales():
		return Scales
	case !hasImages || d.IsSet("tempering.path") || l.Kind != "":
		return ""
	case m.Kind != "" && (!m.FromFile() || m.Base != "" || !d.network.IsEnergy): // A base, or none, asks for a plain energy.
		return ""
	case m.Base == "" && !value(d.Data.Standardise) && prefersScales() && d.findFaultUnder(Scales) == nil:
		return Scales
	case l.ContrastFrom != nil || l.ContrastWeight != nil || l.WorkWeight != nil || l.WorkJitter != nil || m.Correction != nil:
		return Noise // Only it has these keys, so its faults are the ones to report.
	}
	against := "data.standardise"
	if !value(d.Data.Standardise) {
		fault := d.findFaultUnder(Noise)
		if fault == nil {
			return Noise
		}
		against = cmp.Or(experiment.KeyOf(fault), "a setting")
	}
	d.Note(against + " does not go with noise levels, the default for images, so they get a plain energy: leave it out, or set tempering.path: linear to confirm")
	return ""
}

// correctsMixture reports whether a built-in MLP on so many rungs, 0 for the default, gets the model of tables.
func (d *draft) correctsMixture(rungs int) bool {
	usual := *d.Config
	usual.Loss.Kind, usual.Tempering.Rungs = cmp.Or(d.Loss.Kind, temperedCD), cmp.Or(rungs, len(d.Tempering.Betas), 2)
	usual.Tempering = usual.Tempering.WithDefaults()
	isTable := d.Data.IsTable() && !d.Data.Discrete() && !d.Loss.LikeTorchEBM()
	return cmp.Or(d.Model.Kind, "mlp") == "mlp" && d.Train.Whiten == nil && usual.FindMixtureFault() == "" && (d.Model.Base == mixtureBase || d.Model.Base == "" && isTable)
}

// replaceUnsuitedFamily returns another family if a program's network or the first weights do not suit the default one, and the keys allow that.
func (d *draft) replaceUnsuitedFamily(family experiment.RecipeName) experiment.RecipeName {
	switch own, start := d.in.Own, d.in.Start; {
	case family == Scales && !d.IsSet("model.kind") && (own.Network != nil || start.OnNoise):
		return Noise
	case family == Noise && start.OnTemperatures && d.Model.FromFile() && !d.IsSet("tempering.path"):
		d.measureFor(family)
		isAround := d.Model.Base == gaussianBase || d.Model.Base == "" && d.network.IsEnergy
		return pick(isAround && d.findFaultUnder(Plain) == nil, Plain, family)
	case family == Table && own.Energy != nil && d.in.Earlier == nil:
		plain := decide(d.Config, d.in, Plain)
		return pick(plain.Recipe().IsPlain && plain.Validate() == nil, Plain, family)
	}
	return family
}

// findFaultUnder returns the first fault that the keys would have in a family; nil for none.
func (d *draft) findFaultUnder(family experiment.RecipeName) error {
	err := decide(d.Config, d.in, family).Validate()
	for {
		several, ok := err.(interface{ Unwrap() []error })
		if !ok {
			return err
		}
		err = several.Unwrap()[0]
	}
}

// measureFor measures what the defaults of a family follow, or for "" what its choice does.
func (d *draft) measureFor(family experiment.RecipeName) {
	m, data, own := d.Model, d.Data, d.in.Own
	learnsField := (family == Plain || family == Conditional) && (d.Loss.Transports() || m.IsField() && d.Loss.MatchesScores()) || family == Plain && d.learnsByTermsAlone()
	d.own, d.hasProgramNetwork = own, own.Network != nil || d.in.Start.OnNoise && (family == Noise || family == Scales)
	if family != Plain || own.Energy == nil { // Only plain energies and fields follow a program's parts.
		d.own.Energy = nil
		if !learnsField {
			d.own.Network, d.own.Rows = nil, nil
		}
	}
	o := measure.Options{Cache: d.in.Cache, Own: d.own, NeedsRange: d.Loss.Kind == shortRun, HasField: learnsField}
	if o.Cache == nil && (d.own.Network != nil || d.own.Rows != nil) {
		o.Cache = own.Cache
	}
	isTempered := d.Loss.Kind == "" || d.Loss.Tempered()
	// A toy set with a stated ladder is there to show what that ladder does, which the proposals of a mixture would do in its place.
	showsLadder := isTempered && slices.ContainsFunc([]string{"tempering.rungs", "tempering.betas", "tempering.chains"}, d.IsGiven)
	d.followsRows = data.Path != "" || o.Cache != nil && own.Rows == nil && !showsLadder
	d.hasOwnNetwork = m.FromFile() || d.own.Energy != nil
	isKnown := d.followsRows || m.FromFile() || own.Network != nil || own.Rows != nil
	d.isField = learnsField && isKnown && d.in.Earlier == nil && !d.Loss.LikeTorchEBM() && !data.Discrete()

	// The defaults of most tables do not follow their rows, and those of alignments only their letters. These are slow to read.
	isFitted := family == "" || family == Table || family == Conditional && isTempered && !data.HasLabelContext()
	o.SkipsRows = data.Aligned() || data.IsTable() && isFitted && len(d.Loss.Terms) == 0
	o.ProbesSmallImages = family == Plain && !d.Loss.Transports()
	d.rows, d.network = measure.Measure(d.Config, o)
	if family == Noise && own.Energy != nil {
		d.network = measure.Network{IsEnergy: !m.HasClasses() && cmp.Or(m.Energy, "own") == "own", Weights: models.NumParams(own.Energy)}
	}
	d.readsImages = m.TakesImages() || d.rows.Image != nil
	if family != Plain || learnsField || d.Loss.LikeTorchEBM() {
		return
	}
	isConfined := d.HasDomain() || d.rows.IsPotential || cmp.Or(m.Base, d.in.Start.Base) == flatBase
	if isEligible := d.suitsStandard(); isEligible || d.network.IsEnergy && isConfined {
		inSubspace := pick(d.IsSet("model.subspace"), value(m.Subspace), d.findsSubspace())
		d.network = measure.Probe(d.Config, o, d.rows, d.network, measure.Questions{InSubspace: inSubspace, OfImages: isEligible && d.readsImages})
	}
}
