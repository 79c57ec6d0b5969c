package ask

import (
	"math"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/compute/scales"
	"github.com/kelvin-ebm/kelvin/internal/support/rng"
)

// This file has the proposals of a model whose base is a scale mixture of images with noise.

// scales returns the scale mixture of a model; nil if it has none.
func (f rowForm) scales() *scales.Mixture {
	if f.Mixture == nil {
		return nil
	}
	return f.Mixture.Scales
}

// proposeImages fills w with exact draws of the mixture, given the pixels of a state known that are finite. With addNoise these are taken as
// clean, and get the noise of the model first.
func (p *Product) proposeImages(w *weighted, known []float64, addNoise bool, stream *rng.Stream) {
	q := p.lead().scales()
	var missing []int
	for j, z := range known {
		if math.IsInf(z, 0) {
			missing = append(missing, j)
		} else if addNoise {
			known[j] += q.Noise * stream.Normal()
		}
	}
	if missing == nil {
		copy(w.states, known)
		w.logMass += q.LogProb(known)
		return
	}
	gaps := p.gaps.Load()
	if !gaps.Are(missing) {
		gaps = q.WithGaps(missing)
		p.gaps.Store(gaps)
	}
	w.logMass += gaps.Draw(w.states, known, stream)
}

// denoiseImages replaces states [n·dim] of a model on a scale mixture by draws of the clean images, within the range of the data. The
// gradient of the bounded network would hardly move them. For other models it does nothing.
func (p *Product) denoiseImages(states []float64, stream *rng.Stream) {
	lead := p.lead()
	if lead.scales() == nil {
		return
	}
	for some := range slices.Chunk(states, scales.BlockRows*lead.Data.Dim) {
		lead.scales().Denoise(some, func(int) *rng.Stream { return stream })
	}
	for i, v := range states {
		states[i] = min(max(v, lead.Levels.Low), lead.Levels.High)
	}
}
