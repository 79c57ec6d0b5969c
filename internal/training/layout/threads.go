package layout

import (
	"context"
	"fmt"

	"github.com/kelvin-ebm/kelvin/internal/model"
	"github.com/kelvin-ebm/kelvin/internal/recipes"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
)

// minWorkOfThread is the multiply-adds that a thread must have in one pass through the network. Its gradient then takes about half a
// millisecond, which is long beside the time in which threads wake each other.
const minWorkOfThread = 5e6

// ChooseThreads sets backend.threads of a new model that trains on so many cores, unless its user has. The shards share the cores, and not
// the replicas that hold them, so that the bits of given shards do not depend on the replicas. It fails if the network cannot be built.
func ChooseThreads(ctx context.Context, m *model.Model, cores int) error {
	cfg, shards := m.Config, m.Layout()
	if cores /= shards.NumShards(); cores <= backend.DefaultConfig().Threads || !recipes.LeavesThreadsOpen(cfg) {
		return nil
	}
	work, err := model.CountWork(ctx, m)
	if err != nil {
		return fmt.Errorf("choose backend.threads: %w", err)
	}
	rows := cfg.Train.Batch
	if cfg.Loss.Chains() {
		rows = max(rows+shards.Chains, shards.Rungs*shards.Chains)
	}
	recipes.ChooseThreads(cfg, countThreads(float64(work.MultiplyAdds())*float64(rows)/float64(shards.PerGroup()), cores))
	return nil
}

// countThreads returns the threads for passes of so many multiply-adds: at least the default, and otherwise at most the cores. Below these
// it is a power of two, so that different machines often have the same bits.
func countThreads(multiplyAdds float64, cores int) int {
	threads := backend.DefaultConfig().Threads
	for threads < cores && multiplyAdds >= 2*float64(threads)*minWorkOfThread {
		threads = min(2*threads, cores)
	}
	return threads
}
