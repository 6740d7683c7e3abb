import ArgumentParser
import Cluster
import MusterAPI
import MusterClient
import Placement
import Sidecar

/// `--disk`, which limits a drain or an uncordon to some disks of one node.
struct DiskOption: ParsableArguments {
    @Option(
        name: .customLong("disk"),
        help: ArgumentHelp("Only this disk of the node, by its path in log.dirs. Can be repeated.", valueName: "path"))
    var written: [String] = []

    /// Each once, and without the slash that a shell's completion adds.
    var paths: [String] {
        Set(written.map { $0.count > 1 && $0.hasSuffix("/") ? String($0.dropLast()) : $0 }).sorted()
    }

    func validate(with choice: NodeChoice) throws {
        guard !written.isEmpty else { return }
        if !choice.namesOneNode { throw ValidationError("--disk needs exactly one node") }
        if written.contains("") { throw ValidationError("--disk needs a path") }
    }

    /// The end of a drain that has left no replica on some disks.
    ///
    /// - Returns: what the operator does with them, and why they are not empty; nil if they are.
    static func result(of disks: [DisksRecord.Disk], broker id: String, node: String? = nil) -> (
        steps: String, failure: String?
    ) {
        let kind = ["voter", "unknown", "copy"].first { (kind: String) in disks.contains { $0.metadata == kind } }
        let holders = disks.filter { kind != nil && $0.metadata == kind }.map(\.path)
        let steps = DiskRemoval.steps(
            for: disks.map(\.path), broker: id, node: node, metadata: kind.map { (holders, $0) })
        guard !disks.allSatisfy(\.empty) else { return (steps, nil) }
        let (subject, verb) = (holders.joined(separator: " or "), kind == "voter" ? "holds" : "may hold")
        return (steps, "\(subject) is not empty: it \(verb) the metadata log, so remove it only by the steps above")
    }

    // MARK: - With agents

    /// Gives the order for each disk.
    func order(_ action: DiskRequest.Action, on name: String, _ client: MusterClient, flags: [String] = []) async throws
    {
        // No disk is ordered if another one is refused. Drains have had their preflight together.
        for isCheck in paths.count > 1 && action != .drain ? [true, false] : [false] {
            for path in paths {
                let request = DiskRequest(action, node: name, disk: path, dryRun: isCheck ? true : nil)
                try await MusterClient.ordering { try await client.directDisk(request, flags: flags) }
            }
        }
    }

    func drain(
        _ name: String, _ client: MusterClient, _ waiting: WaitOptions, _ preflight: PreflightOptions, flags: [String],
        isJSON: Bool
    ) async throws {
        var request = PreflightRequest(flags: flags)
        request.disks = paths.map { DiskRequest(.drain, node: name, disk: $0) }
        let (findings, _) = try await preflight.check(request, client, isJSON: isJSON)
        // Each disk alone may pass.
        if let refusal = findings.first(where: \.refuses) { throw CommandFailure(refusal) }
        try await order(.drain, on: name, client, flags: flags)
        let disks =
            try await waiting.wait ? waitUntilDrained(name, client, limit: waiting.limit) : disks(of: name, client)
        if isJSON { Terminal.print(try OutputFormat.json(disks, isPretty: false)) }
        guard waiting.wait else {
            let list = paths.joined(separator: ", ")
            return isJSON
                ? () : Terminal.say("the drain of \(list) on \(name) has begun; add --wait for the next steps")
        }
        let member = try await client.members().first { $0.name == name && $0.state == .alive }
        let (steps, failure) = Self.result(of: disks, broker: member?.broker ?? "ID", node: name)
        if let problem = member?.disks?.problem { Terminal.say("warning: \(problem)") }
        Terminal.say(steps)
        if let failure { throw CommandFailure(failure, status: Exit.refused) }
    }

    /// Until the broker reports that, the preflight of the next operation places no replica there.
    func areOpenSoon(on name: String, _ client: MusterClient) async throws -> Bool {
        let deadline = ContinuousClock.now + .seconds(15)
        // An agent that has just started reports no disks.
        while try await disks(of: name, client).count(where: { !["cordoned", "draining"].contains($0.state) })
            < Set(paths).count
        {
            guard .now < deadline else { return false }
            try await Task.sleep(for: .milliseconds(200))
        }
        return true
    }

    private func disks(of name: String, _ client: MusterClient) async throws -> [DisksRecord.Disk] {
        let member: MemberRecord? = try await client.members().first { $0.name == name && $0.state == .alive }
        return member?.disks?.list.filter { paths.contains($0.path) } ?? []
    }

    /// Returns the disks once they have no replica.
    private func waitUntilDrained(_ name: String, _ client: MusterClient, limit: Span?) async throws
        -> [DisksRecord.Disk]
    {
        var (hasBegun, told): (Bool, String?) = (false, nil)
        return try await TopicWait(client: client, limit: limit).until { status -> [DisksRecord.Disk]? in
            // The status leaves out the disks of a broker that is restarting, and of an agent that has just started.
            let disks: [DisksRecord.Disk] = status.disks?[name]?.list.filter { paths.contains($0.path) } ?? []
            guard disks.count == paths.count else { return nil }
            let areDraining: Bool = disks.allSatisfy { $0.state == "draining" || $0.state == "failed" }
            if hasBegun, !areDraining {
                throw CommandFailure("another command has ended the drain", status: Exit.refused)
            }
            hasBegun = hasBegun || areDraining
            if areDraining, disks.allSatisfy({ $0.empty || $0.onlyMetadata == true }) { return disks }
            if let problem = status.disks?[name]?.problem, problem != told { Terminal.say("warning: \(problem)") }
            told = status.disks?[name]?.problem
            return nil
        }
    }

    // MARK: - Without agents

    func uncordon(_ broker: ClusterPoll.Broker, _ driver: StandaloneDriver, _ report: StandaloneReport) throws {
        for path in paths {
            let name: DiskName = DiskName(node: broker.name, path: path)
            guard let reason = name.objection(among: broker.rules?.disks?.list.map(\.path)) else { continue }
            throw CommandFailure(reason.text, status: Exit.notFound)
        }
        var change: DiskChange = DiskChange(node: broker.name, rate: broker.rules?.disks?.rate)
        change.uncordons = paths
        if let refusal = try driver.change(change) { throw StandaloneDriver.Failure.refused([refusal]) }
        for path in paths { report.note("\(path) on broker \(broker.name) takes replicas again") }
    }
}
