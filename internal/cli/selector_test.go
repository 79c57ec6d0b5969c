package cli

import (
	"net/http"
	"strings"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// A timeout applies to the whole command: it waits for several experiments at the same time.
func TestSeveralAreWaitedForTogether(t *testing.T) {
	names := []string{"a", "b", "c"}
	for verb, phase := range map[string]string{"pause": api.Paused, "delete": api.Completed} {
		var arrived sync.WaitGroup
		arrived.Add(len(names))
		answers := map[string]any{}
		for _, name := range names {
			exp := moons(phase)
			exp.Name = name
			answers["PATCH /v1/experiments/"+name], answers["DELETE /v1/experiments/"+name] = exp, nil
			var once sync.Once
			answers["GET /v1/experiments/"+name] = func(r *http.Request) any {
				once.Do(arrived.Done)
				all := make(chan struct{})
				go func() {
					arrived.Wait()
					close(all)
				}()
				select {
				case <-all:
				case <-r.Context().Done():
				}
				return exp
			}
		}
		newFakeCluster(t, answers)
		stdout, stderr, code := execute(t.Context(), append([]string{verb, "--wait", "--timeout", "3s"}, names...)...)
		if at := strings.Index(stdout, "a is "); code != 0 || at < 0 || strings.Index(stdout, "b is ") < at || strings.Index(stdout, "c is ") < strings.Index(stdout, "b is ") {
			t.Errorf("%s: code %d, %s%s, want all three, in their order", verb, code, stdout, stderr)
		}
	}
}
