package sampling

import (
	"errors"
	"math"

	"github.com/fxamacker/cbor/v2"

	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
)

// This file encodes the options and the result of [SampleEnergy] for other processes. CBOR keeps infinite bounds, which JSON cannot, and
// pointers to zero, which gob cannot. Clusters store these encodings, so a field must keep its name.

type encodedOptions struct {
	Options   SampleOptions
	Automatic *posterior.Options
	Names     []string
	Accepted  []string `cbor:",omitempty"` // Earlier versions refuse a field that they do not know.
}

type encodedSamples struct {
	Samples EnergySamples
	Moves   []posterior.Move
}

// EncodeOptions returns options without their callbacks and programs.
func EncodeOptions(o SampleOptions) ([]byte, error) {
	return cbor.Marshal(encodedOptions{o, o.automatic, o.names, o.accepted})
}

// DecodeOptions is the inverse of [EncodeOptions]. An option of a later version is an error.
func DecodeOptions(data []byte) (SampleOptions, error) {
	var e encodedOptions
	err := decode(data, &e, cbor.ExtraDecErrorUnknownField)
	e.Options.automatic, e.Options.names, e.Options.accepted = e.Automatic, e.Names, e.Accepted
	return e.Options, err
}

// EncodeSamples returns the samples of a ladder with all that is known about them.
func EncodeSamples(s *EnergySamples) ([]byte, error) {
	e := encodedSamples{*s, s.moves}
	e.Samples.Round = nil // it is the last one of Tempering
	return cbor.Marshal(e)
}

// DecodeSamples is the inverse of [EncodeSamples].
func DecodeSamples(data []byte) (*EnergySamples, error) {
	var e encodedSamples
	if err := decode(data, &e, cbor.ExtraDecErrorNone); err != nil {
		return nil, err
	}
	s := &e.Samples
	if s.Tempering == nil || len(s.Tempering.Rounds) == 0 {
		return nil, errors.New("samples without the rounds of a ladder")
	}
	s.Round, s.moves = s.Tempering.Final(), e.Moves
	s.Tempering.X, s.Tempering.Energy = s.X, s.Energy
	return s, nil
}

// Decode reads a setup or a result in CBOR, without that library's limit on the length of arrays.
func Decode(data []byte, into any) error { return decode(data, into, cbor.ExtraDecErrorNone) }

func decode(data []byte, into any, strict cbor.ExtraDecErrorCond) error {
	mode, err := cbor.DecOptions{MaxArrayElements: math.MaxInt32, ExtraReturnErrors: strict}.DecMode()
	if err != nil {
		return err
	}
	return mode.Unmarshal(data, into)
}
