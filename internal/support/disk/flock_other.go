//go:build !unix

package disk

import "os"

// flock does nothing where files cannot be locked.
func flock(*os.File, bool) error { return nil }
