package import Foundation

/// Where data stops being valid JSON, or the value that a decoder expects, and why.
///
/// Foundation's decoder does not name the place, but its other parser does.
package struct JSONFault {
    /// The line and the column, both from 1; the column counts bytes. Or the path of a value, which is empty for the whole text.
    package var place: String
    /// What is wrong there.
    package var problem: String

    /// Looks for the first fault; nil if there is none. Takes O(*n*) time and memory.
    package init?(in data: Data) {
        var text: String
        do {
            _ = try JSONSerialization.jsonObject(with: data, options: .fragmentsAllowed)
            return nil
        } catch {
            text = (error as NSError).userInfo[NSDebugDescriptionErrorKey] as? String ?? "no reason is given"
        }
        var offset = data.count
        if let range = text.range(of: " around character ") {
            offset = Int(text[range.upperBound...].prefix(while: \.isNumber)) ?? offset
            text = String(text[..<range.lowerBound])
        }
        while text.last == "." { text.removeLast() }
        place = "\(TextPosition(offset: offset, in: data))"
        problem = "not JSON: " + text.prefix(1).lowercased() + text.dropFirst()
    }

    /// Describes a decoder's error.
    ///
    /// - Parameter naming: how the format's documentation refers to a key, such as `the field 'id'`.
    package init(_ error: DecodingError, in data: Data, naming: (String) -> String) {
        switch error {
        case .typeMismatch(let type, let context):
            let found = context.debugDescription.contains("a string") ? "a string" : "something else"
            self.init(place: Self.path(context.codingPath), problem: "expected \(Self.name(of: type)), found \(found)")
        case .valueNotFound(let type, let context):
            self.init(place: Self.path(context.codingPath), problem: "expected \(Self.name(of: type)), found null")
        case .keyNotFound(let key, let context):
            self.init(place: Self.path(context.codingPath), problem: "\(naming(key.stringValue)) is missing")
        case .dataCorrupted where data.isEmpty: self.init(place: "", problem: "is empty")
        case .dataCorrupted(let context):
            let syntax = context.codingPath.isEmpty ? JSONFault(in: data) : nil
            self.init(
                place: syntax?.place ?? Self.path(context.codingPath),
                problem: syntax?.problem ?? context.debugDescription)
        @unknown default: self.init(place: "", problem: "\(error)")
        }
    }

    private init(place: String, problem: String) { (self.place, self.problem) = (place, problem) }

    private static func name(of type: any Any.Type) -> String {
        switch type {
        case is String.Type: "a string"
        case is Bool.Type: "true or false"
        case is Double.Type: "a number"
        case is any UnsignedInteger.Type: "an integer of 0 or more"
        case is any BinaryInteger.Type: "an integer"
        default: "\(type)".hasPrefix("Array") ? "an array" : "an object"
        }
    }

    /// A path of keys in the usual notation: `partitions[17].replicas[2]`. Empty for the whole text.
    package static func path(_ keys: [any CodingKey]) -> String {
        var path = ""
        for key in keys {
            if let index = key.intValue {
                path += "[\(index)]"
            } else {
                path += (path.isEmpty ? "" : ".") + key.stringValue
            }
        }
        return path
    }
}
