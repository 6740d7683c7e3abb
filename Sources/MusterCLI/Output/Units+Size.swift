import MusterAPI

extension Units {
    /// The size of a replica in a table. Brokers report 0 if they do not know it.
    static func size(_ bytes: UInt64) -> String { bytes == 0 ? "-" : Units.bytes(bytes) }
}
