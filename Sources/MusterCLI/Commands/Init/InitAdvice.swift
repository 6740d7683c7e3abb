/// What `muster init` prints at its end: what it has written, and the next commands.
struct InitAdvice {
    /// The configuration file that was written.
    var configuration: String
    var keyring: String
    var fingerprint: String
    var name: String
    /// The broker's name for people.
    var broker: String
    /// This host's name, as the other hosts use it.
    var host: String
    /// The other hosts.
    var others: [String]
    /// Commands to run before the service is started.
    var preparations: [String] = []
    /// The file for systemd, if one was written, and the name of the secret that it hands over.
    var unit: (file: String, secret: String)?

    /// Adds the commands that let the service's user read its files.
    ///
    /// - Parameters:
    ///   - files: files that only the agent reads.
    ///   - other: a file that other programs read, too.
    mutating func prepare(for user: ServiceUser?, files: [String], ofOthers other: String?) {
        let name = ServiceUser.name
        guard let user else {
            preparations.append("adduser --system --group --no-create-home \(name)")
            preparations += files.map { "chown \(name) \(ShellWord.quoted($0))" }
            return
        }
        preparations = files.filter { !user.canRead($0) }.map { "chown \(name) \(ShellWord.quoted($0))" }
        if let other, !user.canRead(other) { preparations.append("setfacl -m u:\(name):r \(ShellWord.quoted(other))") }
    }

    /// The lines.
    var text: String {
        var lines = [
            "wrote \(configuration) for \(name), beside \(broker)", "the cluster's key \(fingerprint) is in \(keyring)",
        ]
        if let unit { lines.append("wrote \(unit.file), which gives the agent \(unit.secret)") }
        lines += ["", "next, on this host:"]
        lines += preparations.map { "  " + $0 }
        lines.append("  systemctl enable --now muster")
        guard !others.isEmpty else {
            return
                (lines + [
                    "",
                    "No other host is known yet. Once the broker lists others, run 'muster init --force' here. Or add them to node.seeds,",
                    "cluster.voters and cluster.expected_members. The last two have to be the same on every host.",
                ]).joined(separator: "\n")
        }
        lines += [
            "on \(others.prefix(5).joined(separator: ", "))\(others.count > 5 ? " and \(others.count - 5) more" : ""), each with Muster installed:",
            "  ssh root@\(host) cat \(ShellWord.quoted(keyring)) | muster init --key -",
            "  systemctl enable --now muster",
            "then, on any host:", "  muster plan wait --timeout 10m",
        ]
        return lines.joined(separator: "\n")
    }
}
