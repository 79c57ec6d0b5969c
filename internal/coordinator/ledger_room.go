package coordinator

import (
	"context"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/coordinator/blobs"
)

// This file lets the writes of a [LedgerStore] wait for disks. The replicas keep the files of a checkpoint until it is stored, and stop
// when it is late, so the wait repeats no steps.

// diskWait has the writes that wait for disks.
type diskWait struct {
	ctx  context.Context // nil: writes do not wait
	tell func(fault error)

	mu      sync.Mutex
	writers int
}

// maxDiskPause is the longest time between two attempts of a write that fails at once.
const maxDiskPause = 4 * time.Second

// WaitForDisks makes writes wait while too few coordinators can store them, until ctx ends. tell is called with the error of each attempt,
// and with nil when no write waits any more, but not after ctx has ended. WaitForDisks must be called before the first write.
func (j *LedgerStore) WaitForDisks(ctx context.Context, tell func(fault error)) {
	j.disks.ctx, j.disks.tell = ctx, tell
}

// repeat calls write until it ends otherwise than with the fault of a disk.
func (w *diskWait) repeat(write func() error) error {
	for waited, rest := false, pause; ; waited, rest = true, min(2*rest, maxDiskPause) {
		began := time.Now()
		err := write()
		if w.ctx == nil || !blobs.IsDiskFault(err) {
			return err
		}
		if !waited {
			w.note(1, err)
			defer w.note(-1, nil)
		} else {
			w.note(0, err)
		}
		select {
		case <-time.After(max(rest, min(2*time.Since(began), 5*maxDiskPause))): // an attempt may pull all files from the replicas
		case <-w.ctx.Done():
			return err
		}
	}
}

// note changes the number of waiting writers, and tells of a fault or of the end of all waiting.
func (w *diskWait) note(change int, fault error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.writers += change; w.ctx.Err() == nil && (fault != nil || w.writers == 0) {
		w.tell(fault)
	}
}
