import InputDiagnostics
import Testing

@Suite struct ColumnsTests {
    @Test(arguments: [("", 0), ("r1", 2), ("Zu\u{308}rich", 6), ("北京/r1", 7), ("서울", 4), ("Москва", 6), ("🐇", 2)])
    func wideCharactersFillTwo(text: String, columns: Int) { #expect(text.columns == columns) }
}
