import Cluster
import Placement
import SWIM

/// An operation is accepted only once it is saved.
///
/// What members have heard of cannot be taken back. So the node first makes sure that there is room, then takes the
/// operation, and then waits until it is on a disk.
extension MusterNode {
    /// Why an operation must not be taken; nil if this node or a voter can save it.
    func refusalToSave() async -> Reason? {
        if case .failed(let failures)? = await inquire(about: .room) { failures.refusal } else { nil }
    }

    /// Waits until the operations taken so far are saved. Returns the reason if they are not.
    func confirmSave() async -> Reason? {
        switch await inquire(about: .operation) {
        case .saved?: nil
        case .failed(let failures)?: failures.doubt
        case .open?, nil: ObjectionCode.notServing.reason("the node has ended before it has saved the operation")
        }
    }

    /// Nil if the node does not run.
    private func inquire(about subject: SaveInquiry.Subject) async -> SaveInquiry.Outcome? {
        let (gateway, number) = (gateway, UInt64.random(in: .min ... .max))
        // A task of its own, because the caller's cancellation must not end the wait.
        let inquiry = Task { () -> SaveInquiry.Outcome? in
            while true {
                let outcome: SaveInquiry.Outcome? = await gateway.ask(or: nil) { $0.inquire(number, about: subject) }
                guard case .open? = outcome else { return outcome }
                try? await Task.sleep(for: .milliseconds(5))
            }
        }
        return await inquiry.value
    }
}
