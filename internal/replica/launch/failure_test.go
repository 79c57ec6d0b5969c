package launch

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestAWaitingTaskSaysSoAndIgnoresAnEarlierFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var said []string
		began := time.Now()
		o := Options{Dir: t.TempDir(), Place: Place{Rank: 1, Size: 2}, Patience: time.Minute, Say: func(format string, args ...any) {
			said = append(said, fmt.Sprint(time.Since(began), " ")+fmt.Sprintf(format, args...))
		}}
		if err := os.WriteFile(failureFile(o.Dir, o.Place), []byte("of a killed launch"), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := Join(t.Context(), o)
		if !errors.Is(err, ErrMissing) || len(said) != 1 || !strings.HasPrefix(said[0], "10s task 1 is waiting up to 1m0s for task 0") {
			t.Errorf("%v after %q, want task 0 missing after one line", err, said)
		}
	})
}
