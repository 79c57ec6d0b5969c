package runs

import (
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/internal/replica"
	"github.com/kelvin-ebm/kelvin/internal/testing/modeltest"
	"github.com/kelvin-ebm/kelvin/internal/testing/testutil"
)

// The numbers of the classes stay the same if one is renamed.
func TestARenamedClassIsNoticed(t *testing.T) {
	t.Parallel()
	dir, text := t.TempDir(), "x,y,z,kind\n"
	for i := range 40 {
		text += fmt.Sprintf("%.4g,%.4g,%.4g,%s\n", math.Sin(float64(i)), math.Cos(3*float64(i)), math.Sin(7*float64(i)), []string{"cat", "dog"}[i%2])
	}
	const data = "{dataset: csv, path: pets.csv}"
	write(t, filepath.Join(dir, "pets.csv"), text)
	run := trainedOn(t, dir, data, plainRun, Options{})
	write(t, filepath.Join(dir, "pets.csv"), strings.ReplaceAll(text, "cat", "cow"))
	_, err := Train(t.Context(), modeltest.ParseOnFiles(t, dir, data, plainRun, "train.steps=6"), Options{Out: run, Resume: true})
	if err == nil || !strings.Contains(err.Error(), "with other names of the classes") {
		t.Errorf("%v, want a refusal", err)
	}
}

// A step looks at one file, so it misses the change of a shard that only some of its rows are from. No checkpoint does.
func TestAChangedShardReachesNoCheckpoint(t *testing.T) {
	testutil.Long(t, "reads 64 MiB, from which files are mapped")
	const shards, rows, dim = 64, 4096, 64
	dir := t.TempDir()
	header := fmt.Sprintf("\x93NUMPY\x01\x00\x76\x00%-117s\n", fmt.Sprintf("{'descr': '<f4', 'fortran_order': False, 'shape': (%d, %d), }", rows, dim))
	x := make([]float32, rows*dim)
	for shard := range shards {
		for i := range x {
			x[i] = float32(math.Sin(float64(shard*len(x) + i)))
		}
		write(t, filepath.Join(dir, fmt.Sprintf("%02d.npy", shard)), header+string(engine.Bytes(x)))
	}
	cfg := parse(t, "go", "{name: sharded, model: {kind: mlp, hidden: [4]}, loss: {kind: denoising_score_matching}, train: {batch: 1024, steps: 3, cut_every: 0}}",
		"data={dataset: npy, path: "+dir+", test_fraction: 0.001}")
	made := 0
	opts := Options{Out: t.TempDir(), afterStep: func(step int) {
		made = step
		if err := os.Chtimes(filepath.Join(dir, "17.npy"), time.Time{}, time.Unix(1, 0)); err != nil {
			t.Error(err)
		}
	}}
	_, err := Train(t.Context(), cfg, opts)
	saved, _ := folder{dir: opts.Out}.cuts().Steps()
	if err == nil || !strings.Contains(err.Error(), "17.npy: was changed") || made != 3 || len(saved) != 1 {
		t.Errorf("%v after %d steps, checkpoints %v; want the file's name after 3, and only the first checkpoint", err, made, saved)
	}
}

func TestEveryReplicaVerifiesItsDataBeforeACheckpoint(t *testing.T) {
	for _, changed := range []string{"0", "1"} {
		opts := onTwoReplicas(t, func(o *replica.Options) {
			build := o.Build
			o.Build = func(yaml []byte, dir string) (replica.Experiment, error) {
				exp, err := build(yaml, dir)
				if o.ID == changed {
					exp.Verify = func() error { return errors.New("x.npy: was changed") }
				}
				return exp, err
			}
		})
		_, err := Train(t.Context(), parse(t, "go", small, "tempering.split=2"), opts)
		if want := "replica " + changed + ": x.npy: was changed"; err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%v, want %s", err, want)
		}
	}
}
