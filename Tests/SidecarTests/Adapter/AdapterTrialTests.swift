import Foundation
import TestSupport
import Testing

@testable import Sidecar

/// `muster adapter check`.
@Suite(.realTime) struct AdapterTrialTests {
    /// An adapter that gives every key. It runs its argument before it prints `answer`.
    private static let script = """
        import fcntl, json, os, sys
        for line in sys.stdin:
            request = json.loads(line)
            do = request["do"]
            group = {"key": ["/", "a"], "wants": 1, "leader": "r1", "bytes": 1, "members": {"r1": 0}, "votes": "none"}
            group["needs"] = 1
            answer = {"node": "r1", "groups": [group], "relays": True, "cancels": True, "checks": True,
                "cluster": "c", "nodes": ["r1"], "forget": "rm {node}", "room": {"capacity": 2, "free": 1},
                "watched": [{"kind": kind, "key": ["k"], "members": {"r1": 0}, "handsOver": True} for kind in ("quorum", "consumer")]}
            if request.get("overview"):
                answer["overview"] = {"nodes": {"r1": {"rack": "a"}}}
            if do != "look":
                assert do == "check" or "muster-check-" in line and '"a"' not in line and "quorum" not in line
                answer = {"check": {"problems": []}, "change": {"refused": "no such group"}}.get(do, {"answers": [{}]})
            exec(sys.argv[1])
            print(json.dumps(answer), flush=True)
        """

    private func trial(_ command: [String], asksForChanges: Bool = true) async -> [AdapterFinding] {
        let environment = ["PATH": ProcessInfo.processInfo.environment["PATH"] ?? "", "DB_PASSWORD": "hunter2"]
        return await AdapterTrial(
            command: ["/usr/bin/env", "python3"] + command, environment: environment, timeout: .seconds(60),
            asksForChanges: asksForChanges
        ).run()
    }

    @Test func aCompleteAdapterLacksNothing() async {
        let findings = await trial(["-c", Self.script, ""])
        #expect(findings.allSatisfy { $0.result == .ok }, "\(findings)")
        #expect(findings.map(\.subject).suffix(3) == ["check", "change", "hand-over"])
        let looks = await trial(["-c", Self.script, "assert do in ('look', 'check')"], asksForChanges: false)
        #expect(looks.filter { $0.result != .ok }.map(\.result) == [.skipped])
    }

    @Test(arguments: [
        ("group['wants'] = 0", "look", "groups[0].wants: expected"), ("answer['groups'] *= 2", "look", "listed twice"),
        ("sys.exit('cannot log in with hunter2')", "look", "its error was: cannot log in with ***"),
        ("answer = {'failed': 'down'}", "look", "the poll failed: down"),
        ("if 'fresh' in request: answer['node'] = 'r2'", "fresh-look", "is r2 now"),
        ("if 'fresh' in request: answer['cluster'] = 'd'", "fresh-look", "must not change"),
        ("assert 'later' not in request", "unknown-key", "status 1"),
        ("if 'nodes' in answer: answer['nodes'] = ['rabbit@r1']", "names", "\"nodes\" lacks r1"),
        ("if 'forget' in answer: answer['forget'] = 'rm'", "names", "has no {node}"),
        ("group['leader'] = '1'", "names", "no leader"),
        ("if 'overview' in answer: answer['overview']['nodes'] = {'1': {}}", "overview", "lacks r1"),
        ("if 'overview' in answer: answer['overview']['nodes']['r1']['rack'] = ''", "overview", "nodes.r1.rack"),
        ("if 'overview' in answer: group['order'] = ['r2']", "overview", "groups[0].order"),
        ("if do == 'check': answer['problems'] = ['No right.', 'No tag.']", "check", "No right. No tag."),
        ("if do == 'change': answer = {}", "change", "reported as begun"),
        ("if do == 'look': answer['batch'] = 9", "change", "expected 2 answers, but there are 1"),
        ("assert 'cancel' not in request.get('next', {})", "change", "status 1"),
        ("if do == 'hand-over': answer = {}", "hand-over", "\"answers\" is missing"),
    ])
    func eachFaultIsFound(fault: String, subject: String, text: String) async {
        let wrong = await trial(["-c", Self.script, fault]).filter { $0.result == .wrong }
        #expect(wrong.map(\.subject) == [subject] && wrong.first?.text.contains(text) == true, "\(wrong)")
    }

    @Test func aProgramThatRunsOnlyOnceIsFound() async throws {
        let directory = try DirectoryBrokerTests.Directory()
        let fault =
            "lock = globals().get('lock') or open(sys.argv[2], 'w'); fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)"
        let findings = await trial(["-c", Self.script, fault, directory.path + "/lock"])
        #expect(findings.first { $0.result == .wrong }?.subject == "second-instance")
    }

    @Test(arguments: ["cluster", "relays", "watched", "needs", "room", "bytes", "cancels", "nodes", "forget", "checks"])
    func eachGapIsNamedWithItsPromises(key: String) async {
        let findings = await trial(["-c", Self.script, "answer.pop('\(key)', 0); group.pop('\(key)', 0)"])
        let others = findings.filter { $0.result != .ok }
        #expect(others.map(\.subject) == [key] && others.allSatisfy { $0.result == .missing && !$0.promises.isEmpty })
    }

    @Test func anAdapterNeedsNoOverview() async {
        let others = await trial(["-c", Self.script, "answer.pop('overview', 0)"]).filter { $0.result != .ok }
        #expect(others.map(\.subject) == ["overview"] && others.first?.result == .missing)
    }

    @Test func theExamplePassesAndItsBrokerStaysAsItIs() async throws {
        let directory = try DirectoryBrokerTests.Directory()
        let file = URL(filePath: directory.path + "/groups.json")
        let groups = #"[{"key": ["/", "orders"], "wants": 2, "leader": "r2", "members": {"r1": 0, "r2": 0}}]"#
        try Data(groups.utf8).write(to: file)
        let root = #filePath.split(separator: "/").dropLast(4).joined(separator: "/")
        let findings = await trial(["/\(root)/config/examples/adapter.py", file.path, "r1"])
        #expect(
            !findings.contains { $0.result == .wrong }
                && findings.contains { $0.subject == "change" && $0.result == .ok })
        #expect(try String(contentsOf: file, encoding: .utf8) == groups)
    }
}
