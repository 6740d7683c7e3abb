import Foundation
import SidecarConfiguration

extension AgentSettings.NamedFile {
    /// Reads a token or a private key, unless every user could.
    func readSecret() throws(ConfigurationError) -> String {
        let text = try AgentSettings.read(path, for: origin)
        let target = URL(filePath: path).resolvingSymlinksInPath().path(percentEncoded: false)
        let mode = (try? FileManager.default.attributesOfItem(atPath: target))?[.posixPermissions] as? Int ?? 0
        guard mode & 0o004 == 0 else {
            throw ConfigurationError(
                origin, "every user of this host can read \(path)",
                expected: "access for its owner and group only: chmod 640")
        }
        return text
    }
}
