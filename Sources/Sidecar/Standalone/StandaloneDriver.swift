package import Cluster
import Foundation
import Muster
package import Placement
import SWIM
import SidecarConfiguration

/// Carries out the actions of a ``StandaloneRun`` with one process of the adapter. It decides nothing, and each call blocks.
package final class StandaloneDriver {
    package enum Failure: Error {
        /// The adapter or the broker has failed.
        case failed(String)
        /// A right is missing, or agents or another command are at work.
        case refused([String])
    }

    /// How often it looks for an interrupt while it waits.
    private static let slice: Nanoseconds = .milliseconds(50)
    /// A response of more bytes is a poll.
    private static let longestRefusal: Int = 1 << 16

    private let inquiry: BrokerInquiry
    private let note: (String) -> Void
    private var program: AdapterProgram
    private var reader: LookReader = LookReader()

    /// - Parameter note: gets each text for the operator.
    package init(_ inquiry: BrokerInquiry, note: @escaping (String) -> Void) {
        (self.inquiry, self.note) = (inquiry, note)
        program = AdapterProgram(command: inquiry.command)
    }

    /// The bytes that were written to each partition per second during the first poll.
    package var traffic: [PartitionID: UInt64] { reader.traffic }

    /// Ends the adapter. This has to be the last call.
    package func stop() { program.stop() }

    /// The first poll. Only ``changes(since:)`` can follow it.
    package func poll() throws(Failure) -> ClusterPoll {
        try whole(try response(to: StandaloneRequest(step: .poll).line))
    }

    /// - Parameter former: what the earlier polls add up to.
    package func changes(since former: Look) throws(Failure) -> ClusterPoll.Changes {
        switch try read(try response(to: StandaloneRequest(step: .poll).line)) {
        case .whole(let look): ClusterPoll(look, brokers: brokers).changes(since: former)
        case .changes(let changes): ClusterPoll.Changes(changes, brokers: brokers)
        }
    }

    /// A poll in which a replica is in sync only if its broker has just shown that.
    ///
    /// - Parameter stopping: the brokers whose partitions are checked most closely.
    /// - Throws: `refused` if another attempt would fail, too.
    package func probe(stopping: [String]) throws(Failure) -> ClusterPoll {
        let text: [UInt8]
        do {
            text = try response(to: StandaloneRequest(step: .probe, nodes: stopping).line)
        } catch {
            throw .refused([error.text])
        }
        if text.count < Self.longestRefusal,
            let refusals = try? JSONDecoder().decode(StandaloneRequest.Response.self, from: Data(text)).refusals
        {
            throw .refused(refusals.map(inquiry.shown))
        }
        return try whole(text)
    }

    /// Lets Kafka place partitions on some brokers again.
    ///
    /// - Parameter directories: those that stay cordoned, by broker.
    package func uncordon(_ names: [String], except directories: [String: [String]]? = nil) throws(Failure) {
        try ask(StandaloneRequest(step: .uncordon, nodes: names, directories: directories))
    }

    /// The directories that an operator has cordoned, for those of some brokers that have any.
    package func cordonedDirectories(of names: [String]) throws(Failure) -> [String: [String]] {
        guard !names.isEmpty else { return [:] }
        return try ask(StandaloneRequest(step: .cordons, nodes: names)).directories?.filter { !$0.value.isEmpty } ?? [:]
    }

    /// Sends a request about the disks of a broker. Returns why it was refused or has failed; nil if it was not.
    package func change(_ change: DiskChange) throws(Failure) -> String? {
        let request: AdapterRequest = AdapterRequest(change)
        let text: [UInt8] = try response(to: request.line)
        guard let answer = try? request.answers(in: Data(text), count: 1).first else {
            return "cannot parse the adapter's response"
        }
        return (answer.refused ?? answer.failure).map(inquiry.shown)
    }

    /// Muster's name for a partition of Kafka.
    package static func partition(_ number: Int, of topic: String) -> PartitionID {
        GroupName.partition(of: [topic], number: UInt64(number))
    }

    private func whole(_ text: [UInt8]) throws(Failure) -> ClusterPoll {
        // A reader that remembers a response returns only what differs from it.
        reader = LookReader()
        guard case .whole(let look) = try read(text) else {
            throw .failed("the adapter has not reported the whole cluster")
        }
        return ClusterPoll(look, brokers: brokers)
    }

    private func read(_ text: [UInt8]) throws(Failure) -> LookReader.Reading {
        let result: Result<LookReader.Reading, LookReader.Failure>
        do throws(ContractViolation) {
            result = try reader.read(text)
            try reader.overview?.check()
        } catch {
            throw .failed(inquiry.shown("cannot parse the adapter's response: \(error)"))
        }
        return try result.mapError { Failure.failed(inquiry.shown($0.text)) }.get()
    }

    /// Those of the last response.
    private var brokers: [ClusterPoll.Broker] {
        let running = (reader.overview?.nodes ?? [:]).sorted { ($0.key.count, $0.key) < ($1.key.count, $1.key) }.map {
            name, node in
            var broker = ClusterPoll.Broker(name: name, rules: node.rules.with(node.disks), isDrained: node.isDrained)
            (broker.host, broker.mark) = (node.host, node.mark)
            return broker
        }
        let stopped = (reader.overview?.stopped ?? [:]).sorted { $0.key < $1.key }.map {
            ClusterPoll.Broker(name: $0.key, rules: nil, isDrained: false, lastRack: $0.value.rules.rack)
        }
        return running + stopped
    }

    /// Tries the rights, and looks for agents. It changes nothing.
    ///
    /// - Parameters:
    ///   - rate: the limit that copies must keep.
    ///   - reopened: the brokers whose cordons will be lifted, and so need no warning.
    package func check(rate: UInt64?, reopening reopened: [String]) throws(Failure) {
        try ask(StandaloneRequest(step: .check, nodes: reopened, rate: rate))
    }

    /// Runs an operation to its end, and removes its throttles.
    ///
    /// - Parameters:
    ///   - takeInterrupt: returns true once for each Ctrl-C.
    ///   - report: is called after each poll.
    package func carryOut(
        _ run: inout StandaloneRun, takeInterrupt: () -> Bool, report: (StandaloneRun.Progress) -> Void
    ) throws(Failure) -> StandaloneRun.Outcome {
        let throttled: [PartitionID]? = try ask(StandaloneRequest(step: .claim)).resumed?.map {
            Self.partition(Int($0.partition), of: $0.topic)
        }
        run.start(resuming: throttled, at: .now())
        let (outcome, isTidy): (StandaloneRun.Outcome, Bool)
        do {
            (outcome, isTidy) = try follow(&run, takeInterrupt: takeInterrupt, report: report)
        } catch {
            if program.isRunning { _ = try? ask(StandaloneRequest(step: .release)) }
            throw error
        }
        guard isTidy else {
            _ = try? ask(StandaloneRequest(step: .leave))
            note("reassignments are still running, and keep their throttles until the command is run again")
            return outcome
        }
        do {
            try ask(StandaloneRequest(step: .release))
        } catch .failed(let reason) {
            let cause: String = if case .failed(let text) = outcome, text != reason { "\(text); " } else { "" }
            throw .failed("\(cause)throttles may remain, which the next run removes: \(reason)")
        }
        return outcome
    }

    private func follow(
        _ run: inout StandaloneRun, takeInterrupt: () -> Bool, report: (StandaloneRun.Progress) -> Void
    ) throws(Failure) -> (StandaloneRun.Outcome, isTidy: Bool) {
        while true {
            while takeInterrupt() { run.interrupt(at: .now()) }
            switch run.next(at: .now()) {
            case nil:
                let pause: Nanoseconds = min(Self.slice, run.deadline.map { $0 - .now() } ?? .max)
                usleep(UInt32(pause / 1_000))
            case .poll(let poll):
                let result: Result<ClusterPoll.Changes, Failure> = try attempt(under: run.limits) {
                    () throws(Failure) in try changes(since: run.look)
                }
                switch result {
                case .success(let polled): run.pollEnded(polled, beganAt: poll.beganAt, at: .now())
                case .failure(let failure): run.pollFailed(failure.text, at: .now())
                }
                report(run.progress)
            case .change(let turns, _):
                let answers: Result<[ChangeAnswer], Failure> = try attempt(under: run.limits) { () throws(Failure) in
                    try begin(turns)
                }
                run.changesEnded(turns, (try? answers.get()) ?? turns.map { _ in .unasked }, at: .now())
            case .cordon(let names): try ask(StandaloneRequest(step: .cordon, nodes: names))
            case .uncordon(let names): try uncordon(names, except: run.operation.plan?.cordonedDirectories)
            case .disks(let request):
                guard let refusal = try change(request) else { continue }
                run.diskChangeRefused(request, because: refusal)
                if request.moves.isEmpty, !(request.cordons + request.uncordons).isEmpty {
                    note("warning: the cordons of the disks of broker \(request.node) stay as they are: \(refusal)")
                }
            case .exit(let outcome, let isTidy): return (outcome, isTidy)
            }
        }
    }

    /// Sets the throttles, which also makes sure that no one else is at work, and then does something.
    ///
    /// - Throws: only what no retry can fix. Another process of the adapter would not have the claim.
    private func attempt<Value>(
        under limits: [StandaloneRun.Limit], _ work: () throws(Failure) -> Value
    ) throws(Failure) -> Result<Value, Failure> {
        let wanted: [StandaloneRequest.Limit] = limits.map {
            .init(node: $0.broker, throttle: BrokerThrottle($0.throttle))
        }
        do throws(Failure) {
            guard program.isRunning else { throw .failed("the adapter has exited") }
            try ask(StandaloneRequest(step: .throttle, limits: wanted))
            return .success(try work())
        } catch {
            guard case .failed(let reason) = error else { throw error }
            guard program.isRunning else { throw .failed("\(reason); run the command again to continue") }
            return .failure(error)
        }
    }

    private func begin(_ turns: [Turn]) throws(Failure) -> [ChangeAnswer] {
        let request: AdapterRequest = .changes(
            turns.compactMap { if case .change(let change) = $0.outcome { BrokerChange(change) } else { nil } })
        let text: [UInt8] = try response(to: request.line)
        // Without an answer, the changes may have begun.
        guard let answers = try? request.answers(in: Data(text), count: turns.count) else {
            return turns.map { _ in .begun }
        }
        return answers.map { answer in
            answer.refused.map { .refused(Reason(rule: "broker-refused", text: inquiry.shown($0))) } ?? .begun
        }
    }

    @discardableResult
    func ask(_ request: StandaloneRequest) throws(Failure) -> StandaloneRequest.Response {
        let text: Data = Data(try response(to: request.line))
        guard let response = try? JSONDecoder().decode(StandaloneRequest.Response.self, from: text) else {
            throw .failed("cannot parse the adapter's response")
        }
        for text in response.notes ?? [] { note(inquiry.shown(text)) }
        if let reason = response.failed { throw .failed(inquiry.shown(reason)) }
        if let refusals = response.refusals, !refusals.isEmpty { throw .refused(refusals.map(inquiry.shown)) }
        return response
    }

    private func response(to line: [UInt8]) throws(Failure) -> [UInt8] {
        do {
            return try inquiry.response(of: &program, to: line)
        } catch {
            throw .failed(error.description)
        }
    }
}

extension StandaloneDriver.Failure {
    package var text: String {
        switch self {
        case .failed(let reason): reason
        case .refused(let reasons): reasons.joined(separator: "; ")
        }
    }
}
