//go:build !linux && !darwin

package hostmem

import "errors"

func mapMemory(int) ([]byte, func([]byte), error) { return nil, nil, errors.ErrUnsupported }
