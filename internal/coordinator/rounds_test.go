package coordinator_test

import (
	"context"
	"fmt"
	"os"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/engine/averaging"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// The digest covers the parameters, the momentum and the residuals. After a loss, the owners get their slices of these from the checkpoint,
// and other replicas own them.
func TestOwnersMakeTheOuterStepOfTheCoordinator(t *testing.T) {
	testlength.Slow(t)
	t.Parallel()
	b := testutil.Backend(t, backend.Go)
	for _, a := range []averaging.Config{{Every: 1, Outer: "nesterov"}, {Every: 1, Outer: "nesterov", Format: "int8"}} {
		s := wide(engine.Layout{Placement: "ladder", Split: 1, Rungs: 2, Groups: 3}, "cold", a)
		digests := map[string]string{}
		for _, outerStep := range []string{"coordinator", "owners"} {
			t.Run(s.Averaging.Outer+" "+s.Averaging.Format+" "+outerStep, func(t *testing.T) {
				r := newRemote(t, b)
				for id := range 3 {
					r.add(id, "", nil)
				}
				f := fleet(t, s, r.server, 3, 1)
				if outerStep == "coordinator" {
					f.KeepOuterStep()
				}
				if err := f.Start(); err != nil {
					t.Fatal(err)
				}
				train(t, f, 2)
				if err := f.Save(); err != nil {
					t.Fatal(err)
				}
				train(t, f, 3)
				if outerStep == "owners" {
					f.Evict("1")
				}
				train(t, f, 4)
				if digests[outerStep] = digest(t, f); digests[outerStep] != digests["coordinator"] {
					t.Errorf("digest %.12s, want %.12s", digests[outerStep], digests["coordinator"])
				}
			})
		}
	}
}

// Each of M processes sends (M − 1)/M of its contribution, and its 1/M of the update to the M − 1 others.
func TestBytesOfARound(t *testing.T) {
	t.Parallel()
	b := testutil.Backend(t, backend.Go)
	sizes := []int{2, 8}
	if os.Getenv("KELVIN_TEST_RACK") == "1" { // 64 replicas in one process keep their leases only on an idle machine
		sizes = append(sizes, 64)
	}
	for _, machines := range sizes {
		t.Run(fmt.Sprint(machines), func(t *testing.T) {
			if machines > 2 {
				testlength.Slow(t)
			}
			s := wide(engine.Layout{Placement: "ladder", Split: 1, Rungs: 2, Groups: machines}, "cold", averaging.Config{Every: 1, Outer: "nesterov"})
			crew := newCrew(t, b)
			for id := range machines {
				crew.add(context.Background(), fmt.Sprint(id))
			}
			f := fleet(t, s, crew.server, machines, 1)
			if err := f.Start(); err != nil {
				t.Fatal(err)
			}
			const rounds = 2
			bulk := f.CountBulk()
			train(t, f, rounds+1) // a step reports the traffic of the rounds before it
			var sum, most uint64
			for _, moved := range f.Moved() {
				var sent, received uint64
				for _, n := range moved.Kinds {
					sent, received = sent+n.BytesSent, received+n.BytesReceived
				}
				sum, most = sum+sent, max(most, sent, received)
			}
			t.Logf("a round: the busiest process moves %.3f copies each way, and all send %.2f", float64(most)/rounds/wideBytes, float64(sum)/rounds/wideBytes)
			if want := uint64(rounds * 2 * (machines - 1) * wideBytes); sum != want {
				t.Errorf("all processes send %d bytes, want %d", sum, want)
			}
			// Slices are whole blocks of 256 parameters, so some owners have a little more.
			if float64(most) > rounds*2.25*wideBytes {
				t.Errorf("a process moves %d bytes in %d rounds, want about two copies in each", most, rounds)
			}
			if n := bulk.Load(); n != 0 {
				t.Errorf("the coordinator moves %d bytes of vectors, want only commands and answers", n)
			}
		})
	}
}
