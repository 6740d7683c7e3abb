import Cluster
import SWIM

extension NodeEngine {
    /// Passes an input of the driver of a broker that does not know Muster to the logic.
    func take(_ input: AdapterInput) -> AdapterOutput? {
        guard !isFinished else { return nil }
        // Steps that this node may have made as a coordinator wait for the disk.
        if case .ready = input, durability.holdsSteps { return AdapterOutput() }
        let now = Instant.now()
        let output = node.take(input, at: now, into: &effects)
        perform(at: now)
        completeRound()
        return output
    }
}
