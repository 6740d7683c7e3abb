import MusterAPI
import Testing

@testable import MusterCLI

@Suite("What is said of directives")
struct DirectiveTests {
    private func record(_ request: DirectiveRequest, _ state: DirectiveRecord.State = .active) -> DirectiveRecord {
        DirectiveRecord(request: request, author: "n1", ageSeconds: 3, remainingSeconds: request.seconds, state: state)
    }

    /// A new directive ends an earlier one for the same node, or the time limit of the same directive.
    @Test func endings() {
        let drain = DirectiveRequest(.drain, node: "n3")
        let limited = DirectiveRequest(.drain, node: "n3", seconds: 20)
        #expect(drain.replaces(record(limited)))
        #expect(limited.replaces(record(DirectiveRequest(.cordon, node: "n3"))))
        #expect(!drain.replaces(record(drain)))
        #expect(!limited.replaces(record(drain)))
        #expect(!drain.replaces(record(limited, .done)))
        #expect(!drain.replaces(record(limited, .void)))
        #expect(!drain.replaces(record(DirectiveRequest(.drain, node: "n4", seconds: 20))))
        #expect(DirectiveRequest(.pause).replaces(record(DirectiveRequest(.rollback))))
    }

    /// Maintenance delays a drain, which continues afterwards.
    @Test func maintenancePutsOffADrain() {
        let maintenance = DirectiveRequest(.maintenance, node: "n3", seconds: 60)
        #expect(maintenance.putsOff(record(DirectiveRequest(.drain, node: "n3"))))
        #expect(maintenance.putsOff(record(DirectiveRequest(.replace, node: "n3", successor: "n4"))))
        #expect(!maintenance.putsOff(record(DirectiveRequest(.drain, node: "n4"))))
        #expect(!maintenance.putsOff(record(DirectiveRequest(.drain, node: "n3"), .done)))
        #expect(!maintenance.putsOff(record(DirectiveRequest(.cordon, node: "n3"))))
    }

    /// The holds that keep a directive from having its effect.
    @Test func whatStandsInTheWay() {
        let flapping = HoldRecord(rule: "flapping", text: "n3 came and went too often", subject: "n3")
        #expect(!DirectiveRequest(.uncordon, node: "n3").isHeldUp(by: flapping), "the uncordon ends it")
        let silent = HoldRecord(rule: "broker-silent", text: "the broker on n3 is not responding", subject: "n3")
        #expect(DirectiveRequest(.uncordon, node: "n3").isHeldUp(by: silent))
        #expect(!DirectiveRequest(.uncordon, node: "n4").isHeldUp(by: silent))
        #expect(!DirectiveRequest(.cordon, node: "n3").isHeldUp(by: silent))
        let loss = HoldRecord(rule: "mass-failure", text: "no answer from n3, n4")
        #expect(DirectiveRequest(.resume).isHeldUp(by: loss) && !DirectiveRequest(.confirm).isHeldUp(by: loss))
    }

    /// Without a coordinator, the text says what is known about the reason.
    @Test func vacancies() {
        var coordination = Status.Coordination(
            coordinator: nil, lastCoordinator: "n2", epoch: 7, isLocal: false, quorumLostSeconds: 12, holds: [])
        #expect(StatusTable.coordinator(coordination).text == "none (no quorum for 12s; last n2, epoch 7)")
        coordination.quorumLostSeconds = nil
        coordination.lastCoordinator = nil
        #expect(coordination.vacancy.isEmpty)
    }
}
