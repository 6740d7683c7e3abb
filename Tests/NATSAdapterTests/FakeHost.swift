import Foundation
import Testing

@testable import NATSAdapter

typealias Object = [String: Any]

func encode(_ value: Any) -> String {
    String(decoding: try! JSONSerialization.data(withJSONObject: value, options: .sortedKeys), as: UTF8.self)
}

/// A host with a virtual clock, and a server that answers by subject.
final class FakeHost: NATSAdapter.Host {
    var now = Duration.seconds(100)
    var files = ["users": "nats://sys:pw@h\nAPP nats://app:pw@h"]
    var disk: Room?
    var names: [String: [String]] = [:]
    var greeting: Object = ["server_name": "n1", "server_id": "ID1", "version": "2.15.1", "cluster": "c"]
    /// The answers to `JSZ`, and those to other subjects.
    var reports: [Object] = []
    var answers: [String: [Object]] = [:]
    /// What the server does when a request arrives, before it answers.
    var onRequest: (_ subject: String) -> Void = { _ in }
    /// The subjects to which no user may publish.
    var forbidden: Set<String> = []
    var isLocal = true
    var isRefusing = false

    var requests: [(subject: String, body: String)] = []
    var sockets: [FakeSocket] = []
    private lazy var adapter = try! Adapter(users: "users", host: self)

    /// The requests that are no questions to servers, or about the names of consumers, and no tests of a permission.
    var orders: [String] {
        requests.filter { !$0.subject.hasPrefix("$SYS") && !$0.subject.contains("CONSUMER.NAMES") }.map {
            "\($0.subject) \($0.body)"
        }.filter { $0 != ChangeTests.remove + " {}" }
    }

    /// How often all servers were asked for their streams.
    var listings: Int { requests.count { $0.subject == Subject.everyServer("JSZ") && $0.body.contains("streams") } }

    /// The answers of the servers that a request selects. They list their accounts only if it asks for them.
    func reports(for request: String, to subject: String = Subject.everyServer("JSZ")) -> [Object] {
        let wish = try! JSONSerialization.jsonObject(with: Data(request.utf8)) as! Object
        return reports.compactMap { report in
            let server = report["server"] as? Object ?? [:]
            let isOwn = server["name"] as? String == greeting["server_name"] as? String
            guard subject == Subject.everyServer("JSZ") || isOwn else { return nil }
            for key in ["cluster", "domain"] where wish[key] != nil {
                guard wish[key] as? String == server[key] as? String else { return nil }
            }
            guard wish["accounts"] == nil, var data = report["data"] as? Object else { return report }
            data["account_details"] = nil
            return report.merging(["data": data]) { $1 }
        }
    }

    /// The adapter's answer, as Foundation reads it.
    func ask(_ request: Object) -> Object {
        try! JSONSerialization.jsonObject(with: Data(adapter.answer(Array(encode(request).utf8)))) as! Object
    }

    func look(fresh: Bool = true) -> Object {
        ask(["do": "look", "contract": 9, "fresh": fresh])
    }

    /// The first stream of a new look.
    var stream: Object { (look()["groups"] as? [Object])?.first ?? [:] }

    var watched: [Object] { look()["watched"] as? [Object] ?? [] }

    func sleep(for duration: Duration) { now += duration }

    func uniqueWord() -> String { "w" }

    func read(_ path: String) throws(Failure) -> [UInt8] {
        guard let text = files[path] else { throw Failure("cannot open \(path)") }
        return Array(text.utf8)
    }

    func disk(of directory: String) -> Room? { disk }

    func addresses(of name: String) -> [String] { names[name] ?? [] }

    func connect(to name: String, port: UInt16, until deadline: Duration) throws(Failure) -> any Transport {
        guard !isRefusing else { throw Failure("cannot connect") }
        sockets.append(FakeSocket(host: self))
        return sockets.last!
    }
}

final class FakeSocket: Transport {
    unowned let host: FakeHost
    var pending: [UInt8]
    /// Bytes that arrive again and again, each time after a millisecond.
    var flood: String?
    var isClosed = false
    var sent = ""
    /// How many bytes the server had sent when the encryption began.
    var encryptedAfter: Int?
    private var received = 0

    init(host: FakeHost) {
        self.host = host
        pending = Array("INFO \(encode(host.greeting))\r\n".utf8)
    }

    var isLocal: Bool { host.isLocal }

    func deliver(_ subject: String, _ payload: Object) {
        pending += "MSG \(subject) 1 \(encode(payload).utf8.count)\r\n\(encode(payload))\r\n".utf8
    }

    func encrypt(_ settings: TLSSettings, until deadline: Duration) { encryptedAfter = received }

    func send(_ bytes: [UInt8], until deadline: Duration) {
        let text = String(decoding: bytes, as: UTF8.self)
        sent += text
        if text == "PING\r\n" { pending += "PONG\r\n".utf8 }
        guard text.hasPrefix("PUB ") else { return }
        let lines = text.components(separatedBy: "\r\n")
        let words = lines[0].components(separatedBy: " ")
        host.requests.append((words[1], lines[1]))
        guard !host.forbidden.contains(words[1]) else {
            pending += "-ERR 'Permissions Violation for Publish to \"\(words[1])\"'\r\n".utf8
            return
        }
        host.onRequest(words[1])
        let isReport = words[1].hasSuffix("JSZ")
        for answer in isReport ? host.reports(for: lines[1], to: words[1]) : host.answers[words[1]] ?? [] {
            deliver(words[2], answer)
        }
    }

    func receive(until deadline: Duration) throws(Failure) -> [UInt8]? {
        guard !isClosed else { throw Failure("the server closed the connection") }
        if let flood {
            host.now += .milliseconds(1)
            return Array(flood.utf8)
        }
        guard !pending.isEmpty else {
            host.now = max(host.now, deadline)
            return nil
        }
        defer { (received, pending) = (received + pending.count, []) }
        return pending
    }
}

// MARK: - What servers say

func peer(_ name: String, current: Bool = true, active: Int = 1000, lag: Int = 0) -> Object {
    ["name": name, "peer": ServerNames.id(of: name), "current": current, "active": active, "lag": lag]
}

func raft(_ leader: String?, _ peers: [Object] = [], _ more: Object = [:]) -> Object {
    more.merging(leader.map { ["leader": $0, "replicas": peers] } ?? ["replicas": peers]) { $1 }
}

func stream(
    _ cluster: Object, name: String = "s", end: Int = 7, absent: Int = 0, retention: String = "limits", wants: Int = 3,
    tags: [String] = [], consumers: [Object] = [], bytes: Int = 70, mirror: Object? = nil
) -> Object {
    [
        "name": name, "cluster": cluster, "consumer_detail": consumers,
        "state": ["last_seq": end, "messages": end - absent, "bytes": bytes],
        "config": ["num_replicas": wants, "retention": retention, "placement": ["tags": tags]]
            .merging(mirror.map { ["mirror": $0] } ?? [:]) { $1 } as Object,
    ]
}

func consumer(_ name: String, _ cluster: Object, isDurable: Bool = true) -> Object {
    ["name": name, "cluster": cluster, "config": isDurable ? ["durable_name": name] : [:]]
}

/// A server's answer to `JSZ`. By default n1 leads the meta group of n1, n2 and n3.
func report(
    _ name: String, _ streams: [Object] = [], account: String = "APP", tags: [String]? = nil,
    version: String = "2.14.5",
    cluster: String = "c", data: Object = [:]
) -> Object {
    let meta = raft("n1", name == "n1" ? [peer("n2"), peer("n3")] : [], ["cluster_size": 3])
    let usual: Object = [
        "meta_cluster": meta, "account_details": [["id": account, "stream_detail": streams] as Object],
    ]
    return [
        "server": [
            "name": name, "id": "ID" + name, "ver": version, "cluster": cluster, "tags": tags ?? ["node:\(name)"],
        ] as Object,
        "data": usual.merging(data) { $1 },
    ]
}

extension Object {
    /// A member as JSON, with sorted keys; nil if there is none.
    func json(_ key: String) -> String? {
        self[key].map { String(NATSAdapterTests.encode([$0]).dropFirst().dropLast()) }
    }
}
