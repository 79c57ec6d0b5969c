package engine

import (
	"context"
	"errors"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// cancelledAfter is a context that ends after a number of calls of Err.
type cancelledAfter struct {
	context.Context
	calls int
}

func (c *cancelledAfter) Err() error {
	if c.calls--; c.calls < 0 {
		return context.Canceled
	}
	return nil
}

func TestADescentEndsBetweenLevels(t *testing.T) {
	spec := noisyMixtureConfig("ladder", 1).Spec
	_, err := descendEach(&cancelledAfter{t.Context(), 3}, testutil.Backend(t, backend.Go), spec, nil, 64, 16, func([]float32) error {
		t.Error("the batch was finished after the interrupt")
		return nil
	})
	if !errors.Is(err, context.Canceled) {
		t.Errorf("%v, want the interrupt", err)
	}
}

func TestTheStartOfANoiseLadderEndsBetweenLevels(t *testing.T) {
	cfg := noisyMixtureConfig("ladder", 1)
	s := must[*Sampler](t)(NewSampler(testutil.Backend(t, backend.Go), cfg))
	defer s.Close()
	if err := s.StartContext(&cancelledAfter{t.Context(), 1}, nil); !errors.Is(err, context.Canceled) {
		t.Errorf("%v, want the interrupt", err)
	}
	if err := s.StartContext(t.Context(), nil); err != nil {
		t.Errorf("another start: %v", err)
	}
}
