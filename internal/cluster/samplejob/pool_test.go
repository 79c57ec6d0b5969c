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
		"other numbers": {func(_ context.Context, task []byte) ([]byte, error) { return task, nil }, true, []int{6, 0, 5}, "other numbers"},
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
				if got, err := p.Do(t.Context(), stage, part, []byte{byte(part), 99}); err != nil || !bytes.Equal(got, []byte{99, byte(part)}) {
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
		p.suspend()
		p.open([]bool{true}, true, func(ctx context.Context, _ int, kind byte, payload []byte) ([]byte, error) {
			kinds = append(kinds, kind)
			return reversed(ctx, payload)
		})
	})
	got, err := p.Do(t.Context(), &sampling.Stage{}, 0, []byte{1, 2})
	if err != nil || !bytes.Equal(got, []byte{2, 1}) || !bytes.Equal(kinds, []byte{messageSetup, messageTask}) {
		t.Errorf("%v, %v after the messages %v", got, err, kinds)
	}
}
