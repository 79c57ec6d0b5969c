//go:build !cgo

package backend

import (
	"errors"

	"github.com/gomlx/compute"
)

const cgoEnabled = false

func loadXLA(string, int) (compute.Backend, error) { return nil, errors.New("built without cgo") }
