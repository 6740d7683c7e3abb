import Foundation
import SidecarConfiguration

/// The place of the adapters that come with Muster.
package struct InstalledAdapters {
    /// What to do if one is missing.
    static let advice = "it comes with Muster's packages; if it is elsewhere, set MUSTER_ADAPTERS to its directory"

    /// The directory with the adapters.
    package let folder: String

    /// Uses the directory in `MUSTER_ADAPTERS`, or one relative to this program: `/usr/lib/muster` for
    /// `/usr/bin/muster`.
    ///
    /// - Parameter program: the path of this program.
    package init(
        environment: [String: String],
        program: String? = try? FileManager.default.destinationOfSymbolicLink(
            atPath: "/proc/self/exe")
    ) {
        if let folder = environment["MUSTER_ADAPTERS"], !folder.isEmpty {
            self.folder = URL(filePath: folder).path
        } else {
            let program = URL(filePath: program ?? "/usr/bin/muster")
            folder = program.deletingLastPathComponent().deletingLastPathComponent().appending(path: "lib/muster").path
        }
    }

    /// The path of the adapter for a broker.
    func path(for broker: BrokerKind) -> String { "\(folder)/\(broker.rawValue)" }
}
