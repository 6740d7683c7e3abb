import Testing

@testable import Cluster

@Suite struct ShellWordTests {
    @Test(arguments: [
        ("Simulations/a-b_1.yaml", "Simulations/a-b_1.yaml"), ("my file.yaml", "'my file.yaml'"), ("", "''"),
        ("it's", #"'it'\''s'"#), ("$(x);`y`", "'$(x);`y`'"), ("ä", "'ä'"),
    ]) func isOneWord(text: String, quoted: String) {
        #expect(ShellWord.quoted(text) == quoted)
    }
}
