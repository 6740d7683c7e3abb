import MusterText

/// The expected range of a measured value.
public struct Target: Hashable, Sendable {
    /// The accepted values.
    public enum Bound: Hashable, Sendable {
        /// This value or less.
        case atMost(Double)
        /// This value or more.
        case atLeast(Double)
        /// A centre, and the largest distance from it.
        case within(Double, Double)
    }

    /// What is measured, and under which conditions.
    public var name: String
    /// The measured value; nil if there is none.
    public var value: Double?
    /// The unit of both.
    public var unit: String
    /// The accepted range.
    public var bound: Bound

    /// Creates a target.
    public init(_ name: String, _ value: Double?, unit: String = "", _ bound: Bound) {
        self.name = name
        self.value = value
        self.unit = unit
        self.bound = bound
    }

    /// Whether it is met. A target without a value is not met.
    public var isMet: Bool {
        guard let value else { return false }
        switch bound {
        case .atMost(let limit): return value <= limit
        case .atLeast(let limit): return value >= limit
        case .within(let centre, let width): return abs(value - centre) <= width
        }
    }

    /// The bound in words.
    public var boundText: String {
        let unit = unit.isEmpty ? "" : " \(unit)"
        switch bound {
        case .atMost(let limit): return "≤ \(NumberText.short(limit))\(unit)"
        case .atLeast(let limit): return "≥ \(NumberText.short(limit))\(unit)"
        case .within(let centre, let width): return "\(NumberText.short(centre)) ± \(NumberText.short(width))\(unit)"
        }
    }
}
