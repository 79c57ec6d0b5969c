package coordinator_test

import (
	"os"

	"github.com/kelvin-ebm/kelvin/internal/engine"
)

// diedInAReduction is the exit code of a process with a dying mesh.
const diedInAReduction = 99

// routed is the mesh that a replica gives to its trainers.
type routed interface {
	engine.Mesh
	Hosts() []int
	Expect(params int)
	PostTo(key engine.Key, data []byte, to []uint32)
}

// dying ends the process when it is about to send a slice of a sum, after some steps.
type dying struct{ routed }

func (d dying) PostTo(key engine.Key, data []byte, to []uint32) {
	if key.Kind == engine.GradientBlob && key.Scan > 6 {
		os.Exit(diedInAReduction)
	}
	d.routed.PostTo(key, data, to)
}
