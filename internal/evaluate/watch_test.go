package evaluate

import (
	"slices"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/progress"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// healthyRecord is a record of a training that goes well; change makes another of it.
func healthyRecord(step int, change func(*runlog.Record)) runlog.Record {
	r := runlog.Record{Step: step}
	r.Set("grad_norm", 2)
	r.Set("learning_rate", 0.01)
	r.Set("energy_data", 3.1)
	r.Set("energy_model", 3.0)
	r.Set("suggested_rungs", 4)
	r.SetList("swap_accept", []float64{0.8, 0.7, 0.75})
	r.SetList("explorer_accept", []float64{1, 0.6, 0.55, 0.57})
	r.SetList("step_size", []float64{0.5, 0.1, 0.05, 0.01})
	if change != nil {
		change(&r)
	}
	return r
}

// What goes wrong at step 200 is said when it has lasted for 100 steps, once, and marks the records as long as it lasts.
func TestWatch(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		name, key string
		change    func(*runlog.Record)
		want      []string
	}{
		{"all is well", "", nil, nil},
		{"neighbours that do not swap", "dead_swaps", func(r *runlog.Record) { r.SetList("swap_accept", []float64{0.8, 0, 0.001}) },
			[]string{"rungs 1–2, 2–3 have not swapped since step 200", "tempering.rungs of 8 or more"}},
		{"a pair that seldom swaps", "", func(r *runlog.Record) { r.SetList("swap_accept", []float64{0.8, 0.02, 0.7}) }, nil},
		{"no gradient left", "collapsed", func(r *runlog.Record) { r.Set("grad_norm", 1e-7) },
			[]string{"collapsed", "since step 200 its gradient is 1e-07, where it was 2", "smaller optimizer.lr than 0.01"}},
		{"a gradient that becomes small", "", func(r *runlog.Record) { r.Set("grad_norm", 1e-3) }, nil},
		{"a rung that never moves", "frozen_chains", func(r *runlog.Record) { r.SetList("explorer_accept", []float64{1, 0.6, 0, 0.5}) },
			[]string{"the chains of rung 2 have stood still since step 200"}},
		{"steps that shrank to nothing", "frozen_chains", func(r *runlog.Record) { r.SetList("step_size", []float64{0.5, 0.1, 0.05, 1e-9}) },
			[]string{"the chains of rung 3 have stood still"}},
		{"chains that left the data", "chains_astray", func(r *runlog.Record) { r.Set("energy_model", -400) },
			[]string{"at least 403 nats below"}},
		{"a loss without chains", "", func(r *runlog.Record) {
			r.Values = slices.DeleteFunc(r.Values, func(v runlog.Value) bool { return v.List != nil || strings.HasPrefix(v.Key, "energy") })
		}, nil},
	} {
		t.Run(tc.name, func(t *testing.T) {
			w := NewWatch(nil, nil)
			var said []progress.Trouble
			at := 0
			for step := 10; step <= 500; step += 10 {
				change := tc.change
				if step < 200 {
					change = nil
				}
				rec := healthyRecord(step, change)
				if fresh := w.See(&rec); len(fresh) > 0 {
					said, at = append(said, fresh...), step
				}
				if _, marked := rec.Number(tc.key); tc.key != "" && marked != (step >= 300) {
					t.Fatalf("step %d: marked %t", step, marked)
				}
			}
			if tc.key == "" {
				if len(said) > 0 {
					t.Fatalf("said %v", said)
				}
				return
			}
			if len(said) != 1 || at != 300 || said[0].Key != tc.key || len(w.Lasting()) != 1 {
				t.Fatalf("at step %d: %+v, want %s alone, at step 300", at, said, tc.key)
			}
			for _, want := range tc.want {
				if !strings.Contains(said[0].Text, want) {
					t.Errorf("%q, want it to hold %q", said[0].Text, want)
				}
			}
			if rec := healthyRecord(510, nil); len(w.See(&rec)) > 0 || len(w.Lasting()) > 0 {
				t.Errorf("a good record, and still %+v", w.Lasting())
			}
		})
	}
}

// A gradient that was never there is no collapse, and a continued run knows what was said before.
func TestWatchOfAnOlderRun(t *testing.T) {
	t.Parallel()
	var before []runlog.Record
	for step := 10; step <= 300; step += 10 {
		before = append(before, healthyRecord(step, func(r *runlog.Record) { r.Set("grad_norm", 0) }))
	}
	w := NewWatch(nil, before)
	if l := w.Lasting(); len(l) != 1 || !strings.Contains(l[0].Text, "exactly 0 up to step 300") {
		t.Fatalf("%+v", l)
	}
	rec := healthyRecord(310, func(r *runlog.Record) { r.Set("grad_norm", 0) })
	if fresh := w.See(&rec); len(fresh) > 0 {
		t.Errorf("said again: %+v", fresh)
	}
}
