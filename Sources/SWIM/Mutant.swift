/// A seeded bug, for testing the tests: each must be found by a scenario within a bounded number of seeds.
///
/// Each part of the core has its own enumeration of them, so that a new one recompiles only that part. Without the package
/// trait `Mutants` no bug can be switched on: ``isActive`` is the constant `false`, and the compiler removes what depends
/// on it.
@usableFromInline
package protocol Mutant: CaseIterable, RawRepresentable, Sendable where RawValue == String {}

extension Mutant {
    /// The names by which the bugs are switched on.
    package static var names: [String] { allCases.map(\.rawValue) }

    #if Mutants
        /// Whether this bug is switched on.
        package var isActive: Bool { activeMutant == rawValue }
    #else
        /// Always false.
        @inlinable @inline(__always)
        package var isActive: Bool { false }
    #endif
}

#if Mutants
    /// The name of the bug that is switched on, for the whole process.
    nonisolated(unsafe) package var activeMutant: String?
#endif
