package model

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"slices"
	"sync"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/sampling"
	"github.com/kelvin-ebm/kelvin/internal/support/advice"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/losses"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// This file gives a model's chains to a training loop outside of Kelvin, on this device or on replicas.

// Driven are chains whose weights the caller sets. internal/engine/driven.go describes the methods.
type Driven interface {
	Chains() *engine.TemperedChains
	Start(theta, contexts []float32) error
	UpdateWeights(theta []float32, from, to int) error
	Step(starts, contexts []float32) (engine.Report, error)

	Negatives() ([]float32, error)
	States() ([]float32, error)
	SetStates(x []float32) error
	Contexts() []float32
	TargetEnergies(ctx context.Context) ([]float64, error)
	Disturbed(steps int) int

	Cut() (checkpoint.Cut, error)
	Restore(cut checkpoint.Cut) error

	Delegate(do func(shard int, task []byte) ([]byte, error))
	Setup(to []byte) ([]byte, error)
	Follow(setup []byte) error
	ScanShard(task []byte) ([]byte, error)
}

// Driven returns the chains of the model's training, without its loss. Each group has other random numbers. The caller closes their Chains.
// The error names a setting with which the caller's network would not get the states of the chains, or its loss would need their weights.
func (m *Model) Driven(b *backend.Backend, group int) (Driven, error) {
	cfg, constants := m.Config, m.Constants()
	isScaled := func(scale float64) bool { return scale != 1 }
	isShifted := func(shift float64) bool { return shift != 0 }
	switch kind := m.Kind(); {
	case cfg.Tempering.OnNoise() || cfg.Tempering.Path == tempering.PathTrajectory:
		return nil, advice.Keyf("tempering.path", "%s, want linear or power for chains in your own loop", cfg.Tempering.Path)
	case !cfg.Loss.Chains() || cfg.Loss.Negatives() == losses.NegativesFromData:
		return nil, advice.Keyf("loss.kind", "%s keeps no chains from step to step, want parallel_tempering_cd or persistent_cd", cfg.Loss.Kind)
	case kind != Plain && kind != Discrete && kind != Conditional:
		return nil, advice.Keyf("model.base", "%s gives the network other coordinates than your loop does, want flat, gaussian or none", cfg.Model.Base)
	case cfg.Tempering.VirtualSwaps:
		return nil, advice.Keyf("tempering.virtual_swaps", "true gives the negatives weights, which your loss does not get: leave it out")
	case slices.ContainsFunc(slices.Concat(constants.Data.Scale, constants.context.Scale), isScaled),
		slices.ContainsFunc(slices.Concat(constants.Data.Shift, constants.context.Shift), isShifted):
		return nil, advice.Keyf("data", "its keys scale the rows, and your loop gives them to the network as they are: scale them yourself")
	}
	chains := m.chains.ChainsConfig // The loop has the optimizer, so the keys of the section train do not apply.
	chains.Group = group
	chains.FirstStates = m.firstStates()
	d, err := engine.NewDriven(b, chains)
	if err != nil {
		return nil, err
	}
	return d, nil
}

// drivenMagic begins the setup of a step of driven chains. Their group follows as a uint64, and then [Driven.Setup].
const drivenMagic = "driven chains\n"

// DelegateStep hands the scans of the next step of a group's chains to replicas, each of which gets the weights once. With verify, the first
// answer of each is compared with that of this process.
func DelegateStep(ctx context.Context, d Driven, group int, replicas sampling.Replicas, verify bool) {
	stage := sync.OnceValues(func() (*sampling.Stage, error) { // when the step has set its contexts
		setup, err := d.Setup(binary.LittleEndian.AppendUint64([]byte(drivenMagic), uint64(group)))
		local := func(_ context.Context, task []byte) ([]byte, error) { return d.ScanShard(task) }
		return &sampling.Stage{Name: "chains", Setup: setup, Local: local, Verify: verify}, err
	})
	d.Delegate(func(shard int, task []byte) ([]byte, error) {
		s, err := stage()
		if err != nil {
			return nil, err
		}
		return sampling.Do(ctx, replicas, s, shard, task)
	})
}

// drivenHelper returns a helper for the steps of [DelegateStep], which leaves all other stages to others. Every step is a stage, so the
// chains and their programs stay for as long as the helper does.
func (m *Model) drivenHelper(b *backend.Backend, others sampling.Helper) sampling.Helper {
	const groupBytes = 8
	var d Driven
	return func(setup []byte) (_ sampling.Worker, _ func(), err error) {
		encoded, ok := bytes.CutPrefix(setup, []byte(drivenMagic))
		switch {
		case !ok:
			return others(setup)
		case len(encoded) < groupBytes:
			return nil, nil, errors.New("the setup of the chains is truncated")
		case d == nil:
			if d, err = m.Driven(b, int(binary.LittleEndian.Uint64(encoded))); err != nil {
				return nil, nil, err
			}
		}
		if err := d.Follow(encoded[groupBytes:]); err != nil {
			return nil, nil, err
		}
		return func(_ context.Context, task []byte) ([]byte, error) { return d.ScanShard(task) }, func() {}, nil
	}
}
