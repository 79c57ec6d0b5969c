package remote

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/internal/runs"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
	"github.com/kelvin-ebm/kelvin/pkg/checkpoint"
	"github.com/kelvin-ebm/kelvin/pkg/coordinator/api"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// FolderCuts is the folder of a run.
type FolderCuts struct {
	Dir   string
	Store checkpoint.Store
}

func (s FolderCuts) Name() string { return s.Dir }
func (s FolderCuts) HowToContinue() string {
	return "`coordinator train` with --resume continues from it"
}

func (s FolderCuts) Config(context.Context) (*experiment.Config, error) {
	return runs.LoadExperiment(s.Dir)
}

func (s FolderCuts) List(context.Context) ([]api.Cut, error) {
	steps, err := s.Store.Steps()
	if err != nil {
		return nil, err
	}
	cuts := []api.Cut{}
	for _, step := range steps {
		// Ignore errors: `cut verify` reports them.
		cut, _ := readManifest(filepath.Join(s.Store.Dir, fmt.Sprintf("%08d", step), checkpoint.Manifest))
		cut.Meta, cut.Step = api.Kind("Cut"), uint64(step)
		cuts = append(cuts, cut)
	}
	return cuts, nil
}

// readManifest reads a manifest without verifying it.
func readManifest(path string) (api.Cut, error) {
	var cut api.Cut
	text, err := files.ReadText(path)
	if err != nil {
		return cut, err
	}
	info, err := os.Stat(path)
	if err != nil {
		return cut, err
	}
	var m struct {
		Files []struct {
			Name, SHA256 string
			Bytes        uint64
		}
	}
	if err := json.Unmarshal(text, &m); err != nil {
		return cut, err
	}
	cut.At = info.ModTime()
	sum := sha256.Sum256(text)
	cut.Manifest = hex.EncodeToString(sum[:])
	for _, f := range m.Files {
		if !slices.ContainsFunc(cut.Parts, func(p api.Part) bool { return p.Digest == f.SHA256 }) {
			cut.Bytes += f.Bytes
		}
		cut.Parts = append(cut.Parts, api.Part{Name: f.Name, Digest: f.SHA256, Bytes: f.Bytes})
	}
	return cut, nil
}

func (s FolderCuts) Load(_ context.Context, step int) (*checkpoint.Cut, error) {
	if step == LastCut {
		return s.Store.Latest()
	}
	cut, err := s.Store.Load(step)
	if errors.Is(err, os.ErrNotExist) {
		err = &api.Error{Code: api.NotFound, Message: fmt.Sprintf("run %s: no checkpoint of step %d", s.Dir, step), Next: "see `" + runlog.CommandLine("coordinator", "cut", "ls", "--run", s.Dir) + "`"}
	}
	return cut, err
}

func (s FolderCuts) Kept(ctx context.Context) ([]checkpoint.Tensor, error) {
	cfg, err := s.Config(ctx)
	if err != nil {
		return nil, err
	}
	path, err := runs.FindKeptWeights(s.Dir, cfg)
	if path == "" || err != nil {
		return nil, err
	}
	weights, _, err := checkpoint.ReadSafetensors(path)
	return weights, err
}

func (s FolderCuts) Version(context.Context) (uint64, error) { return 0, nil }

func (s FolderCuts) Replace(_ context.Context, cut *checkpoint.Cut, _ uint64) error {
	return runs.ReplaceCut(s.Dir, cut)
}
