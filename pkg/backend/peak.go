package backend

import "github.com/kelvin-ebm/kelvin/internal/compute/lanes"

// Peak measures how many multiplications with additions, of 32-bit numbers, a thread of this processor does in a second at most with the
// vectors that kind go uses.
func Peak() float64 { return lanes.Best().Peak() }
