package ledger

import (
	"testing"
	"time"
)

// Terms can be changed while an experiment lives; how long it is kept, afterwards too.
func TestTermsChange(t *testing.T) {
	j := upgraded(t)
	exp := moons("moons")
	exp.Terms = Terms{Limit: time.Hour}
	j.do(id(1), exp)
	day, none := 24*time.Hour, time.Duration(0)
	j.do(id(1), ExpSet{Limit: &day, Keep: &day})
	j.do(id(1), ExpPhase{Phase: Cancelled})
	ended := j.experiment(id(1)).Changed
	j.refuses(ErrConflict, id(1), ExpSet{Limit: &none})
	j.refuses(ErrConflict, id(1), ExpSet{Limit: &none, Keep: &none})
	j.do(id(1), ExpSet{Keep: &none})
	e := j.experiment(id(1))
	if at, is := e.Ended(); !is || !at.Equal(ended) {
		t.Errorf("ended at %v, %v, want %v", at, is, ended)
	}
	if want := (Terms{Limit: day}); e.Terms != want || e.Events[len(e.Events)-1].Text != "kept after its end: 0s" {
		t.Errorf("%+v, %+v, want %+v", e.Terms, e.Events, want)
	}
}

// An owner's experiments have at most the priority that is set; those that had more keep it.
func TestHighestPriority(t *testing.T) {
	j := upgraded(t)
	high, higher, low := int32(7), int32(8), int32(-1)
	first := moons("first")
	first.Priority = high
	j.do(id(1), first)
	j.do(ID{}, QuotaPut{Quota{Owner: "ada", Capped: true}})
	second := moons("second")
	second.Priority = 1
	j.refuses(ErrQuota, id(2), second)
	second.Priority = 0
	j.do(id(2), second)
	j.refuses(ErrQuota, id(2), ExpSet{Priority: &high})
	j.refuses(ErrQuota, id(1), ExpSet{Priority: &higher})
	j.do(id(1), ExpSet{Want: ptr(2)})
	j.do(id(1), ExpSet{Priority: &low})
	j.refuses(ErrQuota, id(1), ExpSet{Priority: &high})
	j.do(ID{}, QuotaPut{Quota{Owner: "ada"}})
	j.do(id(1), ExpSet{Priority: &high})
}
