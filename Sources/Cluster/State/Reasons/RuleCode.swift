package import Placement

/// The stable word of a `Reason`, which programs may rely on.
///
/// Public types, packets and files have it as a string, because a later release may send words that this one does not know.
package protocol RuleCode: RawRepresentable, Hashable, Sendable where RawValue == String {}

extension RuleCode {
    /// Nil if the reason has a word of another kind.
    package init?(of reason: Reason) { self.init(rawValue: reason.rule) }

    /// The reason with this word and a sentence for people.
    package func reason(_ text: String) -> Reason { Reason(rule: rawValue, text: text) }
}
