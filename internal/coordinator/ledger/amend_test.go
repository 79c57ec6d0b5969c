package ledger

import (
	"bytes"
	"reflect"
	"slices"
	"testing"
	"time"
)

func TestAmend(t *testing.T) {
	j := newJournal(t)
	j.running(id(1), "moons")
	j.do(id(1), commit(1, 20))
	longer := ExpAmend{Spec: []byte("steps: 50"), Steps: 50}
	j.refuses(ErrUnsupported, id(1), longer)
	j.do(ID{}, NodePut{Name: "n0", Feature: amendLevel})
	j.do(ID{}, FeatureLevel{amendLevel})
	j.refuses(ErrConflict, id(1), longer)
	j.refuses(ErrStale, id(1), ExpAmend{Generation: 2, Spec: []byte("steps: 20"), Steps: 20})
	j.refuses(ErrInvalid, id(1), ExpAmend{Generation: 1, Spec: []byte("steps: 19"), Steps: 19})
	j.do(id(1), ExpAmend{Generation: 1, Spec: []byte("steps: 20"), Steps: 20})
	j.do(id(1), CutAttach{Generation: 1, Step: 20, Part: Part{jobPart, digest(90), 7}})
	j.do(id(1), ExpPhase{Phase: Completed})
	j.refuses(ErrConflict, id(1), longer)
	for _, r := range j.experiment(id(1)).Replicas {
		j.do(id(1), LeaseEnd{Replica: r.Name, Token: r.Token})
	}
	j.do(id(1), longer)
	j.do(id(1), longer)
	exp := j.experiment(id(1))
	if _, evaluated := exp.References()[digest(90)]; evaluated || exp.Phase != Queued || exp.Steps != 50 || len(exp.Cuts) != 1 {
		t.Errorf("%+v, want it queued for 50 steps, with its cut and without the evaluation", exp)
	}
}

func TestAChangeKeepsTheResult(t *testing.T) {
	j := newJournal(t)
	j.do(ID{}, NodePut{Name: "n0", Feature: revisionLevel})
	j.do(ID{}, FeatureLevel{revisionLevel})
	j.running(id(1), "moons")
	first := j.experiment(id(1))
	j.do(id(1), commit(1, 20))
	j.do(id(1), CutAttach{Generation: 1, Step: 20, Part: Part{jobPart, digest(90), 7}})
	j.do(id(1), ExpPhase{Phase: Completed, Message: "done"})
	for _, r := range first.Replicas {
		j.do(id(1), LeaseEnd{Replica: r.Name, Token: r.Token})
	}
	result := j.experiment(id(1)).Cuts[0]
	longer := ExpAmend{Spec: []byte("steps: 90"), Steps: 90}
	j.do(id(1), longer)
	j.do(id(1), longer)
	for step := range uint64(KeptCuts + 1) {
		j.do(id(1), commit(1, 30+step))
	}

	restored, err := Restore(j.s.Snapshot())
	if err != nil {
		t.Fatal(err)
	}
	exp, _ := restored.ByID(id(1))
	if len(exp.Revisions) != 1 {
		t.Fatalf("%d revisions, want 1", len(exp.Revisions))
	}
	r := exp.Revisions[0]
	if !reflect.DeepEqual(r.Result, &result) || !bytes.Equal(r.Spec, first.Spec) || r.Step != 20 || r.Message != "done" {
		t.Errorf("%+v, want the completed cut %+v with the first text", r, result)
	}
	for _, part := range result.Parts {
		if _, kept := restored.References()[part.Digest]; !kept {
			t.Errorf("part %s of the result would be collected as garbage", part.Name)
		}
	}
}

func TestTheLatestChangeKeepsItsCutInEveryPhase(t *testing.T) {
	j := newJournal(t)
	j.do(ID{}, NodePut{Name: "n0", Feature: keepLevel})
	j.do(ID{}, FeatureLevel{revisionLevel})
	j.running(id(1), "moons")
	for _, r := range j.experiment(id(1)).Replicas {
		j.do(id(1), LeaseEnd{Replica: r.Name, Token: r.Token})
	}
	j.refuses(ErrUnsupported, id(1), CutDelete{Step: 10})
	j.do(ID{}, FeatureLevel{keepLevel})
	checkKept := func(want ...uint64) {
		t.Helper()
		restored, err := Restore(j.s.Snapshot())
		if err != nil {
			t.Fatal(err)
		}
		exp, _ := restored.ByID(id(1))
		var steps []uint64
		for _, r := range exp.Revisions {
			if cut := r.Kept(); cut != nil {
				steps = append(steps, cut.Step)
				if _, stays := restored.References()[cut.Manifest]; !stays {
					t.Errorf("the cut of step %d would be collected as garbage", cut.Step)
				}
			}
		}
		if !slices.Equal(steps, want) || restored.Used(exp.Owner) != j.s.Used(exp.Owner) {
			t.Errorf("steps %v are kept, want %v; the owner uses %+v, want %+v", steps, want, j.s.Used(exp.Owner), restored.Used(exp.Owner))
		}
	}
	for i, phase := range []Phase{Completed, Paused, Cancelled, Failed} {
		step := uint64(10 * (i + 1))
		j.do(id(1), ExpPhase{Phase: Running})
		for before := uint64(KeptCuts); before > 0; before-- {
			j.do(id(1), commit(1, step+1-before))
		}
		if phase == Paused {
			j.do(id(1), ExpSet{Desired: Pause})
		}
		j.do(id(1), ExpPhase{Phase: phase})
		j.do(id(1), ExpAmend{Spec: []byte(phase.String()), Steps: 90})
		checkKept(slices.Compact([]uint64{10, step})...)
	}
	before := j.s.Used(j.experiment(id(1)).Owner).Bytes
	j.refuses(ErrConflict, id(1), CutDelete{Version: 1, Step: 10})
	j.do(id(1), CutDelete{Step: 10})
	j.do(id(1), CutDelete{Version: 1, Step: 10})
	checkKept(40)
	if after := j.s.Used(j.experiment(id(1)).Owner).Bytes; after >= before {
		t.Errorf("%d bytes after the deletion of a result, want less than %d", after, before)
	}
	j.do(id(1), CutDelete{Step: 40})
	checkKept()
	if n := len(j.experiment(id(1)).Cuts); n != KeptCuts {
		t.Errorf("%d last cuts, want all %d", n, KeptCuts)
	}
}

func TestACancelledExperimentGoesOn(t *testing.T) {
	j := newJournal(t)
	j.do(ID{}, NodePut{Name: "n0", Feature: revisionLevel})
	j.do(ID{}, FeatureLevel{amendLevel})
	j.running(id(1), "moons")
	j.do(id(1), ExpSet{Desired: Cancel})
	j.do(id(1), ExpPhase{Phase: Cancelled})
	longer := ExpSet{Limit: new(time.Hour)}
	j.refuses(ErrConflict, id(1), longer)
	j.refuses(ErrConflict, id(1), ExpSet{Desired: Run})

	j.do(ID{}, FeatureLevel{revisionLevel})
	j.do(id(1), longer)
	j.do(id(1), ExpSet{Desired: Run})
	if exp := j.experiment(id(1)); exp.Phase != Queued || exp.Desired != Run || exp.Terms.Limit != time.Hour {
		t.Errorf("%v, to %v, for %v, want it queued to run for an hour", exp.Phase, exp.Desired, exp.Terms.Limit)
	}
}
