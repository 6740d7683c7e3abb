import Glibc

/// When a certificate is valid, in seconds since 1970.
package struct CertificateValidity: Sendable {
    private static let longestNotice = 14 * 86_400

    private let start: Int
    package let end: Int

    package init(from start: Int, to end: Int) {
        self.start = start
        self.end = end
    }

    /// The time in which both are valid.
    package func intersection(_ other: CertificateValidity) -> CertificateValidity {
        CertificateValidity(from: max(start, other.start), to: min(end, other.end))
    }

    /// Completes "the certificate …"; nil if it is valid.
    package func fault(at now: Int) -> String? {
        if now > end { return "expired on \(Self.text(end))" }
        return now < start ? "is not valid before \(Self.text(start))" : nil
    }

    /// The same, or that it expires soon. Short-lived certificates are renewed before the last tenth of their time.
    package func warning(at now: Int) -> String? {
        let isEnding = end - now < min((end - start) / 10, Self.longestNotice)
        return fault(at: now) ?? (isEnding ? "expires on \(Self.text(end))" : nil)
    }

    private static func text(_ time: Int) -> String {
        var (time, parts) = (time, tm())
        gmtime_r(&time, &parts)
        return String(unsafeUninitializedCapacity: 32) { text in
            text.withMemoryRebound(to: CChar.self) { strftime($0.baseAddress!, $0.count, "%F %R UTC", &parts) }
        }
    }
}
