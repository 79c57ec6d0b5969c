package sampling

import (
	"archive/zip"
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/kelvin-ebm/kelvin/internal/sampling/posterior"
	"github.com/kelvin-ebm/kelvin/internal/support/files"
)

func TestOversizedFilesAreRefused(t *testing.T) {
	dir := t.TempDir()
	oversized := func(name string) string {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.WriteFile(path, nil, 0o600), os.Truncate(path, 6<<30)); err != nil {
			t.Fatal(err)
		}
		return path
	}
	c := &Checkpoint{Path: oversized("samples.npz.checkpoint")}
	if err := c.Read(); !errors.Is(err, posterior.ErrCheckpoint) || !strings.Contains(err.Error(), "6442450944 bytes") {
		t.Errorf("a checkpoint: %v, want it refused with its size", err)
	}
	if _, err := ReadTempering(filepath.Dir(oversized(TemperingFile))); !errors.Is(err, files.ErrTooLarge) {
		t.Errorf("%s: %v, want it too large", TemperingFile, err)
	}
	if _, err := ReadEnergy(oversized("energy.onnx"), EnergyFileOptions{}); !errors.Is(err, files.ErrTooLarge) {
		t.Errorf("a model: %v, want it too large", err)
	}
}

func TestAStateThatClaimsAPetabyteIsRefused(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("only Linux tells its memory")
	}
	var content bytes.Buffer
	archive := zip.NewWriter(&content)
	_, err := archive.CreateRaw(&zip.FileHeader{Name: "0", Method: zip.Deflate, UncompressedSize64: 1 << 50})
	if err := errors.Join(err, archive.Close()); err != nil {
		t.Fatal(err)
	}
	if err := new(Checkpoint).Load(content.Bytes()); !errors.Is(err, posterior.ErrCheckpoint) || !errors.Is(err, files.ErrTooLarge) {
		t.Errorf("%v, want a checkpoint that is too large", err)
	}
}
