/// Writes values in order, without the names of their properties: the reader must have the same types.
///
/// The format is compact and fast, for data that is written every few minutes and read by the same release. An optional
/// value starts with a byte that says whether it is there, a sequence with the number of its elements, and an
/// enumeration with the name of its case. Dictionaries with strings or numbers as keys are not supported.
package final class CheckpointEncoder: Encoder {
    package private(set) var bytes: [UInt8] = []
    package var codingPath: [any CodingKey] { [] }
    package var userInfo: [CodingUserInfoKey: Any] { [:] }

    package init() {}

    /// Appends a value.
    package func write<Value: Encodable>(_ value: Value) throws {
        if Value.self == [UInt8].self {
            let value = value as! [UInt8]
            bytes.append(number: UInt64(value.count))
            bytes += value
        } else if Value.self == MemberID.self {
            write(value as! MemberID)
        } else if Value.self == [MemberID].self {
            write(value as! [MemberID])
        } else {
            try value.encode(to: self)
        }
    }

    /// The same bytes as through containers, which would take most of the time of a large checkpoint.
    private func write(_ id: MemberID) {
        bytes.append(number: id.high)
        bytes.append(number: id.low)
    }

    private func write(_ ids: [MemberID]) {
        for index in 0..<4 { bytes.append(UInt8(truncatingIfNeeded: ids.count >> (8 * index))) }
        for id in ids { write(id) }
    }

    func write(signed number: Int64) {
        bytes.append(number: UInt64(bitPattern: number << 1 ^ number >> 63))
    }

    func write(text: String) {
        bytes.append(number: UInt64(text.utf8.count))
        bytes += text.utf8
    }

    package func container<Key: CodingKey>(keyedBy type: Key.Type) -> KeyedEncodingContainer<Key> {
        KeyedEncodingContainer(Fields(encoder: self))
    }

    package func unkeyedContainer() -> any UnkeyedEncodingContainer { Elements(self) }
    package func singleValueContainer() -> any SingleValueEncodingContainer { Single(encoder: self) }
}

// MARK: - Structures and enumerations

extension CheckpointEncoder {
    private struct Fields<Key: CodingKey>: KeyedEncodingContainerProtocol {
        let encoder: CheckpointEncoder
        var codingPath: [any CodingKey] { [] }

        func encodeNil(forKey key: Key) { encoder.bytes.append(0) }
        func encode<Value: Encodable>(_ value: Value, forKey key: Key) throws { try encoder.write(value) }

        // The most frequent types need no container of their own.
        func encode(_ value: Bool, forKey key: Key) { encoder.bytes.append(value ? 1 : 0) }
        func encode(_ value: String, forKey key: Key) { encoder.write(text: value) }
        func encode(_ value: Int, forKey key: Key) { encoder.write(signed: Int64(value)) }
        func encode(_ value: UInt64, forKey key: Key) { encoder.bytes.append(number: value) }

        private func encodeOptional<Value: Encodable>(_ value: Value?) throws {
            encoder.bytes.append(value == nil ? 0 : 1)
            if let value { try encoder.write(value) }
        }

        // By default nothing is written for nil. For each of these types there is a function of its own.
        func encodeIfPresent<Value: Encodable>(_ value: Value?, forKey key: Key) throws { try encodeOptional(value) }
        func encodeIfPresent(_ value: Bool?, forKey key: Key) throws { try encodeOptional(value) }
        func encodeIfPresent(_ value: String?, forKey key: Key) throws { try encodeOptional(value) }
        func encodeIfPresent(_ value: Int?, forKey key: Key) throws { try encodeOptional(value) }
        func encodeIfPresent(_ value: Int8?, forKey key: Key) throws { try encodeOptional(value) }
        func encodeIfPresent(_ value: Int16?, forKey key: Key) throws { try encodeOptional(value) }
        func encodeIfPresent(_ value: Int32?, forKey key: Key) throws { try encodeOptional(value) }
        func encodeIfPresent(_ value: Int64?, forKey key: Key) throws { try encodeOptional(value) }
        func encodeIfPresent(_ value: UInt?, forKey key: Key) throws { try encodeOptional(value) }
        func encodeIfPresent(_ value: UInt8?, forKey key: Key) throws { try encodeOptional(value) }
        func encodeIfPresent(_ value: UInt16?, forKey key: Key) throws { try encodeOptional(value) }
        func encodeIfPresent(_ value: UInt32?, forKey key: Key) throws { try encodeOptional(value) }
        func encodeIfPresent(_ value: UInt64?, forKey key: Key) throws { try encodeOptional(value) }

        /// Called only by code that the compiler generates for enumerations: the key is the case.
        func nestedContainer<Nested: CodingKey>(
            keyedBy type: Nested.Type, forKey key: Key
        ) -> KeyedEncodingContainer<Nested> {
            encoder.write(text: key.stringValue)
            return encoder.container(keyedBy: type)
        }

        func nestedUnkeyedContainer(forKey key: Key) -> any UnkeyedEncodingContainer { encoder.unkeyedContainer() }
        func superEncoder() -> any Encoder { encoder }
        func superEncoder(forKey key: Key) -> any Encoder { encoder }
    }
}

// MARK: - Sequences

extension CheckpointEncoder {
    private struct Elements: UnkeyedEncodingContainer {
        private let encoder: CheckpointEncoder
        /// Where the number of elements is, in four bytes. It is updated with every element.
        private let place: Int
        private(set) var count = 0
        var codingPath: [any CodingKey] { [] }

        init(_ encoder: CheckpointEncoder) {
            self.encoder = encoder
            place = encoder.bytes.count
            encoder.bytes += [0, 0, 0, 0]
        }

        private mutating func countOne() {
            count += 1
            for index in 0..<4 { encoder.bytes[place + index] = UInt8(truncatingIfNeeded: count >> (8 * index)) }
        }

        mutating func encodeNil() {
            countOne()
            encoder.bytes.append(0)
        }

        mutating func encode<Value: Encodable>(_ value: Value) throws {
            countOne()
            try encoder.write(value)
        }

        mutating func nestedContainer<Nested: CodingKey>(keyedBy type: Nested.Type) -> KeyedEncodingContainer<Nested> {
            countOne()
            return encoder.container(keyedBy: type)
        }

        mutating func nestedUnkeyedContainer() -> any UnkeyedEncodingContainer {
            countOne()
            return encoder.unkeyedContainer()
        }

        func superEncoder() -> any Encoder { encoder }
    }
}

// MARK: - Single values

extension CheckpointEncoder {
    private struct Single: SingleValueEncodingContainer {
        let encoder: CheckpointEncoder
        var codingPath: [any CodingKey] { [] }

        func encodeNil() { encoder.bytes.append(0) }

        /// Called only for an optional value that is not nil.
        func encode<Value: Encodable>(_ value: Value) throws {
            encoder.bytes.append(1)
            try encoder.write(value)
        }

        func encode(_ value: Bool) { encoder.bytes.append(value ? 1 : 0) }
        func encode(_ value: String) { encoder.write(text: value) }
        func encode(_ value: Int) { encoder.write(signed: Int64(value)) }
        func encode(_ value: Int8) { encoder.write(signed: Int64(value)) }
        func encode(_ value: Int16) { encoder.write(signed: Int64(value)) }
        func encode(_ value: Int32) { encoder.write(signed: Int64(value)) }
        func encode(_ value: Int64) { encoder.write(signed: value) }
        func encode(_ value: UInt) { encoder.bytes.append(number: UInt64(value)) }
        func encode(_ value: UInt8) { encoder.bytes.append(number: UInt64(value)) }
        func encode(_ value: UInt16) { encoder.bytes.append(number: UInt64(value)) }
        func encode(_ value: UInt32) { encoder.bytes.append(number: UInt64(value)) }
        func encode(_ value: UInt64) { encoder.bytes.append(number: value) }
    }
}

extension [UInt8] {
    /// Writes a number below 248 as one byte. For a larger one, that byte is 247 plus the number of bytes that follow,
    /// the lowest first.
    package mutating func append(number: UInt64) {
        guard number >= 0xF8 else { return append(UInt8(number)) }
        let count = 8 - number.leadingZeroBitCount / 8
        append(0xF7 + UInt8(count))
        var rest = number
        for _ in 0..<count {
            append(UInt8(truncatingIfNeeded: rest))
            rest >>= 8
        }
    }
}
