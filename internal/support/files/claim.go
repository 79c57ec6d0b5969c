package files

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"sync"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// Claim is an exclusive lock that also works on file systems without flock. There it is a file that its holder rewrites all the time, and
// that others take over once it stops changing. So a holder that was frozen may have lost it, see [Claim.Check].
type Claim struct {
	held *HeldLock // nil without flock

	path string
	id   []byte
	stop context.CancelFunc
	wait sync.WaitGroup
}

const (
	claimSuffix = ".claim"
	// A holder rewrites its claim every claimBeat. After claimLife without a change it counts as dead.
	claimBeat = time.Second
	claimLife = 15 * time.Second
)

// TryClaim is like [TryLock] for an exclusive lock. Without flock it takes a second to find that another process has the lock, and 15 to
// take over that of a process that was killed, unless ctx ends.
func TryClaim(ctx context.Context, path string) (*Claim, error) {
	held, err := TryLock(path, false)
	if errors.Is(err, errNoLocks) {
		return claimFile(ctx, path+claimSuffix)
	}
	if err != nil {
		return nil, err
	}
	return &Claim{held: held}, nil
}

func claimFile(ctx context.Context, path string) (*Claim, error) {
	c := &Claim{path: path, id: []byte(rand.Text())}
	err := c.write(os.O_CREATE|os.O_EXCL, 0)
	if errors.Is(err, fs.ErrExist) {
		if err := removeDead(ctx, path); err != nil {
			return nil, err
		}
		if err = c.write(os.O_CREATE|os.O_EXCL, 0); errors.Is(err, fs.ErrExist) {
			err = ErrHeld
		}
	}
	if err != nil {
		return nil, err
	}
	var living context.Context
	living, c.stop = context.WithCancel(context.Background())
	c.wait.Go(func() {
		for beat := 1; ; beat++ {
			select {
			case <-living.Done():
				return
			case <-time.After(claimBeat):
			}
			if c.Check() == nil {
				_ = c.write(0, beat) // if it keeps failing and another process takes over, Check says so
			}
		}
	})
	return c, nil
}

// write opens and closes the file every time, since only then do network file systems show changes on other machines.
func (c *Claim) write(flags, beat int) error {
	f, err := os.OpenFile(c.path, os.O_WRONLY|flags, 0o600)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(f, "%s %d\n", c.id, beat)
	return errors.Join(err, f.Close())
}

// removeDead removes a claim that does not change. It compares contents, not times, since the clocks of machines differ.
func removeDead(ctx context.Context, path string) error {
	first, err := ReadText(path)
	for late := runclock.Now().Add(claimLife); err == nil && runclock.Now().Before(late); {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(claimBeat / 4):
		}
		var now []byte
		if now, err = ReadText(path); err == nil && !bytes.Equal(now, first) {
			return ErrHeld
		}
	}
	if err == nil {
		err = os.Remove(path)
	}
	if errors.Is(err, fs.ErrNotExist) { // its holder has ended
		return nil
	}
	return err
}

// Check returns [ErrHeld] if another process has taken over the lock. Call it before writing what the lock protects.
func (c *Claim) Check() error {
	if c.held != nil {
		return nil
	}
	text, err := ReadText(c.path)
	if errors.Is(err, fs.ErrNotExist) || err == nil && !bytes.HasPrefix(text, c.id) {
		return ErrHeld
	}
	return err
}

// Unlock releases the lock.
func (c *Claim) Unlock() error {
	if c.held != nil {
		return c.held.Unlock()
	}
	c.stop()
	c.wait.Wait()
	if c.Check() != nil {
		return nil
	}
	return os.Remove(c.path)
}
