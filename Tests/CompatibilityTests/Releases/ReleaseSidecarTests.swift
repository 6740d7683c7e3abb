import Foundation
import MusterAPI
import SWIM
import Testing

@testable import Cluster
@testable import Muster
@testable import MusterCLI

/// An upgraded sidecar keeps its tags, and still knows its keys.
@Suite struct ReleaseSidecarTests {
    @Test(arguments: Release.supported)
    func setAndDeletedTagsStillOverrideTheConfiguredOnes(release: Release) throws {
        let copy = try RecordedCopy(release.file("sidecar/g1"))
        defer { copy.remove() }
        let state = try StateDirectory(path: copy.path, unixMilliseconds: 0)
        let answer = try JSONDecoder().decode(TagRecord.self, from: Recorded.data(release.file("sidecar/tags.json")))
        let record = state.tagOverrides.record(over: answer.configured.map { .init(key: $0.key, value: $0.value) })
        #expect(state.warnings == [] && record == answer)
        #expect(record.tags == ["disk": "ssd", "role": "gateway", "query": "a=1,b=2", "city": "Zürich", "empty": ""])
        #expect(record.overridden == ["canary", "city", "empty", "query", "role"])
    }

    @Test(arguments: Release.supported)
    func theStoredFingerprintsAcceptOnlyTheirKeyring(release: Release) throws {
        func objection(to name: String) throws -> String? {
            let (state, keyring) = (try RecordedCopy(release.file("sidecar/g1")), try RecordedCopy(release.file(name)))
            defer { for copy in [state, keyring] { copy.remove() } }
            let node = NodeConfiguration(
                clusterName: Release.clusterName, name: "g1", bind: Endpoint(ipv4: 1, port: 1),
                keyringPath: keyring.path, stateDirectory: state.path)
            return try KeyMemory(node).objection
        }
        #expect(try objection(to: "sidecar/keyring.json") == nil)
        #expect(try objection(to: "state/keyring.json")?.contains("has none of this node's previous keys") == true)
    }
}
