//go:build !linux

package replica

import (
	"errors"
	"os"
)

// Only Linux has [sharedRoot].

func makePipe(string) error                         { return errors.ErrUnsupported }
func mapRange(*os.File, int64, int) ([]byte, error) { return nil, errors.ErrUnsupported }
func unmapRange([]byte)                             {}
