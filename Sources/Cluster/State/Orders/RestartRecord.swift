import SWIM

/// How a node was when a roll allowed its restart, and what has shown that restart since.
///
/// The node keeps this among the orders, so it survives a reboot of the host and the end of the roll's command.
struct RestartRecord: Hashable, Codable {
    enum Evidence: UInt8, Codable {
        case nothing
        /// A broker that reports no run has failed to answer, and is not back yet.
        case absence
        /// Such a broker answers again.
        case returned
        /// The broker reports another run.
        case newRun
        /// Only the agent is known to have restarted.
        case newAgent
        /// The host has booted again.
        case newBoot

        var showsRestart: Bool { self != .nothing && self != .absence }
    }

    var node: String
    /// ``Roll/token``
    var token: UInt64
    /// The boot epoch of the agent.
    var bootEpoch: UInt64
    /// A digest of ``BrokerRules/run``; nil if the broker reported none.
    var run: UInt64?
    /// The faults that the cluster has had ever since the roll began.
    var faults = FaultCounts()
    var evidence = Evidence.nothing
    /// ``HostStatus/boot``, if the roll accepts only a reboot.
    var hostBoot: UInt64?

    /// Whether only a failed poll can show the restart.
    var reliesOnAbsence: Bool { run == nil && hostBoot == nil }
}

extension RestartRecord {
    init(from reader: inout PacketReader, isOfReboot: Bool) throws(WireError) {
        self.init(node: try reader.readName(), token: try reader.read(), bootEpoch: try reader.read())
        if try reader.readFlag() { run = try reader.read(UInt64.self) }
        faults = try FaultCounts(from: &reader)
        guard let evidence = Evidence(rawValue: try reader.read()) else { throw .badValue }
        self.evidence = evidence
        if isOfReboot { hostBoot = try reader.read(UInt64.self) }
        guard isOfReboot || evidence != .newBoot else { throw .badValue }
    }

    /// node · token · boot epoch · whether there is a run, and that · faults · evidence · the host's boot, if any
    func write(to writer: inout ValueWriter) {
        writer.write(node)
        writer.write(token)
        writer.write(bootEpoch)
        writer.write(run == nil ? 0 : 1 as UInt8)
        if let run { writer.write(run) }
        faults.write(to: &writer)
        writer.write(evidence.rawValue)
        if let hostBoot { writer.write(hostBoot) }
    }
}

extension DirectiveEntry {
    var restart: RestartRecord? {
        if case .restart(let record) = content { record } else { nil }
    }
}
