import Cluster
import SWIM
import SystemCalls

/// Reads what the operating system reports about this machine. Its files are in memory, so reading never blocks.
struct HostWatch {
    /// systemd keeps this file from `shutdown -r +5` until the host goes down, or until `shutdown -c`.
    private static let scheduleFile = "/run/systemd/shutdown/scheduled"
    /// The shortest time between two reads. The node reads only when it wakes up anyway.
    private static let interval: Nanoseconds = .milliseconds(200)

    private let bootID = SavedMoment.now()?.boot
    private var readAt = Instant(nanoseconds: 0)

    /// The present status; nil if it has just been read.
    mutating func read(at now: Instant) -> HostStatus? {
        guard now >= readAt else { return nil }
        readAt = now + Self.interval
        let schedule = (try? Files.read(Self.scheduleFile, limit: 64 << 10)).map { String(decoding: $0, as: UTF8.self) }
        return HostStatus(
            bootID: bootID,
            shutdown: schedule.map { Self.shutdown(in: $0, unixMilliseconds: BootEpoch.systemMilliseconds()) })
    }

    /// The shutdown in systemd's file. One without a valid time may come at any moment.
    static func shutdown(in schedule: String, unixMilliseconds now: UInt64) -> HostStatus.Shutdown {
        let lines = schedule.split(whereSeparator: \.isNewline)
        let due = lines.first { $0.hasPrefix("USEC=") }.flatMap { UInt64($0.dropFirst("USEC=".count)) } ?? 0
        return due / 1_000 > now + HostStatus.notice / .milliseconds(1) ? .later : .imminent
    }
}
