import Foundation
import Logging
import MusterText

/// A message as a JSON object: `time`, `level`, `message`, and the message's metadata, for example `event` and
/// `member`.
struct LogLine: Encodable {
    /// UTC with milliseconds: `2026-01-31T12:00:00.000Z`.
    static let timeFormat = Date.ISO8601FormatStyle(includingFractionalSeconds: true)

    private let time: String
    private let event: LogEvent
    private let metadata: Logger.Metadata

    /// - Parameter metadata: the logger's own metadata.
    init(_ event: LogEvent, metadata: Logger.Metadata, at date: Date = .now) {
        time = date.formatted(LogLine.timeFormat)
        self.event = event
        self.metadata = metadata.merging(event.metadata ?? [:]) { $1 }
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: AnyKey.self)
        for (name, value) in metadata { try container.encode(Value(value), forKey: AnyKey(name)) }
        if let error = event.error { try container.encode("\(error)", forKey: AnyKey("error")) }
        // The standard fields override metadata with the same names.
        try container.encode(time, forKey: AnyKey("time"))
        try container.encode(event.level.rawValue, forKey: AnyKey("level"))
        try container.encode("\(event.message)", forKey: AnyKey("message"))
    }

    /// The object with a line feed.
    var bytes: Data {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        // Texts, lists and dictionaries of texts can always be encoded.
        return ((try? encoder.encode(self)) ?? Data("{}".utf8)) + Data("\n".utf8)
    }

    /// The line as text.
    var text: String { String(decoding: bytes, as: UTF8.self) }

    private struct Value: Encodable {
        let value: Logger.MetadataValue

        init(_ value: Logger.MetadataValue) { self.value = value }

        func encode(to encoder: any Encoder) throws {
            switch value {
            case .string(let text): try text.encode(to: encoder)
            case .stringConvertible(let thing): try thing.description.encode(to: encoder)
            case .array(let values): try values.map(Value.init).encode(to: encoder)
            case .dictionary(let values): try values.mapValues(Value.init).encode(to: encoder)
            }
        }
    }
}
