package samplejob

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/sampling"
)

func reversed(_ context.Context, task []byte) ([]byte, error) {
	answer := slices.Clone(task)
	slices.Reverse(answer)
	return answer, nil
}

// Whatever the first of two helpers does, every answer is right, and those that can do the work share it evenly.
func TestAnswersDoNotDependOnReplicas(t *testing.T) {
	for name, tc := range map[string]struct {
		answer    sampling.Worker
		leadWorks bool
		tasks     []int
		warning   string
	}{
		"sound":         {reversed, true, []int{4, 4, 4}, ""},
		"an idle lead":  {reversed, false, []int{6, 6}, ""},
		"other numbers": {func(_ context.Context, task []byte) ([]byte, error) { return task, nil }, true, []int{6, 0, 6}, "other numbers"},
		"failing":       {func(context.Context, []byte) ([]byte, error) { return nil, refusal("no memory") }, true, []int{6, 0, 6}, "no memory"},
		"another model": {func(context.Context, []byte) ([]byte, error) { return nil, refusal("") }, false, []int{0, 12}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			warned := ""
			p := newPool(2, tc.leadWorks, func(text string) { warned += text })
			p.open([]bool{true, true}, true, func(ctx context.Context, helper int, kind byte, payload []byte) ([]byte, error) {
				if helper == 0 && kind == messageTask {
					return tc.answer(ctx, payload)
				}
				return reversed(ctx, payload)
			})
			stage := &sampling.Stage{Local: reversed, Verify: true}
			for part := range 12 {
				if got, err := sampling.Do(t.Context(), p, stage, part, []byte{byte(part), 99}); err != nil || !bytes.Equal(got, []byte{99, byte(part)}) {
					t.Errorf("part %d: %v, %v", part, got, err)
				}
			}
			if !slices.Equal(p.tasks(), tc.tasks) || !strings.Contains(warned, tc.warning) || (warned == "") != (tc.warning == "") {
				t.Errorf("tasks %v, warning %q; want %v, %q", p.tasks(), warned, tc.tasks, tc.warning)
			}
		})
	}
}

// The task of a lost helper waits for the next generation, whose helper is set up again.
func TestATaskOutlastsItsGeneration(t *testing.T) {
	p := newPool(1, false, func(text string) { t.Error(text) })
	lost := make(chan struct{})
	p.open([]bool{true}, true, func(_ context.Context, _ int, kind byte, _ []byte) ([]byte, error) {
		if kind == messageSetup {
			return nil, nil
		}
		close(lost)
		return nil, errors.New("lost")
	})
	var kinds []byte
	var next sync.WaitGroup
	defer next.Wait()
	next.Go(func() {
		<-lost
		p.suspend(func() {})
		p.open([]bool{true}, true, func(ctx context.Context, _ int, kind byte, payload []byte) ([]byte, error) {
			kinds = append(kinds, kind)
			return reversed(ctx, payload)
		})
	})
	got, err := sampling.Do(t.Context(), p, &sampling.Stage{}, 0, []byte{1, 2})
	if err != nil || !bytes.Equal(got, []byte{2, 1}) || !bytes.Equal(kinds, []byte{messageSetup, messageTask}) {
		t.Errorf("%v, %v after the messages %v", got, err, kinds)
	}
}

// A long task goes on over the end of a step, and meanwhile the lead does the parts of its helper, which is not released.
func TestTheLeadStandsInForAHelperWithATaskAside(t *testing.T) {
	p := newPool(2, true, func(text string) { t.Error(text) })
	p.oneCore = true
	begun, stepEnds := make(chan struct{}), make(chan struct{})
	p.open([]bool{true, true}, true, func(_ context.Context, _ int, kind byte, _ []byte) ([]byte, error) {
		if kind == messageSetup {
			return nil, nil
		}
		close(begun)
		<-stepEnds
		return nil, errPending
	})
	var long sync.WaitGroup
	long.Go(func() {
		if got, err := sampling.Do(t.Context(), p, &sampling.Stage{}, sampling.Aside, nil); err != nil || string(got) != "late" {
			t.Errorf("%q, %v; want the answer of the next step", got, err)
		}
	})
	<-begun
	if _, err := sampling.Do(t.Context(), p, &sampling.Stage{Local: reversed}, 2, nil); err != nil {
		t.Error(err)
	}
	p.suspend(func() { close(stepEnds) })
	p.keep(0)
	if released := p.releaseSpare(); !slices.Equal(released, []bool{true, false}) {
		t.Errorf("released %v, want only the idle helper", released)
	}
	p.open([]bool{false, true}, false, func(_ context.Context, helper int, kind byte, _ []byte) ([]byte, error) {
		if helper != 1 || kind != messagePoll {
			t.Errorf("message %d to helper %d, want a poll of the second", kind, helper)
		}
		return []byte("late"), nil
	})
	long.Wait()
	if released := p.releaseSpare(); !slices.Equal(p.tasks(), []int{1, 0, 1}) || slices.Contains(released, false) {
		t.Errorf("tasks %v, released %v; want [1 0 1], and both", p.tasks(), released)
	}
}
