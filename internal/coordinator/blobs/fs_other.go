//go:build !linux

package blobs

import (
	"errors"
	"os"
)

func createUncached(string, int, os.FileMode) (File, error) { return nil, errors.ErrUnsupported }

func datasync(f *os.File) error { return f.Sync() }
