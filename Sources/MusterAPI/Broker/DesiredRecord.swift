/// One line of the stream of steps that an agent desires of its broker.
///
/// The first line is a `hello`. Then the stream sends one of two things: the changes since a revision that the broker has asked for, or one
/// `desired` line for every partition with a desired step, and a `marker`. After that it sends changes as they happen. Revisions rise from
/// line to line, so a broker can resume the stream after any line. Fields that a line leaves out are nil.
package struct DesiredRecord: Hashable, Codable, Sendable {
    /// The kinds of lines.
    package enum Kind: String, Hashable, Codable, Sendable, CaseIterable {
        /// The stream begins. The line names the agent and the session.
        case hello
        /// A step is desired for a partition. It replaces an earlier desired step for the same partition.
        case desired
        /// No step is desired for a partition any more: the step is done, or was given up.
        case withdrawn
        /// The snapshot is complete. For partitions that it did not name, no step is desired.
        case marker
        /// Nothing has changed. The stream is complete up to this revision.
        case bookmark
        /// All earlier lines are void. A snapshot and a marker follow.
        case reset
        /// Another broker has connected, and replaces this one. The last line.
        case superseded
        /// The agent stops. The last line.
        case end
    }

    /// The configuration that a group must have before a step.
    package struct Expectation: Hashable, Codable, Sendable {
        /// The group's index; 0 if the group must not exist.
        package var configIndex: UInt64
        /// The group's voters, in any order; empty if the group must not exist.
        package var voters: [String]

        /// Creates an expectation.
        package init(configIndex: UInt64, voters: [String]) {
            self.configIndex = configIndex
            self.voters = voters
        }
    }

    /// A change of a group, and the group's configuration after the change.
    package struct Step: Hashable, Sendable {
        /// The coordinator's epoch. Groups reject steps of a lower epoch than they have seen.
        package var epoch: UInt64
        /// The number of the coordinator's desired state within its epoch.
        package var generation: UInt64
        /// `topic/index`.
        package var partition: String
        /// The operation.
        package var operation: BrokerOperation
        /// The member that the operation is about; nil for `create`.
        package var target: String?
        /// The member that loses its vote in the same change; only for `promote`.
        package var demoted: String?
        /// The member that commits the change.
        package var committer: String
        /// The voters after the change.
        package var voters: [String]
        /// The members that are learners because of the change. The group's other learners stay.
        package var learners: [String]
        /// The leader after the change.
        package var leader: String
        /// The group's required configuration before the change.
        package var expect: Expectation
        /// The most bytes per second that a new replica may copy; nil for no limit.
        package var bytesPerSec: UInt64?
        /// The names of all members that the step mentions, by identity.
        package var names: [String: String]

        /// Creates a step.
        package init(
            epoch: UInt64, generation: UInt64, partition: String, operation: BrokerOperation, target: String?,
            demoted: String? = nil, committer: String, voters: [String], learners: [String], leader: String,
            expect: Expectation, bytesPerSec: UInt64? = nil, names: [String: String]
        ) {
            self.epoch = epoch
            self.generation = generation
            self.partition = partition
            self.operation = operation
            self.target = target
            self.demoted = demoted
            self.committer = committer
            self.voters = voters
            self.learners = learners
            self.leader = leader
            self.expect = expect
            self.bytesPerSec = bytesPerSec
            self.names = names
        }
    }

    /// The kind of the line.
    package var type: Kind
    /// The cluster's name.
    package var cluster: String
    /// The agent's identity.
    package var node: String
    /// The agent's incarnation: it is higher at every start.
    package var incarnation: UInt64
    /// The version of the contract; only in a `hello`.
    package var version: Int?
    /// The agent's name; only in a `hello`.
    package var name: String?
    /// The session. The broker sends it with every report and ack. Only in a `hello`.
    package var session: UInt64?
    /// The longest time between two reports of the broker, in seconds; only in a `hello`.
    package var reportSeconds: UInt64?
    /// The longest time between two lines of the stream, in seconds; only in a `hello`.
    package var bookmarkSeconds: UInt64?
    /// The number of changes since the agent's start, including this one. In `desired`, `withdrawn`, `marker` and `bookmark`.
    package var revision: UInt64?
    /// Why the earlier lines are void; only in a `reset`.
    package var reason: String?
    /// The coordinator's epoch. Only in `desired`, like all following fields except `partition`.
    package var epoch: UInt64?
    /// The number of the coordinator's desired state within its epoch.
    package var generation: UInt64?
    /// `topic/index`; in `desired` and `withdrawn`.
    package var partition: String?
    /// The operation.
    package var op: BrokerOperation?
    /// The member that the operation is about.
    package var target: String?
    /// The member that loses its vote in the same change.
    package var demoted: String?
    /// The member that commits the change.
    package var committer: String?
    /// The voters after the change.
    package var voters: [String]?
    /// The members that are learners because of the change.
    package var learners: [String]?
    /// The leader after the change.
    package var leader: String?
    /// The group's required configuration before the change.
    package var expect: Expectation?
    /// The most bytes per second that a new replica may copy.
    package var bytesPerSec: UInt64?
    /// The names of all members that the line mentions, by identity.
    package var names: [String: String]?

    /// Creates a line without further fields.
    package init(_ type: Kind, from envelope: BrokerEnvelope, revision: UInt64? = nil) {
        self.type = type
        cluster = envelope.cluster
        node = envelope.node
        incarnation = envelope.incarnation
        self.revision = revision
    }

    /// Creates a line with a step.
    package init(_ step: Step, from envelope: BrokerEnvelope, revision: UInt64) {
        self.init(.desired, from: envelope, revision: revision)
        epoch = step.epoch
        generation = step.generation
        partition = step.partition
        op = step.operation
        target = step.target
        demoted = step.demoted
        committer = step.committer
        voters = step.voters
        learners = step.learners
        leader = step.leader
        expect = step.expect
        bytesPerSec = step.bytesPerSec
        names = step.names
    }

    /// The step of a `desired` line; nil if the line is of another kind, or lacks a field.
    package var step: Step? {
        guard type == .desired, let epoch, let generation, let partition, let op, let committer, let voters,
            let learners, let leader, let expect, let names
        else { return nil }
        return Step(
            epoch: epoch, generation: generation, partition: partition, operation: op, target: target,
            demoted: demoted, committer: committer, voters: voters, learners: learners, leader: leader, expect: expect,
            bytesPerSec: bytesPerSec, names: names)
    }
}
