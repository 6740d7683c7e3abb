import Testing

@testable import MusterCLI

@Suite struct RestartCommandsTests {
    @Test func eachValueIsOneWordAndTheShellKeepsItsOwnVariable() throws {
        let commands = try RestartCommands("ssh {host} restart {node} ${host}", for: ["1"], hosts: ["1": "k1; {node}"])
        #expect(commands["1"] == "ssh 'k1; {node}' restart 1 ${host}")
        #expect(!RestartCommands.hasPlaceholder("ssh ${host}") && RestartCommands.hasPlaceholder("ssh {host}"))
    }

    @Test(arguments: [
        (["1": "k1", "2": "k1"], "have the same host"), (["1": "k1"], "the host of 2 is not known"),
        (["1": "-oProxyCommand=x", "2": "k2"], "mistaken for an option"),
    ])
    func aCommandThatCouldRestartSomethingElseIsRefused(hosts: [String: String], message: String) {
        let error = #expect(throws: CommandFailure.self) {
            try RestartCommands("ssh {host} reboot", for: ["1", "2"], hosts: hosts)
        }
        #expect(error?.message.contains(message) == true)
    }
}
