package blocks

import (
	"slices"
	"unsafe"
)

// arena is the memory of one call. All programs of a backend share the idle ones: the programs of a training step run one after the other, and
// with separate memory they would push each other out of the caches.
type arena struct {
	base   unsafe.Pointer
	bytes  int
	frames map[*program]*frame // of the programs that have run here
}

// idleArena returns the smallest idle arena with some bytes. If all are too small, a new one replaces the largest.
func (b *Backend) idleArena(bytes int) *arena {
	b.mu.Lock()
	var a *arena
	if len(b.arenas) > 0 {
		at := min(b.smaller(bytes), len(b.arenas)-1)
		a = b.arenas[at]
		b.arenas = slices.Delete(b.arenas, at, at+1)
	}
	b.mu.Unlock()
	if a == nil || a.bytes < bytes {
		a = &arena{base: spacious(bytes), bytes: bytes, frames: map[*program]*frame{}}
	}
	return a
}

// smaller returns how many idle arenas have fewer than some bytes.
func (b *Backend) smaller(bytes int) int {
	n, _ := slices.BinarySearchFunc(b.arenas, bytes, func(a *arena, bytes int) int { return a.bytes - bytes })
	return n
}

// release makes an arena idle.
func (b *Backend) release(a *arena) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if !a.obsolete() {
		b.arenas = slices.Insert(b.arenas, b.smaller(a.bytes), a)
	}
}

// finalize frees the frames of a program, and the arenas that no other program needs so large.
func (p *program) finalize() {
	b := p.owner
	b.mu.Lock()
	defer b.mu.Unlock()
	p.finalized = true
	b.arenas = slices.DeleteFunc(b.arenas, (*arena).obsolete)
}

// obsolete removes the frames of finalized programs, and reports whether all others are smaller than the arena.
func (a *arena) obsolete() bool {
	largest := -1
	for p := range a.frames {
		if p.finalized {
			delete(a.frames, p)
		} else {
			largest = max(largest, p.size())
		}
	}
	return largest < a.bytes
}

// frameOf returns the frame of a program in the arena.
func (a *arena) frameOf(p *program) *frame {
	if a.frames[p] == nil {
		a.frames[p] = p.frame(a.base)
	}
	return a.frames[p]
}
