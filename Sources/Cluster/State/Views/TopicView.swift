/// A topic in force, and where it is declared.
package struct TopicView: Hashable, Sendable {
    /// What is declared.
    package var declaration: TopicDeclaration
    /// Whether the members have agreed on it. Otherwise this node's file declares it.
    package var isAgreed: Bool
}
