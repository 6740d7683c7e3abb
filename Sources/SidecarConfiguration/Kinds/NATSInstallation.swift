import Foundation

/// Finds the files and the secrets that NATS's file of users names.
enum NATSInstallation {
    /// As NATS's own tools name it.
    static let loginVariable = "NATS_URL"

    static func add(to needs: inout AdapterNeeds, beside broker: LocalBroker, on host: HostView) {
        guard let file = host.given("driver.nats.users") else { return }
        needs.files.append(file)
        for address in addresses(in: host.read(file) ?? "") {
            let query = address.split(separator: "@").last?.drop { $0 != "?" }.dropFirst() ?? ""
            let values = query.split(separator: "&").map { $0.drop { $0 != "=" }.dropFirst() }
            needs.files += values.compactMap(\.removingPercentEncoding).filter { $0.hasPrefix("/") }
        }
    }

    /// The passwords and tokens, as they are written and as they are meant.
    static func secrets(of adapter: HostView.Program, read: (String) -> String?) -> [String] {
        let users = [adapter.environment[loginVariable], adapter.arguments.last.flatMap(read)].compactMap(\.self)
        return users.flatMap(addresses).flatMap { address -> [String] in
            guard let end = address.lastIndex(of: "@") else { return [] }
            // Without a user's name, all of it is a token.
            let secret = String(address[..<end].split(separator: ":", maxSplits: 1).last ?? "")
            return [secret, secret.removingPercentEncoding ?? secret]
        }
    }

    /// What follows the scheme in each line.
    private static func addresses(in text: String) -> [Substring] {
        text.split(whereSeparator: \.isNewline).compactMap { line in
            line.firstRange(of: "://").map { line[$0.upperBound...] }
        }
    }
}
