package model

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/energy/tails"
	"github.com/kelvin-ebm/kelvin/internal/energy/terms"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/fit/fitonce"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
)

// Build loads the data and makes the model, the reference and the ladder. network and loss replace those of the sections; nil uses the
// sections. It writes nothing.
func Build(cfg *experiment.Config, network models.Network, loss losses.Loss) (*Model, error) {
	return BuildWith(cfg, Own{Network: network, Loss: loss}, nil)
}

// Own has components that the caller provides, see runs.Options.
type Own struct {
	Network    models.Network
	Loss       losses.Loss
	Kernel     samplers.Kernel
	Data, Test *datasets.Dataset
	// FitAll fits the base and the scaling to all training rows even if they have more than 2²⁶ numbers, as earlier versions did. It is only
	// for trainings that began in this way. Otherwise a sample of such data is used.
	FitAll bool

	read [2]*datasets.Dataset // the training and the test rows of the data section, if they have been read already
	like *datasets.About      // of the model that a warm start begins at, whose order the columns get; else nil
	// params is the file of the first weights, see [BuildWarm].
	params string

	division Division       // see [Divided]
	parts    *fitonce.Parts // see [BuildTogether]; may be nil. A pointer keeps Own comparable.
	mixture  *mdn.Network   // of a conditional model, if it has been fitted already; see [conditionalRecipe.trialGain]
}

// BuildWith is [Build] with the constants of another model; nil computes them from the data, or takes those of train.params.
func BuildWith(cfg *experiment.Config, o Own, given *Constants) (*Model, error) {
	if given == nil {
		return BuildWarm(cfg, o, "")
	}
	return build(cfg, o, given, nil, true)
}

// BuildFrom makes a trained model from what its checkpoint says about the data, without fitting anything again. With rows, it reads
// the data too; [Model.Missing] and [Model.Changed] report problems with them.
func BuildFrom(cfg *experiment.Config, o Own, facts *Facts, rows bool) (*Model, error) {
	return build(cfg, o, &facts.Constants, facts, rows)
}

func build(cfg *experiment.Config, o Own, given *Constants, facts *Facts, rows bool) (built *Model, err error) {
	defer func() { err = cfg.Misfit(err) }()
	network, loss := o.Network, o.Loss
	if err := cfg.CheckChosen(); err != nil {
		return nil, err
	}
	if o.Kernel != nil {
		cfg = recipes.WithOwnKernel(cfg)
	}
	own, err := recipes.WithParts(cfg, network, loss, o.Data)
	if err != nil {
		return nil, err
	}
	if cfg = own; models.AsEnergyOfStates(network) != nil {
		cfg = onBaseOf(given, cfg)
	}
	r := rowReader{facts: facts}
	if err := r.read(cfg, o, given, rows); err != nil {
		return nil, err
	}
	m := &Model{Data: r.data, Test: r.test, Missing: r.missing, Changed: r.changed, rowsNote: r.note, reordered: r.reordered, earlierRows: r.earlierRows,
		facts: facts, ownRows: o.Data != nil, ownKernel: o.Kernel != nil, fitAll: o.FitAll, fitParts: o.parts, firstParams: o.params,
		contexts: contextState{mixture: o.mixture}, knownTails: &fitonce.Memo[*tails.Tails]{}}
	defer func() { // other errors may be its consequence
		if err = cmp.Or(m.VerifyFiles(), err); err != nil {
			built = nil
		}
	}()
	data, n := m.Data, m.TrainingRows()
	if loss != nil {
		switch negatives := loss.Needs(cfg.Train.Batch, data.Dim).Negatives; {
		case cfg.Loss.Chains() && !negatives:
			return nil, advice.Keyf("loss.kind", "%s keeps chains, and the given loss asks for no negatives: want the section of one over data, as kind: score_matching", cfg.Loss.Kind)
		case negatives && !cfg.Loss.Chains():
			return nil, advice.Keyf("loss.kind", "%s keeps no chains, and the given loss asks for negatives: want one that does, as kind: parallel_tempering_cd", cfg.Loss.Kind)
		}
	}
	cfg = cfg.Clone()
	m.chooseShards(cfg, o)
	CompleteBlocks(cfg, data)
	completeForRows(cfg, data, n, network)
	m.Config, m.Steps = cfg, cfg.TotalSteps(n)
	kept := sync.OnceValues(func() ([]checkpoint.Tensor, error) {
		f, err := m.Facts()
		if err != nil {
			return nil, err
		}
		return f.tensors()
	})
	m.factsFile = func() ([]checkpoint.Tensor, error) { // every checkpoint asks, so none is made from rows that have changed
		tensors, err := kept()
		return tensors, cmp.Or(m.VerifyFiles(), err)
	}
	switch {
	case data.N() == 0:
	case data.Weights == nil:
		m.batches = datasets.NewBatcher(data.N(), cfg.Train.Batch, cfg.Seed)
	case m.allRows():
		m.batches = datasets.EveryRow(data.N())
	default:
		m.batches = datasets.NewWeightedBatcher(data.Weights, cfg.Train.Batch, cfg.Seed)
	}
	m.kind, m.Own = cfg.Recipe().Kind, network != nil
	if err := m.buildNetwork(network, given); err != nil {
		return nil, err
	}
	if cfg.DetectedCategories() {
		data.Notes = append(slices.Clip(data.Notes), "modelled as categories: "+strings.Join(cfg.Data.Categories, ", ")+"; data.categories names others, or none with []")
	}
	if err := m.recipe().prepareRows(); err != nil {
		return nil, err
	}
	if network == nil { // an error of the model's file is more useful than later ones
		if err := cfg.KeepModel(); err != nil {
			return nil, err
		}
	}
	if !cfg.Loss.Chains() {
		if err := m.buildData(loss); err != nil {
			return nil, err
		}
	}
	if given != nil {
		m.data.Temperature = given.Temperature
	}
	if energy, ok := m.Network.(models.Energy); ok {
		m.completeMass()
		if err := m.buildChains(energy, given); err != nil {
			return nil, err
		}
		m.chains.Spec.Kernel = o.Kernel
		if cfg.Loss.Chains() {
			m.chains.Spec.Objective = loss
		} else if err := m.adaptLoss(loss == nil); err != nil {
			return nil, err
		}
	}
	if err := m.addTerms(); err != nil {
		return nil, err
	}
	if err := m.addTeacher(); err != nil {
		return nil, err
	}
	if err := m.checkBufferFile(); err != nil {
		return nil, err
	}
	m.studentMixtures().setLarge()
	if err := cmp.Or(m.checkBaseDraws(), m.checkBlend()); err != nil {
		return nil, err
	}
	return m, nil
}

// adaptLoss shows the domain to a loss without chains, and whitens it if it is that of the section.
func (m *Model) adaptLoss(isOfSection bool) error {
	bare := m.data.Loss
	if isOfSection {
		if err := m.whitener().whitenLoss(); err != nil {
			return err
		}
	}
	return newPlainRecipe(m).confineLoss(bare)
}

// completeForRows gives an experiment the values that follow from the form of the data and the number n of their training rows. own is the
// caller's network, or nil.
func completeForRows(cfg *experiment.Config, data *datasets.Dataset, n int, own models.Network) {
	recipes.Complete(cfg, recipes.Sizes{Rows: n, Weight: effectiveRows(data.Weights, n), Dim: normalDim(cfg, data), Space: data.Space}, own)
}

// buildNetwork sets Classes and Network. own is the caller's network and stored has the constants of a trained model; either may be nil.
func (m *Model) buildNetwork(own models.Network, stored *Constants) error {
	if err := m.setClasses(); err != nil {
		return err
	}
	section, recipe := m.Config.Model, m.recipe()
	if own == nil {
		if err := m.completeSection(&section); err != nil {
			return advice.InSection("model", err)
		}
	}
	fit, err := recipe.fit(stored)
	if err != nil {
		return err
	}
	network := own
	if own == nil {
		section.Base = m.Config.Model.Base // the fit may have chosen it
		if stored != nil {
			fit.Fixed = stored.Fitted
		}
		if network, err = section.BuildFitted(m.Config.ReadFile, m.Data.Dim, m.Classes, fit); err != nil {
			return advice.Keyf("model", "%w", err)
		}
	}
	m.fixed = terms.FixedOf(network)
	if m.Network, err = recipe.wrap(network, fit); err != nil {
		return err
	}
	m.Noise.Network, _ = m.Network.(*models.Noisy)
	if err := m.checkNetwork(); err != nil {
		return err
	}
	if energy, ok := m.Network.(models.Energy); ok && m.Kind() == Plain {
		m.whitener().probeLayersLater(energy)
		return newPlainRecipe(m).setMixtureBase(stored)
	}
	return nil
}

// setClasses sets the number of labels that the network takes, and checks those of the rows.
func (m *Model) setClasses() error {
	if m.Contexts().AreClasses() {
		m.Classes = m.Contexts().Dim()
		return nil
	}
	if n := m.Config.Model.NumClasses; n != nil {
		m.Classes = *n
	}
	if m.Classes == 0 || m.Data.N() == 0 {
		return nil
	}
	if err := m.Data.CheckLabels(); err != nil {
		return advice.Keyf("model.num_classes", "%w", err)
	}
	if n := max(m.Data.Classes(), m.Test.Classes()); n > m.Classes {
		return advice.Keyf("model.num_classes", "%d, want at least the %d of the data %s", m.Classes, n, m.Data.Name)
	}
	return nil
}

// completeSection checks that a model section can be trained, and gives it the image shape of the data. An error begins with its key.
func (m *Model) completeSection(section *models.Config) (err error) {
	if err := section.Untrained(); err != nil { // independent of its options and the data
		return err
	}
	if section.TakesImages() {
		section.Image, err = m.Data.ImageFor(section.Image)
	}
	return err
}

// checkNetwork checks Network against the data and the loss.
func (m *Model) checkNetwork() error {
	cfg := m.Config
	if m.Network.Dim() != m.Data.Dim {
		return advice.Keyf("model", "%s has dimension %d, the data %s have %d", m.ModelName(), m.Network.Dim(), m.Data.Name, m.Data.Dim)
	}
	if err := m.Contexts().checkNetwork(); err != nil {
		return err
	}
	if err := models.CheckField(m.Network); err != nil {
		return advice.Keyf("model", "%w", err)
	}
	if _, ok := m.Network.(models.Coupling); !ok && (cfg.Loss.L1 > 0 || cfg.Loss.L2 > 0) {
		return fmt.Errorf("loss.l1, loss.l2: the model %s has no couplings to shrink, want pairwise or rbm, or optimizer.weight_decay", m.ModelName())
	}
	if inner := innerOf(m.Network); models.NumParams(m.Network) == 0 || inner != nil && models.NumParams(inner) == 0 {
		return m.nothingToTrain()
	}
	return nil
}

// nothingToTrain returns an error for a network without parameters that is not an analytic energy.
func (m *Model) nothingToTrain() error {
	switch section := m.Config.Model; {
	case m.Own || !section.FromFile():
		return advice.Keyf("model", "%s has no parameters to train", m.ModelName())
	case len(section.Frozen) > 0:
		return advice.Keyf("model.frozen", "leaves no parameter of %s to train", section.Path)
	default:
		return advice.Keyf("model.path", "%s has no parameters to train; `coordinator sample --model %s` draws from it as it is", section.Path, runlog.CommandLine(section.Path))
	}
}
