extension BrokerDisks {
    /// For each directory, a number that all directories on its file system have.
    ///
    /// Directories share their space if they have one device. From another host, and for subvolumes, it shows only in
    /// that they report the same space, and that this space has the replicas of all of them. Balanced disks report nearly
    /// the same, too. So the most similar directories are joined first, until their replicas account for the used space.
    ///
    /// - Parameter held: by directory, the bytes of its replicas.
    /// - Complexity: O(directories² × log directories)
    func fileSystems(holding held: [UInt64]) -> [Int] {
        var pairs: [(distance: UInt64, one: Int, other: Int)] = []
        var (systems, held): ([Int], [UInt64]) = (Array(list.indices), held)
        func join(_ one: Int, _ other: Int) {
            let (kept, ended) = (systems[one], systems[other])
            guard kept != ended else { return }
            held[kept] += held[ended]
            systems = systems.map { $0 == ended ? kept : $0 }
        }
        for (one, first) in list.enumerated() {
            for (other, second) in list.enumerated().dropFirst(one + 1) {
                let distance = max(first.free, second.free) - min(first.free, second.free)
                if let device = first.device, device == second.device {
                    join(one, other)
                } else if first.capacity == second.capacity, distance <= first.slack {
                    pairs.append((distance, one, other))
                }
            }
        }
        for (_, one, other) in pairs.sorted(by: <) {
            let (used, both) = (list[one].capacity - list[one].free, held[systems[one]] + held[systems[other]])
            if both > list[one].slack, used >= both - both / 10 { join(one, other) }
        }
        return systems
    }
}

extension BrokerDisks.Disk {
    /// By how much two reports of one file system differ at most. The broker measures one directory after the other.
    fileprivate var slack: UInt64 { min(16 << 20, capacity / 200) }
}
