//go:build linux && cgo

package hugepages

/*
#cgo LDFLAGS: -ldl
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <malloc.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>

enum {
	page = 2 << 20,
	mapped = 32 << 20, // the C library takes pieces of at least this size from the system and returns them to it every time
	kept = 256 << 20   // of free memory in smaller pieces
};

#ifdef __GLIBC__
// By default, the C library returns free memory to the system as soon as there is twice as much of it as the largest piece so far. In a
// training this would happen every few steps, with all memory for intermediate results, which the next step needs again, page by page.
__attribute__((constructor)) static void keep(void) {
	mallopt(M_MMAP_THRESHOLD, mapped);
	mallopt(M_TRIM_THRESHOLD, kept);
	mallopt(M_TOP_PAD, kept); // for arenas of other threads than the first
}
#endif

// function returns the C library's function with a name that this file gives to its own.
static void *function(const char *name, void **found) {
	static __thread int looking; // dlsym may call free
	if (!*found && !looking) {
		looking = 1;
		*found = dlsym(RTLD_NEXT, name);
		looking = 0;
	}
	return *found;
}

static void release(void *memory) {
	static void *found;
	void (*next)(void *) = (void (*)(void *))function("free", &found);
	if (next)
		next(memory);
}

// Large pieces of memory. A free one stays with the process, and takes the place of the next piece of about its size: otherwise the system would clear the
// same memory for every step. There is never more memory in pieces than has been in use at the same time.
static struct piece {
	void *at;
	size_t size;
	int used;
} pieces[16];
static size_t all, used, most; // bytes in pieces, bytes of those in use, and the most that were in use
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;

#define EACH(p) for (struct piece *p = pieces; p < pieces + sizeof pieces / sizeof *pieces; p++)

// again returns a free piece for a size, or NULL.
static void *again(size_t size) {
	struct piece *best = NULL;
	EACH(p)
		if (p->at && !p->used && p->size >= size && p->size - size <= size / 4 && (!best || p->size < best->size))
			best = p;
	if (!best)
		return NULL;
	best->used = 1;
	used += best->size;
	return best->at;
}

// note remembers a new piece, if there is a place for it. It first returns free pieces to the system that would now be too much.
static void note(void *memory, size_t size) {
	if (used + size > most)
		most = used + size;
	struct piece *place = NULL;
	EACH(p) {
		if (p->at && !p->used && all + size > most) {
			release(p->at);
			all -= p->size;
			p->at = NULL;
		}
		if (!p->at)
			place = p;
	}
	if (place) {
		*place = (struct piece){memory, size, 1};
		all += size;
		used += size;
	}
}

// XLA gets its memory from this function, since the linker looks for the name in the program before the C library.
int posix_memalign(void **memory, size_t alignment, size_t size) {
	static void *found;
	int (*next)(void **, size_t, size_t) = (int (*)(void **, size_t, size_t))function("posix_memalign", &found);
	if (!next)
		return ENOMEM;
	if (size < mapped || alignment > page)
		return next(memory, alignment, size);
	pthread_mutex_lock(&lock);
	int failed = 0;
	if (!(*memory = again(size)) && !(failed = next(memory, page, size))) {
		madvise(*memory, size / page * page, MADV_HUGEPAGE); // a hint: systems without it ignore it
		note(*memory, size);
	}
	pthread_mutex_unlock(&lock);
	return failed;
}

#ifdef __GLIBC__
// malloc_trim also returns the free pieces to the system: the phase that needed them is over.
int malloc_trim(size_t pad) {
	static void *found;
	int (*next)(size_t) = (int (*)(size_t))function("malloc_trim", &found);
	pthread_mutex_lock(&lock);
	EACH(p)
		if (p->at && !p->used) {
			release(p->at);
			all -= p->size;
			p->at = NULL;
		}
	pthread_mutex_unlock(&lock);
	return next ? next(pad) : 0;
}
#endif

void free(void *memory) {
	int piece = 0;
	if (memory && (uintptr_t)memory % page == 0) {
		pthread_mutex_lock(&lock);
		EACH(p)
			if (p->at == memory && p->used) {
				p->used = 0;
				used -= p->size;
				piece = 1;
			}
		pthread_mutex_unlock(&lock);
	}
	if (!piece)
		release(memory);
}
*/
import "C"
