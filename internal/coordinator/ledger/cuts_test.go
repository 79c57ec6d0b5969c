package ledger

import (
	"testing"
)

func TestGenerations(t *testing.T) {
	j := newJournal(t)
	j.refuses(ErrNotFound, id(1), GenerationOpen{Number: 1, From: Start})
	j.do(id(1), moons("moons"))
	all := []string{"a", "b", "a"}
	j.refuses(ErrNotFound, id(1), GenerationOpen{Number: 1, Holders: all, From: Start})
	j.do(id(1), Register{Replica: "a"})
	b := j.do(id(1), Register{Replica: "b"})
	j.refuses(ErrStale, id(1), GenerationOpen{Number: 2, Holders: all, From: Start})
	j.refuses(ErrInvalid, id(1), GenerationOpen{Number: 1, Holders: all[:2], From: Start})
	j.refuses(ErrNotFound, id(1), GenerationOpen{Number: 1, Holders: all, From: 0})
	j.do(id(1), GenerationOpen{Number: 1, Holders: all, From: Start})
	j.refuses(ErrStale, id(1), GenerationOpen{Number: 1, Holders: []string{"a", "a", "a"}, From: Start})
	j.do(id(1), commit(1, 10))
	j.do(id(1), GenerationOpen{Number: 1, Holders: all, From: Start}) // again, though there is a cut now
	j.do(id(1), commit(1, 20))
	j.do(id(1), commit(1, 30))
	j.refuses(ErrConflict, id(1), GenerationOpen{Number: 2, Holders: all, From: Start})
	j.refuses(ErrNotFound, id(1), GenerationOpen{Number: 2, Holders: all, From: 25})
	j.do(id(1), LeaseEnd{Replica: "b", Token: b, Lost: true})
	j.refuses(ErrNotFound, id(1), GenerationOpen{Number: 2, Holders: all, From: 20})
	j.do(id(1), GenerationOpen{Number: 2, Holders: []string{"a", "a", "a"}, From: 20})
	e := j.experiment(id(1))
	if e.Generation != 2 || e.From != 20 || len(e.Cuts) != 2 || e.Cuts[1].Step != 20 {
		t.Errorf("generation %d from %d, cuts %v", e.Generation, e.From, e.Cuts)
	}
	j.do(id(1), GenerationOpen{Number: 3, From: 20})
	if e := j.experiment(id(1)); e.Holders != nil {
		t.Errorf("holders %v, want none", e.Holders)
	}
	j.do(id(1), ExpPhase{Phase: Failed})
	j.refuses(ErrConflict, id(1), GenerationOpen{Number: 4, Holders: []string{"a", "a", "a"}, From: 20})
	j.do(id(1), GenerationOpen{Number: 4, From: 20})
}

func TestCuts(t *testing.T) {
	j := newJournal(t)
	j.refuses(ErrNotFound, id(1), commit(1, 10))
	j.do(id(1), moons("moons"))
	j.refuses(ErrConflict, id(1), commit(0, 10)) // nobody works
	j.do(id(1), ExpPhase{Phase: Cancelled})
	j.do(id(1), ExpDelete{})
	j.running(id(2), "moons")
	first := commit(1, 10)
	j.do(id(2), first)
	j.refuses(ErrStale, id(2), commit(2, 20))
	j.refuses(ErrStale, id(2), commit(0, 20))
	j.refuses(ErrConflict, id(2), commit(1, 9))
	another := first
	another.Manifest = digest(77)
	j.refuses(ErrConflict, id(2), another)
	for step := uint64(20); step <= 50; step += 10 {
		j.do(id(2), commit(1, step))
	}
	e := j.experiment(id(2))
	if len(e.Cuts) != KeptCuts || e.Cuts[0].Step != 30 || e.Cuts[KeptCuts-1].Index != e.Version {
		t.Errorf("cuts %v", e.Cuts)
	}
	j.refuses(ErrConflict, id(2), first) // it is not kept any more
	j.do(id(2), ExpPhase{Phase: Completed})
	j.refuses(ErrConflict, id(2), commit(1, 60))
	j.do(id(2), commit(1, 50)) // again
}

func TestConservation(t *testing.T) {
	for name, sum := range map[string]Conservation{
		"a label is there twice":            {Ladders: 2, Rungs: 3, Labels: 5},
		"labels without ladders":            {Labels: 1},
		"a walker too many":                 {Ladders: 2, Rungs: 3, Labels: 6, Created: 9, Retired: 3, Live: 7},
		"more retired than created":         {Ladders: 2, Rungs: 3, Labels: 6, Created: 1, Retired: 2, Live: 1<<64 - 1},
		"a product beyond 64 bits":          {Ladders: 1 << 40, Rungs: 1 << 40},
		"a product that wraps to the right": {Ladders: 1 << 63, Rungs: 2, Labels: 0},
	} {
		t.Run(name, func(t *testing.T) {
			j := newJournal(t)
			j.running(id(1), "moons")
			j.do(id(1), commit(1, 10))
			bad := commit(1, 20)
			bad.Conservation = sum
			j.refuses(ErrInconsistent, id(1), bad)
			e := j.experiment(id(1))
			if e.Phase != Inconsistent || e.Message == "" || e.Refused == nil || e.Refused.Step != 20 || len(e.Cuts) != 1 {
				t.Fatalf("%+v", e)
			}
			if _, kept := j.s.References()[bad.Parts[1].Digest]; !kept {
				t.Error("the blobs of the refused cut can be collected: it is the evidence")
			}
			j.refuses(ErrConflict, id(1), commit(1, 30))
			j.refuses(ErrConflict, id(1), GenerationOpen{Number: 2, Holders: []string{"a", "a", "a"}, From: 10})
			j.do(id(1), ExpSet{Desired: Run})
			j.refuses(ErrInconsistent, id(1), bad) // late again: it does not stop the experiment once more
			if e := j.experiment(id(1)); e.Phase != Queued {
				t.Errorf("%s, want queued", e.Phase)
			}
			j.do(id(1), GenerationOpen{Number: 2, Holders: []string{"a", "a", "a"}, From: 10})
			j.do(id(1), commit(2, 20))
			if e := j.experiment(id(1)); e.Refused != nil {
				t.Error("a refused cut is kept after a good one")
			}
		})
	}
	none := Conservation{Created: 3, Retired: 3}
	if law := none.broken(); law != "" {
		t.Errorf("without chains: %s", law)
	}
}

func TestReplacedCut(t *testing.T) {
	j := newJournal(t)
	j.running(id(1), "moons")
	j.do(id(1), commit(1, 10))
	j.do(id(1), commit(1, 20))
	better := commit(2, 10)
	better.Manifest, better.Replace = digest(77), true
	j.refuses(ErrStale, id(1), better)
	working := better
	working.Generation = 1
	j.refuses(ErrConflict, id(1), working)
	j.do(id(1), GenerationOpen{Number: 2, From: 20})
	elsewhere := better
	elsewhere.Step = 15
	j.refuses(ErrNotFound, id(1), elsewhere)
	worse := better
	worse.Conservation.Live++
	j.refuses(ErrInconsistent, id(1), worse)
	if e := j.experiment(id(1)); e.Phase != Running || e.Refused != nil {
		t.Errorf("a bad replacement stopped the experiment: %s", e.Phase)
	}
	j.do(id(1), better)
	e := j.experiment(id(1))
	if len(e.Cuts) != 2 || e.Cuts[0].Manifest != digest(77) || e.Cuts[0].Generation != 2 || e.Cuts[1].Step != 20 {
		t.Errorf("cuts %v", e.Cuts)
	}
	j.do(id(1), ExpPhase{Phase: Degraded})
	last := commit(2, 20)
	last.Manifest, last.Replace = digest(78), true
	j.do(id(1), last)
	j.do(id(1), ExpSet{Desired: Run})
	j.do(id(1), ExpPhase{Phase: Cancelled})
	last.Manifest = digest(79)
	j.refuses(ErrConflict, id(1), last)
}

// rests has an experiment that is paused at the cuts of steps 10, 20 and 30, and the command that puts another one at 20.
func rests(j *journal) CutReplace {
	j.Helper()
	j.running(id(1), "moons")
	for _, step := range []uint64{10, 20, 30} {
		j.do(id(1), commit(1, step))
	}
	j.do(id(1), ExpSet{Desired: Pause})
	j.do(id(1), GenerationOpen{Number: 2, From: 30})
	j.do(id(1), ExpPhase{Phase: Paused})
	return CutReplace{Step: 20, Manifest: digest(77), Parts: []Part{{"chains", digest(78), 50}}, Conservation: whole(1)}
}

func steps(e Experiment) (out []uint64) {
	for _, c := range e.Cuts {
		out = append(out, c.Step)
	}
	return out
}

func TestCutReplace(t *testing.T) {
	for _, tc := range []struct {
		name string
		step uint64
		own  bool // the cut that is kept stays
		want []uint64
	}{
		{"back to a kept one", 20, true, []uint64{10, 20}},
		{"back to the last one, without those who worked", 30, true, []uint64{10, 20, 30}},
		{"another in place of a kept one", 20, false, []uint64{10, 20}},
		{"another in place of the last one", 30, false, []uint64{10, 20, 30}},
		{"one from between", 15, false, []uint64{10, 15}},
		{"one from before all that are kept", 5, false, []uint64{5}},
		{"one from after them", 40, false, []uint64{20, 30, 40}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			j := newJournal(t)
			replace := rests(j)
			replace.Step = tc.step
			if tc.own {
				replace = CutReplace{Step: tc.step}
			}
			before := j.experiment(id(1))
			replace.Version = before.Version
			j.do(id(1), replace)
			e := j.experiment(id(1))
			if got := steps(e); len(got) != len(tc.want) {
				t.Fatalf("cuts of steps %v, want %v", got, tc.want)
			}
			for i, step := range tc.want {
				if e.Cuts[i].Step != step {
					t.Fatalf("cuts of steps %v, want %v", steps(e), tc.want)
				}
			}
			if last := e.Cuts[len(e.Cuts)-1]; tc.own == (last.Manifest == digest(77)) {
				t.Errorf("last cut %+v", last)
			}
			if e.Phase != Paused || e.From != int64(tc.step) {
				t.Errorf("%s from step %d, want it paused at %d", e.Phase, e.From, tc.step)
			}
			if nothing := tc.own && tc.step == 30; nothing != (e.Generation == 2) {
				t.Errorf("generation %d", e.Generation) // what was opened before cannot commit a cut
			}
			j.do(id(1), ExpSet{Desired: Run})
			j.do(id(1), GenerationOpen{Number: e.Generation + 1, Holders: []string{"a", "a", "b"}, From: int64(tc.step)})
			j.refuses(ErrConflict, id(1), replace) // else it would seem to have had an effect
			j.do(id(1), commit(e.Generation+1, tc.step+1))
			j.refuses(ErrConflict, id(1), replace)
		})
	}
}

func TestCutReplaceRefusals(t *testing.T) {
	for _, tc := range []struct {
		name    string
		want    error
		prepare []Command
		change  func(*CutReplace)
	}{
		{"another version", ErrConflict, nil, func(c *CutReplace) { c.Version = 1 }},
		{"people want it to run", ErrConflict, []Command{ExpSet{Desired: Run}}, nil},
		{"it waits for its turn", ErrConflict, []Command{ExpPhase{Phase: Queued}}, nil},
		{"it is closed", ErrConflict, []Command{ExpPhase{Phase: Cancelled}}, nil},
		{"replicas work", ErrConflict, []Command{GenerationOpen{Number: 3, Holders: []string{"a", "a", "b"}, From: 30}}, nil},
		{"a walker is lost", ErrInconsistent, nil, func(c *CutReplace) { c.Conservation.Live++ }},
		{"after the end", ErrInvalid, nil, func(c *CutReplace) { c.Step = 901 }},
		{"a cut that is not kept, and no other", ErrNotFound, nil, func(c *CutReplace) { *c = CutReplace{Step: 15} }},
		{"more bytes than the quota", ErrQuota, []Command{QuotaPut{Quota{Owner: "ada", Bytes: 130}}}, func(c *CutReplace) { c.Parts[0].Bytes = 131 }},
	} {
		t.Run(tc.name, func(t *testing.T) {
			j := newJournal(t)
			replace := rests(j)
			for _, cmd := range tc.prepare {
				exp := id(1)
				if cmd.kind() < kindExpCreate {
					exp = ID{}
				}
				j.do(exp, cmd)
			}
			if tc.change != nil {
				tc.change(&replace)
			}
			j.refuses(tc.want, id(1), replace)
			if e := j.experiment(id(1)); len(e.Cuts) != 3 || e.Refused != nil {
				t.Errorf("cuts of steps %v, want all of them", steps(e))
			}
		})
	}
}

// TestCutReplaceOfAnInconsistentExperiment: who held shards when it stopped holds none any more.
func TestCutReplaceOfAnInconsistentExperiment(t *testing.T) {
	j := newJournal(t)
	j.running(id(1), "moons")
	j.do(id(1), commit(1, 10))
	bad := commit(1, 20)
	bad.Conservation.Live++
	j.refuses(ErrInconsistent, id(1), bad)
	j.do(id(1), CutReplace{Step: 10})
	if e := j.experiment(id(1)); e.Phase != Inconsistent || len(e.Holders) > 0 || e.Refused == nil {
		t.Errorf("%+v, want the refused cut kept, and nobody at work", e)
	}
	j.do(id(1), CutReplace{Step: 20, Manifest: digest(77), Parts: []Part{{"chains", digest(78), 50}}, Conservation: whole(1)})
	if e := j.experiment(id(1)); e.Refused != nil || len(e.Cuts) != 2 {
		t.Errorf("%+v", e)
	}
	j.do(id(1), ExpSet{Desired: Run})
}

func TestCutAttach(t *testing.T) {
	j := newJournal(t)
	rests(j)
	last := j.experiment(id(1)).Cuts[len(j.experiment(id(1)).Cuts)-1]
	attach := CutAttach{Generation: j.experiment(id(1)).Generation, Step: last.Step, Part: Part{"job", digest(90), 7}}
	j.refuses(ErrUnsupported, id(1), attach)
	j.do(ID{}, NodePut{Name: "n0", Feature: jobLevel})
	j.do(ID{}, FeatureLevel{jobLevel})
	j.refuses(ErrStale, id(1), CutAttach{attach.Generation + 1, attach.Step, attach.Part})
	j.refuses(ErrConflict, id(1), CutAttach{attach.Generation, attach.Step - 10, attach.Part})
	j.do(id(1), attach)
	attach.Part.Digest = digest(91)
	j.do(id(1), attach)
	j.do(id(1), attach)
	exp := j.experiment(id(1))
	refs, now := exp.References(), exp.Cuts[len(exp.Cuts)-1]
	if _, kept := refs[digest(90)]; kept || refs[digest(91)] != 7 || len(now.Parts) != len(last.Parts)+1 || now.Manifest != last.Manifest {
		t.Errorf("the cut is %+v, want %+v with only the second part %q", now, last, attach.Part.Name)
	}
	j.do(id(1), ExpPhase{Phase: Cancelled})
	j.refuses(ErrConflict, id(1), CutAttach{attach.Generation, attach.Step, Part{"job", digest(92), 7}})
}
