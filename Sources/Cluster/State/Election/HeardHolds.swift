import SWIM

/// When another coordinator's holds were heard.
struct HeardHolds: Codable {
    private struct Page: Codable {
        var version: UInt64
        var heardAt: Instant
    }

    private var coordinator: MemberID?
    /// By page.
    private var pages: [Page] = []

    /// Notes the pages of a coordinator's holds.
    ///
    /// - Complexity: O(pages of holds)
    mutating func note(_ coordinator: MemberID, _ entries: ArraySlice<StateEntry>, at now: Instant) {
        let known = self.coordinator == coordinator ? pages : []
        self.coordinator = coordinator
        pages = entries.map { entry in
            // The state never goes back to an older version. A page with the same version was heard before.
            known.first { $0.version == entry.version } ?? Page(version: entry.version, heardAt: now)
        }
    }

    /// The holds, each with the time from which its own times count.
    func holds(in entries: ArraySlice<StateEntry>) -> [(hold: Hold, heardAt: Instant)] {
        entries.flatMap { entry -> [(hold: Hold, heardAt: Instant)] in
            guard case .holds(let holds) = entry.payload, let page = pages.first(where: { $0.version == entry.version })
            else { return [] }
            return holds.map { ($0, page.heardAt) }
        }
    }

    /// The holds as they are shown now.
    ///
    /// If a hold was heard late, up to ``HoldPages/refreshInterval`` too much time may be shown as left.
    func views(_ coordinator: MemberID, _ entries: ArraySlice<StateEntry>, at now: Instant) -> [HoldView] {
        guard self.coordinator == coordinator else { return [] }
        var views: [HoldView] = []
        for entry in entries {
            guard case .holds(let holds) = entry.payload else { continue }
            let heardAt = pages.first { $0.version == entry.version }?.heardAt ?? now
            for hold in holds { views.append(hold.view(at: Hold.publication + (now - heardAt))) }
        }
        return views
    }
}
