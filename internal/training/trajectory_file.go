package training

import (
	"fmt"

	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

const (
	tensorName = "theta"
	// maxHeader bounds the bytes of a file before its numbers.
	maxHeader = 128
)

// TrajectoryFolder is the sub-folder of a run with its earlier models.
const TrajectoryFolder = "trajectory"

// TrajectoryFile returns the name of the file with the model of a step.
func TrajectoryFile(step int) string { return fmt.Sprintf("%08d.safetensors", step) }

// TrajectoryFileBytes returns an upper bound of the size of a model's file.
func TrajectoryFileBytes(params int) int { return maxHeader + 4*params }

// TrajectoryTensors returns the content of the safetensors file for flat parameters.
func TrajectoryTensors(theta []float32) []checkpoint.Tensor {
	return []checkpoint.Tensor{{Name: tensorName, Shape: []int{len(theta)}, Data: theta}}
}

// ReadTrajectory reads the parameters of such a file. Errors name the file.
func ReadTrajectory(path string) ([]float32, error) {
	tensors, _, err := checkpoint.ReadSafetensors(path)
	if err != nil {
		return nil, err
	}
	theta, err := checkpoint.Values[float32](tensors, tensorName, -1)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return theta, nil
}
