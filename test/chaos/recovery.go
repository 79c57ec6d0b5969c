//go:build linux

package chaos

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/engine"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
)

// This file checks that faults leave no trace.

// freshlyPlaced reports whether each replica holds nothing or one of the blocks of a fresh start. The traffic follows from these.
func freshlyPlaced(replicas []api.Replica, shards int) bool {
	blocks := make([][]uint32, len(replicas))
	for shard, holder := range engine.Spread(shards, len(replicas)) {
		blocks[holder] = append(blocks[holder], uint32(shard))
	}
	for _, r := range replicas {
		if !slices.ContainsFunc(blocks, func(block []uint32) bool { return slices.Equal(block, r.Shards) }) {
			return false
		}
	}
	return true
}

// sameExport exports the current experiment, and compares its models with those of the run without faults. If the replicas have
// evaluated it, it also compares the stored evaluation and samples.
func (r *run) sameExport(ctx context.Context, evaluated bool) error {
	if r.at.Dir == "" {
		return nil
	}
	dir := r.path("export-" + r.watch.name)
	args := []string{"export", r.watch.name, fmt.Sprint("--no-report=", !evaluated), "--out", dir, "--server", r.Coordinators[0].URL, "--token-file", r.path("admin-token")}
	if r.authority != nil {
		args = append(args, "--ca", r.path("certs/ca.pem"))
	}
	if said, err := exec.CommandContext(ctx, filepath.Join(r.cfg.Programs, "coordinator"), args...).CombinedOutput(); err != nil {
		return fmt.Errorf("export: %w: %s", err, said)
	}
	err := errors.Join(sameFiles(dir, r.at.Dir, "trajectory/*"), sameFiles(dir, r.at.Dir, "params.safetensors", "model.safetensors"))
	if err != nil || !evaluated {
		return err
	}
	return sameEvaluation(dir, r.at.Dir)
}

// sameFiles returns an error unless each pattern matches the same files, at least one, with the same content in two folders.
func sameFiles(got, want string, patterns ...string) error {
	for _, pattern := range patterns {
		names, err := fs.Glob(os.DirFS(want), pattern)
		if err != nil {
			return err
		}
		found, _ := fs.Glob(os.DirFS(got), pattern) // the pattern is valid
		if len(names) == 0 || !slices.Equal(found, names) {
			return fmt.Errorf("%s: %v, and without faults %v", pattern, found, names)
		}
		for _, name := range names {
			a, errA := os.ReadFile(filepath.Join(got, name))
			b, errB := os.ReadFile(filepath.Join(want, name))
			if err := errors.Join(errA, errB); err != nil {
				return err
			}
			if !bytes.Equal(a, b) {
				return fmt.Errorf("%s differs from that of the run without faults", name)
			}
		}
	}
	return nil
}
