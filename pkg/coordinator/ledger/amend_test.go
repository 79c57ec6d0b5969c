package ledger

import "testing"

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
