import Testing

@testable import NATSAdapter

@Suite struct SuperclusterTests {
    let host = FakeHost()

    init() {
        var bound = stream(raft("n2"), name: "t", wants: 1)
        bound["config"] = ["num_replicas": 1, "placement": ["cluster": "west"]] as Object
        host.reports = [
            report("n1", [stream(raft("n1"), wants: 1)]), report("n2", [bound]), report("n3", cluster: "west"),
        ]
    }

    private func requirements(in look: Object) -> [String?] {
        (look["groups"] as? [Object] ?? []).map { $0.json("requires") }
    }

    @Test func aStreamRequiresTheTagOfItsCluster() {
        let look = host.ask(["do": "look", "contract": 9, "known": ["n1", "n3"]])
        #expect(look.json("tags") == #"["in cluster c","node:n1"]"#)
        #expect(requirements(in: look) == [#"["in cluster c"]"#, #"["in cluster west"]"#])
    }

    @Test func anOverviewHasTheSameTags() {
        let look = host.ask(["do": "look", "contract": 9, "overview": true])
        let nodes = (look["overview"] as? Object)?["nodes"] as? [String: Object]
        #expect(nodes?["n3"]?.json("tags") == #"["in cluster west","node:n3"]"#)
        #expect(requirements(in: look) == [#"["in cluster c"]"#, #"["in cluster west"]"#])
    }

    @Test(arguments: [(["n1", "n2"], 2), (["n1", "n3"], 3)])
    func aClusterWithoutAgentsIsNotAskedForItsStreams(known: [String], count: Int) {
        host.reports[2] = report("n3", [stream(raft("n3"), name: "far", wants: 1)], cluster: "west")
        let look = host.ask(["do": "look", "contract": 9, "known": known])
        #expect((look["groups"] as? [Object])?.count == count)
        #expect(host.requests.contains { $0.body.contains("west") } == known.contains("n3"))
    }

    @Test func noLeafIsAskedForItsStreams() {
        var leaf = report("edge", cluster: "shop")
        leaf["server"] = ["name": "edge", "cluster": "shop", "domain": "edge"]
        host.reports.insert(leaf, at: 0)
        _ = host.look()
        let long = host.requests.map(\.body).filter { $0.contains("accounts") }
        #expect(!long.isEmpty && !long.contains { host.reports(for: $0).contains { encode($0).contains("edge") } })
    }

    @Test func oneClusterNeedsNoTag() {
        host.reports[2] = report("n3")
        #expect(requirements(in: host.look()) == [nil, nil])
    }

    @Test func aMoveToAnotherClusterIsRefused() {
        let answer = host.ask([
            "do": "change", "key": ["APP", "s"], "next": ["add": "n3"], "now": ["n1"], "replicas": ["n3"],
        ])
        #expect(answer["refused"] as? String == "n3 is not in the stream's cluster c")
        #expect(host.orders.isEmpty)
    }
}
