package sampling

import (
	"bytes"
	"context"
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

// oneWorker gives every task to a worker.
type oneWorker struct {
	size int
	mu   sync.Mutex
	work Worker
	done int
}

func (w *oneWorker) Size() int { return w.size }

func (w *oneWorker) Do(ctx context.Context, _ string, task []byte, _ Worker) ([]byte, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.done++
	return w.work(ctx, task)
}

// A sampling whose tasks another worker does, and that is interrupted while it adapts and while it measures, ends like a plain one.
func TestReplicasAndCheckpointsChangeNothing(t *testing.T) {
	testlength.Slow(t)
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
			want, err := SampleEnergy(WithJob(t.Context(), Job{Replicas: &oneWorker{size: 1}}), b, energy, o)
			if err != nil {
				t.Fatal(err)
			}
			path, replicas := filepath.Join(t.TempDir(), "s.checkpoint"), &oneWorker{size: 4}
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
				return SampleEnergy(WithJob(ctx, Job{Replicas: replicas, Checkpoint: c}), b, energy, o)
			}
			err = ServeEnergy(t.Context(), b, energy, o, func(work Worker) error {
				replicas.work = work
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
			})
			if !errors.Is(err, posterior.ErrCheckpoint) {
				t.Errorf("%v, want that only another seed is refused", err)
			}
		})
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
