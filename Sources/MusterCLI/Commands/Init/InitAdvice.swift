import Cluster
import SystemCalls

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
    /// The options that give the other hosts the settings which must be the same everywhere. Their brokers may list other hosts by then.
    var sharedOptions: [String] = []
    /// The given options that apply only to this host.
    var ownOptions: [String] = []
    /// The absolute paths of the API tokens.
    var tokens: [String] = []
    /// Commands to run before the service is started.
    var preparations: [String] = []
    /// The other files that were written, and what each gives the agent.
    var additions: [(file: String, gifts: [String])] = []

    /// How much the file lets Muster do.
    var act = ClusterConfiguration.Act.onEvents

    /// Adds the commands that let the service's user read its files.
    ///
    /// - Parameters:
    ///   - files: files that only the agent reads.
    ///   - shared: files and folders that other programs read, too.
    ///   - isBound: whether systemd puts a path within the service's reach, whatever folders are above it.
    mutating func prepare(
        for user: ServiceUser, files: [String], shared: [String], isBound: (String) -> Bool = { _ in false }
    ) {
        let name = ServiceUser.name
        // Red Hat's `adduser` is another program than Debian's.
        if !user.exists {
            preparations.append(
                "useradd --system --user-group --no-create-home --home-dir /var/lib/muster --shell /usr/sbin/nologin \(name)"
            )
        }
        let paths = files + shared.filter { !files.contains($0) }
        var folders: Set<String> = []
        for folder in paths.filter({ !isBound($0) }).flatMap(user.closedFolders) where folders.insert(folder).inserted {
            preparations.append("setfacl -m u:\(name):x \(ShellWord.quoted(folder))")
        }
        for path in paths where !user.canRead(path) {
            let command =
                files.contains(path)
                ? "chown \(name)" : Files.isDirectory(path) ? "setfacl -R -m u:\(name):rX" : "setfacl -m u:\(name):r"
            preparations.append("\(command) \(ShellWord.quoted(path))")
        }
    }

    /// Copies the tokens with their owners and modes, and then the key.
    private var commandForOthers: String {
        func line(_ words: [String]) -> String { words.map(ShellWord.quoted).joined(separator: " ") }
        // The shell on the other end reads the words once more.
        func remote(_ words: [String]) -> String { line(["ssh", "root@\(host)"] + words.map(ShellWord.quoted)) }
        let setUp = remote(["cat", keyring]) + " | " + line(["muster", "init", "--key", "-"] + sharedOptions)
        guard !tokens.isEmpty else { return setUp }
        let copy = remote(["tar", "-chPf", "-"] + tokens) + " | " + line(["tar", "-xPf", "-"] + tokens)
        return "\(copy) &&\n    \(setUp)"
    }

    /// The lines.
    var text: String {
        var lines = [
            "wrote \(configuration) for \(name), with \(broker)", "the cluster key \(fingerprint) is in \(keyring)",
        ]
        for (file, gifts) in additions {
            lines.append(
                "wrote \(file)" + (gifts.isEmpty ? "" : ", which gives the agent \(gifts.joined(separator: ", "))"))
        }
        if let meaning = ActText.meaning(of: act.rawValue) {
            lines.append("placement.act is \(act.rawValue): \(meaning)")
        }
        lines += ["", "next, on this host:"]
        lines += preparations.map { "  " + $0 }
        lines.append("  systemctl enable --now muster")
        guard !others.isEmpty else {
            return
                (lines + [
                    "",
                    "No other host is known yet. Once the broker lists others, run 'muster init --force' here. Or add them to node.seeds,",
                    "cluster.voters and cluster.expected_members. The last two must be the same on every host.",
                ]).joined(separator: "\n")
        }
        let note = ownOptions.isEmpty ? "" : " (add its own \(ownOptions.joined(separator: ", ")) as needed)"
        lines += [
            "on \(others.prefix(5).joined(separator: ", "))\(others.count > 5 ? " and \(others.count - 5) more" : ""), each with Muster installed\(note):",
            "  " + commandForOthers,
            "  systemctl enable --now muster",
            "then, on any host:", "  muster plan wait --timeout 10m",
        ]
        return lines.joined(separator: "\n")
    }
}
