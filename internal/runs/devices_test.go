package runs

import (
	"context"
	"errors"
	"math"
	"sync/atomic"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/replica/launch"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil/testlength"
	"github.com/kelvin-ebm/kelvin/pkg/backend"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

const devicesOfTest = 5

// onDevices returns the options of a training whose replicas have devices of the CPU. Each element of processes is a number of replicas
// that pass arrays to each other; all others get theirs through the host.
func onDevices(t *testing.T, processes ...int) Options {
	o := options(t.TempDir())
	o.Backend.Devices, o.Replicas = backend.NewDevices(backend.CPU, devicesOfTest), processes[0]
	if len(processes) == 1 {
		return o
	}
	o.Spawn, o.Listen, o.Token = SpawnNone, "127.0.0.1:0", "secret"
	for _, n := range processes[1:] {
		o.Replicas += n
	}
	o.Beside = func(ctx context.Context, own replica.Options) {
		var all []replica.Options
		for i, n := range processes {
			own.ID = string(rune('a' + i))
			all = append(all, own.OnDevices(own.Backend.Devices, n)...)
		}
		_ = launch.Together(ctx, all, replica.Main) // the training reports what matters
	}
	return o
}

func digestOn(t *testing.T, o Options, text string, sets []string) (digest string, lastNorm float64) {
	t.Helper()
	if _, err := Train(t.Context(), parse(t, backend.CPU, text, sets...), o); err != nil {
		t.Fatal(err)
	}
	info, err := runlog.ReadRunInfo(o.Out)
	if err != nil {
		t.Fatal(err)
	}
	records, err := runlog.ReadMetrics(o.Out)
	if err != nil {
		t.Fatal(err)
	}
	lastNorm, _ = records[len(records)-1].Number("grad_norm")
	return info.Digest, lastNorm
}

// One replica adds all gradients on its device. With a replica for each shard they are copied between devices, and with processes of one
// replica the host adds them. The other numbers give subtrees that begin and end anywhere.
func TestSumsOnDevicesHaveTheBitsOfTheHost(t *testing.T) {
	testlength.Heavy(t)
	brief := []string{"train.steps=4", "train.log_every=1", "train.frames=0"}
	for name, c := range map[string]struct {
		text      string
		sets      []string
		processes [][]int
	}{
		"ladders":                 {small, []string{"tempering.chains=10", "tempering.split=5"}, [][]int{{5}, {3}, {3, 2}, {1, 3}, {1, 1, 1, 1, 1}}},
		"rungs":                   {small, []string{"tempering.placement=rung", "tempering.gradient_on=all"}, [][]int{{3}, {2, 1}}},
		"the lead's gradient":     {small, []string{"tempering.placement=rung", "tempering.gradient_on=cold"}, [][]int{{3}, {2, 1}}},
		"a mean of three":         {tinyField, []string{"train.batch=9", "train.split=3"}, [][]int{{3}, {1, 1, 1}}},
		"groups with one model":   {small, []string{"tempering.split=2", "averaging={groups: 2, outer: sync}"}, [][]int{{4}, {3, 1}}},
		"rounded gradients":       {small, []string{"tempering.split=2", "averaging={groups: 3, outer: sync, format: bf16}"}, [][]int{{6}, {2, 2, 2}, {3, 3}}},
		"a delayed mean of three": {tinyField, []string{"train.batch=9", "train.split=3", "averaging={groups: 2, outer: sync, format: bf16, delay: true}"}, [][]int{{3, 3}, {2, 4}}},
	} {
		t.Run(name, func(t *testing.T) {
			sets := append(c.sets, brief...)
			want, norm := digestOn(t, onDevices(t, 1), c.text, sets)
			for _, processes := range c.processes {
				if got, _ := digestOn(t, onDevices(t, processes...), c.text, sets); got != want {
					t.Errorf("processes with %v replicas: digest %s, want %s as on one device", processes, got, want)
				}
			}
			// A backend without devices has another program for the optimizer, whose last bits may differ.
			if _, host := digestOn(t, options(t.TempDir()), c.text, sets); !(math.Abs(norm-host) <= 1e-4*host) {
				t.Errorf("norm of the last gradient %g, without devices %g", norm, host)
			}
		})
	}
}

// A replica that leaves its process in the middle of a training is not waited for, and changes no bit.
func TestAReplicaLeavesItsDevices(t *testing.T) {
	testlength.Slow(t)
	sets := []string{"tempering.split=4", "train.steps=12", "train.log_every=1", "train.cut_every=4", "train.frames=0"}
	want, _ := digestOn(t, onDevices(t, 1), small, sets)
	o := onDevices(t, 2, 2)
	leaving, leave := context.WithCancel(t.Context())
	defer leave()
	left := make(chan struct{})
	var preempted atomic.Bool
	o.Beside = func(ctx context.Context, own replica.Options) {
		own.Grace = 1 // it does not wait until its shard has moved
		_ = launch.Together(ctx, own.OnDevices(own.Backend.Devices, 4), func(ctx context.Context, one replica.Options) error {
			if one.ID != "2" {
				return replica.Main(ctx, one)
			}
			defer close(left)
			preempted.Store(errors.Is(replica.Main(leaving, one), replica.ErrPreempted))
			return nil
		})
	}
	o.afterStep = func(step int) {
		if step == 6 {
			leave()
			<-left
		}
	}
	if got, _ := digestOn(t, o, small, sets); got != want || !preempted.Load() {
		t.Errorf("digest %s, want %s; the replica has left: %t", got, want, preempted.Load())
	}
}
