package remote

import (
	"testing"

	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

func TestUsualCardsOfAPool(t *testing.T) {
	var pool []api.PoolReplica
	add := func(process, platform string, n int) {
		for range n {
			pool = append(pool, api.PoolReplica{Process: process, Platform: "v1 on " + platform + ", more"})
		}
	}
	for _, step := range []struct {
		process, platform string
		n, want           int
	}{{"", "xla:cpu", 20, 0}, {"", "xla:cuda", 3, 1}, {"a", "", 8, 8}, {"b", "xla:cuda", 4, 8}, {"c", "xla:cuda", 4, 8}, {"d", "xla:cuda", 4, 4}} {
		if add(step.process, step.platform, step.n); usualCards(pool) != step.want {
			t.Errorf("after %+v: %d cards", step, usualCards(pool))
		}
	}
}
