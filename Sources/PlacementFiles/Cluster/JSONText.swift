import Foundation
import InputDiagnostics

/// Decodes JSON, and describes an error in one line.
enum JSONText {
    static func decode<Value: Decodable>(_ data: Data, file: String) throws(ClusterFileError) -> Value {
        let value: Value
        do {
            value = try JSONDecoder().decode(Value.self, from: data)
        } catch {
            // The decoder's own error for such a text is mostly about something else.
            if let place = TextPosition(invalidUTF8In: data) {
                throw ClusterFileError(file: file, place: "\(place)", message: "is not UTF-8 text")
            }
            guard let error = error as? DecodingError else { throw ClusterFileError(file: file, message: "\(error)") }
            let fault = JSONFault(error, in: data) { "the field '\($0)'" }
            throw ClusterFileError(file: file, place: fault.place, message: fault.problem).withLine(in: data)
        }
        let keys = JSONKeys(data)
        if let offset = keys.looseComma {
            throw ClusterFileError(
                file: file, place: place(offset, in: data), message: "not JSON: nothing follows this comma")
        }
        if let (name, offset) = keys.repeated {
            throw ClusterFileError(
                file: file, place: place(offset, in: data), message: "the field '\(name)' occurs twice")
        }
        return value
    }

    /// Decodes JSON that a tool prints as one line, which a terminal may have wrapped at any place.
    static func decode<Value: Decodable>(wrapped data: Data, file: String) throws(ClusterFileError) -> Value {
        do {
            return try decode(data, file: file)
        } catch {
            // Wrapped lines have the same length, apart from the last one.
            let lines = data.split { $0 == UInt8(ascii: "\n") || $0 == UInt8(ascii: "\r") }
                .filter { !$0.allSatisfy(\.isJSONSpace) }
            guard lines.count > 1, lines.dropLast().allSatisfy({ $0.count == lines[0].count }),
                let value: Value = try? decode(Data(lines.joined()), file: file)
            else { throw error }
            return value
        }
    }

    /// The line and the column of an offset.
    static func place(_ offset: Int, in data: Data) -> String { "\(TextPosition(offset: offset, in: data))" }
}
