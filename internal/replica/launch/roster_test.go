package launch

import (
	"errors"
	"strings"
	"testing"
	"time"
)

// connected returns a roster whose first n tasks have connected.
func connected(t *testing.T, n, size int) *roster {
	r := newRoster(size, "n1")
	for rank := range n {
		if err := r.enter(hello{Rank: rank, Host: "n1"}, new(line)); err != nil {
			t.Fatal(err)
		}
	}
	return &r
}

// untilMissing lets beats pass, at each of which some tasks report. It returns the time until tasks count as missing, at most an hour.
func untilMissing(r *roster, reports map[int]report) (time.Duration, error) {
	for passed := beat; passed <= time.Hour; passed += beat {
		for rank, said := range reports {
			_ = r.report(rank, said)
		}
		if err := r.tick(time.Minute); err != nil {
			return passed, err
		}
	}
	return time.Hour, nil
}

func TestMissingTasksAreNamedWithWhatTheyDo(t *testing.T) {
	passed, err := untilMissing(connected(t, 3, 6), map[int]report{0: {Ready: true}, 1: {Doing: "waits for the backend"}})
	const want = "5 of 6 tasks missing for 1m0s: task 1 on n1 waits for the backend, task 2 on n1 does not answer, task 3 has not connected"
	if !errors.Is(err, ErrMissing) || !strings.HasPrefix(err.Error(), want) || !strings.HasSuffix(err.Error(), ", and 2 more") {
		t.Errorf("%v, want %s", err, want)
	}
	if passed < time.Minute || passed > time.Minute+2*beat {
		t.Errorf("after %v, want a minute", passed)
	}
}

func TestLostTaskMayComeBack(t *testing.T) {
	r, all := connected(t, 2, 2), map[int]report{0: {Ready: true}, 1: {Ready: true}}
	r.begun = true
	if _, err := untilMissing(r, all); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(r.leave(1), r.tick(time.Minute), r.enter(hello{Rank: 1, Host: "n2"}, new(line))); err != nil {
		t.Fatal(err)
	}
	if _, err := untilMissing(r, all); err != nil {
		t.Fatal(err)
	}
	if err := r.leave(1); err != nil {
		t.Fatal(err)
	}
	if _, err := untilMissing(r, map[int]report{0: {Ready: true}}); err == nil || err.Error() != "1 of 2 tasks missing for 1m0s: task 1 on n2 has ended" {
		t.Error(err)
	}
}

func TestTaskThatEndsBeforeTheStartEndsTheLaunch(t *testing.T) {
	if err := connected(t, 2, 3).leave(1); !errors.Is(err, ErrFailed) {
		t.Errorf("%v, want an end", err)
	}
}

func TestRanksThatAreTakenOrUnknownAreRefused(t *testing.T) {
	r := connected(t, 1, 2)
	for _, rank := range []int{-1, 0, 2} {
		if err := r.enter(hello{Rank: rank}, new(line)); err == nil {
			t.Errorf("task %d is admitted", rank)
		}
	}
}

func TestTasksAreNumberedByHost(t *testing.T) {
	r := connected(t, 0, 4)
	for _, tc := range []struct {
		rank  int
		host  string
		local int
	}{{3, "n2", 0}, {2, "n1", 1}, {1, "n2", 1}, {0, "n1", 0}, {3, "n2", 0}, {3, "n1", 2}} {
		_ = r.leave(tc.rank)
		if err := r.enter(hello{Rank: tc.rank, Host: tc.host}, new(line)); err != nil || r.tasks[tc.rank].local != tc.local {
			t.Errorf("%+v: number %d, %v", tc, r.tasks[tc.rank].local, err)
		}
	}
}

func TestALongWaitIsAnnouncedOnce(t *testing.T) {
	r := connected(t, 1, 2)
	var said []string
	for range 2 * quietWait / beat {
		if err := errors.Join(r.report(0, report{Ready: true}), r.tick(time.Hour)); err != nil {
			t.Fatal(err)
		}
		if line := r.newlyAwaited(); line != "" {
			said = append(said, line)
		}
	}
	if len(said) != 1 || !strings.HasPrefix(said[0], "1 of 2 tasks: task 1 has not connected") {
		t.Errorf("%q, want one line about task 1", said)
	}
}
