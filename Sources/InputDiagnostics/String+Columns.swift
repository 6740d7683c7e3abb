extension String {
    /// How many columns of a terminal the text fills. Chinese, Japanese and Korean characters and emoji fill two.
    package var columns: Int {
        reduce(0) { $0 + ($1.isASCII || !$1.unicodeScalars.contains(where: Self.isWide) ? 1 : 2) }
    }

    private static func isWide(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0x1100...0x115F, 0x2E80...0xA4CF, 0xAC00...0xD7A3, 0xF900...0xFAFF, 0xFE30...0xFE6F, 0xFF01...0xFF60,
            0xFFE0...0xFFE6, 0x20000...0x3FFFD:
            true
        default: scalar.properties.isEmojiPresentation
        }
    }
}
