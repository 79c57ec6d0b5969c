// Package sections has the sections train and evaluate of an experiment. Each of the others is the Config of the package that it configures.
package sections

import "time"

// Train is the `train` section: how long to train, and what to save meanwhile. One of Steps and Epochs is set, unless
// MaxTime alone ends the training.
type Train struct {
	Steps  int `yaml:"steps,omitempty"`  // optimizer steps
	Epochs int `yaml:"epochs,omitempty"` // passes over the training rows
	Batch  int `yaml:"batch"`            // training rows in a step; −1 for all, until the data are read
	// MaxTime is the seconds of work after which the training ends at the latest; 0 = no limit. The run records the steps that it chooses
	// for this as optimizer.cooldown, and with that key it no longer looks at the clock.
	MaxTime float64 `yaml:"max_time,omitempty"`
	// Split is the number of shards if the loss keeps no chains: the rows of a step are cut into so many equal parts. With chains it is 1,
	// and the rows are split together with the ladders, see tempering.Config.
	Split    int     `yaml:"split"`
	CutEvery float64 `yaml:"cut_every"` // seconds between checkpoints; 0 = only at the end and on interruption
	LogEvery int     `yaml:"log_every"` // steps between metric records
	Frames   int     `yaml:"frames"`    // pictures of the landscape kept for the GIF; 0 = none
	// Patience ends the training after this many measurements of the held-out likelihood without an improvement, see
	// [Evaluate.Every], and keeps the weights with the best one; 0 = never.
	Patience int `yaml:"patience,omitempty"`
	// KeepLatest lets Patience keep the latest weights that do not overfit. It suits likelihoods whose log Z is less precise than the late
	// gains of a training.
	KeepLatest bool `yaml:"keep_latest,omitempty"`
	// AllSteps lets Patience only choose the weights, and never end the training.
	AllSteps bool `yaml:"all_steps,omitempty"`
	// Whiten trains the dense layers that read a plain energy's states in whitened coordinates. With either value the network gets the rows
	// as they are. It is nil for tables and in runs of earlier versions, where a mixture as the base whitens the network's input.
	Whiten *bool `yaml:"whiten,omitempty"`
	// ScorePrior is the strength of the prior that pulls the score of a plain energy towards that of the mixture of its rows; 0 = none.
	ScorePrior float64 `yaml:"score_prior,omitempty"`
	// SearchPoints is the number of points that search for spurious minima between the rows and the wall of the flat base; 0 = none.
	SearchPoints int `yaml:"search_points,omitempty"`
	// ChainSteps replaces sampler.steps in the scans of the training; 0 does not. Samples and the evaluation keep sampler.steps.
	ChainSteps int `yaml:"chain_steps,omitempty"`
	// MaxScans is the number up to which the scans of a step rise from tempering.scans while the chains lag; 0 = they do not.
	MaxScans int `yaml:"max_scans,omitempty"`
	// TrajectoryBytes limits the size of the earlier models that the training keeps. nil is the default, which depends on where it runs.
	TrajectoryBytes *int `yaml:"trajectory_bytes,omitempty"`
	// CorrectShares ends the training of a Potts model of aligned sequences by changing the fields of the averaged parameters, so that
	// subfamilies between which its chains do not pass have the shares of the data.
	CorrectShares bool `yaml:"correct_shares,omitempty"`
	// Params is a safetensors file with the first weights, and perhaps with the base and the scaling of their model; "" draws random ones.
	Params string `yaml:"params,omitempty"`
	// WarmBase says what a warm start does with the mixture or the Gaussian of the earlier model: keep, refit, or auto, which a run replaces
	// by its choice. "" keeps it, as earlier versions did.
	WarmBase string `yaml:"warm_base,omitempty"`
	// Metadata is a JSON file that is stored with the experiment and in its run's folder, for other programs; "" for none.
	Metadata string `yaml:"metadata,omitempty"`
}

// CutInterval is CutEvery as a duration; 0 means no checkpoints during the training.
func (c Train) CutInterval() time.Duration {
	return time.Duration(c.CutEvery * float64(time.Second))
}

// OnlyTimed reports whether MaxTime is the only limit of the training.
func (c Train) OnlyTimed() bool { return c.MaxTime > 0 && c.Steps == 0 && c.Epochs == 0 }

// Evaluate is the `evaluate` section: how the trained model is compared with the test set.
type Evaluate struct {
	Samples     int  `yaml:"samples"`     // model samples drawn for MMD, sliced Wasserstein and mode coverage
	Scans       int  `yaml:"scans"`       // scans that new chains make before they count as samples; a ladder adapts in these
	Measure     int  `yaml:"measure"`     // scans of the ladder on which log Z is measured; 0 = no log Z
	Every       int  `yaml:"every"`       // training steps between two measurements of the test likelihood; 0 = only at the end
	Projections int  `yaml:"projections"` // number of directions for the sliced Wasserstein distance
	Figures     bool `yaml:"figures"`     // whether pictures are drawn at the end
	// CheckScans is the number of scans in which a ladder adapts, and again of those that measure log Z, for a likelihood during the
	// training. Early stopping then also compares likelihoods that are too uncertain to report. 0: as at the end.
	CheckScans int `yaml:"check_scans,omitempty"`
	// Ladders is the number of ladders in checks, evaluations and samplings; 0 = tempering.chains.
	Ladders int `yaml:"ladders,omitempty"`
	// Budget is the largest work of the evaluation's chains as a share of the training's, both in gradients of the energy; 0 = no limit.
	Budget float64 `yaml:"budget,omitempty"`
}
