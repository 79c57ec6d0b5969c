//go:build !unix

package files

import "os"

// flock does nothing where files cannot be locked.
func flock(*os.File, bool) error { return nil }
