package sampling

import (
	"bytes"
	"context"
	"encoding/gob"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/samplers"
	"github.com/kelvin-ebm/kelvin/pkg/tempering"
)

// oneHelper gives every task to a helper.
type oneHelper struct {
	help Helper

	mu    sync.Mutex
	stage *Stage
	work  Worker
	free  func()
	done  int
}

func (*oneHelper) Size() int { return 4 }

func (h *oneHelper) Borrow(_ context.Context, stage *Stage, _ int, work func(Worker, bool) error) (err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	fresh := stage != h.stage
	if fresh {
		h.close()
		if h.work, h.free, err = h.help(stage.Setup); err != nil {
			return err
		}
		h.stage = stage
	}
	h.done++
	return work(h.work, fresh)
}

func (h *oneHelper) close() {
	if h.free != nil {
		h.free()
	}
}

// A sampling whose tasks another worker does, and that is interrupted while it adapts and while it measures, ends like a plain one.
func TestReplicasAndCheckpointsChangeNothing(t *testing.T) {
	testlength.Heavy(t)
	b, energy := testBackend(t, backend.Go), analytic(t, "harmonic", 5, nil)
	device := func(ladder tempering.Config, tune bool) SampleOptions {
		ladder.Rungs, ladder.Chains = 3, 6
		return SampleOptions{Samples: 120, Burn: 254, Gap: 3, Seed: 1, ReferenceStd: 9, Tune: tune, Tempering: ladder, Sampler: samplers.Config{Kind: "mala", Steps: 2}}
	}
	host, err := Request{Length: Length{Samples: 500, Burn: new(254)}}.Plan(energy)
	if err != nil {
		t.Fatal(err)
	}
	for name, o := range map[string]SampleOptions{
		"host":                    host,
		"device":                  device(tempering.Config{}, false),
		"tuned rungs":             device(tempering.Config{}, true),
		"a moving reference":      device(tempering.Config{Reference: "variational"}, false),
		"labels and random pairs": device(tempering.Config{Exchange: "label", Schedule: "seo"}, false),
	} {
		t.Run(name, func(t *testing.T) {
			want, err := SampleEnergy(WithJob(t.Context(), Job{Divide: true}), b, energy, o)
			if err != nil {
				t.Fatal(err)
			}
			help, err := EnergyHelper(t.Context(), b, energy, o)
			if err != nil {
				t.Fatal(err)
			}
			path, replicas := filepath.Join(t.TempDir(), "s.checkpoint"), &oneHelper{help: help}
			defer replicas.close()
			resume := func(o SampleOptions, stopAt int) (*EnergySamples, error) {
				ctx, cancel := context.WithCancel(t.Context())
				defer cancel()
				c := &Checkpoint{Path: path}
				if err := c.Read(); err != nil && !errors.Is(err, fs.ErrNotExist) {
					return nil, err
				}
				o.Scan = func(made, _ int) {
					if made == stopAt {
						cancel()
					}
				}
				return SampleEnergy(WithJob(ctx, Job{Replicas: replicas, Checkpoint: c, Divide: true}), b, energy, o)
			}
			err = func() error {
				for _, stopAt := range []int{140, 275} {
					if _, err := resume(o, stopAt); err != nil && !errors.Is(err, context.Canceled) {
						return err
					}
				}
				for range 2 { // the second finds it finished
					got, err := resume(o, -1)
					if err != nil {
						return err
					}
					if !slices.Equal(got.X, want.X) || got.Round.LogZ.Bridge != want.Round.LogZ.Bridge || got.Verdict() != want.Verdict() || replicas.done == 0 {
						t.Errorf("after %d tasks: %s, log Z %v; want the samples of %s, %v", replicas.done, got.Verdict(), got.Round.LogZ.Bridge, want.Verdict(), want.Round.LogZ.Bridge)
					}
				}
				o.Samples *= 2
				if more, err := resume(o, -1); err != nil || len(more.Energy) != o.Samples {
					t.Errorf("want %d samples: %v", o.Samples, err)
				}
				o.Seed++
				_, err := resume(o, -1)
				return err
			}()
			if !errors.Is(err, posterior.ErrCheckpoint) {
				t.Errorf("%v, want that only another seed is refused", err)
			}
		})
	}
}

func TestLadderShards(t *testing.T) {
	for _, tc := range []struct{ ladders, wanted, want int }{{16, 8, 8}, {64, 6, 8}, {8, 16, 8}, {100, 8, 10}, {101, 2, 1}, {34, 4, 2}} {
		if got := LadderShards(tc.ladders, tc.wanted); got != tc.want {
			t.Errorf("%d ladders for %d shards: %d, want %d", tc.ladders, tc.wanted, got, tc.want)
		}
	}
}

func TestReplicaShardsAreNotSmall(t *testing.T) {
	for _, tc := range []struct{ rungs, ladders, want int }{{13, 16, 4}, {6, 128, 8}, {32, 16, 8}, {3, 6, 3}, {3, 7, 1}} {
		if got := replicaShards(tc.rungs, tc.ladders); got != tc.want {
			t.Errorf("%d rungs of %d ladders: %d shards, want %d", tc.rungs, tc.ladders, got, tc.want)
		}
	}
}

// A ladder that gets more rungs is divided further, and resumes so.
func TestShardsGrowWithTheRungs(t *testing.T) {
	testlength.Slow(t)
	b, energy := testBackend(t, backend.Go), analytic(t, "harmonic", 20, nil)
	options := SampleOptions{Samples: 1, Gap: 1, Seed: 1, ReferenceStd: 9, Tempering: tempering.Config{Rungs: 3, Chains: 8}, Sampler: samplers.Config{Kind: "mala", Steps: 2}}
	if err := options.complete(energy); err != nil {
		t.Fatal(err)
	}
	temper := func(c *Checkpoint, stopAt int) (*Tempering, error) {
		ctx, cancel := context.WithCancel(WithJob(t.Context(), Job{Checkpoint: c}))
		defer cancel()
		o := TemperOptions{AdaptScans: 254, Tune: true, Scans: 10, Samples: 16, Scan: func(made, _ int) {
			if made == stopAt {
				cancel()
			}
		}}
		return Temper(ctx, b, options.ladder(energy), nil, Sharded(o, 2))
	}
	want, err := temper(nil, -1)
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "c")
	if _, err := temper(&Checkpoint{Path: path}, 140); !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
	c := &Checkpoint{Path: path}
	if err := c.Read(); err != nil {
		t.Fatal(err)
	}
	if state, _ := readLadderState(c.peek()); state.Rungs <= 3 || state.Rungs*8/state.Shards > 3*8/2 || c.Scans() != 126 {
		t.Errorf("%d rungs in %d shards after %d scans, want more than 3 rungs and at most 12 rows in a shard after 126", state.Rungs, state.Shards, c.Scans())
	}
	if got, err := temper(c, -1); err != nil || !slices.Equal(got.X, want.X) {
		t.Errorf("other samples after resuming: %v", err)
	}
}

// Earlier versions sampled a model of several shards in one, unless there were replicas. Their checkpoints continue so.
func TestAnEarlierCheckpointKeepsItsShards(t *testing.T) {
	b, energy := testBackend(t, backend.Go), analytic(t, "harmonic", 2, nil)
	options := SampleOptions{Samples: 1, Gap: 1, Seed: 1, ReferenceStd: 2, Tempering: tempering.Config{Rungs: 2, Chains: 4}, Sampler: samplers.Config{Kind: "mala", Steps: 1}}
	if err := options.complete(energy); err != nil {
		t.Fatal(err)
	}
	temper := func(c *Checkpoint, scans, shards int) []float32 {
		t.Helper()
		o := Sharded(TemperOptions{AdaptScans: 2, Scans: scans, Samples: 4 * scans}, shards)
		got, err := Temper(WithJob(t.Context(), Job{Checkpoint: c}), b, options.ladder(energy), nil, o)
		if err != nil {
			t.Fatal(err)
		}
		return got.X
	}
	c := &Checkpoint{Store: func([]byte) {}}
	temper(c, 3, 1)
	state, _ := readLadderState(c.states[0])
	state.Shards, state.Rungs = 0, 0 // gob leaves them out, as then
	earlier := bytes.NewBufferString(ladderMagic)
	if err := gob.NewEncoder(earlier).Encode(state); err != nil {
		t.Fatal(err)
	}
	resumed := temper(&Checkpoint{Store: c.Store, states: [][]byte{earlier.Bytes()}}, 6, 2)
	if !slices.Equal(resumed, temper(nil, 6, 1)) || slices.Equal(resumed, temper(nil, 6, 2)) {
		t.Error("the samples are not those of one shard")
	}
}

func FuzzCheckpoint(f *testing.F) {
	var valid bytes.Buffer
	if err := (&Checkpoint{states: [][]byte{[]byte("state"), nil}}).archive(&valid); err != nil {
		f.Fatal(err)
	}
	f.Add(valid.Bytes())
	f.Add(valid.Bytes()[:valid.Len()/2])
	f.Add(bytes.ReplaceAll(valid.Bytes(), []byte("state"), []byte("stale")))
	f.Fuzz(func(t *testing.T, data []byte) {
		c := &Checkpoint{Path: filepath.Join(t.TempDir(), "c")}
		if err := os.WriteFile(c.Path, data, 0o644); err != nil {
			t.Fatal(err)
		}
		if err := c.Read(); err != nil && (!errors.Is(err, posterior.ErrCheckpoint) || errors.Is(err, fs.ErrNotExist)) {
			t.Errorf("%v, want that the file is called damaged", err)
		}
	})
}
