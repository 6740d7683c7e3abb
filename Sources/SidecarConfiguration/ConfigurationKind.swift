import Cluster
import InputDiagnostics
import MusterText
import SWIM

/// What a setting may hold.
package enum ConfigurationKind: Hashable, Sendable {
    /// A name of 1 to 63 ASCII letters, digits, `-`, `_` and `.`.
    case name
    /// Several names.
    case names
    /// A path; a relative one starts at the file's directory.
    case path
    /// `address:port`, or the address alone.
    case endpoint
    /// Several hosts with or without a port, names with a scheme, or programs that print them.
    case seeds
    /// Several of Kafka's servers, with or without a port.
    case hosts
    /// Several public keys of 64 hexadecimal digits.
    case publicKeys
    /// Several names of failure domains, in any script. In a single text, `/` separates them too.
    case domain
    /// Labels: a mapping in the file, `key=value,…` elsewhere.
    case labels
    /// A whole number within a range.
    case integer(ClosedRange<Int>)
    /// A number with a unit of time.
    case duration
    /// A number with a unit of bytes.
    case size
    /// The same, or `0B` for none.
    case memory
    /// A number with a unit of bytes per second.
    case rate
    /// A decimal number of shares.
    case weight
    /// A path or an inline list of topics.
    case topics
    /// A program and its arguments: a list in the file, words separated by spaces elsewhere.
    case command
    /// One of these words.
    case choice([String])
    /// What a broker calls one of its nodes: any printable text.
    case brokerName
    /// Which partitions are managed: a word, or a list of patterns.
    case management
    /// Several patterns of the names of topics.
    case patterns
    /// `label=value`, where the value is the name of a Service in Kubernetes.
    case labelSelector

    /// Whether the value is a list. The file may also have it as one text, like an option.
    var isList: Bool {
        switch self {
        case .names, .seeds, .hosts, .domain, .command, .publicKeys, .patterns: true
        default: false
        }
    }

    /// Whether a value is more than a plain number.
    var isText: Bool {
        switch self {
        case .integer, .weight: false
        default: true
        }
    }

    /// Whether a value begins with a number.
    var isNumber: Bool {
        switch self {
        case .integer, .duration, .size, .memory, .rate, .weight: true
        default: false
        }
    }

    /// What a value looks like, for help.
    var hint: String {
        switch self {
        case .name: "NAME"
        case .names: "NAME,…"
        case .path, .topics: "PATH"
        case .endpoint: "ADDRESS:PORT"
        case .seeds, .hosts: "HOST:PORT,…"
        case .publicKeys: "KEY,…"
        case .domain: "DOMAIN,…"
        case .labels: "KEY=VALUE,…"
        case .integer: "NUMBER"
        case .duration: "DURATION"
        case .size, .memory: "SIZE"
        case .rate: "RATE"
        case .weight: "SHARES"
        case .command: "PROGRAM ARGUMENT…"
        case .choice: "WORD"
        case .brokerName: "NAME"
        case .management: "WORD|PATTERN,…"
        case .patterns: "PATTERN,…"
        case .labelSelector: "LABEL=VALUE"
        }
    }

    /// What is expected, for errors.
    var expectation: String {
        switch self {
        case .name: "1 to 63 ASCII letters, digits, \"-\", \"_\" or \".\""
        case .names: "a list of names of 1 to 63 ASCII letters, digits, \"-\", \"_\" or \".\""
        case .path: "a path"
        case .endpoint: "an address and a port like 192.0.2.1:7946 or \"[2001:db8::1]:7946\""
        case .seeds: "a list of hosts like n1.example or n1.example:7946"
        case .hosts: "a list of hosts like localhost or localhost:9092"
        case .publicKeys: "a list of public keys of 64 hexadecimal digits, as 'muster identity generate' prints them"
        case .domain: "a list of failure domains like [eu-a, r1]"
        case .labels: "labels like disk: ssd"
        case .integer(let range): "a whole number from \(range.lowerBound) to \(range.upperBound)"
        case .duration: "a number with ns, us, ms, s, m, h or d, like 500ms or 1h30m"
        case .size: "a size with a unit, like 64MiB or 500GB"
        case .memory: "a size with a unit, like 8MiB, at most 128MiB, or 0B for none"
        case .rate: "a rate with a unit, like 8MiB/s or 100MB/s"
        case .weight: "a number of shares from 0 to 1000 with at most three decimals, like 1.5"
        case .topics: "the path of a file, or a list of topics"
        case .command: "a program with an absolute path and its arguments like [/usr/bin/python3, /opt/hook.py]"
        case .choice(let words): (words.count > 1 ? "one of " : "") + words.joined(separator: ", ")
        case .brokerName: "1 to 255 bytes of printable text like rabbit@n1"
        case .management: "\(Self.managementWords.joined(separator: ", ")), or patterns like [audit.*, mail]"
        case .patterns: "a list of patterns like [audit.*, mail]"
        case .labelSelector:
            "one label like name=muster, whose value is the name of the headless Service that selects the Pods, because "
                + "Muster does not ask the API server; for any other Service set \"node.seeds\": [\"dns+srv://_gossip._udp.SERVICE\"]"
        }
    }

    /// Reads one value from text; nil if it is not one.
    func parse(_ text: String) -> ConfigurationValue? {
        // Many other programs use this name for the level.
        if text.lowercased() == "warn", case .choice(let words) = self, words.contains("warning") {
            return .text("warning")
        }
        if isNumber, LeadingZeros.removed(from: text) != nil { return nil }
        return switch self {
        case .name:
            Self.isName(text) ? .text(text) : nil
        case .path, .topics:
            text.isEmpty || text.utf8.contains(0) ? nil : .text(text)
        case .endpoint:
            Endpoint(text).map { .endpoint($0) } ?? WrittenAddress.endpoint(text, port: 1).map { .host($0) }
        case .choice(let words):
            words.contains(text.lowercased()) ? .text(text.lowercased()) : nil
        case .brokerName:
            Self.isShort(text) ? .text(text) : nil
        case .management where Self.managementWords.contains(text):
            .text(text)
        case .management:
            // A single word without an asterisk is more likely a misspelt `declared` or `reported`.
            text.contains("*") || text.contains(",") ? parse(list: elements(of: text)) : nil
        case .integer(let range):
            Self.digits(text).flatMap { Int(exactly: $0) }.flatMap { range.contains($0) ? .integer($0) : nil }
        case .duration:
            WrittenQuantity.duration(text).map { .number($0) }
        case .size:
            WrittenQuantity.bytes(text).flatMap { $0 > 0 ? .number($0) : nil }
        case .memory:
            WrittenQuantity.bytes(text).flatMap { $0 <= 128 << 20 ? .number($0) : nil }
        case .rate:
            WrittenQuantity.rate(text).flatMap { $0 > 0 ? .number($0) : nil }
        case .weight:
            Self.thousandths(text).map { .number(UInt64($0)) }
        case .names, .seeds, .hosts, .domain, .publicKeys, .patterns, .command:
            parse(list: elements(of: text))
        case .labels:
            Self.labels(elements(of: text))
        case .labelSelector:
            Self.service(selectedBy: text) == nil ? nil : .text(text)
        }
    }

    /// The elements of a list that is written as one text.
    func elements(of text: String) -> [String] {
        if self == .command { return text.split(separator: " ").map(String.init) }
        var parts = text.split(separator: ",", omittingEmptySubsequences: false)
        if self == .domain { parts = parts.flatMap { $0.contains { $0 != "/" } ? $0.split(separator: "/") : [""] } }
        return parts.map { part in
            var part = part.drop { $0 == " " }
            // The value of a label may end with a space.
            while self != .labels, part.last == " " { part.removeLast() }
            return String(part)
        }
    }

    /// Checks the elements of a list; nil if one is not right.
    func parse(list elements: [String]) -> ConfigurationValue? {
        guard elements.allSatisfy(accepts(element:)) else { return nil }
        // The program is started without a shell that could find it, and must not depend on the working directory.
        if self == .command, elements.first?.hasPrefix("/") != true { return nil }
        return switch self {
        case .domain: .list(elements.map(DomainName.fitting))
        case .hosts: .list(elements.compactMap { WrittenAddress.seed($0, port: WrittenAddress.kafkaPort) })
        case .labels: Self.labels(elements)
        default: .list(elements)
        }
    }

    /// Whether a list may hold this element.
    func accepts(element: String) -> Bool {
        switch self {
        case .seeds: WrittenAddress.seed(element, port: 1) != nil
        case .hosts: !element.contains("/") && WrittenAddress.seed(element, port: 1) != nil
        case .command: !element.utf8.contains(0)
        case .publicKeys: element.utf8.count == 64 && element.utf8.allSatisfy(Self.isHexadecimal)
        case .management, .patterns, .domain: Self.isShort(element)
        case .labels: Self.labels([element]) != nil
        default: Self.isName(element)
        }
    }

    /// Which partitions are managed: those that topics declare, or everything that brokers report.
    static let managementWords = ["declared", "reported"]

    /// Whether a text is printable and has 1 to 255 bytes.
    private static func isShort(_ text: String) -> Bool {
        (1...255).contains(text.utf8.count) && text.isPrintable
    }

    /// Whether a text may name a member or a topic.
    package static func isName(_ text: String) -> Bool {
        Member.isValidName(text.utf8)
    }

    /// Whether `node.tags` accepts a tag.
    package static func isTag(key: String, value: String) -> Bool {
        ConfigurationValue.Label(key: key, value: value).isValid
    }

    private static func isHexadecimal(_ byte: UInt8) -> Bool {
        switch byte {
        case UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "a")...UInt8(ascii: "f"): true
        default: false
        }
    }

    private static func digits(_ text: String) -> UInt64? {
        text.utf8.allSatisfy { (0x30...0x39).contains($0) } ? UInt64(text) : nil
    }

    /// Reads a decimal number as thousandths, without floating point.
    private static func thousandths(_ text: String) -> UInt32? {
        let parts = text.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
        guard (1...2).contains(parts.count), !parts[0].isEmpty, let whole = digits(parts[0]), whole <= 1000 else {
            return nil
        }
        guard parts.count == 2 else { return UInt32(whole * 1000) }
        guard (1...3).contains(parts[1].utf8.count),
            let fraction = digits(parts[1] + String(repeating: "0", count: 3 - parts[1].utf8.count))
        else { return nil }
        let total = whole * 1000 + fraction
        return total <= 1_000_000 ? UInt32(total) : nil
    }

    private static func labels(_ pairs: [String]) -> ConfigurationValue? {
        var labels: [ConfigurationValue.Label] = []
        for pair in pairs {
            guard let equals = pair.firstIndex(of: "=") else { return nil }
            let label = ConfigurationValue.Label(
                key: String(pair[..<equals]), value: String(pair[pair.index(after: equals)...]))
            guard label.isValid, !labels.contains(where: { $0.key == label.key }) else { return nil }
            labels.append(label)
        }
        return .labels(labels)
    }
}
