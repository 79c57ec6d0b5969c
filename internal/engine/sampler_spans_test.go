package engine

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine/ladder"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/models"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// spanHelpers are other processes, one for each shard but the first, that count what they send.
type spanHelpers struct {
	start   func() *Sampler
	helpers []*Sampler

	mu              sync.Mutex
	messages, bytes []int // by shard
	loseAt          int   // shard 1 gets a new helper at its message with this number; 0 for never
}

func newSpanHelpers(t *testing.T, b *backend.Backend, cfg SamplerConfig, theta []float32) *spanHelpers {
	h := &spanHelpers{messages: make([]int, cfg.Shards), bytes: make([]int, cfg.Shards), helpers: make([]*Sampler, cfg.Shards)}
	h.start = func() *Sampler {
		s := must[*Sampler](t)(NewSampler(b, cfg))
		t.Cleanup(s.Close)
		if err := s.StartAt(theta, cfg.Start, nil); err != nil {
			t.Error(err)
		}
		return s
	}
	return h
}

func (h *spanHelpers) borrow(shard int, work func(func([]byte) ([]byte, error), bool) error) error {
	if shard == 0 {
		return work(nil, false)
	}
	h.mu.Lock()
	fresh := h.helpers[shard] == nil
	if fresh || shard == 1 && h.messages[shard] == h.loseAt {
		h.helpers[shard] = h.start()
	}
	h.mu.Unlock()
	return work(func(task []byte) ([]byte, error) {
		answer, err := h.helpers[shard].ScanShard(task)
		h.mu.Lock()
		defer h.mu.Unlock()
		h.messages[shard]++
		h.bytes[shard] += len(answer)
		return answer, err
	}, fresh)
}

// spanModel returns the configuration of a ladder of six rungs for an MLP, with its weights.
func spanModel(t *testing.T, b *backend.Backend, dim int, ladders tempering.Config, shards int) (SamplerConfig, []float32) {
	network := must[*models.MLP](t)(models.NewMLP(dim, models.MLPConfig{Hidden: []int{4}, Activation: "silu", Init: "torch"}))
	ladders.Rungs = 6
	cfg := temperedConfig(network, 1, 0.1, ladders)
	cfg.Spec.Base, cfg.Spec.Sampler.Steps = cfg.Spec.Reference, 2
	cfg.Shards, cfg.Programs = shards, &Programs{}
	t.Cleanup(cfg.Programs.Close)
	return cfg, backend.To32(models.InitParams(network, 1))
}

func startedSampler(t *testing.T, b *backend.Backend, cfg SamplerConfig, theta []float32) *Sampler {
	s := must[*Sampler](t)(NewSampler(b, cfg))
	t.Cleanup(s.Close)
	if err := s.Start(theta); err != nil {
		t.Fatal(err)
	}
	return s
}

// A round is one message to each replica and one back, with less than a third of the bytes that its states have in all scans.
func TestMessagesAndBytesOfARound(t *testing.T) {
	const scans, gap = 64, 16
	b := testutil.Backend(t, backend.Go)
	for _, tc := range []struct{ replicas, ladders, dim int }{{2, 128, 10}, {8, 32, 196}, {64, 64, 32}} {
		t.Run(fmt.Sprintf("%d replicas", tc.replicas), func(t *testing.T) {
			cfg, theta := spanModel(t, b, tc.dim, tempering.Config{Chains: tc.ladders}, tc.replicas)
			s, h := startedSampler(t, b, cfg, theta), newSpanHelpers(t, b, cfg, theta)
			ctx := ladder.WithOutlook(t.Context(), &ladder.Outlook{Borrow: h.borrow, SpanTime: time.Hour, Draws: func(scan int) bool { return scan%gap == 0 }})
			must[*tempering.Round](t)(s.Round(ctx, RoundOptions{Scans: 1})) // the first scan is verified and timed
			for _, adapt := range []bool{true, false} {
				clear(h.messages)
				clear(h.bytes)
				h.loseAt = -1
				must[*tempering.Round](t)(s.Round(ctx, RoundOptions{Scans: scans, Adapt: adapt}))
				states := scans * cfg.Spec.rows() / tc.replicas * tc.dim * size[float32]()
				t.Logf("%d bytes, %.3f of the states", slices.Max(h.bytes), float64(slices.Max(h.bytes))/float64(states))
				if slices.Min(h.messages[1:]) != 1 || slices.Max(h.messages) != 1 || 3*slices.Max(h.bytes) >= states {
					t.Errorf("messages %v and bytes %v, want one each, and less than a third of %d", h.messages, h.bytes, states)
				}
			}
		})
	}
}

// Neither the length of the spans, nor their places, nor the loss of a helper changes a bit.
func TestSpansChangeNothing(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	for name, ladders := range map[string]tempering.Config{
		"states":                  {Chains: 8},
		"labels in windows":       {Chains: 8, Exchange: "label", Schedule: "windowed", Window: 3},
		"a moving reference, seo": {Chains: 8, Reference: "variational", Schedule: "seo"},
	} {
		t.Run(name, func(t *testing.T) {
			cfg, theta := spanModel(t, b, 32, ladders, 4)
			cfg.Start.Rounds = variationalRound
			result := func(o ladder.Outlook) string {
				s, text := startedSampler(t, b, cfg, theta), ""
				for _, round := range []RoundOptions{{Scans: 7, Adapt: true}, {Scans: 9, Adapt: true}, {Scans: 20}} {
					r := must[*tempering.Round](t)(s.Round(ladder.WithOutlook(t.Context(), &o), round))
					text += fmt.Sprint(r.LogZ.Bridge, r.RHat, r.RhoV, r.Accept, r.StepSizes, r.Restarts, must[string](t)(s.Digest()))
				}
				return text
			}
			want := result(ladder.Outlook{SpanTime: 1})
			for _, loseAt := range []int{-1, 2, 8} {
				h := newSpanHelpers(t, b, cfg, theta)
				h.loseAt = loseAt
				everyThird := func(scan int, _ uint64) bool { return scan%3 == 0 }
				if got := result(ladder.Outlook{Borrow: h.borrow, SpanTime: time.Hour, MayEnd: everyThird}); got != want {
					t.Errorf("a loss at message %d:\n%s\nwant\n%s", loseAt, got, want)
				}
			}
		})
	}
}

// A program that sends the tasks anywhere, also to the sampler itself, and reads the chains after every scan, gets the same states.
func TestDelegateToAnySampler(t *testing.T) {
	b := testutil.Backend(t, backend.Go)
	cfg, theta := spanModel(t, b, 3, tempering.Config{Chains: 4}, 2)
	draws := func(s *Sampler) (all []float32) {
		round(t, s, RoundOptions{Scans: 6, Adapt: true}, nil)
		round(t, s, RoundOptions{Scans: 9}, func(x []float32) { all = append(all, x...) })
		return all
	}
	s, other, tasks := startedSampler(t, b, cfg, theta), startedSampler(t, b, cfg, theta), make([]int, cfg.Shards)
	s.delegateShards(func(shard int, task []byte) ([]byte, error) {
		if tasks[shard]++; tasks[shard]%3 == 0 {
			return s.ScanShard(task)
		}
		return other.ScanShard(task)
	})
	if !slices.Equal(draws(s), draws(startedSampler(t, b, cfg, theta))) || slices.Min(tasks) == 0 {
		t.Errorf("other states after %v tasks", tasks)
	}
}
