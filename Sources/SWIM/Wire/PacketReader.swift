import MusterText

/// Reads one packet front to back. Every read is bounds-checked and throws instead of trapping.
package struct PacketReader: ~Escapable {
    private let span: RawSpan
    /// The bytes read so far.
    package private(set) var offset = 0

    @_lifetime(copy span)
    package init(_ span: RawSpan) {
        self.span = span
    }

    /// The bytes that are left.
    package var remaining: Int { span.byteCount - offset }

    // One function for each integer: a generic one would not be specialised for them in other modules.

    /// Reads an integer.
    @inline(__always)
    @_lifetime(self: copy self)
    package mutating func read(_ type: UInt8.Type = UInt8.self) throws(WireError) -> UInt8 { try load() }

    /// Reads an integer.
    @inline(__always)
    @_lifetime(self: copy self)
    package mutating func read(_ type: UInt16.Type = UInt16.self) throws(WireError) -> UInt16 { try load() }

    /// Reads an integer.
    @inline(__always)
    @_lifetime(self: copy self)
    package mutating func read(_ type: UInt32.Type = UInt32.self) throws(WireError) -> UInt32 { try load() }

    /// Reads an integer.
    @inline(__always)
    @_lifetime(self: copy self)
    package mutating func read(_ type: UInt64.Type = UInt64.self) throws(WireError) -> UInt64 { try load() }

    @inline(__always)
    @_lifetime(self: copy self)
    private mutating func load<Value: FixedWidthInteger & BitwiseCopyable>() throws(WireError) -> Value {
        guard remaining >= MemoryLayout<Value>.size else { throw .truncated }
        let value = span.unsafeLoadUnaligned(fromByteOffset: offset, as: Value.self)
        offset += MemoryLayout<Value>.size
        return Value(bigEndian: value)
    }

    /// Reads an identity.
    @_lifetime(self: copy self)
    package mutating func readMemberID() throws(WireError) -> MemberID {
        MemberID(high: try read(), low: try read())
    }

    /// Reads an endpoint that other members can send to.
    @_lifetime(self: copy self)
    package mutating func readEndpoint() throws(WireError) -> Endpoint {
        let endpoint: Endpoint
        switch try read(UInt8.self) {
        case 4:
            endpoint = Endpoint(ipv4: try read(), port: try read())
        case 6:
            endpoint = Endpoint(high: try read(), low: try read(), port: try read())
        default:
            throw .badAddress
        }
        guard endpoint.isRoutable else { throw .badAddress }
        return endpoint
    }

    /// Reads a text of at most 255 bytes, which must be UTF-8 without control characters: people see it in a terminal.
    @_lifetime(self: copy self)
    package mutating func readText() throws(WireError) -> String {
        let count = Int(try read(UInt8.self))
        let bytes = span.extracting(try skip(count))
        guard let text = bytes.withUnsafeBytes({ String(validating: $0, as: UTF8.self) }), text.isPrintable else {
            throw .badText
        }
        return text
    }

    /// Checks a member's name and skips it. Returns where its bytes are, for ``text(in:)``.
    @_lifetime(self: copy self)
    package mutating func skipName() throws(WireError) -> Range<Int> {
        let count = Int(try read(UInt8.self))
        guard remaining >= count else { throw .truncated }
        let range = offset..<offset + count
        guard span.extracting(range).withUnsafeBytes({ Member.isValidName($0) }) else { throw .badName }
        offset += count
        return range
    }

    /// Skips bytes and returns where they are.
    @_lifetime(self: copy self)
    package mutating func skip(_ count: Int) throws(WireError) -> Range<Int> {
        guard count >= 0, remaining >= count else { throw .truncated }
        defer { offset += count }
        return offset..<offset + count
    }

    /// The identity at an offset that was skipped before.
    package func memberID(at offset: Int) -> MemberID {
        MemberID(
            high: UInt64(bigEndian: span.unsafeLoadUnaligned(fromByteOffset: offset, as: UInt64.self)),
            low: UInt64(bigEndian: span.unsafeLoadUnaligned(fromByteOffset: offset + 8, as: UInt64.self)))
    }

    /// Reads a member's name.
    @_lifetime(self: copy self)
    package mutating func readName() throws(WireError) -> String {
        text(in: try skipName())
    }

    /// The text of bytes that were checked before.
    package func text(in range: Range<Int>) -> String {
        span.extracting(range).withUnsafeBytes { String(decoding: $0, as: UTF8.self) }
    }

    /// Whether bytes equal those of a text.
    package func bytes(in range: Range<Int>, equal text: String) -> Bool {
        span.extracting(range).withUnsafeBytes { bytes in
            bytes.count == text.utf8.count && bytes.elementsEqual(text.utf8)
        }
    }

    /// Reads a number of bytes.
    @_lifetime(self: copy self)
    package mutating func readBytes(_ count: Int) throws(WireError) -> [UInt8] {
        bytes(in: try skip(count))
    }

    /// Bytes that were skipped before.
    package func bytes(in range: Range<Int>) -> [UInt8] {
        span.extracting(range).withUnsafeBytes { [UInt8]($0) }
    }

    /// Whether bytes that were skipped before equal those of an array.
    package func bytes(in range: Range<Int>, equal bytes: [UInt8]) -> Bool {
        range.count == bytes.count && span.extracting(range).withUnsafeBytes { $0.elementsEqual(bytes) }
    }
}

/// Why a decrypted packet could not be read. Such packets are counted, never answered.
package enum WireError: UInt8, Error, CaseIterable, Sendable {
    /// It ends in the middle of a field.
    case truncated
    /// There are bytes after its end.
    case trailing
    /// An unknown kind of message.
    case unknownKind
    /// A flag that this version does not know.
    case unknownFlag
    /// An unknown state, role or step.
    case badValue
    /// An address family that is neither 4 nor 6, or an address that no member can send to.
    case badAddress
    /// A name that is empty, too long or has other than the allowed characters.
    case badName
    /// A text that is not UTF-8, or has control characters.
    case badText
}
