import Foundation
import SidecarConfiguration

/// Reads an adapter's answers about the broker's state. Usually an answer is nearly the same as the one before.
///
/// A broker may have a hundred thousand groups, and decoding them takes seconds. So only the groups whose text has
/// changed are decoded.
struct LookReader {
    /// The indices in ``look`` of what has changed since the last answer. Nil: the list may contain other groups.
    struct Changes: Equatable {
        var groups: [Int]?
        var watched: [Int]?
    }

    /// The content of the last answer.
    private(set) var look = BrokerLook(node: "", groups: [])
    private var answer: [UInt8] = []
    /// The parts of the last answer; nil if they are uncertain.
    private var outline: LookOutline?

    /// Reads an answer.
    mutating func read(_ answer: [UInt8]) throws(ContractViolation) -> Changes {
        let outline = LookOutline(answer, after: self.answer, outline)
        let changes = outline.flatMap { follow(answer, $0) }
        // Only the whole answer tells where a mistake is.
        if changes == nil { look = try ContractMessage.read(BrokerLook.self, from: Data(answer)) }
        (self.answer, self.outline) = (answer, look.failure == nil ? outline : nil)
        return changes ?? Changes()
    }

    /// Reads the parts of an answer that have changed; nil if that is not possible.
    private mutating func follow(_ answer: [UInt8], _ outline: LookOutline) -> Changes? {
        guard let former = self.outline,
            let groups: [BrokerLook.Group] = Self.changed(in: outline.groups, of: answer),
            let watched: [BrokerLook.Watched] = Self.changed(in: outline.watched, of: answer)
        else { return nil }
        if outline.rest != former.rest {
            guard var rest = try? ContractMessage.read(BrokerLook.self, from: Data(outline.rest)), rest.failure == nil
            else { return nil }
            (rest.groups, rest.watched) = (look.groups, look.watched)
            look = rest
        }
        return Changes(
            groups: Self.put(groups, outline.groups, into: &look.groups) {
                $0.key == $1.key && $0.partition == $1.partition
            },
            watched: Self.put(watched, outline.watched, into: &look.watched) { $0.key == $1.key && $0.kind == $1.kind })
    }

    /// The elements of a list whose text has changed; nil if one is invalid.
    private static func changed<Element: Decodable>(in list: LookOutline.List, of answer: [UInt8]) -> [Element]? {
        guard !list.changed.isEmpty else { return [] }
        let texts = list.changed.map { answer[list.places[$0]] }
        let text = [UInt8(ascii: "[")] + texts.joined(separator: [UInt8(ascii: ",")]) + [UInt8(ascii: "]")]
        return try? ContractMessage.read([Element].self, from: Data(text))
    }

    /// Puts the changed elements into their places. Returns these places, or nil if the list is about other groups now.
    private static func put<Element>(
        _ changed: [Element], _ list: LookOutline.List, into elements: inout [Element],
        isSame: (Element, Element) -> Bool
    ) -> [Int]? {
        var hasSameGroups = elements.count == list.places.count
        elements.removeLast(max(0, elements.count - list.places.count))
        for (place, element) in zip(list.changed, changed) {
            if place < elements.count {
                hasSameGroups = hasSameGroups && isSame(elements[place], element)
                elements[place] = element
            } else {
                elements.append(element)
            }
        }
        return hasSameGroups ? list.changed : nil
    }
}
