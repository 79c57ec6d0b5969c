package coordinator_test

import (
	"bytes"
	"context"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
)

// fittedFacts take several messages.
func fittedFacts() ([]checkpoint.Tensor, error) {
	return []checkpoint.Tensor{{Name: "gaussian.mean", Shape: []int{50_000}, Data: make([]float64, 50_000)}}, nil
}

// One of the first replicas fits. Those of a later leader get the facts from the cut, and fit to all rows if it is too old to have any.
func TestTheDataAreFittedOnce(t *testing.T) {
	t.Parallel()
	tensors, _ := fittedFacts()
	var file bytes.Buffer
	if err := checkpoint.EncodeSafetensors(&file, tensors, nil); err != nil {
		t.Fatal(err)
	}
	for _, cutsHaveFacts := range []bool{true, false} {
		s := byRung(backend.Go)
		s.Facts = cutsHaveFacts
		n, id := node(t, s)
		c := newCrew(t, testutil.Backend(t, backend.Go))
		living, over := context.WithCancel(context.Background())
		t.Cleanup(over)
		var built sync.WaitGroup
		var fits, given, old atomic.Int32
		add := func(name string) {
			built.Add(1)
			c.wait.Go(func() {
				_ = replica.Main(living, replica.Options{Server: c.server, Token: token, ID: name, Opened: c.b, BuildOffer: func(o replica.Offer) (replica.Experiment, error) {
					defer built.Done()
					switch {
					case o.Await != nil && bytes.Equal(o.Await(), file.Bytes()), bytes.Equal(o.Facts, file.Bytes()):
						given.Add(1)
					case o.FitOnce:
						fits.Add(1)
					default:
						old.Add(1)
					}
					exp, err := build(o.Experiment, "")
					exp.Facts = func() ([]byte, error) { return file.Bytes(), nil }
					return exp, err
				}})
			})
		}
		for _, name := range []string{"0", "1", "2"} {
			add(name)
		}
		first, end := successor(t, s, c, n, id, "first")
		if err := first.Resume(); err != nil {
			t.Fatal(err)
		}
		if _, err := first.Cut(); err != nil {
			t.Fatal(err)
		}
		built.Wait()
		end()
		first.Leave()

		second, _ := successor(t, s, c, n, id, "second")
		add("3")
		built.Wait()
		want := map[bool][3]int32{true: {1, 3, 0}, false: {1, 2, 1}}[cutsHaveFacts]
		if got := [3]int32{fits.Load(), given.Load(), old.Load()}; got != want {
			t.Errorf("cuts with facts %t: %v replicas have fitted, were given the facts, and have fitted as earlier versions, want %v", cutsHaveFacts, got, want)
		}
		over()
		second.Close()
	}
}
