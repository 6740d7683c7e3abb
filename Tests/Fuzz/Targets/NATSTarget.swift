import NATSAdapter

/// The adapter for NATS beside a server that sends anything.
///
/// The first byte selects a request, and what the other bytes are: the file of users, the bytes from the server, or the
/// server's greeting and then one line for each of its answers. An empty line ends the answers to one request.
enum NATSTarget {
    private enum Form: UInt8, CaseIterable {
        case answers, bytes, users
    }

    private static let secret = "Tr0ubador"
    private static let users = "nats://sys:\(secret)@h\nA tls://app:\(secret)@h?handshake_first=true"
    private static let change = #"{"do":"change","key":["A","s"],"#
    private static let requests = [
        #"{"do":"look"}"#, #"{"do":"look","contract":9}"#, #"{"do":"describe"}"#, #"{"do":"check"}"#,
        #"{"do":"hand-over","groups":[{"kind":"consumer","key":["A","s","c"]},{"kind":"quorum","key":["meta group"]}]}"#,
        change + #""next":{"add":"n2"},"now":["n1"],"replicas":["n2"]}"#,
        change + #""next":{"drop":"n2"},"now":["n1","n2"],"replicas":["n1"]}"#,
        change + #""next":{"lead":"n2"}}"#, change + #""next":{"cancel":true},"now":["n1","n2"]}"#,
    ]

    static func run(_ input: UnsafeRawBufferPointer) throws(FuzzFinding) {
        guard let first = input.first else { return }
        let (form, rest) = (Form.allCases[Int(first >> 4) % 3], Array(input.dropFirst()))
        let host =
            switch form {
            case .answers:
                Replay(users: Array(users.utf8), lines: rest.split(separator: 10, omittingEmptySubsequences: false))
            case .bytes: Replay(users: Array(users.utf8), bytes: rest)
            case .users: Replay(users: rest, lines: [Array(greeting.utf8)[...]])
            }
        guard var adapter = try? Adapter(users: "users", host: host) else { return }
        // The second time it has what it has kept from the first.
        for _ in 0..<2 {
            let answer = adapter.answer(Array(requests[Int(first & 15) % requests.count].utf8))
            let isObject = answer.first == UInt8(ascii: "{") && JSON(answer) != nil
            try FuzzFinding.require(isObject && !answer.contains(10), "an answer is not one line of JSON")
            try FuzzFinding.require(
                String(validating: answer, as: UTF8.self) != nil, "an answer is not UTF-8")
            // A fuzzer that sees the comparison may put the word into a server's text.
            let isEcho = rest.firstRange(of: secret.utf8) != nil
            try FuzzFinding.require(isEcho || answer.firstRange(of: secret.utf8) == nil, "an answer has the password")
        }
    }

    private static let greeting =
        #"{"server_name":"n1","server_id":"N","version":"2.11.0","cluster":"c","client_id":1}"#

    static var seeds: [[UInt8]] {
        func report(_ name: String, _ other: String) -> String {
            let raft = #"{"leader":"n1","replicas":[{"name":"\#(other)","peer":"44jzkV9D","current":true,"active":1}]"#
            return #"{"server":{"name":"\#(name)","id":"\#(name)","cluster":"c","tags":["node:\#(name)"]},"data":{"#
                + #""config":{"max_storage":9,"store_dir":"/d","unique_tag":"n"},"meta_cluster":\#(raft),"cluster_size":2},"#
                + #""account_details":[{"id":"A","stream_detail":[{"name":"s","state":{"last_seq":3},"#
                + #""config":{"num_replicas":1,"placement":{"tags":["\u00e4"]}},"#
                + #""cluster":\#(raft),"desired":{"origin":{"replicas":1},"replicas":[{"name":"n2"}]}},"#
                + #""consumer_detail":[{"name":"c","cluster":\#(raft)}}]}]}]}}"#
        }
        let (own, both) = (report("n1", "n2"), report("n1", "n2") + "\n" + report("n2", "n1"))
        let route =
            #"{"server":{"name":"n1","id":"n1"},"data":{"cluster":{"urls":["a:1"]},"routes":[{"remote_id":"n1","ip":"::1"}]}}"#
        let error = #"{"error":{"err_code":10044,"description":"no"},"cluster":{"leader":"n1"}}"#
        let answers: [[String]] = [
            [both, both], [own, both], [own, route, route], [both], [own, "{}", error], [both, error, error, "{}"],
            [own, error], [both, error], [own, error],
        ]
        let wire =
            "INFO \(greeting)\r\nPING\r\nPONG\r\nMSG $JS.API.ACCOUNT.STREAM.MOVE.A.s 3 r 15\r\n{\"server\":\"n2\"}\r\n"
        return answers.enumerated().map { [UInt8($0)] + "\(greeting)\n\($1.joined(separator: "\n\n"))".utf8 } + [
            [0x10] + "\(wire)MSG _INBOX.w.4 1 \(own.utf8.count)\r\n\(own)\r\n-ERR 'Stale'\r\n".utf8,
            [0x23] + "# c\nnats://u:p%41@[::1]:1?creds=f&ca=a+b\nA tls://t@h?nkey=f&tls_name=n\n".utf8,
        ]
    }
}

/// A host whose only server replays an input. Every file has the text of the file of users.
private final class Replay: Host, Transport {
    private(set) var now = Duration.zero
    let isLocal = true
    private let users: [UInt8]
    private var pending: ArraySlice<UInt8>
    private let greeting: ArraySlice<UInt8>?
    private var lines: ArraySlice<ArraySlice<UInt8>>

    init(users: [UInt8], bytes: [UInt8] = [], lines: [ArraySlice<UInt8>] = []) {
        self.users = users
        pending = bytes[...]
        greeting = lines.first
        self.lines = lines.dropFirst()
    }

    func sleep(for duration: Duration) { now += duration }

    func uniqueWord() -> String { "w" }

    func read(_ path: String) -> [UInt8] { users }

    func disk(of directory: String) -> Room? { Room(capacity: 100, free: 5) }

    func addresses(of name: String) -> [String] { name == "a" ? ["::1"] : [] }

    func connect(to name: String, port: UInt16, until deadline: Duration) -> any Transport {
        if let greeting { pending = "INFO ".utf8 + greeting + "\r\n".utf8 }
        return self
    }

    func encrypt(_ settings: TLSSettings, until deadline: Duration) {}

    func send(_ bytes: [UInt8], until deadline: Duration) {
        guard greeting != nil else { return }
        if bytes.starts(with: "PING".utf8) { pending += "PONG\r\n".utf8 }
        guard bytes.starts(with: "PUB ".utf8) else { return }
        let inbox = bytes.split(separator: UInt8(ascii: " "))[2]
        while let line = lines.popFirst(), !line.isEmpty {
            pending += "MSG ".utf8
            pending += inbox + " 1 \(line.count)\r\n".utf8
            pending += line + "\r\n".utf8
        }
    }

    /// Returns small pieces, so that lines and payloads are cut.
    func receive(until deadline: Duration) -> [UInt8]? {
        guard !pending.isEmpty else {
            now = max(now, deadline)
            return nil
        }
        defer { pending = pending.dropFirst(61) }
        return Array(pending.prefix(61))
    }
}
