import CYaml

/// Counts the values of a YAML text before it is loaded.
///
/// Yams takes some hundred bytes for each value, and cannot be stopped while it loads. Its own parser, libyaml, keeps none.
enum YAMLSize {
    /// Throws at the first value beyond a limit. A text that is not YAML passes, because Yams then stops at the same place.
    static func check(_ text: String, limit: Int) throws(YAMLFault) {
        // A short text cannot have that many values, even if most of them are empty.
        guard text.utf8.count > limit / 4 else { return }
        var text = text
        guard let mark = text.withUTF8({ position(ofValue: limit + 1, in: $0) }) else { return }
        throw YAMLFault("more than \(limit) values", line: mark.line + 1, column: mark.column + 1)
    }

    private static func position(ofValue number: Int, in bytes: UnsafeBufferPointer<UInt8>) -> yaml_mark_t? {
        // The parser points to itself, so it must not move.
        let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
        yaml_parser_initialize(parser)
        defer {
            yaml_parser_delete(parser)
            parser.deallocate()
        }
        yaml_parser_set_encoding(parser, YAML_UTF8_ENCODING)
        yaml_parser_set_input_string(parser, bytes.baseAddress, bytes.count)
        var (event, count) = (yaml_event_t(), 0)
        while yaml_parser_parse(parser, &event) == 1 {
            defer { yaml_event_delete(&event) }
            switch event.type {
            case YAML_SCALAR_EVENT, YAML_ALIAS_EVENT, YAML_SEQUENCE_START_EVENT, YAML_MAPPING_START_EVENT: count += 1
            case YAML_STREAM_END_EVENT: return nil
            default: break
            }
            if count == number { return event.start_mark }
        }
        return nil
    }
}

extension YAMLFault {
    fileprivate init(_ problem: String, line: Int, column: Int) {
        (self.line, self.column, self.problem) = (line, column, problem)
    }
}
