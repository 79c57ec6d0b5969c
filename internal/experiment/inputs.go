package experiment

import (
	"sync"

	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/states"
)

// Inputs are all that the defaults of an experiment may follow beside its keys. They travel with it, since some become known only when its
// model is built.
type Inputs struct {
	Cache   *sync.Map // of what has been measured in the files; nil if none may be read
	Earlier *Config   // the stored experiment of the run that continues; nil for a new run
	Own     Parts
	Start   Start
	Layout  Layout
	Built   Built
}

// Inputs returns those that the defaults follow.
func (c *Config) Inputs() Inputs { return c.inputs }

// SetInputs replaces them, and changes no default.
func (c *Config) SetInputs(in Inputs) { c.inputs = in }

// Parts are what a Go program brings in place of sections. Each may be nil.
type Parts struct {
	Network models.Network
	Energy  models.Energy     // the network, if it is an energy of x alone
	Loss    losses.Loss       // only in place of a loss without chains
	Rows    *datasets.Dataset // for the training; only those with a Validation are validated
	Cache   *sync.Map         // of what has been measured of these

	HasSteps  bool // it brings a loss or a kernel, which the loss of a correction would not call
	NeedsMass bool // the columns of the rows differ too much for chains without sampler.mass
	// Loop says that the program sets the weights itself. It relies on the shape of the states, so a mixture does not shorten the ladder, and
	// is the reference only with LoopMixture.
	Loop, LoopMixture bool
}

// Start describes the weights of a warm start. It is zero for none.
type Start struct {
	Base    string          // their model.base, if that is flat, student, student_mixture, mixture, gaussian or sites
	Scaling datasets.Affine // of their rows
	// Network is the model section with which they were trained. It is empty if their file does not say, and nil without first weights.
	Network *models.Config
	// OnNoise says that they belong to noise levels, and OnTemperatures that they do not.
	OnNoise, OnTemperatures bool
}

// Layout has what was chosen for the machines of a run. A zero leaves the default.
type Layout struct {
	Rungs      int  // that the measured barrier needs
	Threads    int  // that the work of a step gains from
	ChainSplit int  // the parts into which replicas divide the chains
	RowSplit   int  // or else the rows
	WholeBatch bool // the loss must see all rows in one shard
	// Groups average their parameters after Every steps, or for 1 their gradients in bfloat16.
	Groups, Every int
	Growth        Growth
}

// Growth has the factors on the defaults of a run with a larger batch, and its validation on several GPUs. The zero value changes nothing.
type Growth struct {
	Batch       int // on train.batch, which tempering.chains follows
	Steps, Rate float64
	// CheckEvery and Patience replace the defaults of evaluate.every and train.patience, if the run has validation.
	CheckEvery, Patience int
}

// Built describes the model that is built from an experiment. It is zero before that.
type Built struct {
	Rows    int            // for the training
	Space   states.Space   // of their states
	Network models.Network // a program's; nil for that of the section
}
