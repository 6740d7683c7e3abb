import MusterText

extension Decoder {
    /// Throws an error if an object has keys that its type does not have. Otherwise a misspelt optional key would be ignored.
    package func refuseUnknownKeys<Keys: CodingKey & CaseIterable>(besides known: Keys.Type) throws {
        let container = try container(keyedBy: AnyKey.self)
        let strangers = container.allKeys.filter { Keys(stringValue: $0.stringValue) == nil }
        guard let stranger = strangers.min(by: { $0.stringValue < $1.stringValue }) else { return }
        throw DecodingError.dataCorrupted(
            DecodingError.Context(
                codingPath: codingPath,
                debugDescription: "unknown key \"\(stranger.stringValue.prefix(64))\"; expected only "
                    + known.allCases.map(\.stringValue).sorted().joined(separator: ", ")))
    }
}

extension KeyedDecodingContainer {
    /// Decodes a whole number from 0. An error names the key, which the decoder's own errors do not always do.
    package func decodeNumber(forKey key: Key) throws -> UInt64 {
        do {
            return try decode(UInt64.self, forKey: key)
        } catch DecodingError.keyNotFound(let key, let context) {
            throw DecodingError.keyNotFound(key, context)
        } catch {
            throw DecodingError.dataCorruptedError(
                forKey: key, in: self,
                debugDescription: "expected a whole number from 0 to \(BrokerContract.largestNumber)")
        }
    }

    /// Decodes a whole number from 0; nil if it is missing or null.
    package func decodeNumberIfPresent(forKey key: Key) throws -> UInt64? {
        try contains(key) && !decodeNil(forKey: key) ? decodeNumber(forKey: key) : nil
    }

    /// Decodes one of a few words. The error for another word lists them.
    package func decodeWord<Word: RawRepresentable<String> & CaseIterable>(forKey key: Key) throws -> Word {
        guard let word = Word(rawValue: try decode(String.self, forKey: key)) else {
            throw DecodingError.dataCorruptedError(
                forKey: key, in: self,
                debugDescription: "expected one of " + Word.allCases.map(\.rawValue).joined(separator: ", "))
        }
        return word
    }

    /// Decodes one of a few words; nil if it is missing or null.
    package func decodeWordIfPresent<Word: RawRepresentable<String> & CaseIterable>(forKey key: Key) throws -> Word? {
        try contains(key) && !decodeNil(forKey: key) ? decodeWord(forKey: key) : nil
    }
}
