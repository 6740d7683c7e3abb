import Testing

@testable import NATSAdapter

@Suite struct JSONTests {
    private func read(_ text: String) -> JSON? { JSON(Array(text.utf8)) }

    @Test func aMemberIsFoundAfterNestedOnesOfTheSameName() throws {
        let json = try #require(read(#" {"a":{"b":1,"c":[{"b":2}]}, "bb":3, "b" : [4, "x", null, true]} "#))
        #expect(json["b"].elements.map(\.number) == [4, nil, nil, nil])
        #expect(json["b"].elements.map(\.exists) == [true, true, false, true])
        #expect(json["b"].texts == ["x"] && json["b"].elements[3].isTrue)
        #expect(json["a"]["c"].elements[0]["b"].number == 2)
        #expect(!json["c"].exists && !json["b"]["b"]["b"].exists)
    }

    @Test(arguments: [
        ("0", 0), ("18446744073709551615", UInt64.max), ("18446744073709551616", nil), ("-1", nil), ("1.5", nil),
        ("1e3", nil), (#""1""#, nil),
    ]) func onlyWholeNumbersThatFitAreRead(text: String, number: UInt64?) throws {
        #expect(try #require(read(text)).number == number)
    }

    @Test func escapesAreDecoded() {
        #expect(read(#""a\u003e\n\"\\\/ä\ud83d\ude00\ud83dz""#)?.text == "a>\n\"\\/ä😀\u{FFFD}z")
    }

    @Test(arguments: [
        "", "{", "[1,]", #"{"a"}"#, "{1:2}", #"{"a":1,}"#, "01", "1.", "-", "tru", "1 2", #""a"#, #""\x""#,
        #""\u12g4""#,
        "\"\n\"", #""\"#,
    ]) func aBrokenTextIsRefused(text: String) { #expect(read(text) == nil) }

    @Test func nestingIsLimited() {
        func nested(_ depth: Int) -> String {
            String(repeating: "[", count: depth) + String(repeating: "]", count: depth)
        }
        #expect(read(nested(64)) != nil)
        #expect(read(nested(100_000)) == nil)
    }

    @Test func valuesAreWrittenOnOneLine() {
        let value: JSONValue = ["x": .absent, "a\"": .texts(["\n\u{1F}\\ä"]), "y": .absent, "b": .null, "c": [:]]
        #expect(String(decoding: value.encoded, as: UTF8.self) == #"{"a\"":["\u000a\u001f\\ä"],"b":null,"c":{}}"#)
    }
}
