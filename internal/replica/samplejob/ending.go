package samplejob

import (
	"github.com/fxamacker/cbor/v2"
)

// Ending is what a coordinator knows of a training besides its last cut. It is the input of the evaluation, in CBOR.
type Ending struct {
	Info    []byte   // run.json, without what only the replica knows
	Metrics []byte   // metrics.jsonl
	Frames  [][]byte // pages of pictures
	Best    []byte   // the weights that early stopping has kept, as safetensors; nil for those of the cut

	// Halfway is the file of the model of HalfwayStep, which shows whether the training still improved; nil if none was kept.
	Halfway     []byte `cbor:",omitempty"`
	HalfwayStep int    `cbor:",omitempty"`
}

// Encode returns the input for [DecodeEnding].
func (e Ending) Encode() ([]byte, error) { return cbor.Marshal(e) }

// DecodeEnding reads [Leading.Input].
func DecodeEnding(input []byte) (e Ending, err error) {
	err = cbor.Unmarshal(input, &e)
	return e, err
}
