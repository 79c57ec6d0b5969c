package kelvin

import (
	"context"
	"errors"
	"testing"
)

func TestACallStopsWaitingWhenItsContextEnds(t *testing.T) {
	busy := &Model{inUse: make(chan struct{}, 1)}
	busy.inUse <- struct{}{}
	ctx, cancel := context.WithTimeout(t.Context(), 0)
	defer cancel()
	if _, err := busy.LogProb(ctx, [][]float64{{0}}); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("error %v, want that of the deadline", err)
	}
}
