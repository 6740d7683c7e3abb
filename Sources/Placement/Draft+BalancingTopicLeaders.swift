extension Draft {
    /// Spreads the leaders of each topic evenly over the nodes. A node that leads more of a topic transfers one
    /// leadership, and gets one of another topic in return if the leader counts would otherwise be less even.
    ///
    /// Nothing is copied. Each step lowers Σ count² / weight over topics and nodes, so the search ends. Whether a step
    /// exists depends only on the assignment, so the next plan finds none.
    ///
    /// O(replicas + nodes²) for a pass without a step, times the number of different gains.
    mutating func balanceTopicLeaders() {
        guard !heldByTopic.isEmpty else { return }
        var counts: [Int32] = Array(repeating: 0, count: heldByTopic.count)
        for partition in 0..<catalog.count where leader[partition] >= 0 {
            counts[cell(partition, leader[partition])] += 1
        }
        // The partitions that each node can lead. Those whose leader changes anyway come first.
        var candidates: [[Int]] = Array(repeating: [], count: topology.count)
        for isChanged in [true, false] {
            for partition in 0..<catalog.count
            where (leader[partition] != leaderBefore(partition)) == isChanged && !isUnbalanced(partition) {
                guard leader[partition] >= 0, mayLead(partition, Int(leader[partition])) else { continue }
                for slot in range(partition) where slots[slot] >= 0 && mayLead(partition, Int(slots[slot])) {
                    candidates[Int(slots[slot])].append(partition)
                }
            }
        }
        var hasImproved: Bool
        repeat {
            hasImproved = false
            for node in topology.members where transferLeaders(from: node, among: candidates[Int(node)], &counts) {
                hasImproved = true
            }
        } while hasImproved
    }

    /// Takes the steps that begin at one node, which can lead these partitions. Returns whether there were any.
    private mutating func transferLeaders(from giver: Int32, among partitions: [Int], _ counts: inout [Int32]) -> Bool {
        var answers: TopicItems = TopicItems(nodes: topology.count)
        for partition in partitions { answers.append(partition, on: leader[partition]) }
        // The largest gain for which each node had nothing to return.
        var refused: [Int64] = Array(repeating: 0, count: topology.count)
        var hasImproved: Bool = false
        for offer in partitions where leader[offer] == giver {
            // Sorted, because the order of the slots depends on the input.
            for taker in slots[range(offer)].sorted() where taker >= 0 && mayLead(offer, Int(taker)) {
                let gain: Int64 = leaderGain(offer, to: taker, counts)
                guard gain > refused[Int(taker)] else { continue }
                if !isEvenInLeaders(Int(taker), Int(giver)) {
                    let answer: Int? = answers.next(on: taker) {
                        leader[$0] == taker && gain + leaderGain($0, to: giver, counts) > 0
                    }
                    guard let answer else {
                        refused[Int(taker)] = gain
                        continue
                    }
                    transferLeader(of: answer, to: giver, &counts)
                }
                transferLeader(of: offer, to: taker, &counts)
                hasImproved = true
                break
            }
        }
        return hasImproved
    }

    /// Like `topicGain`, for the leadership of a partition.
    private func leaderGain(_ partition: Int, to taker: Int32, _ counts: [Int32]) -> Int64 {
        let giver: Int32 = leader[partition]
        let (x, y): (Int64, Int64) = (Int64(counts[cell(partition, giver)]), Int64(counts[cell(partition, taker)]))
        return (2 * x - 1) * topology.weight[Int(taker)] - (2 * y + 1) * topology.weight[Int(giver)]
    }

    private mutating func transferLeader(of partition: Int, to taker: Int32, _ counts: inout [Int32]) {
        counts[cell(partition, leader[partition])] -= 1
        counts[cell(partition, taker)] += 1
        setLeader(of: partition, to: taker)
    }

    /// The position of a partition's topic and a node, in the layout of `heldByTopic`.
    private func cell(_ partition: Int, _ node: Int32) -> Int {
        Int(catalog.topic[partition]) * topology.count + Int(node)
    }
}
