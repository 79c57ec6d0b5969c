//go:build !amd64

package tape

func runVectors([]instruction, []register) int { return 0 }

func runTile(t *tile, r []register) { t.run(r) }
