/// The adapter that takes over after a reload.
final class AdapterSuccessor: Sendable {
    let environment: [String: String]

    init(environment: [String: String]) { self.environment = environment }
}
