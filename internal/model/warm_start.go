package model

import (
	"cmp"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/pkg/experiment"
)

// BuildWarm is [BuildWith] for a training that begins at the weights in the file params; "" means those of train.params, if it is
// set. Weights only describe an energy together with the base and the scaling that they were trained with, so the model takes these from the
// file instead of fitting them to its own rows. It cannot if the file has none, or if the experiment asks for another kind of base or another
// scaling. [StartsElsewhere] reports that, and [Model.Begin] the faults of the file.
func BuildWarm(cfg *experiment.Config, o Own, params string) (*Model, error) {
	if KindOf(cfg) == Scales {
		cfg = onLevelsOf(earlierConstants(cfg, params), cfg)
	}
	cold, err := build(cfg, o, nil, nil, true) // only the built model shows which constants the experiment has
	if err != nil {
		return nil, err
	}
	stored := earlierConstants(cold.Config, params)
	if stored == nil || !cold.canAdopt(*stored) {
		return cold, nil
	}
	fitted := cold.Constants()
	stored.Temperature = fitted.Temperature // it is a setting of the loss
	changed := stored.Differs(fitted)
	if changed == "" {
		return cold, nil
	}
	warm, err := BuildWith(cfg, o, stored)
	if err != nil {
		return nil, err
	}
	warm.adopted = changed
	return warm, nil
}

// onLevelsOf returns the experiment with the defaults of noise levels instead of those of a scale mixture, if the stored constants, which may
// be nil, belong to noise levels.
func onLevelsOf(stored *Constants, cfg *experiment.Config) *experiment.Config {
	if stored == nil || stored.covariance == nil {
		return cfg
	}
	cfg = cfg.ForOwnNetwork().Clone()
	if stored.channels != nil { // it leaves them out
		cfg.Tempering.Transform = cmp.Or(cfg.Tempering.Transform, "auto")
	}
	return cfg
}

// earlierConstants returns the constants in the file params, or else in that of train.params; nil if there are none. It ignores errors:
// files of Potts models have other formats, and [Model.Begin] reports the rest.
func earlierConstants(cfg *experiment.Config, params string) *Constants {
	var w *weightsFile
	switch {
	case params != "":
		w, _ = readWeights(params)
	case cfg.Train.Params != "":
		w, _ = readKeptWeights(cfg)
	}
	if w == nil {
		return nil
	}
	return w.constants
}

// canAdopt reports whether the constants of another model can replace those that were fitted to the rows.
func (m *Model) canAdopt(stored Constants) bool {
	fitted := m.Constants()
	sameKinds := (stored.Base == nil) == (fitted.Base == nil) &&
		(stored.Mixture == nil) == (fitted.Mixture == nil) &&
		(stored.Sites == nil) == (fitted.Sites == nil) &&
		(stored.covariance == nil) == (fitted.covariance == nil) &&
		(stored.channels == nil) == (fitted.channels == nil) &&
		len(stored.Fitted) == len(fitted.Fitted) &&
		stored.sameContextKinds(fitted)
	if !sameKinds || len(stored.Data.Scale) != m.Data.Dim || !sameColumns(stored.transform, fitted.transform) {
		return false
	}
	// A scaling that is not fitted is the user's statement about the units of these rows. A transform takes the rows in their own units.
	standardise := m.Config.Data.Standardise
	fitsScaling := standardise != nil && *standardise && m.Config.Data.Path != "" && !m.ownRows
	return fitsScaling || fitted.transform != nil || sameScaling(stored.Data, fitted.Data)
}

// sameColumns reports whether two transforms have their categories in the same coordinates, or are both nil.
func sameColumns(a, b *columns.Transform) bool {
	if a == nil || b == nil {
		return a == b
	}
	return slices.EqualFunc(a.Categories, b.Categories, func(x, y columns.Category) bool {
		return x.At == y.At && len(x.Order) == len(y.Order) && x.Discrete == y.Discrete
	})
}

// StartsElsewhere says why a training of m that begins with the weights in the file params does not begin at that file's model; "" if it
// does, or if the file has only weights.
func StartsElsewhere(m *Model, params string) string {
	stored := earlierConstants(m.Config, params)
	if stored == nil {
		return ""
	}
	what := stored.Differs(m.Constants())
	if what == "" {
		return ""
	}
	return "the training does not begin at the earlier model, since " + what + " cannot be kept: " +
		"use the same model.base, loss and scaling of the data as its training did"
}
