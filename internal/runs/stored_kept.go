package runs

import (
	"errors"
	"io/fs"
	"path/filepath"

	"github.com/kelvin-ebm/kelvin/internal/experiment"
	"github.com/kelvin-ebm/kelvin/pkg/runlog"
)

// FindKeptWeights returns the file with the weights of a finished run with train.patience; "" for other runs, whose weights are in the last
// checkpoint.
func FindKeptWeights(dir string, cfg *experiment.Config) (string, error) {
	if cfg.Train.Patience == 0 {
		return "", nil
	}
	info, err := runlog.ReadRunInfo(dir)
	if errors.Is(err, fs.ErrNotExist) || err == nil && info.Finished.IsZero() {
		return "", nil
	}
	return filepath.Join(dir, ParamsFile), err
}
