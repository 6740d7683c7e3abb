// Functions of glibc for starting processes and for looking up names, which glibc's module does not offer to Swift. The names here differ
// from glibc's own, and no header is included, so that nothing is declared twice.

#ifndef MUSTER_PROCESS_SHIM_H
#define MUSTER_PROCESS_SHIM_H

/// `pipe2(2)`.
extern int muster_pipe2(int ends[2], int flags) __asm__("pipe2");

/// `memfd_create(2)`.
extern int muster_memfd_create(const char *name, unsigned int flags) __asm__("memfd_create");

/// `MFD_CLOEXEC` of `memfd_create(2)`.
static const unsigned int MUSTER_MFD_CLOEXEC = 1u;

/// `posix_spawn_file_actions_addclosefrom_np`, since glibc 2.34.
extern int muster_spawn_close_from(void *actions, int from) __asm__("posix_spawn_file_actions_addclosefrom_np");

/// `res_search(3)`, in the C library since glibc 2.34. It completes short names as `resolv.conf` says.
extern int muster_res_search(const char *name, int space, int type, unsigned char *answer, int size) __asm__("res_search");

/// `dn_expand(3)`, in the C library since glibc 2.34. Returns the size of the compressed name at `start`, or -1 if it is damaged.
extern int muster_dn_expand(const unsigned char *message, const unsigned char *end, const unsigned char *start, char *name, int size)
    __asm__("dn_expand");

extern int muster_prctl(int option, ...) __asm__("prctl");

/// Whether this process adopts the orphans among its descendants: `PR_GET_CHILD_SUBREAPER` of `prctl(2)`. Swift cannot call `prctl` itself,
/// because it is variadic.
static inline int muster_is_subreaper(void) {
    int answer = 0;
    return muster_prctl(37, &answer, 0L, 0L, 0L) == 0 && answer != 0;
}

extern int muster_madvise(void *start, unsigned long size, int advice) __asm__("madvise");
extern char muster_program_start __asm__("__executable_start");
extern char muster_program_text_end __asm__("etext");

/// Releases the memory of the program's instructions and constants: `MADV_DONTNEED` of `madvise(2)`. The linker provides their first and
/// last address. Nothing between them is ever written, so the system can read them from the file again.
static inline int muster_release_text(void) {
    return muster_madvise(&muster_program_start, (unsigned long)(&muster_program_text_end - &muster_program_start), 4);
}

/// `mallopt(3)`.
extern int muster_mallopt(int parameter, int value) __asm__("mallopt");

/// `malloc_trim(3)`.
extern int muster_malloc_trim(unsigned long pad) __asm__("malloc_trim");

/// Parameters of `mallopt(3)`.
static const int MUSTER_M_TRIM_THRESHOLD = -1;
static const int MUSTER_M_TOP_PAD = -2;
static const int MUSTER_M_MMAP_THRESHOLD = -3;
static const int MUSTER_M_MMAP_MAX = -4;
static const int MUSTER_M_ARENA_MAX = -8;

#endif
