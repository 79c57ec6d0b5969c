package taskpool

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/transport"
)

func reversed(_ context.Context, task []byte) ([]byte, error) {
	answer := slices.Clone(task)
	slices.Reverse(answer)
	return answer, nil
}

// Whatever replica 1 does, every answer is right, and replica 2 takes over.
func TestAnswersDoNotDependOnReplicas(t *testing.T) {
	for name, tc := range map[string]struct {
		work    func(ctx context.Context, die func(), task []byte) ([]byte, error)
		warning string
	}{
		"sound":         {func(ctx context.Context, _ func(), task []byte) ([]byte, error) { return reversed(ctx, task) }, ""},
		"other numbers": {func(_ context.Context, _ func(), task []byte) ([]byte, error) { return task, nil }, "replica 1 computes other numbers"},
		"failing":       {func(context.Context, func(), []byte) ([]byte, error) { return nil, errors.New("no memory") }, "no memory"},
		"ending within a task": {func(ctx context.Context, die func(), _ []byte) ([]byte, error) {
			die()
			<-ctx.Done()
			return nil, ctx.Err()
		}, "replica 1 is lost"},
	} {
		t.Run(name, func(t *testing.T) {
			warned := ""
			pool, err := Start(t.Context(), Options{Size: 3, Server: transport.ServerOptions{Listen: "127.0.0.1:0", Token: "t"}, Warn: func(text string) { warned += text }})
			if err != nil {
				t.Fatal(err)
			}
			var replicas sync.WaitGroup
			defer replicas.Wait()
			defer pool.Close()
			serve := func(ctx context.Context, id int, work Worker) {
				replicas.Go(func() {
					if err := Serve(ctx, transport.Options{URL: pool.URL(), Token: "t"}, id, work); err != nil {
						t.Error(err)
					}
				})
			}
			mortal, die := context.WithCancel(t.Context())
			defer die()
			serve(mortal, 1, func(ctx context.Context, task []byte) ([]byte, error) { return tc.work(ctx, die, task) })
			serve(t.Context(), 2, reversed)
			pool.Await(t.Context())
			pool.acquire("") // the leader is busy
			for _, size := range []int{5, 0, transport.MaxPayload, 2*transport.MaxPayload + 1, 7} {
				task := make([]byte, size)
				for i := range task {
					task[i] = byte(i % 251)
				}
				want, _ := reversed(t.Context(), task)
				if got, err := pool.Do(t.Context(), "test", task, reversed); err != nil || !bytes.Equal(got, want) {
					t.Errorf("a task of %d bytes: a wrong answer of %d, %v", size, len(got), err)
				}
			}
			if done := pool.Done(); !strings.Contains(warned, tc.warning) || (done[2] == 0) != (tc.warning == "") {
				t.Errorf("tasks %v, warning %q; want %q", done, warned, tc.warning)
			}
		})
	}
}
