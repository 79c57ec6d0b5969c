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

// Folder is the sub-folder of a run with its earlier models.
const Folder = "trajectory"

// FileName returns the name of the file with the model of a step.
func FileName(step int) string { return fmt.Sprintf("%08d.safetensors", step) }

// FileBytes returns an upper bound of the size of a model's file.
func FileBytes(params int) int { return maxHeader + 4*params }

// Tensors returns the content of the safetensors file for flat parameters.
func Tensors(theta []float32) []checkpoint.Tensor {
	return []checkpoint.Tensor{{Name: tensorName, Shape: []int{len(theta)}, Data: theta}}
}

// Read reads the parameters of such a file. Errors name the file.
func Read(path string) ([]float32, error) {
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
