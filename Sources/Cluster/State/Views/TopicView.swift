package import SWIM

/// A topic in force, and where it is declared.
package struct TopicView: Hashable, Sendable {
    /// What is declared.
    package var declaration: TopicDeclaration
    /// Whether the members have agreed on it. Otherwise this node's file declares it.
    package var isAgreed: Bool
    /// How much longer the creation of its partitions may take; nil unless a command has just declared it.
    package var newFor: Nanoseconds?
}
