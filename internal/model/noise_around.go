package model

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kelvin-ebm/kelvin/internal/compute/spectral"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/models"
)

// This file has what differs for a user's energy of x alone on noise levels, see [models.Fit.AroundGaussian]. The weights that are added
// around it are in the metadata of params.safetensors, so that its tensors remain a state dict of the user's network.

// innerOf returns the user's energy within a network that puts it on noise levels; nil for other networks.
func innerOf(n models.Network) models.Energy {
	if noisy, ok := n.(*models.Noisy); ok {
		if around, ok := noisy.NoiseConditional.(interface{ Inner() models.Energy }); ok {
			return around.Inner()
		}
	}
	return nil
}

// DescribeAround says what was added around the user's network to put it on noise levels; "" if nothing was.
func (n NoisePath) DescribeAround() string {
	if n.Network == nil {
		return ""
	}
	inner := innerOf(n.Network)
	if inner == nil {
		return ""
	}
	own, l := models.NumParams(inner), n.Levels
	return fmt.Sprintf("the network (%d weights) corrects the Gaussian of the data at noise levels from %.3g to %.3g, and sees that Gaussian's standardised "+
		"estimate of the clean row; %d added weights adapt its input, its gain, the Gaussian and a potential of single numbers to the level; "+
		"tempering.path: linear trains it as a plain energy", own, l.SigmaMin, l.SigmaMax, models.NumParams(n.Network)-own)
}

// aroundFormula is the energy of such a model, for the metadata of its files.
const aroundFormula = "E(x) = levels_energy(f, z) of kelvin_model.py: f corrects the Gaussian kelvin.covariance with the weights kelvin.levels.*, z = (x - data.shift) * data.scale"

func isAdded(t checkpoint.Tensor) bool { return strings.HasPrefix(t.Name, spectral.AddedPrefix) }

// moveAdded writes the added weights among some tensors into metadata, as JSON with a list for each row, and returns the others.
func moveAdded(tensors []checkpoint.Tensor, metadata map[string]string) (rest []checkpoint.Tensor, err error) {
	for _, t := range tensors {
		values, ok := t.Data.([]float32)
		if !isAdded(t) || !ok || len(t.Shape) != 2 {
			rest = append(rest, t)
			continue
		}
		text, err := json.Marshal(slices.Collect(slices.Chunk(values, t.Shape[1])))
		if err != nil {
			return nil, fmt.Errorf("%s: %w", t.Name, err)
		}
		metadata[t.Name] = string(text)
	}
	return rest, nil
}

// addedIn returns the added weights that a file has as tensors, or else in its metadata.
func addedIn(tensors []checkpoint.Tensor, metadata map[string]string) (added []checkpoint.Tensor, err error) {
	for _, t := range tensors {
		if isAdded(t) {
			added = append(added, t)
		}
	}
	if added != nil {
		return added, nil
	}
	for _, name := range slices.Sorted(maps.Keys(metadata)) {
		if !strings.HasPrefix(name, spectral.AddedPrefix) {
			continue
		}
		var rows [][]float32
		err := json.Unmarshal([]byte(metadata[name]), &rows)
		values := slices.Concat(rows...)
		if err != nil || len(rows) == 0 || len(values) != len(rows)*len(rows[0]) {
			return nil, fmt.Errorf("metadata %s: %.40q, want a matrix as a list of rows", name, metadata[name])
		}
		added = append(added, checkpoint.Tensor{Name: name, Shape: []int{len(rows), len(rows[0])}, Data: values})
	}
	return added, nil
}

// fitAround is [checkpoint.FitParams] for a network around an inner energy. Either part may be missing from the file: the inner energy then
// has the weights that it came with, and the added ones are those of otherwise, or 0 if that is nil too.
func (w *weightsFile) fitAround(n models.Network, inner models.Energy, otherwise []checkpoint.Tensor) (theta []float32, notes []string, err error) {
	if len(w.tensors) == 0 && w.added != nil {
		theta = backend.To32(models.InitParams(inner, 0))
	} else if theta, notes, err = checkpoint.FitParams(inner, w.tensors); err != nil {
		return nil, nil, err
	}
	added := w.added
	if added == nil {
		added = otherwise
	}
	if added == nil {
		return append(theta, make([]float32, models.NumParams(n)-len(theta))...), notes, nil
	}
	tensors, err := checkpoint.ParamTensors(inner, theta)
	if err != nil {
		return nil, nil, err
	}
	theta, _, err = checkpoint.FitParams(n, append(tensors, added...))
	return theta, notes, err
}
