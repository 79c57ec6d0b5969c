package replica

import (
	"errors"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/replica/transport"
)

// A replica that stops closes its backend, so it begins no command that arrives in the meantime. The last command still has its answer.
func TestNoCommandBeginsWhileAReplicaStops(t *testing.T) {
	last := &call{done: make(chan struct{})}
	close(last.done)
	w := &worker{last: last, taken: Sequence{generation: 1, number: 4}}
	w.close()
	for range 2 { // the coordinator asks again
		if c, err := w.begin(1, Command{Op: Run, Seq: 5}); c != nil || !errors.Is(err, transport.ErrNotReady) {
			t.Errorf("the next command: %v, %v, want that it is not begun", c, err)
		}
		if c, err := w.begin(2, Command{Op: Open, Seq: 1}); c != nil || !errors.Is(err, transport.ErrNotReady) {
			t.Errorf("the next generation: %v, %v, want that it is not begun", c, err)
		}
	}
	if c, err := w.begin(1, Command{Op: Run, Seq: 4}); c != last || err != nil {
		t.Errorf("the last command again: %v, %v, want its answer", c, err)
	}
}
