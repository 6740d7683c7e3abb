import SystemCalls

/// Checks the replicas in a directory that members share: every segment against its checksum, and every replica against
/// the others of its group.
package struct ReplicaVerifier: Sendable {
    /// The result.
    package struct Report: Hashable, Sendable {
        /// How many replicas were checked.
        package var replicas = 0
        /// How many bytes were read.
        package var bytes: UInt64 = 0
        /// The problems that were found, one sentence each.
        package var problems: [String] = []
    }

    private let root: String

    /// Creates a verifier for a directory that members share.
    package init(root: String) {
        self.root = root
    }

    /// Checks all replicas of some members.
    ///
    /// - Parameter members: the names of the members; leave out dead ones.
    /// - Complexity: reads every byte.
    package func verify(members: [String]) -> Report {
        var report = Report()
        var reference: [String: (member: String, segments: [ReplicaManifest.Segment])] = [:]
        for member in members {
            for topic in names("\(root)/\(member)") {
                for index in names("\(root)/\(member)/\(topic)") {
                    let directory = "\(root)/\(member)/\(topic)/\(index)"
                    guard let segments = check(directory, "\(topic)/\(index) on \(member)", into: &report) else {
                        continue
                    }
                    let other = reference["\(topic)/\(index)", default: (member, segments)]
                    reference["\(topic)/\(index)"] = other
                    if other.segments != segments {
                        report.problems.append("\(topic)/\(index) differs between \(other.member) and \(member)")
                    }
                }
            }
        }
        return report
    }

    private func names(_ directory: String) -> [String] {
        ((try? Files.names(in: directory)) ?? []).filter { !$0.hasPrefix(".") }
    }

    private func check(_ directory: String, _ what: String, into report: inout Report) -> [ReplicaManifest.Segment]? {
        report.replicas += 1
        guard let bytes = try? Files.read(directory + "/" + ReplicaManifest.fileName),
            let manifest = ReplicaManifest(parsing: bytes)
        else {
            report.problems.append("\(what) has no readable \(ReplicaManifest.fileName)")
            return nil
        }
        guard manifest.isComplete else {
            report.problems.append("\(what) is not complete")
            return nil
        }
        for segment in manifest.segments {
            let path = directory + "/" + segment.name
            guard Files.size(path) == segment.bytes else {
                report.problems.append("\(what): \(segment.name) does not have the size in its manifest")
                continue
            }
            guard (try? SegmentFile.digest(of: path)) == segment.blake2b else {
                report.problems.append("\(what): \(segment.name) does not match its checksum")
                continue
            }
            report.bytes += segment.bytes
        }
        return manifest.segments
    }
}
