package model

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/data/dependence"
	"github.com/kelvin-ebm/kelvin/internal/energy/domain"
	"github.com/kelvin-ebm/kelvin/internal/energy/flat"
	"github.com/kelvin-ebm/kelvin/internal/energy/molecule"
	"github.com/kelvin-ebm/kelvin/internal/energy/tails"
	"github.com/kelvin-ebm/kelvin/internal/energy/terms"
	"github.com/kelvin-ebm/kelvin/internal/energy/whiten"
	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/fit/fitonce"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/internal/support/hostmem"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// ExperimentFile, in a run's folder, is the resolved experiment.
const ExperimentFile = "experiment.yaml"

// CutsFolder, in a run's folder, has its checkpoints.
const CutsFolder = "cuts"

// Model has the components of an experiment, before any device is opened. What only one recipe or one job needs belongs to a type of its
// own, see the package comment.
type Model struct {
	Config     *experiment.Config // with all defaults filled in
	Data, Test *datasets.Dataset
	Network    models.Network   // a models.Energy, f of E = f − log Base, or a models.Field
	Own        bool             // Network comes from the caller, not from the model section
	Classes    int              // labels that the field is trained with; 0 for none
	Base       *models.Gaussian // E = f − log Base; nil for E = f
	Reference  *models.Gaussian // of the linear path; nil without one
	Gaussian   models.Gaussian  // for an energy: fitted to the data, with the width of the reference
	// Mixture replaces Base and Reference with model.base: mixture; these then have its moments. Nil with other bases.
	Mixture *models.NormalMixture
	Steps   int // total number of training steps

	// Noise describes the rows of a model that is trained on them with noise; it is zero for others.
	Noise NoisePath

	// NoLaw is set if exp(−E) of the trained energy is not a density of the data.
	NoLaw bool

	// Missing is why the training rows of a trained model could not be read; Data and Test are then empty. Nil if they were read.
	Missing error
	// Changed is [datasets.Checksum] of Data and Test if they are not the rows that the model was trained on; else "".
	Changed string

	// What belongs to one recipe. Each is zero under the others.
	table    tableState    // see [Model.Table]
	contexts contextState  // see [Model.Contexts]
	discrete discreteState // see [Model.Discrete]
	students studentState  // of a plain energy

	kind      Kind   // see [Model.Kind]
	facts     *Facts // from which the model was built; nil if it was built from the data
	factsFile func() ([]checkpoint.Tensor, error)
	rowsNote  string // for rows that agree with the facts of an earlier version; "" if there is nothing to say

	firstParams string             // the file of a new training's first weights, if it is not train.params
	earlierRows *dependence.Record // of the model at which the training began; nil for a cold start
	otherRows   *dependence.Record // of weights that have replaced the trained ones, see [Model.WithParams]; else nil

	trainedWith *experiment.Config // of the training, if Config has overrides, see With; else nil
	lengths     Lengths

	past     []PastModel                          // earlier models that an evaluation uses as a ladder; nil for the ladder of the experiment
	fitted   *models.Gaussian                     // fitted to the training rows, with their width; nil until gaussian is called
	batches  interface{ Indices(step int) []int } // depends only on the step
	chains   engine.TrainerConfig                 // for an energy: how it is sampled, and how it is trained if its loss uses chains
	data     engine.DataConfig                    // for a loss without chains
	ownRows  bool                                 // Data come from the caller
	fitAll   bool                                 // see [Own.FitAll]
	fitParts *fitonce.Parts                       // see [BuildTogether]; may be nil
	adopted  string                               // the constants that a warm start has kept, in words; "" for none
	sampled  bool                                 // Data are samples, see WithSampledRows

	reference  *models.NormalMixture       // see [ReferenceMixture]
	wall       flat.Base                   // of model.base: flat, which the ellipsoid replaces if there is one
	ellipsoid  flat.Base                   // see [Constants]
	blending   *flat.Blending              // for the trained weights, see [WithBlending]; nil if it is not known
	duration   float64                     // for the trained weights, see [WithDuration]; 0 if it is not known
	knownTails *fitonce.Memo[*tails.Tails] // see [tailsFitter.fit]
	findLayers func() whiten.Layers        // of a plain energy's network; else nil
	ownKernel  bool                        // the caller brings the kernel, which moves in the units of the states

	bufferNotes []runlog.Note // about buffer.file, for a new training

	reordered bool // see [IsReordered]
	sharding  sharding

	domain       *domain.Domain          // see [DomainOf]
	coordinates  domain.Coordinates      // of its subspace, which the reference describes
	molecule     *molecule.Molecule      // whose internal coordinates the reference describes instead; nil for most models
	periodsNotes func() []advice.Finding // see [inspector.noteMissingPeriods], which it calls once; nil for other recipes than that of plain energies

	fixed   terms.Fixed    // of the network before the recipe wraps it
	teacher *terms.Teacher // of the coupling reflow; else nil

	keptStep *int // the step whose weights early stopping kept, for the titles of figures; nil for the learner's
	// logDets has log |det ∂z/∂x| for each row of Data and Test if these are states instead of rows, see Encoded; else nil.
	logDets map[*datasets.Dataset][]float64
}

// ModelName is the name of the model in messages.
func (m *Model) ModelName() string {
	if m.Own {
		return fmt.Sprintf("%T", flat.Unwrap(m.Network))
	}
	return m.Config.Model.Kind
}

// Snapshot is the result of a training: the weights, and the adapted ladder and step sizes.
type Snapshot struct {
	Theta   []float32 // the parameters, in the flat order of the network
	Step    int       // training steps behind them
	adapted engine.Adapted
	chains  *engine.TemperedChains // whose compiled programs samplers can use; nil if the learner has none in this process
	learner Trained                // for its replay buffer; nil if the weights have none
}

// Trained has the weights of a model: an [engine.Learner], or the chains of a training elsewhere.
type Trained interface {
	Theta() ([]float32, error)
	Step() int
	Cut() (checkpoint.Cut, error)
}

// SnapshotOf returns the current weights and adaptation.
func SnapshotOf(l Trained) (Snapshot, error) {
	if learner, ok := l.(engine.Learner); ok {
		l = NetworkLearner(learner)
	}
	theta, err := l.Theta()
	if err != nil {
		return Snapshot{}, err
	}
	out := Snapshot{Theta: theta, Step: l.Step(), learner: l}
	switch l := l.(type) {
	case *engine.Trainer:
		out.chains = l.TemperedChains
	case *engine.TemperedChains:
		out.chains = l
	}
	if c, ok := l.(engine.Chained); ok { // empty for a fleet without chains
		out.adapted = c.Adapted()
	}
	if out.adapted.RungSteps != nil { // nothing is known about a ladder of temperatures
		out.adapted = engine.Adapted{}
	}
	return out, nil
}

// TrimMemory returns free memory to the system if the data or the model are so large that memory may be scarce.
func (m *Model) TrimMemory() {
	const many = 4 << 20 // numbers
	if m.Data.N()*m.Data.Dim+models.NumParams(m.Network) > many {
		hostmem.Release()
	}
}

// WithKeptStep returns a copy of the model for the weights that early stopping kept at a step, which figures then name in their titles. With nil
// they name the learner's step.
func (m *Model) WithKeptStep(step *int) *Model {
	out := *m
	out.keptStep = step
	return &out
}

// KeptStep returns the step whose weights early stopping kept, see [Model.WithKeptStep]; nil if they are those of the learner's step.
func (m *Model) KeptStep() *int { return m.keptStep }

// isUsers reports whether the network was written by the user, so that Kelvin does not know which weights belong to a column.
func (m *Model) isUsers() bool { return m.Own || m.Config.Model.FromFile() }
