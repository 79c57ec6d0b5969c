// Package cuts reads and changes the cuts (checkpoints) of a training without a device. It returns the record of the chains, checks the
// conservation laws, counts walkers, converts the replay buffer to arrays, separates the groups, and moves chains to another ladder.
//
//	record, err := cuts.ReadChains(cut)              // checks the conservation laws
//	fmt.Println(record.Rungs, record.Betas)
//	betas, err := cuts.Respaced(cut, 8)              // a ladder of eight rungs
//	longer, err := cuts.OnLadder(cut, betas)         // from which a training continues
package cuts

import (
	"github.com/kelvin-ebm/kelvin/pkg/buffer"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/states"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// Meta is the part of a cut that is not arrays, for a training with chains. Random numbers need no state: the seed, the step and the scan
// determine them.
type Meta struct {
	Seed   uint64       `json:"seed"`
	Step   int          `json:"step"`
	Scan   uint64       `json:"scan"`
	Rungs  int          `json:"rungs"`
	Chains int          `json:"chains"`
	Pool   int          `json:"pool"`
	Dim    int          `json:"dim"`
	Swaps  uint64       `json:"non_finite_swaps"`
	Buffer buffer.State `json:"buffer"`

	Points    uint64  `json:"fences"`   // number of adaptation points so far
	RefitAt   uint64  `json:"refit_at"` // adaptation point of the next refit of a variational reference
	Fitted    float64 `json:"fitted"`   // states accumulated for this refit
	SizeMoves uint64  `json:"step_size_moves"`
	SwapMoves uint64  `json:"ladder_moves"`
	Window    int     `json:"window"` // length of a window in the windowed schedule

	// BoundedSteps says that the reference bounds the step sizes of hot rungs even below that of the target, in the units of
	// the mass. It is only set where this changes a step size, so that other cuts keep their digests. If such a cut lacks it, it is of an
	// earlier version, and its factors of the step sizes are converted when it is read.
	BoundedSteps bool `json:"bounded_steps,omitempty"`

	// Space is the space of discrete states, which are stored as one byte for each site. It is zero for real numbers, and in cuts of
	// earlier versions, which store discrete states as rows for a device.
	Space states.Space `json:"space,omitzero"`

	// Explored has the sums for the next record of the metrics; nil right after a record, and in cuts of earlier versions.
	Explored *Explored `json:"explored,omitempty"`

	// Pace says how the learning rate follows the chains; nil if nothing is steered, and in cuts of earlier versions.
	Pace *Pace `json:"pace,omitempty"`
}

// Pace is how a training lowers its learning rate, so that its chains can follow the parameters.
type Pace struct {
	Factor  float64 `json:"factor"`  // of the learning rate, in (0, 1]
	Behind  float64 `json:"behind"`  // running mean of the share of steps after which the chains had fallen behind
	Steered bool    `json:"steered"` // they did so for long, and the factor follows them since
	// ExtraScans, rounded, is the number of scans that a step makes beyond tempering.scans.
	ExtraScans float64 `json:"extra_scans,omitempty" cbor:",omitempty"`
}

// Explored has statistics of a group's chains over the training steps since the last record.
type Explored struct {
	Steps     int       `json:"steps"`
	Accept    []float64 `json:"accept"`     // [K], for each rung the sum of its acceptance rates over the steps
	NonFinite int       `json:"non_finite"` // proposals that were rejected because they were not finite
}

// Add adds the statistics of a step.
func (e *Explored) Add(accept []float64, nonFinite int) {
	if e.Accept == nil || len(e.Accept) < len(accept) { // on noise levels, the first steps have no chains
		*e = Explored{Accept: make([]float64, len(accept))}
	}
	for k, a := range accept {
		e.Accept[k] += a
	}
	e.Steps++
	e.NonFinite += nonFinite
}

const (
	// FactsFile is the file of a cut with everything that the model takes from the data, so that the cut can be used without them. With
	// several groups, only the first has it. Cuts of earlier versions have none.
	FactsFile = "facts"
	// RungSteps is the vector of a cut with the training step of the model of each rung between the reference and the target. Only cuts of
	// ladders that lead along earlier models have it.
	RungSteps = "rung_steps"
	// RowsTensor has the text, as bytes, that identifies the training rows; empty for a toy distribution.
	RowsTensor = "rows"
)

// LoadFacts reads only FactsFile of a cut in a store; nil if it has none.
func LoadFacts(store checkpoint.Store, step int) ([]checkpoint.Tensor, error) {
	for _, name := range []string{FactsFile, fileOf(0, 2, FactsFile)} {
		if tensors, err := store.LoadFile(step, name); tensors != nil || err != nil {
			return tensors, err
		}
	}
	return nil, nil
}

// Rows returns the text that identifies the rows that a cut was trained on; "" if it has none.
func Rows(cut *checkpoint.Cut) string {
	group, err := GroupCut(cut, 0)
	if err != nil {
		return ""
	}
	text, _ := checkpoint.Values[uint8](group.Files[FactsFile], RowsTensor, -1)
	return string(text)
}

// Array connects a vector in a cut with a slice in a program. The same list of arrays is used for writing and for reading.
type Array struct {
	write func() checkpoint.Tensor
	read  func(tensors []checkpoint.Tensor) error
}

// Named returns the Array for a vector with this name in the cut and the slice at a pointer.
func Named[T checkpoint.Element](name string, at *[]T) Array {
	return Array{
		write: func() checkpoint.Tensor { return vector(name, *at) },
		read: func(tensors []checkpoint.Tensor) (err error) {
			*at, err = checkpoint.Values[T](tensors, name, -1)
			return err
		},
	}
}

// Write returns the arrays as tensors, which share their memory.
func Write(arrays ...Array) (out []checkpoint.Tensor) {
	for _, a := range arrays {
		out = append(out, a.write())
	}
	return out
}

// Read sets the slices to the numbers of the tensors, and shares their memory.
func Read(tensors []checkpoint.Tensor, arrays ...Array) error {
	for _, a := range arrays {
		if err := a.read(tensors); err != nil {
			return err
		}
	}
	return nil
}

// Walkers returns the arrays with the walkers of a ladder.
func Walkers(e *tempering.State) []Array {
	return []Array{Named("labels", &e.Labels), Named("lineage", &e.Lineage), Named("direction", &e.Direction), Named("scans", &e.Scans), Named("restarts", &e.Restarts),
		Named("trips", &e.Trips), Named("warming", &e.Warming), Named("pair_attempts", &e.Attempts), Named("pair_accepted", &e.Accepted), Named("pair_alpha", &e.AlphaSum),
		Named("since", &e.Since), Named("swapped", &e.Swapped), Named("up", &e.Up), Named("down", &e.Down)}
}

// Swaps returns the arrays with the swap statistics of a ladder.
func Swaps(a *tempering.AdapterState) []Array {
	return []Array{Named("swap_alpha", &a.Alpha), Named("swap_weight", &a.Weight), Named("swap_square", &a.Square), Named("swap_fresh", &a.Fresh)}
}

// vector returns a tensor with one axis that has the numbers of a slice.
func vector[T checkpoint.Element](name string, v []T) checkpoint.Tensor {
	return checkpoint.Tensor{Name: name, Shape: []int{len(v)}, Data: v}
}

// isNamed returns a function that reports whether a tensor has this name.
func isNamed(name string) func(checkpoint.Tensor) bool {
	return func(t checkpoint.Tensor) bool { return t.Name == name }
}
