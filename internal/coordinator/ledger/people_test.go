package ledger

import (
	"testing"
	"time"
)

func TestPeopleAreSignedOutUntilTheLastTime(t *testing.T) {
	j := upgraded(t)
	if at := j.s.SignedOut("ada"); !at.IsZero() {
		t.Errorf("signed out at %v before anybody did that", at)
	}
	later := noon.Add(time.Hour)
	for _, at := range []time.Time{noon, later, noon} { // the last one comes late
		j.do(ID{}, SignOut{Person: "ada", At: at})
	}
	if ada, bob := j.s.SignedOut("ada"), j.s.SignedOut("bob"); ada != later || !bob.IsZero() {
		t.Errorf("ada is signed out at %v, bob at %v; want %v and never", ada, bob, later)
	}
	sound(t, j.s)
}

func TestSignOutIgnoresCase(t *testing.T) {
	j := upgraded(t)
	later := noon.Add(time.Hour)
	j.do(ID{}, SignOut{Person: "Ada.Byron@example.org", At: noon})
	j.do(ID{}, SignOut{Person: "ada.byron@example.org", At: later})
	for _, name := range []string{"Ada.Byron@example.org", "ada.byron@example.org", "ADA.BYRON@EXAMPLE.ORG"} {
		if at := j.s.SignedOut(name); at != later {
			t.Errorf("%s is signed out at %v, want %v", name, at, later)
		}
	}
}
