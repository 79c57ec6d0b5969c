package model

import (
	"cmp"
	"reflect"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
)

// BuildWarm is [BuildWith] for a training that begins at the weights in the file params; "" means those of train.params, if it is
// set. Weights only describe an energy together with the base and the scaling that they were trained with, so the model takes these from the
// file instead of fitting them to its own rows. It cannot if the file has none, or if the experiment asks for another kind of base or another
// scaling, or if the columns or their categories are not the same by name. [StartsElsewhere] reports that, and [Model.Begin] the faults of the file.
// Under train.warm_base, a base that does not suit the rows gives way to that of a cold start.
func BuildWarm(cfg *experiment.Config, o Own, params string) (*Model, error) {
	earlier := earlierWeights(cfg, params)
	o.params = params
	stored := earlier.constants
	o.like = earlier.names
	cfg = onNetworkOf(earlier, cfg)
	if cfg.Recipe().Kind == Scales {
		cfg = onLevelsOf(stored, cfg)
	}
	if stored != nil && stored.covariance == nil { // the weights are those of a plain energy
		cfg = recipes.Revise(cfg, func(in *experiment.Inputs) { in.Start.OnTemperatures = true })
	}
	if cfg.Train.WarmBase == refitBase {
		return build(cfg, o, nil, nil, true)
	}
	asCold := cfg.Clone()
	asCold.Train.WarmBase = refitBase
	cfg = onBaseOf(stored, cfg)
	if stored != nil && stored.contextMixture != nil && cfg.Recipe().Kind == Conditional {
		cfg = likeEarlierConditional(cfg, earlier)
	}
	cold, err := build(cfg, o, nil, nil, true) // only the built model shows which constants the experiment has
	if err != nil {
		return nil, err
	}
	start := newWarmStart(cold, earlier)
	if stored == nil || !start.id.sameColumns() || !start.canAdopt() {
		return cold, nil
	}
	fitted := cold.Constants()
	stored.Temperature = fitted.Temperature // it is a setting of the loss
	stored.refit = start.refitsWall()
	changed := start.describeChanges()
	if changed == "" {
		return cold, nil
	}
	warm, err := BuildWith(cfg, o, stored)
	if err != nil {
		return nil, err
	}
	warm.adopted = changed
	if warm.Config.Train.WarmBase == autoBase {
		if warm.isBehindNewFit(cold, params) {
			return build(asCold, o, nil, nil, true)
		}
		warm.Config.Train.WarmBase = keepBase
	}
	return warm, nil
}

// A warmStart decides what a model keeps of a file with earlier weights: its constants, if it has any, and its weights by their columns.
type warmStart struct {
	model   *Model
	earlier *weightsFile
	id      identity // of the model's data with those of the file
}

// newWarmStart matches the model's data with those of a file with weights. They count as the same if the file has no names, and if rows
// without names have another number of columns, which is an error later.
func newWarmStart(m *Model, earlier *weightsFile) warmStart {
	ws := warmStart{model: m, earlier: earlier}
	was, now := earlier.names, datasets.AboutOf(m.Data, nil)
	if was == nil || !(isNamed(*was) && isNamed(now)) && len(columnsOf(*was)) != len(columnsOf(now)) {
		return ws
	}
	ws.id = identify(*was, now)
	if m.Classes == 0 && len(m.Config.Loss.Terms) == 0 { // no weight depends on the classes
		ws.id.classes = ""
	}
	return ws
}

// refitsWall reports whether a warm start fits the wall and the subspace to its own rows. The weights do not depend on these. Experiments of
// earlier versions keep them, as they did when they began.
func (ws warmStart) refitsWall() bool {
	stored := *ws.earlier.constants
	return ws.model.Kind() == Plain && ws.model.Config.Recipe().IsPlain && (stored.Mixture == nil || stored.ellipsoid != nil)
}

// haveSameWalls reports whether two models both have a wall or both none. Within two bounds on every coordinate, the wall is optional.
func haveSameWalls(a, b Constants) bool {
	return (a.flat == nil) == (b.flat == nil) || a.domain.Compact() && b.domain.Compact()
}

// describeChanges is [Constants.Differs] for those constants of the earlier model that a warm start should keep.
func (ws warmStart) describeChanges() string {
	stored := *ws.earlier.constants
	own := ws.model.Constants()
	if ws.refitsWall() && haveSameWalls(stored, own) {
		stored.flat = own.flat
		stored.ellipsoid = own.ellipsoid
		if stored.domain.Rescaled(stored.Data, own.Data).SameBounds(own.domain) {
			stored.domain = own.domain
		}
	}
	return stored.Differs(own)
}

// OnBaseOfWarmStart returns the experiment with the default base of train.params, for a cluster, which stores it before its replicas build
// the model. If the rows cannot be read here, these choose train.warm_base, within the same kind of base.
func OnBaseOfWarmStart(cfg *experiment.Config) *experiment.Config {
	earlier := earlierWeights(cfg, "")
	cfg = onNetworkOf(earlier, cfg)
	warm := onBaseOf(earlier.constants, cfg)
	if warm.Train.WarmBase != autoBase {
		return warm
	}
	m, err := BuildWarm(cfg, Own{}, "")
	if err != nil {
		return warm
	}
	chosen := cfg.Clone()
	chosen.Train.WarmBase = m.Config.Train.WarmBase
	return onBaseOf(earlier.constants, chosen)
}

// onBaseOf returns the experiment with the default base and scaling of stored constants, which may be nil.
func onBaseOf(stored *Constants, cfg *experiment.Config) *experiment.Config {
	if stored == nil || cfg.Train.WarmBase == refitBase {
		return cfg
	}
	base, _ := stored.formula()
	if stored.Mixture != nil && stored.ellipsoid == nil { // The mixture of a table is no default of plain energies.
		return cfg
	}
	return recipes.WithStart(cfg, base, stored.Data)
}

// onNetworkOf returns the experiment with the default shape of a network that suits earlier weights, if there are any.
func onNetworkOf(earlier *weightsFile, cfg *experiment.Config) *experiment.Config {
	if earlier.tensors == nil {
		return cfg
	}
	return recipes.Revise(cfg, func(in *experiment.Inputs) { in.Start.Network = experiment.ParseNetwork(earlier.network) })
}

// likeEarlierConditional returns the experiment with the base and the squares of an earlier conditional model in place of auto.
func likeEarlierConditional(cfg *experiment.Config, earlier *weightsFile) *experiment.Config {
	cfg = cfg.Clone()
	section := &cfg.Model
	if section.Base == experiment.AutoBase {
		section.Base = map[bool]string{true: "mixture", false: "gaussian"}[earlier.constants.contextBase]
	}
	at := slices.IndexFunc(earlier.tensors, func(t checkpoint.Tensor) bool { return t.Name == "squares.bias" && len(t.Shape) == 1 })
	if section.Squares != nil && *section.Squares < 0 && at >= 0 {
		section.Squares = new(earlier.tensors[at].Shape[0])
	}
	return cfg
}

// onLevelsOf returns the experiment with the defaults of noise levels instead of those of a scale mixture, if the stored constants, which may
// be nil, belong to noise levels.
func onLevelsOf(stored *Constants, cfg *experiment.Config) *experiment.Config {
	if stored == nil || stored.covariance == nil {
		return cfg
	}
	cfg = recipes.Revise(cfg, func(in *experiment.Inputs) { in.Start.OnNoise = true })
	if stored.channels != nil { // it leaves them out
		cfg.Tempering.Transform = cmp.Or(cfg.Tempering.Transform, "auto")
	}
	return cfg
}

// earlierWeights returns the content of the file params, or else of that of train.params; it is empty if there is none. It ignores errors:
// files of Potts models have other formats, and [Model.Begin] reports the rest.
func earlierWeights(cfg *experiment.Config, params string) *weightsFile {
	var w *weightsFile
	switch {
	case params != "":
		w, _ = readWeights(params)
	case cfg.Train.Params != "":
		w, _ = readKeptWeights(cfg)
	}
	return cmp.Or(w, &weightsFile{})
}

// SameWarmStart reports whether train.params has the same tensors in two experiments, or is left out in both.
func SameWarmStart(a, b *experiment.Config) bool {
	one, other := earlierWeights(a, ""), earlierWeights(b, "")
	if (one.constants == nil) != (other.constants == nil) || one.constants != nil && one.constants.Differs(*other.constants) != "" {
		return false
	}
	return reflect.DeepEqual(one.tensors, other.tensors) && reflect.DeepEqual(one.added, other.added)
}

// canAdopt reports whether the constants of the earlier model can replace those that were fitted to the rows.
func (ws warmStart) canAdopt() bool {
	m := ws.model
	stored := *ws.earlier.constants
	fitted := m.Constants()
	sameKinds := (stored.Base == nil) == (fitted.Base == nil) &&
		haveSameWalls(stored, fitted) &&
		nameStudentBase(stored.student) == nameStudentBase(fitted.student) &&
		(stored.domain.Constraints() == fitted.domain.Constraints() || ws.refitsWall()) &&
		stored.domain.Rescaled(stored.Data, fitted.Data).SameBounds(fitted.domain) &&
		(stored.Mixture == nil) == (fitted.Mixture == nil) &&
		(stored.Sites == nil) == (fitted.Sites == nil) &&
		(stored.covariance == nil) == (fitted.covariance == nil) &&
		(stored.channels == nil) == (fitted.channels == nil) &&
		len(stored.Fitted) == len(fitted.Fitted) &&
		stored.sameContextKinds(fitted)
	// Under model.transform: auto a conditional model may have a transform or none.
	sameColumns := sameLayout(stored.transform, fitted.transform) || m.Kind() == Conditional && m.Config.Model.Transform == "auto"
	if !sameKinds || len(stored.Data.Scale) != m.Data.Dim || !sameColumns || !keepsGivenBounds(stored.transform, fitted.transform) {
		return false
	}
	// A scaling that is not fitted is the user's statement about the units of these rows. A transform takes the rows in their own units.
	standardise := m.Config.Data.Standardise
	fitsScaling := standardise != nil && *standardise && m.Config.Data.Path != "" && !m.ownRows
	return fitsScaling || fitted.transform != nil || sameScaling(stored.Data, fitted.Data)
}

// keepsGivenBounds reports whether a stored transform has the bounds of model.bounds that a fitted one has. Both may be nil.
func keepsGivenBounds(stored, fitted *columns.Transform) bool {
	for j := 0; fitted != nil && j < len(fitted.Numbers); j++ {
		n, was := fitted.Numbers[j], columns.Number{}
		if stored != nil && j < len(stored.Numbers) {
			was = stored.Numbers[j]
		}
		if n.GivenMin && !reflect.DeepEqual(n.Min, was.Min) || n.GivenMax && !reflect.DeepEqual(n.Max, was.Max) {
			return false
		}
	}
	return true
}

// sameLayout reports whether two transforms have their categories in the same coordinates, or are both nil.
func sameLayout(a, b *columns.Transform) bool {
	if a == nil || b == nil {
		return a == b
	}
	return slices.EqualFunc(a.Categories, b.Categories, func(x, y columns.Category) bool {
		return x.At == y.At && len(x.Order) == len(y.Order) && x.Discrete == y.Discrete
	})
}

// StartsElsewhere returns warnings for a training of m that begins with the weights in the file params: how its data differ from those of
// that file's model, and why it does not begin at that model.
func StartsElsewhere(m *Model, params string) []string {
	earlier := earlierWeights(m.Config, params)
	start := newWarmStart(m, earlier)
	warnings := start.otherData()
	if params != "" {
		warnings = append(warnings, WarnIfStale(params)...)
	}
	if earlier.constants == nil || m.Config.Train.WarmBase == refitBase || !start.id.sameColumns() {
		return warnings
	}
	if what := start.describeChanges(); what != "" {
		warnings = append(warnings, "the training does not begin at the earlier model, since "+what+" cannot be kept: "+
			"use the same model.base, loss and scaling of the data as its training did")
	}
	return warnings
}
