extension Scenario {
    /// What is lost at once.
    package enum Loss: String, CaseIterable, Sendable {
        case rack, node
    }

    /// A scenario for the loss of each rack or node, with its name. A node without a rack is a rack of its own.
    ///
    /// The loss takes the place of the timeline after the warm-up; earlier lines say how the cluster is. Of the
    /// expectations only those stay that fit any fault: the rules, `never` about healthy members, and the limits of each run.
    ///
    /// A loss is permanent, unless too few nodes would be left for the replicas and the file's crash has a duration.
    package func losing(each loss: Loss) -> [(name: String, scenario: Scenario)] {
        var base = self
        base.timeline.removeAll { $0.at >= warmup || $0.trigger != nil }
        (base.generators, base.quietAt, base.endsSettled) = ([], nil, true)
        base.expectations.removeAll { expectation in
            switch expectation.claim {
            case .always: false
            case .neverState(let subjects, _, _, _, _): subjects.terms != [.healthy]
            case .measure: expectation.claim.isOverAllRuns
            default: true
            }
        }
        // A run without expectations is not watched.
        if base.expectations.isEmpty {
            base.expectations = [Expectation(claim: .always(.nothingLost), name: "always nothing-lost")]
        }
        let time = firstFaultAt
        return places(of: loss).map { name, selector in
            var scenario = base
            let duration = canReplace(initiallyDown + (selector.fixedNodes ?? [])) ? nil : downtime
            let text = "at \(time) for \(duration ?? 0) crash \(selector.text)"
            scenario.timeline.append(Fault(at: time, duration: duration, action: .crash(selector), text: text))
            return (name, scenario)
        }
    }

    /// When the first line after the warm-up begins, or else when the warm-up ends.
    var firstFaultAt: UInt64 { timeline.map(\.at).filter { $0 >= warmup }.min() ?? warmup }

    /// After how many nanoseconds the nodes of the first crash after the warm-up return; nil if they do not.
    package var downtime: UInt64? {
        timeline.first { if case .crash = $0.action { $0.at >= warmup } else { false } }?.duration
    }

    /// The nodes that crash permanently during the warm-up.
    private var initiallyDown: [Int] {
        timeline.flatMap { fault -> [Int] in
            guard fault.at < warmup, fault.duration == nil, case .crash(let selector) = fault.action else { return [] }
            return selector.fixedNodes ?? []
        }
    }

    /// Whether the other brokers are enough for all replicas of each partition in the table.
    private func canReplace(_ lost: [Int]) -> Bool {
        let others = nodes.indices.filter {
            nodes[$0].isInitial && nodes[$0].own.hasBroker != false && !lost.contains($0)
        }
        let permitted = brokers.confinements.map { $0.count(where: others.contains) }
        return brokers.placed.allSatisfy { $0.wants <= $0.confinement.map { permitted[$0] } ?? others.count }
    }

    /// Whether any node is in a rack.
    package var hasRacks: Bool { nodes.contains { $0.rack != nil } }

    private func places(of loss: Loss) -> [(name: String, selector: Selector)] {
        var places: [(name: String, word: String, nodes: [Int])] = []
        var racks: [String: Int] = [:]
        for (index, node) in nodes.enumerated() where node.isInitial {
            guard loss == .rack, let rack = node.rack else {
                places.append((node.name, node.name, [index]))
                continue
            }
            if racks[rack] == nil {
                racks[rack] = places.count
                places.append((rack, "rack(\(rack))", []))
            }
            places[racks[rack, default: 0]].nodes.append(index)
        }
        return places.map { ($0.name, Selector(terms: [.nodes($0.nodes)], text: $0.word)) }
    }
}
