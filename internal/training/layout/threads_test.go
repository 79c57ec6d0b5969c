package layout

import "testing"

func TestThreadsFollowTheWorkUpToTheCores(t *testing.T) {
	for _, tc := range []struct {
		name         string
		multiplyAdds float64
		cores, want  int
	}{
		{"a small network keeps the default", minWorkOfThread, 64, 2},
		{"just too little for four", 3.9 * minWorkOfThread, 64, 2},
		{"enough for four", 4 * minWorkOfThread, 64, 4},
		{"a power of two below the cores", 15 * minWorkOfThread, 64, 8},
		{"a large network takes all cores", 1e4 * minWorkOfThread, 12, 12},
		{"one core keeps the bits of two", 1e4 * minWorkOfThread, 1, 2},
	} {
		if got := countThreads(tc.multiplyAdds, tc.cores); got != tc.want {
			t.Errorf("%s: %d threads, want %d", tc.name, got, tc.want)
		}
	}
}
