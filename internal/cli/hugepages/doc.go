// Package hugepages gives XLA on the CPU large pieces of memory, from 32 MB on, in pages of 2 MB. Every call of a program allocates such
// memory again, and with pages of 4 KB the system spent a third of the time of large steps on this. Free pieces are kept from one call
// to the next. A program only has to import it, as Kelvin's own programs do:
//
//	import _ "github.com/kelvin-ebm/kelvin/internal/cli/hugepages"
//
// It replaces posix_memalign and free of the C library for the whole process, and lets each arena of the library keep up to 256 MB of free memory.
// This is why it is a separate package. It only has an effect on Linux and with cgo.
package hugepages
