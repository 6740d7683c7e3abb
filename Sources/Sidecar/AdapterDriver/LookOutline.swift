/// Where the groups stand in the text of a look. Nothing is decoded.
struct LookOutline {
    private(set) var groups: [Range<Int>] = []
    private(set) var watched: [Range<Int>] = []
    /// The look with both lists emptied.
    private(set) var rest: [UInt8] = []

    /// Nil if the text is not plainly an object with at most one list of each kind.
    init?(_ answer: [UInt8]) {
        guard answer.withUnsafeBytes({ read(JSONText(bytes: $0)) }) else { return nil }
    }

    private mutating func read(_ text: JSONText) -> Bool {
        var (place, copied) = (text.skipSpace(from: 0), 0)
        guard text.has("{", at: place) else { return false }
        var keys: Set<[UInt8]> = []
        repeat {
            let start = text.skipSpace(from: place + 1)
            guard text.has("\"", at: start), let end = text.endOfValue(at: start) else { return false }
            let key = Array(text.bytes[start..<end])
            place = text.skipSpace(from: end)
            // Of two equal keys the decoder uses one, and escapes can hide that they are equal.
            guard !key.contains(UInt8(ascii: "\\")), keys.insert(key).inserted, text.has(":", at: place) else {
                return false
            }
            place = text.skipSpace(from: place + 1)
            let isGroups = key.elementsEqual(#""groups""#.utf8)
            if isGroups || key.elementsEqual(#""watched""#.utf8), text.has("[", at: place) {
                guard let (list, end) = text.list(at: place) else { return false }
                if isGroups { groups = list } else { watched = list }
                rest += text.bytes[copied...place]
                (copied, place) = (end - 1, end)
            } else {
                guard let end = text.endOfValue(at: place) else { return false }
                place = end
            }
            place = text.skipSpace(from: place)
        } while text.has(",", at: place)
        rest += text.bytes[copied...]
        return text.has("}", at: place)
    }
}

/// Finds the ends of values. It does not check what is within them.
private struct JSONText {
    let bytes: UnsafeRawBufferPointer

    func has(_ character: Unicode.Scalar, at place: Int) -> Bool {
        place < bytes.count && bytes[place] == UInt8(ascii: character)
    }

    func skipSpace(from start: Int) -> Int {
        var place = start
        while has(" ", at: place) || has("\t", at: place) || has("\r", at: place) { place += 1 }
        return place
    }

    /// The list of objects that begins at `start`, and its end.
    func list(at start: Int) -> ([Range<Int>], end: Int)? {
        var list: [Range<Int>] = []
        var place = skipSpace(from: start + 1)
        if has("]", at: place) { return (list, place + 1) }
        while has("{", at: place) {
            guard let end = endOfValue(at: place) else { return nil }
            list.append(place..<end)
            place = skipSpace(from: end)
            guard has(",", at: place) else { return has("]", at: place) ? (list, place + 1) : nil }
            place = skipSpace(from: place + 1)
        }
        return nil
    }

    /// The end of the value that begins at `start`; nil if it does not end.
    func endOfValue(at start: Int) -> Int? {
        var (place, depth) = (start, 0)
        while place < bytes.count {
            switch bytes[place] {
            case UInt8(ascii: "\""):
                place += 1
                while place < bytes.count, bytes[place] != UInt8(ascii: "\"") {
                    place += bytes[place] == UInt8(ascii: "\\") ? 2 : 1
                }
                if depth == 0 { return place < bytes.count ? place + 1 : nil }
            case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
            case UInt8(ascii: "}"), UInt8(ascii: "]"):
                if depth <= 1 { return place + depth }
                depth -= 1
            case UInt8(ascii: ","): if depth == 0 { return place }
            default: break
            }
            place += 1
        }
        return nil
    }
}
