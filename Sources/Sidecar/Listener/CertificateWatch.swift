import Glibc
import SidecarConfiguration
import SystemCalls

/// Notices that the API's certificate file has been renewed, in place or through a symbolic link.
struct CertificateWatch {
    /// The time between two checks.
    static let interval: Duration = .seconds(15)

    /// What a check has found.
    enum Finding {
        case renewed(ServerCertificate)
        /// The new files cannot be served, for this reason.
        case refused(String)
    }

    /// Why the last checks have failed, and how many of them.
    private var failure: (reason: String, count: Int)?

    /// Why the files cannot be served, from the time at which that is reported until they change.
    var refusal: String? { failure.flatMap { $0.count >= 2 ? $0.reason : nil } }

    /// Reads the files. Nil if there is nothing new.
    ///
    /// A failure is reported once, when it happens the second time: the chain and the key are not replaced at the same instant.
    mutating func check(_ settings: AgentSettings.Listener, serving current: ServerCertificate) -> Finding? {
        let finding: Finding? = Self.read(settings, serving: current)
        guard case .refused(let reason) = finding else {
            failure = nil
            return finding
        }
        let count: Int = failure.map { $0.reason == reason ? $0.count + 1 : 1 } ?? 1
        failure = (reason, count)
        return count == 2 ? finding : nil
    }

    private static func read(_ settings: AgentSettings.Listener, serving current: ServerCertificate) -> Finding? {
        guard let chain = settings.certificateFile, let key = settings.keyFile else { return nil }
        do {
            guard try AgentSettings.read(chain.path, for: chain.origin) != current.chain else { return nil }
            let next: ServerCertificate = try ServerCertificate(chainFile: chain, keyFile: key)
            guard let fault = next.validity.fault(at: time(nil)) else { return .renewed(next) }
            return .refused("the certificate chain in \(chain.path) \(fault)")
        } catch {
            return .refused("\(error)")
        }
    }
}
