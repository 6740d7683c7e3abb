import ArgumentParser
import Foundation
import Muster
import MusterText
import PacketSecurity
import Sidecar
import SidecarConfiguration

/// `muster identity`.
struct IdentityCommand: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "identity",
        abstract: "Restrict membership to nodes that an operator has admitted.",
        discussion: """
            Every member needs 'security.identities' and 'security.operators' in its configuration.

              generate   creates the operator key; run it once, outside the cluster
              show       prints the identity to admit; run it on the new node
              admit      admits that identity; run it where the operator key is
              token      issues a token that admits a node without an operator

            EXAMPLES
              muster identity generate operator.key
              muster identity show --config /etc/muster/muster.yaml
              muster identity admit n4 HOLDER --cluster prod --key operator.key >admission
              muster identity token --config /etc/muster/muster.yaml
            """,
        subcommands: [Generate.self, Show.self, Admit.self, Token.self])

    /// `muster identity generate`.
    struct Generate: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Generate an operator key, and print its public key for 'security.operators'.",
            discussion: """
                Anyone with this file can admit members. No member needs it, so keep it elsewhere.

                EXAMPLES
                  muster identity generate operator.key

                EXIT STATUS
                  0 done
                  1 the file exists, or cannot be written
                """)

        @Argument(help: "The file to write.", completion: .file())
        var file: String

        func run() throws {
            do throws(KeyringError) {
                let key = try SigningKey.generate(at: file, for: .operator)
                Terminal.print(Hexadecimal.text(key.publicKey))
            } catch {
                throw CommandFailure("\(error)")
            }
            Terminal.say("wrote \(file); add the line above to 'security.operators' on every member")
        }
    }

    /// `muster identity admit`.
    struct Admit: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Admit a node to a cluster by printing its signed admission.",
            discussion: """
                The admission is not secret. Write it to the file 'admission' in the node's state directory. The agent reads it \
                within seconds, without a restart.

                EXAMPLES
                  muster identity admit n4 9f3c… --cluster prod --key operator.key >admission
                  muster identity admit n4 9f3c… --cluster prod --key operator.key --days 365

                EXIT STATUS
                  0 done
                  1 the key cannot be read
                  2 invalid name or identity
                """)

        @Argument(help: "The node's name.")
        var name: String

        @Argument(
            help:
                "The node's identity and public key as one string, from 'muster identity show' or the node's log."
        )
        var holder: String

        @Option(help: "The cluster's name, as in 'cluster.name'.")
        var cluster: String

        @Option(help: ArgumentHelp("The operator key file.", valueName: "file"), completion: .file())
        var key: String

        @Option(help: "How many days the admission is valid. (default: no limit)")
        var days: UInt64?

        func validate() throws {
            guard ConfigurationKind.isName(name) else {
                throw ValidationError("'\(name)' is not a valid node name")
            }
            guard Admission(holder: holder, name: name, issued: 0, end: 0) != nil else {
                throw ValidationError(
                    "'\(holder)' is not an identity: expected the 96 hexadecimal digits from 'muster identity show'")
            }
            guard !cluster.isEmpty else { throw ValidationError("the cluster needs a name") }
            guard (1...36_500).contains(days ?? 1) else { throw ValidationError("--days must be 1 to 36500") }
        }

        func run() throws {
            do throws(KeyringError) {
                let now = UInt64(Date().timeIntervalSince1970)
                let admission = Admission(
                    holder: holder, name: name, issued: now, end: days.map { now + $0 * 86_400 } ?? .max)
                let key = try SigningKey(contentsOf: key, of: .operator)
                Terminal.print(admission?.signed(by: key, for: ClusterID(name: cluster)).text ?? "")
            } catch {
                throw CommandFailure("\(error)")
            }
        }
    }

    /// `muster identity show`.
    struct Show: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show a node's identity, and whether an operator has admitted it.",
            discussion: """
                EXAMPLES
                  muster identity show --config /etc/muster/muster.yaml
                  muster identity show --config /etc/muster/muster.yaml -o json | jq -r .holder

                EXIT STATUS
                  0 the node is admitted
                  5 the node is not admitted
                """)

        /// What is printed.
        private struct Record: Encodable {
            var name: String
            var holder: String
            var fault: String?
            var warning: String?
        }

        @Option(
            help: ArgumentHelp("The node's configuration file.", valueName: "file"),
            completion: .file(extensions: ["yaml", "yml"]))
        var config: String

        @OptionGroup
        var output: OutputOptions

        func run() throws {
            let configuration: NodeConfiguration
            let files: IdentityFiles
            do {
                configuration = try AgentConfiguration(
                    contentsOf: config, environment: ProcessInfo.processInfo.environment
                ).node
                guard configuration.identities != nil else {
                    throw CommandFailure("\(config) does not set 'security.identities'", status: Exit.usage)
                }
                files = try IdentityFiles(configuration)
            } catch let error as CommandFailure {
                throw error
            } catch {
                throw CommandFailure("\(error)", status: Exit.usage)
            }
            let standing = files.standing(at: UInt64(Date().timeIntervalSince1970))
            if output.isJSON {
                let record = Record(
                    name: configuration.name, holder: files.holder, fault: standing.fault, warning: standing.warning)
                Terminal.print(try OutputFormat.json(record))
            } else {
                Terminal.print("\(configuration.name) \(files.holder)")
                Terminal.say(standing.fault ?? standing.warning ?? "an operator has admitted this node")
            }
            if standing.fault != nil { throw ExitCode(Exit.unhealthy) }
        }
    }
}
