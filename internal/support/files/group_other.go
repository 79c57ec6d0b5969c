//go:build !unix

package files

import (
	"io/fs"
	"os"
)

// KeepGroup does nothing, since files have no groups on this system.
func KeepGroup(*os.File, fs.FileInfo) error { return nil }
