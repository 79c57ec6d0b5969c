package training

import (
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/evaluate/evaluation"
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
		{"a log Z that broke", []look{{evaluation.NLLKey, 40}, {evaluation.NLLKey, 30}, {evaluation.NLLKey, 28}, {evaluation.NLLInDoubtKey, -500}, {evaluation.NLLInDoubtKey, -2017}, {evaluation.NLLInDoubtKey, -9000}}, true, 200, 500},
		{"never better than the start", []look{{evaluation.NLLKey, 14}, {evaluation.NLLKey, 15}, {evaluation.NLLKey, 16}, {evaluation.NLLKey, 17}}, true, 0, 300},
		{"in doubt at first", []look{{evaluation.NLLInDoubtKey, 1}, {evaluation.NLLInDoubtKey, 1}, {evaluation.NLLInDoubtKey, 1}, {evaluation.NLLInDoubtKey, 1}, {evaluation.NLLKey, 20}, {evaluation.NLLKey, 19}}, true, 500, -1},
		{"always in doubt", []look{{evaluation.NLLInDoubtKey, 3}, {evaluation.NLLInDoubtKey, 2}, {evaluation.NLLInDoubtKey, 1}, {evaluation.NLLInDoubtKey, 0}}, false, 0, -1},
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
