import CPages
import Foundation

/// The OpenAPI description of the API. `Tests/Tools/describe-api` writes the file, with the types' documentation from
/// `MusterAPI`.
enum APIDescription {
    static let document = String(cString: muster_api_description())

    /// The methods of each path, in capital letters. `{name}` in a path stands for any text.
    private static let methods: [String: [String]] = {
        let object = try? JSONSerialization.jsonObject(with: Data(document.utf8)) as? [String: Any]
        let paths = object?["paths"] as? [String: [String: Any]] ?? [:]
        return paths.mapValues { path in
            (path.keys.map { $0.uppercased() } + (path["get"] == nil ? [] : ["HEAD"])).sorted()
        }
    }()

    /// The paths without parameters, sorted.
    static let paths = methods.keys.filter { !$0.contains("{") }.sorted()

    /// The methods of a path; empty if it does not exist.
    static func methods(at path: String) -> [String] {
        let parts = path.split(separator: "/")
        let match = methods.keys.first { known in
            let known = known.split(separator: "/")
            return known.count == parts.count && zip(known, parts).allSatisfy { $0.hasPrefix("{") || $0 == $1 }
        }
        return match.flatMap { methods[$0] } ?? []
    }
}
