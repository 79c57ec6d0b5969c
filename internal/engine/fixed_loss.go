package engine

import (
	"context"

	"github.com/gomlx/gomlx/core/tensors"

	"github.com/kelvin-ebm/kelvin/internal/energy/programs"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// FixedLoss evaluates the loss of a training without chains on batches that never change: their rows, noise, pairs, times and dropped labels
// are drawn once. The difference between two results is therefore far more precise than either.
type FixedLoss struct {
	trainer *DataTrainer // never started
	parts   []prepared   // each has the rows of one shard
}

// afterSchedules is a step at which every setting of a loss has its last value.
const afterSchedules = 1_000_000_000

// NewFixedLoss draws the first batches of cfg, all of whose shards it evaluates in this process. It reads no setting of the optimizer.
func NewFixedLoss(b *backend.Backend, cfg DataConfig, batches int) (*FixedLoss, error) {
	cfg.Layout.Groups = 1
	t, err := NewDataTrainer(b, cfg)
	if err != nil {
		return nil, err
	}
	f := &FixedLoss{trainer: t}
	for number := range batches {
		batch := t.prepare(number)
		if batch.err != nil {
			t.Close()
			return nil, batch.err
		}
		for i := range t.places {
			part := t.part(batch, i)
			part.step, part.shard = afterSchedules, uint32(len(f.parts)) // These two are the key of the loss's own draws.
			f.parts = append(f.parts, part)
		}
	}
	return f, nil
}

// Measure returns the mean loss of the batches under the weights theta, in the flat order of the network's parameters.
func (f *FixedLoss) Measure(ctx context.Context, theta []float32) (float64, error) {
	descent := f.trainer.theta
	weights := tensors.FromFlatDataAndDimensions(theta, len(theta))
	defer backend.Release(weights)
	sum := 0.0
	for _, part := range f.parts {
		if err := ctx.Err(); err != nil {
			return 0, err
		}
		loss, err := f.trainer.runProgram(part, func(batch []programs.Input) ([]float32, error) {
			return descent.Device.Read(descent.LossUnder(&weights, batch))
		})
		if err != nil {
			return 0, err
		}
		sum += float64(loss[0])
	}
	return sum / float64(len(f.parts)), nil
}

// Close frees the compiled program.
func (f *FixedLoss) Close() { f.trainer.Close() }
