package files

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"
)

func TestClaimWithoutFlock(t *testing.T) {
	path := filepath.Join(t.TempDir(), "lock"+claimSuffix)
	synctest.Test(t, func(t *testing.T) {
		first, err := claimFile(t.Context(), path)
		if err != nil {
			t.Fatal(err)
		}
		time.Sleep(10 * claimLife)
		if _, err := claimFile(t.Context(), path); !errors.Is(err, ErrHeld) || first.Check() != nil {
			t.Fatalf("while the first holder lives: %v, and its own check says %v", err, first.Check())
		}

		first.stop() // it is frozen, or killed
		began := time.Now()
		second, err := claimFile(t.Context(), path)
		if err != nil || time.Since(began) < claimLife {
			t.Fatalf("after %v: %v, want the lock after %v", time.Since(began), err, claimLife)
		}
		if err := first.Check(); !errors.Is(err, ErrHeld) {
			t.Errorf("the first holder's check says %v", err)
		}
		if err := errors.Join(first.Unlock(), second.Check(), second.Unlock()); err != nil {
			t.Errorf("the first holder disturbs the second: %v", err)
		}
		if _, err := os.Stat(path); err == nil {
			t.Error("the claim stays")
		}
	})
}
