package backend

import (
	"runtime"
	"testing"
)

func TestSpareProcessor(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for _, tc := range []struct {
		name            string
		env             string
		before, threads int
		meanwhile       int // set by the program; 0: nothing
		during, after   int
	}{
		{"as many as threads", "", 7, 7, 0, 8, 7},
		{"one is idle already", "", 7, 2, 0, 7, 7},
		{"fewer than threads", "", 2, 7, 0, 2, 2},
		{"set by the user", "7", 7, 7, 0, 7, 7},
		{"set by the program since", "", 7, 7, 3, 8, 3},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Setenv("GOMAXPROCS", tc.env)
			runtime.GOMAXPROCS(tc.before)
			undo := spareProcessor(tc.threads)
			during := runtime.GOMAXPROCS(tc.meanwhile)
			undo()
			if after := runtime.GOMAXPROCS(0); during != tc.during || after != tc.after {
				t.Errorf("GOMAXPROCS %d, then %d, want %d and %d", during, after, tc.during, tc.after)
			}
		})
	}
}
