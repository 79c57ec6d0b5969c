package engine

import (
	"bytes"
	"encoding/gob"
	"errors"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

func TestSamplerResumesWithAndWithoutSavedParameters(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	cfg := toy(tempering.Config{Rungs: 3, Chains: 8})
	theta, err := startTrainer(t, b, cfg).Theta()
	if err != nil {
		t.Fatal(err)
	}
	started := func(theta []float32) *Sampler {
		s, err := NewSampler(b, SamplerConfig{Spec: cfg.Spec, Tempering: cfg.Tempering})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(s.Close)
		if err := s.Start(theta); err != nil {
			t.Fatal(err)
		}
		return s
	}
	afterARound := func(s *Sampler) string {
		round(t, s, RoundOptions{Scans: 4}, nil)
		digest, err := s.Digest()
		if err != nil {
			t.Fatal(err)
		}
		return digest
	}
	first := started(theta)
	afterARound(first)
	chains, err := first.Save()
	if err != nil {
		t.Fatal(err)
	}
	whole := withParameters(t, chains, first)
	if saved := len(whole) - len(chains); saved < 4*len(theta) {
		t.Errorf("Save leaves out %d bytes, want at least the %d of the parameters", saved, 4*len(theta))
	}
	want := afterARound(first)
	for name, c := range map[string]struct {
		state []byte
		theta []float32 // of the sampler that loads it
	}{"of an earlier version": {whole, make([]float32, len(theta))}, "of Save": {chains, theta}} {
		s := started(c.theta)
		if err := s.Load(c.state); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if got := afterARound(s); got != want {
			t.Errorf("%s: digest %s after the next round, want %s", name, got, want)
		}
	}
}

// withParameters returns a saved state with the parameters of its sampler, as earlier versions have saved it.
func withParameters(t *testing.T, saved []byte, s *Sampler) []byte {
	var state samplerState
	cut, err := s.t.Cut()
	if err := errors.Join(err, gob.NewDecoder(bytes.NewReader(saved)).Decode(&state)); err != nil {
		t.Fatal(err)
	}
	var params, out bytes.Buffer
	err = checkpoint.EncodeSafetensors(&params, cut.Files[paramsFile], nil)
	state.Files[paramsFile] = params.Bytes()
	if err := errors.Join(err, gob.NewEncoder(&out).Encode(state)); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}
