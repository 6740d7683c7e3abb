import CSodium

#if canImport(Glibc)
    import Glibc
#elseif canImport(Musl)
    import Musl
#elseif canImport(Darwin)
    import Darwin
#endif

/// Protects the memory of a process that holds keys.
package enum ProcessHardening {
    /// Keeps keys out of core dumps. Sets the size limit of core files to 0. On Linux it also makes the process
    /// undumpable, so that other processes of the same user can neither attach to it nor read its memory.
    ///
    /// Afterwards no debugger can attach, and on Linux `/proc/self` belongs to root. Child processes inherit the limit.
    ///
    /// - Returns: whether the system accepted all of this.
    @discardableResult
    package static func disableCoreDumps() -> Bool {
        var limit = rlimit(rlim_cur: 0, rlim_max: 0)
        #if canImport(Glibc)
            let limited = setrlimit(__rlimit_resource_t(RLIMIT_CORE.rawValue), &limit) == 0
        #else
            let limited = setrlimit(RLIMIT_CORE, &limit) == 0
        #endif
        return muster_make_undumpable() == 0 && limited
    }

    /// Whether keys can be kept out of swap. If not, because `RLIMIT_MEMLOCK` is too small, everything still works. On
    /// hosts with swap it deserves a warning.
    package static func canLockMemory() -> Bool {
        let probe = SecretBuffer(capacity: SecretKey.byteCount)
        return sodium_mlock(probe.bytes.baseAddress!, probe.bytes.count) == 0
    }
}
