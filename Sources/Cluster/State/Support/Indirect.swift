/// Keeps a large optional value on the heap, for lists in which most elements have none.
@propertyWrapper
enum Indirect<Value: Codable & Sendable>: Codable, Sendable {
    case absent
    indirect case present(Value)

    init(wrappedValue: Value?) { self = wrappedValue.map(Self.present) ?? .absent }

    var wrappedValue: Value? {
        get { if case .present(let value) = self { value } else { nil } }
        set { self = Self(wrappedValue: newValue) }
    }

    /// Whether there is a value. This copies nothing.
    var projectedValue: Bool { if case .present = self { true } else { false } }
}

extension Indirect: Equatable where Value: Equatable {}
extension Indirect: Hashable where Value: Hashable {}
