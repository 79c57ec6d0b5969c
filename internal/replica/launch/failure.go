package launch

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"strconv"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/internal/support/runclock"
)

// If task 0 fails before it listens, only the shared folder can tell the others. It writes its reason there, and keeps touching the file
// until each task has answered with a file of its own. A file that does not change may be that of a killed launch with the same variables.

func failureFile(dir string, p Place) string { return fileOf(dir, p) + ".failed" }

func receiptFile(failure string, rank int) string { return failure + "-" + strconv.Itoa(rank) }

// Abort tells the tasks that wait in [Join] why task 0 cannot lead. It returns when all know it, or after a minute or o.Patience, and leaves
// no files. It does nothing if no file can be made in the folder.
func Abort(ctx context.Context, o Options, why error) {
	path := failureFile(o.Dir, o.Place)
	made, _ := makeFolder(o.Dir) // the first touch fails then
	var receipts []string
	for rank := 1; rank < o.Place.Size; rank++ {
		receipts = append(receipts, receiptFile(path, rank))
	}
	remove(receipts...)
	defer remove(made...)
	defer remove(receipts...)
	defer remove(path)
	_ = os.WriteFile(path, []byte(clip(why.Error())), 0o600) // on a full disk, an empty file still tells of the failure
	ctx, cancel := runclock.WithTimeout(ctx, min(lateTasks, o.Patience))
	defer cancel()
	notice := time.After(quietWait)
	for len(receipts) > 0 && os.Chtimes(path, time.Time{}, time.Now()) == nil {
		if _, err := os.Stat(receipts[0]); err == nil {
			receipts = receipts[1:]
			continue
		}
		select {
		case <-time.After(lookEvery):
			refresh(o.Dir)
		case <-notice:
			o.say("waiting to tell the other tasks that task 0 cannot work: %v", why)
		case <-ctx.Done():
			return
		}
	}
}

// failureWatch looks for the file of [Abort].
type failureWatch struct {
	path    string
	rank    int
	touched time.Time // of the file at the last look; zero before it was seen
}

// check returns an [ErrFailed] with task 0's reason as soon as it has seen the file change.
func (w *failureWatch) check() error {
	f, err := os.Open(w.path) // unlike stat, this makes NFS ask its server
	if err != nil {
		return nil
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return nil
	}
	before := w.touched
	w.touched = info.ModTime()
	if before.IsZero() || before.Equal(w.touched) {
		return nil
	}
	why, _ := files.ReadAll(f, files.MaxText)
	_ = os.WriteFile(receiptFile(w.path, w.rank), nil, 0o600) // without it task 0 only waits longer
	return fmt.Errorf("task 0 %w: %s", ErrFailed, cmp.Or(string(why), "see its output; the disk may be full"))
}
