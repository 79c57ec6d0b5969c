package cutfiles

import (
	"maps"
	"strings"

	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// A job that follows a training has cuts of its own, with one file. When its lead is restored, it also gets the training's last cut, under
// other names.
const (
	JobFile     = "sampling"
	inputPrefix = "input-"
	// inputFile has the step and the meta data of the training's cut, and what the coordinator adds.
	inputFile = inputPrefix + "job"
)

// LeadOnly reports whether only the lead of a job reads a file.
func LeadOnly(file string) bool { return file == JobFile || strings.HasPrefix(file, inputPrefix) }

// AsInput returns the files for the lead of a job: those of one group's cut, and further data.
func AsInput(group Local, data []byte) (Local, error) {
	input, err := Of(checkpoint.Cut{Files: map[string][]checkpoint.Tensor{inputFile: {
		{Name: "step", Shape: []int{1}, Data: []int64{int64(group.Step)}},
		{Name: "meta", Shape: []int{len(group.Meta)}, Data: []byte(group.Meta)},
		{Name: "data", Shape: []int{len(data)}, Data: data},
	}}})
	if err != nil {
		return Local{}, err
	}
	maps.Copy(input.Contents, group.Contents)
	for name, file := range group.Files {
		input.Files[inputPrefix+name] = file
	}
	return input, nil
}

// InputOf is the inverse of AsInput for a cut with such files. Both results are nil if it has none.
func InputOf(cut *checkpoint.Cut) (group *checkpoint.Cut, data []byte, err error) {
	tensors := cut.Files[inputFile]
	if tensors == nil {
		return nil, nil, nil
	}
	step, err := checkpoint.Values[int64](tensors, "step", 1)
	if err != nil {
		return nil, nil, err
	}
	group = &checkpoint.Cut{Step: int(step[0]), Files: map[string][]checkpoint.Tensor{}}
	if group.Meta, err = checkpoint.Values[uint8](tensors, "meta", -1); err != nil {
		return nil, nil, err
	}
	for name, file := range cut.Files {
		if own, ok := strings.CutPrefix(name, inputPrefix); ok && name != inputFile {
			group.Files[own] = file
		}
	}
	data, err = checkpoint.Values[uint8](tensors, "data", -1)
	return group, data, err
}
