package messages

import "testing"

type state string

func (s state) String() string { return string(s) }

// These are the texts in the ledgers of earlier versions.
func TestTextsStay(t *testing.T) {
	for want, got := range map[string]string{
		"replica r-0, lease 12": Lease("r-0", 12),
		"replica r-0, assignment 12, was lost before it had a lease": LostWithoutLease("r-0", 12),
		"step 0":                Checkpoint(0),
		"want: 2, desired: run": Changes([]string{"want: 2", Desired(state("run"))}),
		"held: why":             Held.With("why"),
		"stopped: why":          Stopped.With("why"),
	} {
		if got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestParsersReadWhatWasWritten(t *testing.T) {
	for _, text := range []string{Lease("r-0", 12), LostWithoutLease("r-0", 12)} {
		if replica, index, ok := ParseReplica(text); replica != "r-0" || index != 12 || !ok {
			t.Errorf("%s: %q, %d, %t", text, replica, index, ok)
		}
	}
	if _, _, ok := ParseReplica(Checkpoint(12)); ok {
		t.Error("a checkpoint is read as a replica")
	}
	if text := Changes([]string{"want: 20", "desired: run"}); !HasChange(text, "desired: run") || HasChange(text, "want: 2") {
		t.Errorf("%s is misread", text)
	}
	if text := Held.With("stopped: no"); !Held.Begins(text) || Stopped.Begins(text) {
		t.Errorf("%s is misread", text)
	}
}
