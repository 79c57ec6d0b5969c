package backend

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/kelvin-ebm/kelvin/internal/compute/compiled"
)

// EnvPrograms is the environment variable with the folder for compiled programs; "off" turns this cache off.
const EnvPrograms = "KELVIN_PROGRAMS"

// ProgramsDir returns the folder for compiled programs: the value of [EnvPrograms], or kelvin/programs in the user's cache folder. It is ""
// if compiled programs are not kept.
func ProgramsDir() (string, error) {
	switch dir := os.Getenv(EnvPrograms); dir {
	case "off", "0":
		return "", nil
	case "":
		cache, err := os.UserCacheDir()
		if err != nil {
			return "", fmt.Errorf("no folder to keep compiled programs in: %w (say one with %s)", err, EnvPrograms)
		}
		return filepath.Join(cache, "kelvin", "programs"), nil
	default:
		return filepath.Abs(dir)
	}
}

// OpenPrograms opens the folder of [ProgramsDir]. It returns nil if compiled programs are not kept.
func OpenPrograms() (*compiled.Store, error) {
	dir, err := ProgramsDir()
	if dir == "" || err != nil {
		return nil, err
	}
	return compiled.OpenStore(dir, compiled.DefaultStoreBytes)
}
