package training

import (
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// The best weights are those of the best likelihood that may be quoted, the start among them. A doubtful one is a look without a better one.
func TestEarlyStopTakesLikelihoodsThatMayBeQuoted(t *testing.T) {
	t.Parallel()
	type look struct {
		key string
		nll float64
	}
	for _, tc := range []struct {
		name  string
		looks []look // at steps 0, 100, 200, …
		found bool
		best  int
		over  int // the step after which it is over; −1 for never
	}{
		{"a log Z that broke", []look{{evaluate.NLLKey, 40}, {evaluate.NLLKey, 30}, {evaluate.NLLKey, 28}, {evaluate.NLLInDoubtKey, -500}, {evaluate.NLLInDoubtKey, -2017}, {evaluate.NLLInDoubtKey, -9000}}, true, 200, 500},
		{"never better than the start", []look{{evaluate.NLLKey, 14}, {evaluate.NLLKey, 15}, {evaluate.NLLKey, 16}, {evaluate.NLLKey, 17}}, true, 0, 300},
		{"in doubt at first", []look{{evaluate.NLLInDoubtKey, 1}, {evaluate.NLLInDoubtKey, 1}, {evaluate.NLLInDoubtKey, 1}, {evaluate.NLLInDoubtKey, 1}, {evaluate.NLLKey, 20}, {evaluate.NLLKey, 19}}, true, 500, -1},
		{"always in doubt", []look{{evaluate.NLLInDoubtKey, 3}, {evaluate.NLLInDoubtKey, 2}, {evaluate.NLLInDoubtKey, 1}, {evaluate.NLLInDoubtKey, 0}}, false, 0, -1},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			early, over := earlyStop{patience: 3}, -1
			for i, l := range tc.looks {
				rec := runlog.Record{Step: 100 * i}
				rec.Set(l.key, l.nll)
				early.see(rec)
				if early.over() && over < 0 {
					over = rec.Step
				}
			}
			if early.found != tc.found || early.step != tc.best || over != tc.over {
				t.Errorf("best %t, %d, over after %d; want %t, %d, %d", early.found, early.step, over, tc.found, tc.best, tc.over)
			}
		})
	}
}

func TestASlumpIsSaidOnce(t *testing.T) {
	now, step := time.Unix(1, 0), 0
	var s slowdown
	// minutes trains for so long with steps of one length, and returns what was said.
	minutes := func(n int, each time.Duration) (said []string) {
		for end := now.Add(time.Duration(n) * time.Minute); now.Before(end); {
			now, step = now.Add(each), step+1
			if text := s.see(step, now); text != "" {
				said = append(said, text)
			}
		}
		return said
	}
	if said := minutes(10, 100*time.Millisecond); said != nil {
		t.Errorf("%q at an even pace", said)
	}
	now = now.Add(2 * time.Minute) // without replicas
	if said := minutes(5, 150*time.Millisecond); said != nil {
		t.Errorf("%q after an interruption", said)
	}
	for range 2 { // and again once it was over
		said := minutes(10, 2*time.Second)
		if len(said) != 1 || !strings.Contains(said[0], "a step takes 2 s, and took 0.1 s") {
			t.Errorf("%q, want one line with both lengths", said)
		}
		minutes(3, 100*time.Millisecond)
	}
}
