package sampling

import (
	"context"
	"fmt"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/datasets"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// PointEnergies has the energies of given points.
type PointEnergies struct {
	Dim    int
	Energy []float64 // [n], E(x): exp(−E) is the density of x up to a constant
	Score  []float64 // [n, dim], −∇E(x), the gradient of the log density; nil unless requested
}

// Arrays returns energy [n] and score [n, dim] as arrays for an npz file.
func (p *PointEnergies) Arrays() []datasets.Array {
	n := len(p.Energy)
	out := []datasets.Array{{Name: "energy", Shape: []int{n}, Data: p.Energy}}
	if p.Score != nil {
		out = append(out, datasets.Array{Name: "score", Shape: []int{n, p.Dim}, Data: p.Score})
	}
	return out
}

// Evaluator returns an evaluator for EnergiesBy. It is compiled for the given number of points; more are evaluated in several parts.
func (f *FileEnergy) Evaluator(b *backend.Backend, points int) (*engine.Evaluator, error) {
	return engine.NewEvaluator(b, f.Energy, backend.To32(models.InitParams(f.Energy, 0)), min(points, 4096))
}

// EnergiesBy is [EnergiesOfFile] with an existing evaluator.
func (f *FileEnergy) EnergiesBy(ctx context.Context, at *engine.Evaluator, x []float64, scores bool) (*PointEnergies, error) {
	scale := 1.0
	if f.Spins { // the energy takes bits
		x, scale = slices.Clone(x), 0.5
		for i, v := range x {
			if v != 1 && v != -1 {
				return nil, fmt.Errorf("point %d has %g, want spins, -1 and 1", i/f.Energy.Dim(), v)
			}
			x[i] = (v + 1) / 2
		}
	}
	energy, gradient, err := at.At(ctx, x)
	if err != nil {
		return nil, err
	}
	out := &PointEnergies{f.Energy.Dim(), energy, nil}
	if scores {
		out.Score = gradient
		for i := range gradient {
			gradient[i] *= -scale
		}
	}
	return out, nil
}

// EnergiesOfFile evaluates an energy from a file at points x [n·dim], in float64 if the file allows it.
func EnergiesOfFile(ctx context.Context, b *backend.Backend, f *FileEnergy, x []float64, scores bool) (*PointEnergies, error) {
	at, err := f.Evaluator(b, len(x)/f.Energy.Dim())
	if err != nil {
		return nil, err
	}
	defer at.Close()
	return f.EnergiesBy(ctx, at, x, scores)
}
