package model

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/data/columns"
	"github.com/kelvin-ebm/kelvin/internal/energy/mdn"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/model/mdnfit"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// conditionalRecipe is E(y | x) = f(y, x) − log q(y | x), or a field f(y, t, x), for rows y with contexts x. The base q is a mixture density
// network, the Gaussian of all rows, or missing. Every training row has its own ladder, or every class its own ladders.
type conditionalRecipe struct {
	plainRecipe
	contexts Contexts
}

// contextState is what a conditional model has fitted besides its network.
type contextState struct {
	mixture *mdn.Network     // see [Contexts.Mixture]
	support *columns.Support // of the training contexts, see [Contexts.OutsideTraining]; nil for runs of earlier versions
}

// Contexts is a model as a distribution for each context: the solver for its questions, its classes, and the states of its rows. A model
// that is not conditional has contexts of [Contexts.Dim] 0.
type Contexts struct {
	*contextState
	model *Model
}

// Contexts returns the model as a conditional one.
func (m *Model) Contexts() Contexts { return Contexts{&m.contexts, m} }

// Dim returns the number of values in the context of a row; 0 for a model that is not conditional.
func (cx Contexts) Dim() int {
	if cx.model.Data.Context == nil {
		return 0
	}
	return cx.model.Data.Context.Dim
}

// Mixture returns the mixture density network that is the reference of a conditional model, its base, or both; nil if it has none.
func (cx Contexts) Mixture() *mdn.Network { return cx.mixture }

func (m conditionalRecipe) fit(stored *Constants) (models.Fit, error) {
	if err := m.checkContexts(); err != nil {
		return models.Fit{}, err
	}
	if err := m.fitTransform(stored); err != nil {
		return models.Fit{}, err
	}
	fit, err := m.plainRecipe.fit(stored)
	if err != nil {
		return fit, err
	}
	fit.Context = m.contexts.Dim()
	m.fitSupport(stored)
	switch {
	case stored != nil:
		m.contexts.mixture = stored.contextMixture
		m.setAutoBase(stored.contextBase)
	case m.contexts.mixture == nil && m.model.Config.FitsContextMixture():
		states := m.contexts.TrainingStates()
		if m.contexts.mixture, err = mdnfit.Fit(states, m.mixtureOptions()); err != nil {
			return fit, advice.Keyf("data", "mixture density network: %w", err)
		}
		if err := m.chooseBase(states); err != nil {
			return fit, advice.Keyf("model.base", "auto: %w", err)
		}
	}
	if q := m.contexts.mixture; q != nil && (q.Dim != m.model.Data.Dim || q.Context != fit.Context) {
		return fit, fmt.Errorf("%s: for rows of %d numbers and contexts of %d, the data have %d and %d", mixtureNetworkKey, q.Dim, q.Context, m.model.Data.Dim, fit.Context)
	}
	return fit, nil
}

// mixtureOptions returns the options for fitting the mixture density network.
func (m conditionalRecipe) mixtureOptions() mdnfit.Options {
	o := mdnfit.Options{Seed: m.model.Config.Seed, Threads: m.model.Config.Backend.Threads}
	if m.model.fitParts != nil {
		o.Parts = *m.model.fitParts
	}
	if n := m.model.Config.Model.Components; n != nil {
		o.Components = max(0, *n)
	}
	return o
}

// setAutoBase replaces model.base: auto by the mixture density network or the Gaussian.
func (m conditionalRecipe) setAutoBase(mixture bool) {
	if base := &m.model.Config.Model.Base; *base == experiment.AutoBase && mixture {
		*base = "mixture"
	} else if *base == experiment.AutoBase {
		*base = "gaussian"
	}
}

// checkContexts checks that every row of every set has a context of one size, which a caller's own rows may lack.
func (m conditionalRecipe) checkContexts() error {
	for _, d := range []*datasets.Dataset{m.model.Data, m.model.Data.Validation, m.model.Test} {
		if d == nil {
			continue
		}
		if x := d.Context; x == nil || x.Dim < 1 || x.Dim != m.contexts.Dim() || x.N() != d.N() {
			return advice.Keyf("data.context", "%s: want a context for each of its %d rows, all of one size, in the training, validation and test rows", d.Name, d.N())
		}
	}
	if m.model.Data.Weights != nil || m.model.Data.Space.Discrete() {
		return advice.Keyf("data.context", "%s: want rows of real numbers without weights", m.model.Data.Name)
	}
	return nil
}

func (m conditionalRecipe) wrap(network models.Network, _ models.Fit) (models.Network, error) {
	return models.Contextual(network), nil
}

// prepareRows replaces the batches by those of the replay buffer, whose shards each keep the ladders of a part of the rows.
func (m conditionalRecipe) prepareRows() error {
	cfg := m.model.Config
	settings := buffer.Settings{Slots: cfg.Buffer.Size, Live: cfg.Train.Batch, Parts: cfg.Tempering.Split, Seed: cfg.Seed}
	if m.contexts.AreClasses() && settings.Slots == settings.Live && m.model.Classes <= settings.Live {
		batches, err := newClassBatches(m.model.Data.Labels, m.model.Classes, settings)
		if err != nil {
			return err
		}
		m.model.batches = batches
	} else if cfg.Buffer.Size > 0 && m.model.TrainingRows() > 0 { // also for a run that was opened without them
		schedule, err := buffer.NewRowSchedule(m.model.TrainingRows(), settings)
		if err != nil {
			return err
		}
		m.model.batches = schedule
		if m.contexts.AreClasses() && m.model.Classes > settings.Live {
			m.model.Data.Notes = append(slices.Clip(m.model.Data.Notes), fmt.Sprintf("the %d classes cannot each keep a ladder: use a train.batch of at least as many", m.model.Classes))
		}
		if cfg.Buffer.Size < m.model.Data.N() {
			m.model.Data.Notes = append(slices.Clip(m.model.Data.Notes), fmt.Sprintf("%d of the %d rows have a ladder at a time (buffer.size): each keeps it for %d batches, and the next row starts a new one",
				cfg.Buffer.Size, m.model.Data.N(), buffer.Visits))
		}
	}
	if m.model.table.transform != nil {
		m.model.dropScaleNote()
	}
	return m.refuseMissing()
}

// referenceWideShare is the share of the wide component in a mixture that is only the reference. Nothing else keeps the mass of the model
// near that mixture, and chains must propose states elsewhere to find what the network puts there.
const referenceWideShare = 0.2

func (m conditionalRecipe) configure(chains *engine.TrainerConfig, stored *Constants) error {
	if err := m.plainRecipe.configure(chains, stored); err != nil {
		return err
	}
	spec := &chains.Spec
	spec.Context = m.contexts.Dim()
	if m.baseIsContextMixture(stored) {
		m.model.Base = &m.model.Gaussian // it only says that there is a base
		spec.SetMixture(m.contexts.mixture)
		spec.Base, spec.Spread, m.model.data.Base = m.contexts.mixture, m.model.Base, m.contexts.mixture
	} else if m.contexts.mixture != nil {
		spec.SetMixture(m.contexts.mixture.Widened(referenceWideShare))
	}
	spec.Mix, spec.Weighted = !spec.FromData, false
	chains.Contexts, chains.SameRows = m.contexts.writeBatch, false
	if m.model.table.transform != nil {
		m.model.Table().readStates(chains)
	}
	chains.Schedule, _ = m.model.batches.(*buffer.RowSchedule)
	if byClass, ok := m.model.batches.(*classBatches); ok {
		chains.Schedule = byClass.ladders
	}
	return nil
}

// baseIsContextMixture reports whether the mixture density network is the base, and not only the reference.
func (m conditionalRecipe) baseIsContextMixture(stored *Constants) bool {
	if stored != nil {
		return stored.contextBase
	}
	return m.model.Config.Model.Base == "mixture"
}

// conditioning finds nothing: what is known of the rows without their contexts says little about a conditional model.
func (m conditionalRecipe) conditioning() Conditioning { return Conditioning{} }

// writeBatch writes the contexts of the batch of a step, [batch·numbers].
func (cx Contexts) writeBatch(step int, into []float32) error {
	x, rows := cx.model.Data.Context, cx.model.batches.Indices(step)
	x.Prefetch(rows)
	context := make([]float64, x.Dim)
	for position, row := range rows {
		x.ReadRow(context, row)
		for j, v := range context {
			into[position*x.Dim+j] = float32(v)
		}
	}
	return x.Verify(rows[:1])
}

// checkNetwork checks that the network takes the contexts that the data have.
func (cx Contexts) checkNetwork() error {
	m := cx.model
	takes, have := models.ContextDim(m.Network), cx.Dim()
	switch {
	case takes == have:
		return nil
	case have == 0:
		return advice.Keyf("data.context", "missing, and %s takes a context of %d numbers", m.ModelName(), takes)
	case takes == 0:
		return advice.Keyf("model", "%s takes no context, and the data %s have one: want a models.ContextEnergy or a models.ContextField", m.ModelName(), cmp.Or(m.Data.Name, "given"))
	}
	return advice.Keyf("model", "%s takes contexts of %d numbers, those of the data %s have %d", m.ModelName(), takes, m.Data.Name, have)
}
