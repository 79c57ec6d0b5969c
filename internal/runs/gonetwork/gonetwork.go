// Package gonetwork makes a network that was written in Go a part of its run. The run gets its ONNX file and is then like one of a network
// from PyTorch. If there can be no file, the run keeps a fingerprint by which it recognises the network.
//
//	n, err := gonetwork.Prepare(ctx, cfg, own)
//	m, err := n.Build(ctx, cfg, own, "") // m.Config names the file if n.NotExported is nil
package gonetwork

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/model/exporter"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/kinds"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// Network is the caller's network in a new run.
type Network struct {
	// NotExported says in a clause why the run has no file of the network; nil if it has one.
	NotExported error

	function    *exporter.Callable
	content     []byte
	ignoredKeys []string
}

// Prepare checks own.Network and tries to export it. The caller recovers panics of the network's methods.
func Prepare(ctx context.Context, cfg *experiment.Config, own model.Own) (*Network, error) {
	f, err := exporter.NewCallable(own.Network, classesOf(cfg) > 0)
	if err == nil {
		err = CheckEnergy(ctx, f)
	}
	if err != nil {
		return nil, advice.Keyf("model", "%w", err)
	}
	n := &Network{function: f, ignoredKeys: findIgnoredKeys(cfg)}
	_, showsHidden := own.Network.(models.Hidden)
	switch {
	case f.IsField && f.CouplesRows(ctx):
		n.NotExported = exporter.ErrCoupledRows
	case f.IsField && f.Classes != classesOf(cfg):
		n.NotExported = fmt.Errorf("it has %d classes, and model.num_classes is %d", f.Classes, classesOf(cfg))
	case showsHidden && (own.Loss != nil || cfg.Loss.Dispersion != nil && *cfg.Loss.Dispersion):
		n.NotExported = errors.New("the loss may need its method Hidden")
	default:
		n.content, n.NotExported = f.Export(ctx, cfg.Seed)
	}
	if n.NotExported != nil {
		models.InitParams(own.Network, cfg.Seed) // A faulty Init panics here, before anything is written.
	}
	return n, ctx.Err()
}

// CheckEnergy returns an error for an energy that couples the rows of a batch, unless it says so as a [models.Coupled].
func CheckEnergy(ctx context.Context, f *exporter.Callable) error {
	if declared, is := f.Network.(models.Coupled); f.IsField || is && declared.Coupled() || !f.CouplesRows(ctx) {
		return nil
	}
	return fmt.Errorf("%w, so the energy defines no density: remove sums, means and normalisations over axis 0", exporter.ErrCoupledRows)
}

func classesOf(cfg *experiment.Config) int {
	if cfg.Model.NumClasses == nil {
		return 0
	}
	return *cfg.Model.NumClasses
}

// Build is [model.BuildWarm] with the exported network, whose file the model's experiment then names. The defaults are those of a program's
// own network, whether or not it is exported. It is an error if the network must train without its file, and has a wrong gradient.
func (n *Network) Build(ctx context.Context, cfg *experiment.Config, own model.Own, params string) (*model.Model, error) {
	frozen := cfg.Model.Frozen
	if n.NotExported == nil {
		read, err := n.function.Import(n.content, frozen)
		if err != nil {
			return nil, advice.Keyf("model.frozen", "%w", err)
		}
		own.Network = read.Network
		m, err := model.BuildWarm(withoutFrozen(cfg), own, params)
		if err == nil {
			err = n.attachFile(m, own, frozen)
		}
		if err == nil {
			return m, nil
		}
		n.NotExported = errors.New(strings.ReplaceAll(err.Error(), "\n", "; "))
	}
	own.Network = n.function.Network
	m, err := model.BuildWarm(withoutFrozen(cfg), own, params)
	if err != nil {
		return nil, err
	}
	if len(frozen) > 0 {
		return nil, advice.Keyf("model.frozen", "needs the network as a file, but %w: leave it out", n.NotExported)
	}
	if err := checkGradient(ctx, m.Config, n.function); err != nil {
		return nil, advice.Keyf("model", "the network has a %w, and is not exported, because %v: change that, so that Kelvin differentiates its file; %s",
			err, n.NotExported, StopGradientAdvice)
	}
	return m, nil
}

// StopGradientAdvice ends the errors about wrong gradients.
const StopGradientAdvice = "write a gradient that differs on purpose with StopGradient"

// checkGradient checks the gradients that a training takes of a network without a file.
func checkGradient(ctx context.Context, cfg *experiment.Config, f *exporter.Callable) error {
	return f.CheckGradient(ctx, cfg.Seed, exporter.Needs{States: !f.IsField || differentiatesField(cfg.Loss), Weights: true})
}

// differentiatesField reports whether a loss takes the derivative of a field for its states. Most only compare the field with a target.
func differentiatesField(loss losses.Config) bool {
	hasDivergence := loss.Kind == "score_matching" || loss.Kind == "sliced_score_matching"
	return hasDivergence || cmp.Or(loss.EnergyType, "none") != "none"
}

// withoutFrozen removes a key that the built-in kind of the section does not take.
func withoutFrozen(cfg *experiment.Config) *experiment.Config {
	cfg = cfg.Clone()
	cfg.Model.Frozen = nil
	return cfg
}

// attachFile makes the experiment of a model name the file, after checking that other processes can build the model from it.
func (n *Network) attachFile(m *model.Model, own model.Own, frozen []string) error {
	section := n.function.Section()
	section.Frozen = frozen
	cfg := withFile(m.Config, section, n.content)
	if err := cmp.Or(n.findFirstFault(cfg), cfg.KeepModel()); err != nil {
		return err
	}
	facts, err := m.Facts()
	if err != nil {
		return err
	}
	own.Network = nil
	rebuilt, err := model.BuildFrom(cfg, own, facts, false)
	if err != nil {
		return err
	}
	if rebuilt.Kind() != m.Kind() {
		return errors.New("a network from a file would get another recipe")
	}
	*m.Config = *cfg
	m.Own = false
	return nil
}

// findFirstFault validates the experiment with the file. The ignored keys still count as stated there, although they have no value and are
// not stored.
func (n *Network) findFirstFault(cfg *experiment.Config) error {
	err := cfg.Validate()
	if err == nil {
		return nil
	}
	for line := range strings.SplitSeq(err.Error(), "\n") {
		if key, _, _ := strings.Cut(line, ":"); !slices.Contains(n.ignoredKeys, key) {
			return errors.New(line)
		}
	}
	return nil
}

// withFile returns the experiment with a file in place of its built-in network. Of section it reads the keys that describe the file.
func withFile(cfg *experiment.Config, section models.Config, content []byte) *experiment.Config {
	cfg = cfg.Clone()
	for _, key := range builtInKeys() {
		kinds.Field(&cfg.Model, key).SetZero()
	}
	if n := cfg.Model.Components; n != nil && *n <= 0 { // The fit chooses, as it does for a file.
		cfg.Model.Components = nil
	}
	cfg.Model.Kind = section.Kind
	cfg.Model.Path = section.Path
	cfg.Model.Energy = section.Energy
	cfg.Model.Frozen = section.Frozen
	if !cfg.Model.IsField() { // Some built-in kinds take no base, and a file would get one by default.
		cfg.Model.Base = cmp.Or(cfg.Model.Base, section.Base, "none")
	}
	files := map[string][]byte{}
	maps.Copy(files, cfg.Files)
	files[section.Path] = content
	cfg.Files = files
	return cfg
}

// builtInKeys returns the keys of the model section that only built-in networks read.
func builtInKeys() []string {
	file := models.Config{Kind: "onnx"}
	return slices.DeleteFunc(kinds.Keys(&file), func(key string) bool { return key == "kind" || file.Takes(key) || slices.Contains(recipeKeys, key) })
}

// recipeKeys are read outside of the network, although a file does not take them. An experiment that has one keeps its model section.
var recipeKeys = []string{"image", "components", "categories", "rules", "trees", "rake"}

func findIgnoredKeys(cfg *experiment.Config) (keys []string) {
	for _, key := range builtInKeys() {
		key = "model." + key
		if _, inFile := cfg.Line(key); inFile || cfg.Flagged(key) {
			keys = append(keys, key)
		}
	}
	return keys
}

// Warnings returns what the user is told when the training starts.
func (n *Network) Warnings() (notes []runlog.Note) {
	warn := func(format string, args ...any) {
		notes = append(notes, runlog.Note{Code: "go_network", Text: "model: " + fmt.Sprintf(format, args...), Warning: true})
	}
	if n.ignoredKeys != nil {
		warn("your own network does not read %s: change its code instead", strings.Join(n.ignoredKeys, ", "))
	}
	if n.NotExported != nil {
		warn("the network is not exported, because %v; it trains in this process alone, and only a program with its code can open the run", n.NotExported)
	} else if noted, has := n.function.Network.(interface{ Notes() []string }); has { // Otherwise the model shows them.
		for _, text := range noted.Notes() {
			warn("%s", text)
		}
	}
	return notes
}
