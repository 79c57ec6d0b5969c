package coordinator

import (
	"errors"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// Another process of an id waits while the first may be dead, and is refused once that has shown that it lives.
func TestASecondProcessIsRefusedOnceTheFirstLives(t *testing.T) {
	begin := time.Unix(0, 0)
	at := func(s int) time.Time { return begin.Add(time.Duration(s) * time.Second) }
	first, second := transport.Register{Replica: "r0", Incarnation: 1}, transport.Register{Replica: "r0", Incarnation: 2}
	r := newRegistry("", 5*time.Second)
	r.admit(at(0), first, 7)
	claim := func(s int, want error) {
		t.Helper()
		if _, err := r.claim(at(s), second); !errors.Is(err, want) {
			t.Errorf("at %d s: %v, want %v", s, err, want)
		}
	}
	beat := func(s int) {
		t.Helper()
		if _, err := r.beat(at(s), 7); err != nil {
			t.Fatal(err)
		}
	}
	beat(1)
	beat(2)
	claim(2, transport.ErrNotReady) // what was heard before says nothing
	beat(3)
	claim(3, transport.ErrNotReady) // one may have been on its way
	beat(4)
	claim(4, transport.ErrFailed)
	if _, err := r.claim(at(9), second); err != nil {
		t.Errorf("when the first has been silent for a lease: %v, want it taken in", err)
	}
}
