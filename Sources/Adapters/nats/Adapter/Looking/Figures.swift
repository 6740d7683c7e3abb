/// The figures that change with every message to a stream: its size, and the bytes that were written to it.
///
/// The agent decodes each group whose text has changed. So among many streams, a whole one shows the same figures for
/// about a minute.
struct Figures {
    private struct Entry {
        var counter = WriteCounter()
        var shown: (bytes: UInt64, written: UInt64)?
    }

    /// Up to this many streams get new figures at each listing.
    private static let mostFreshStreams = 100
    /// Many streams are listed every 10 s, so every sixth listing renews the figures.
    private static let lifetime = Duration.seconds(55)

    private var entries: [GroupKey: Entry] = [:]
    private var renewedAt = Duration.zero

    /// Counts what was written since the last listing, and sets the figures of the streams that have a leader.
    mutating func update(_ streams: inout [GroupKey: StreamGroup], by census: Census, isFresh: Bool, at now: Duration) {
        let isDue = isFresh || streams.count <= Self.mostFreshStreams || now - renewedAt >= Self.lifetime
        if isDue { renewedAt = now }
        let earlier = entries
        entries = Dictionary(minimumCapacity: streams.count)
        for (key, stream) in streams {
            var entry = earlier[key] ?? Entry()
            if stream.group.leader == nil {
                entry.shown = nil
            } else {
                entry.counter.note(census.copies(of: key))
                let kept = isDue || !stream.isWhole ? nil : entry.shown
                let shown = kept ?? (stream.bytes, entry.counter.total)
                entry.shown = shown
                streams[key]?.bytes = shown.bytes
                streams[key]?.written = shown.written
            }
            entries[key] = entry
        }
    }
}
