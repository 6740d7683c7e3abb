import SWIM
import SystemCalls

/// When the state was saved, so that the next process knows how long no process ran.
///
/// It uses the host's monotonic clock, which works until the host restarts. The wall clock may be set at any time, and
/// a maintenance window that ends too early costs copies. The time of a host's restart is not counted.
///
/// It follows the directives in their file.
struct SavedMoment: Equatable {
    private static let marker: [UInt8] = [0xFF] + Array("saved".utf8)
    private static let nameLength = 36
    private static let length = marker.count + nameLength + 8

    /// The system's name for this run of the host.
    var boot: String
    var at: Instant

    /// Now; nil if the system has no name for this run of the host.
    static func now() -> SavedMoment? {
        guard let text = try? Files.read("/proc/sys/kernel/random/boot_id", limit: 64) else { return nil }
        return SavedMoment(boot: String(decoding: text.prefix(nameLength), as: UTF8.self), at: .now())
    }

    init?(boot: String, at: Instant) {
        guard boot.utf8.count == SavedMoment.nameLength else { return nil }
        self.boot = boot
        self.at = at
    }

    /// Removes the moment from the end of a payload; nil if there is none.
    init?(removingFrom payload: inout [UInt8]) {
        guard payload.count >= SavedMoment.length else { return nil }
        let bytes = payload.suffix(SavedMoment.length)
        guard bytes.starts(with: SavedMoment.marker) else { return nil }
        let name = bytes.dropFirst(SavedMoment.marker.count).prefix(SavedMoment.nameLength)
        boot = String(decoding: name, as: UTF8.self)
        at = Instant(nanoseconds: bytes.suffix(8).reduce(0) { $0 << 8 | UInt64($1) })
        payload.removeLast(SavedMoment.length)
    }

    var bytes: [UInt8] {
        var bytes = SavedMoment.marker + Array(boot.utf8)
        bytes.append(bigEndian: at.nanoseconds)
        return bytes
    }

    /// How long ago it was; 0 if the host has restarted since.
    func age(at now: SavedMoment?) -> Nanoseconds {
        now.map { $0.boot == boot ? $0.at - at : 0 } ?? 0
    }
}
