import ArgumentParser
import Glibc
import PacketSecurity

/// `muster keys`.
struct KeysCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "keys",
        abstract: "Make, show and rotate the cluster's keys.",
        discussion: """
            EXAMPLES
              muster keys generate /etc/muster/keyring.json
              muster keys show /etc/muster/keyring.json
              muster keys rotate
            """,
        subcommands: [Generate.self, Show.self, Rotate.self])

    /// One line of `muster keys show`.
    struct KeyRecord: Encodable {
        var fingerprint: String
        var state: String
    }

    /// `muster keys generate`.
    struct Generate: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Make a keyring file with one new key.",
            discussion: """
                Copy the file to every node of the cluster. Keep it secret: a process that has the key is trusted.

                EXAMPLES
                  muster keys generate keyring.json
                  muster keys generate --force keyring.json     replaces the old keys

                EXIT STATUS
                  0 done
                  1 the file exists, or cannot be written
                """)

        @Argument(help: "The file to write.", completion: .file())
        var file: String

        @Flag(help: "Replace an existing file. Nodes that have only the old keys are cut off.")
        var force = false

        func run() throws {
            let keyring = try keyringResult { () throws(KeyringError) in
                try Keyring.generate(at: file, replacing: force)
            }
            for entry in keyring.entries { Terminal.print("\(entry.fingerprint)") }
            Terminal.say("wrote \(file) with one new key, and printed the key's fingerprint")
        }
    }

    /// `muster keys show`.
    struct Show: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show the fingerprints of the keys in a file, never the keys.",
            discussion: """
                EXAMPLES
                  muster keys show keyring.json
                  muster keys show keyring.json --output json

                EXIT STATUS
                  0 done
                  1 the file cannot be read, or is no valid keyring
                """)

        @Argument(help: "The file to read.", completion: .file())
        var file: String

        @OptionGroup
        var output: OutputOptions

        func run() throws {
            let keyring = try keyringResult { () throws(KeyringError) in try Keyring(contentsOf: file) }
            let records = keyring.entries.map {
                KeyRecord(fingerprint: $0.fingerprint.description, state: $0.state.rawValue)
            }
            switch output.format {
            case .json: Terminal.print(try OutputFormat.json(records))
            case .table, .wide:
                var table = Table(["FINGERPRINT", "STATE"])
                for record in records { table.add([.init(record.fingerprint), .init(record.state)]) }
                Terminal.print(table.render(isColoured: Terminal.hasColour(STDOUT_FILENO)))
            }
        }
    }
}

/// Turns a keyring's error into a failure of the command.
private func keyringResult(_ body: () throws(KeyringError) -> Keyring) throws -> Keyring {
    do throws(KeyringError) {
        return try body()
    } catch {
        throw CommandFailure("\(error)")
    }
}
