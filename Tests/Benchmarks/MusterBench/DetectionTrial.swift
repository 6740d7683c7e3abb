import Foundation
import LocalCluster

/// Kills members of a cluster one after the other, first without packet loss and then with it.
///
/// It sees only processes and their events, so Muster and memberlist are measured by the same code.
struct DetectionTrial {
    /// The cost of one member per second.
    struct Cost {
        var bytes: Double
        var processorMilliseconds: Double
    }

    struct Phase {
        /// The seconds from each crash until no member listed the victim as alive.
        var detections: [Double]
        var falseDeaths: [String]
        /// Measured before the phase's first crash.
        var cost: Cost
    }

    struct Result {
        var lossless: Phase
        var lossy: Phase?
        /// The median resident memory of an idle member.
        var residentBytes: Int
    }

    /// False deaths under loss are counted for this time, so that slower detection does not collect more of them.
    static let lossWindow = Duration.seconds(60)
    /// The limit for forming the cluster, and for each detection.
    static let patience = Duration.seconds(60)
    private static let rest = Duration.seconds(10)
    private static let costWindow = Duration.seconds(10)

    let names: [String]
    /// The crashes in each phase.
    let crashes: Int
    /// Nil for no second phase.
    let lossPercent: Int?
    let network: LossyNetwork

    /// - Parameters:
    ///   - processes: one for each name.
    ///   - observe: records the events of all members until it is cancelled.
    func run(
        _ processes: [ChildProcess], observe: @escaping @Sendable (MemberViews) async throws -> Void
    ) async throws -> Result {
        let views = MemberViews()
        return try await withThrowingTaskGroup(of: Result.self) { tasks in
            defer { tasks.cancelAll() }
            tasks.addTask {
                try await observe(views)
                throw LocalClusterError("the members' events have ended")
            }
            tasks.addTask { try await measure(processes, views) }
            return try await tasks.next()!
        }
    }

    private func measure(_ processes: [ChildProcess], _ views: MemberViews) async throws -> Result {
        let forming = try await time { names.allSatisfy { views.observers(of: $0) == names.count } }
        guard forming < Self.patience else { throw LocalClusterError("no cluster has formed after \(Self.patience)") }
        try await Task.sleep(for: Self.rest)
        let memory = processes.map(\.residentBytes).sorted()[processes.count / 2]
        var result = Result(lossless: try await phase(processes, views, window: nil), residentBytes: memory)
        if let lossPercent {
            try network.drop(percent: lossPercent)
            result.lossy = try await phase(processes.dropLast(crashes), views, window: Self.lossWindow)
        }
        return result
    }

    /// Kills the last of the processes. Without a window, false deaths count until the last detection.
    private func phase(_ processes: [ChildProcess], _ views: MemberViews, window: Duration?) async throws -> Phase {
        let start = ContinuousClock.now
        let cost = try await cost(of: processes)
        var detections: [Double] = []
        for victim in processes.indices.suffix(crashes) {
            // Otherwise each crash would follow a timer, at the same point of the probe interval.
            try await Task.sleep(for: .seconds(1) * detections.count / crashes)
            views.recordKill(of: names[victim])
            processes[victim].send(SIGKILL)
            detections.append(try await time { views.observers(of: names[victim]) == 0 } / .seconds(1))
        }
        let end = window.map { start + $0 } ?? .now
        try await Task.sleep(until: end)
        guard processes.dropLast(crashes).allSatisfy(\.isRunning) else {
            throw LocalClusterError("a member has exited by itself")
        }
        return Phase(detections: detections, falseDeaths: views.falseDeaths(in: start..<end), cost: cost)
    }

    private func cost(of processes: [ChildProcess]) async throws -> Cost {
        func processorTime() -> Duration { processes.reduce(.zero) { $0 + $1.processorTime } }
        let (sent, used, start) = (try network.bytesSent(), processorTime(), ContinuousClock.now)
        try await Task.sleep(for: Self.costWindow)
        let (bytes, processor) = (try network.bytesSent() - sent, processorTime() - used)
        let seconds = start.duration(to: .now) / .seconds(1) * Double(processes.count)
        return Cost(bytes: bytes / seconds, processorMilliseconds: processor / .milliseconds(1) / seconds)
    }

    /// Waits for a condition, but no longer than ``patience``.
    private func time(until isMet: () -> Bool) async throws -> Duration {
        let start = ContinuousClock.now
        while !isMet(), start.duration(to: .now) < Self.patience { try await Task.sleep(for: .milliseconds(10)) }
        return start.duration(to: .now)
    }
}
