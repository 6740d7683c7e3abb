import Foundation
import InputDiagnostics
import Testing

@Suite struct MarkedTextTests {
    private static let text = "Größe: 3\r\nn1 → 🐇\r\n"

    @Test func whateverTheMarkSaysTheTextIsTheSame() throws {
        let plain = Data(Self.text.utf8)
        let little = try #require(Self.text.data(using: .utf16LittleEndian))
        let big = try #require(Self.text.data(using: .utf16BigEndian))
        for saved in [plain, [0xEF, 0xBB, 0xBF] + plain, [0xFF, 0xFE] + little, [0xFE, 0xFF] + big] {
            #expect(MarkedText.utf8(saved) == plain)
        }
        #expect(MarkedText.utf8(little) == nil && MarkedText.utf8(big) == nil)
        #expect(MarkedText.utf8(Data()) == Data() && MarkedText.utf8(Data([0, 0x61, 0])) == Data([0, 0x61, 0]))
    }

    /// Web pages show files in code blocks. Every line keeps its number.
    @Test(arguments: [
        ("```json\n{\"a\": 1}\n```\n", "       \n{\"a\": 1}\n   \n"), ("\n```\r\na: 1\r\n```", "\n    \na: 1\r\n   "),
        ("```\na: 1\n", "   \na: 1\n"), ("a: 1\n```\n", "a: 1\n```\n"), ("```yaml\na: \"```\n", "       \na: \"```\n"),
        ("```", "   "),
    ])
    func theFencesOfACodeBlockAreNoText(text: String, content: String) {
        #expect(MarkedText.utf8(Data(text.utf8)) == Data(content.utf8))
    }

    /// Half a character, and half of a surrogate pair.
    @Test(arguments: [[0xFF, 0xFE, 0x61], [0xFF, 0xFE, 0x3D, 0xD8]] as [[UInt8]])
    func whatIsNotWhatItsMarkSaysStays(bytes: [UInt8]) {
        #expect(MarkedText.utf8(Data(bytes)) == Data(bytes))
    }
}
