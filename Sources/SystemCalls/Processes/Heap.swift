import CProcess
import Glibc

/// Control over the growth of the process's memory.
package enum Heap {
    /// Gives the memory that is free now back to the system. The C library keeps it otherwise.
    package static func trim() { _ = muster_malloc_trim(0) }

    /// Lets threads that start from now on use the heaps that there are. What one has freed is then of use to the others.
    package static func share() { _ = muster_mallopt(MUSTER_M_ARENA_MAX, 1) }

    /// Gives each large block back to the system when it is freed. By default, the C library stops that after the first one.
    package static func returnLargeBlocks() { _ = muster_mallopt(MUSTER_M_MMAP_THRESHOLD, 128 << 10) }

    /// Enlarges the first thread's heap by this size at once. Before the new memory is used, it is passed to `prepare`.
    ///
    /// This is for a program that builds up hundreds of megabytes from small pieces. Call it from the first thread: the
    /// C library gives other threads heaps of their own, which grow page by page, with a system call for each.
    package static func grow(by size: Int, preparing prepare: (UnsafeRawBufferPointer) -> Void) {
        // Not in a separate mapping, and the memory is kept when it is freed.
        _ = muster_mallopt(MUSTER_M_MMAP_MAX, 0)
        _ = muster_mallopt(MUSTER_M_TRIM_THRESHOLD, -1)
        // If that is not enough, the heap grows in large steps.
        _ = muster_mallopt(MUSTER_M_TOP_PAD, 64 << 20)
        defer { _ = muster_mallopt(MUSTER_M_MMAP_MAX, 65_536) }
        guard let memory = malloc(size) else { return }
        prepare(UnsafeRawBufferPointer(start: memory, count: size))
        free(memory)
    }
}
