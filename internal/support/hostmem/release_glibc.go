//go:build linux && cgo

package hostmem

/*
#include <stdlib.h>
#ifdef __GLIBC__
#include <malloc.h>
static void trim(void) { malloc_trim(0); }
#else
static void trim(void) {}
#endif
*/
import "C"

// trim returns the free memory of the C library's heap to the system, also from its middle. XLA leaves 150 MB there after it has compiled
// the programs of a small training.
func trim() { C.trim() }
