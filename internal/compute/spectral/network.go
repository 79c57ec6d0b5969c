package spectral

import . "github.com/gomlx/gomlx/core/graph"

// AddedPrefix begins the names of the weights that put an energy of the states alone on noise levels.
const AddedPrefix = "kelvin.levels."

// Input is what a noise-conditional energy is evaluated at.
type Input struct {
	Coefficients *Node // of the states along the network's axes, [batch, dim]
	Sigma        *Node // [batch]
	Labels       *Node // [batch] int32, with the number of classes for "no label"; nil for none
	Dropout      *Node // uniform numbers that decide which units are dropped, [batch, DropoutUnits]; nil keeps all
	Uncorrected  bool  // leaves out the terms that a [corrected] network adds for its chains
}

// Energy is the method of models.NoiseConditional, which takes states.
type Energy interface {
	AtNoise(x, sigma *Node, weights []*Node) (energy, kappa *Node)
}

// Network is a noise-conditional energy that takes coefficients.
type Network interface {
	// Covariance has the axes; nil if they are the coordinates of the states.
	Covariance() *Covariance
	// AlongAxes builds E, [batch], and κ of each axis, [batch, dim]: the variance of the clean coefficient divided by σ², or nil for 0.
	AlongAxes(in Input, weights []*Node) (energy, kappa *Node)
}

// Regularised is a [Network] that may use dropout in its training.
type Regularised interface {
	// DropoutUnits is the width of Input.Dropout; 0 without dropout.
	DropoutUnits() int
}

// corrected is a [Network] that may add terms to its energy which score matching must not see. One is a penalty on the tails of the data.
type corrected interface {
	// Tails builds that penalty of noisy rows, and the loss that fits where it begins, [batch] each. Both are nil without a correction.
	Tails(in Input, weights []*Node) (penalty, loss *Node)
}

// Labelled is a [Network] that may take labels.
type Labelled interface {
	// ForLabel returns a copy of the parameters with which the network, without a label, computes the energy of that label.
	ForLabel(theta []float32, label int) []float32
}

// Of returns an energy as a Network: itself if it is one, else along the coordinates of its states.
func Of(e Energy) Network {
	if n, ok := e.(Network); ok {
		return n
	}
	return Rotate(e, nil)
}

// Rotate returns an energy of states as one of coefficients. Its κ is that of the Gaussian, unless c is nil.
func Rotate(e Energy, c *Covariance) Network { return rotated{e, c} }

type rotated struct {
	energy     Energy
	covariance *Covariance
}

func (r rotated) Covariance() *Covariance { return r.covariance }

func (r rotated) AlongAxes(in Input, weights []*Node) (energy, kappa *Node) {
	energy, kappa = r.energy.AtNoise(r.covariance.States(in.Coefficients), in.Sigma, weights)
	if r.covariance != nil {
		kappa = r.covariance.Kappa(in.Sigma)
	}
	return energy, kappa
}

// InStep is a network with what a training step gives it besides its rows.
type InStep struct {
	Network
	Weights []*Node
	Dropout *Node // see [Input]
}

// Tails is that of [corrected] for coefficients [batch, dim] at the levels sigma [batch]; nil for other networks.
func (n *InStep) Tails(coefficients, sigma *Node) (penalty, loss *Node) {
	c, ok := n.Network.(corrected)
	if !ok {
		return nil, nil
	}
	return c.Tails(Input{Coefficients: coefficients, Sigma: sigma}, n.Weights)
}
