package fitonce

import (
	"bytes"
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// lossy reaches a board, but loses every third answer.
func lossy(b *Board) func(context.Context, []byte) ([]byte, error) {
	var n atomic.Int32
	return func(_ context.Context, request []byte) ([]byte, error) {
		answer, err := b.Answer(time.Now(), request)
		if n.Add(1)%3 == 0 {
			return nil, errors.New("lost")
		}
		return answer, err
	}
}

func TestOneReplicaFitsAndAllGetItsFacts(t *testing.T) {
	for _, size := range []int{1, part, 3*part + 5} {
		synctest.Test(t, func(t *testing.T) {
			want := make([]byte, size)
			for i := range want {
				want[i] = byte(i % 251)
			}
			var board Board
			var fits atomic.Int32
			var wait sync.WaitGroup
			for i := range 8 {
				wait.Go(func() {
					time.Sleep(time.Duration(i) * time.Minute) // some come during the fit, some after it
					turn := Begin(t.Context(), lossy(&board))
					facts := turn.Await()
					if facts == nil {
						fits.Add(1)
						time.Sleep(5 * time.Minute)
						facts = want
					}
					turn.End(facts)
					if !bytes.Equal(facts, want) {
						t.Errorf("replica %d got %d other bytes than the %d", i, len(facts), size)
					}
				})
			}
			if wait.Wait(); fits.Load() != 1 {
				t.Errorf("%d fits of %d bytes, want 1", fits.Load(), size)
			}
		})
	}
}

func TestNobodyWaitsForEver(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var board Board
		life, die := context.WithCancel(t.Context())
		first, second, third := Begin(life, lossy(&board)), Begin(t.Context(), lossy(&board)), Begin(t.Context(), lossy(&board))
		if !first.Mine() || second.Mine() {
			t.Fatal("the first replica does not have the turn alone")
		}
		die()
		if second.Await() != nil || !second.Mine() {
			t.Fatal("the turn of a dead replica has not passed on")
		}
		second.End(nil) // it could not build the experiment
		if third.Await() != nil || third.Mine() {
			t.Error("without facts, a replica must fit for itself")
		}
		alone := Begin(t.Context(), func(context.Context, []byte) ([]byte, error) { return nil, errors.New("no leader") })
		if alone.Await() != nil {
			t.Error("facts from no board")
		}
		if _, err := board.Answer(time.Now(), []byte{get}); err == nil {
			t.Error("a short request is answered")
		}
	})
}
