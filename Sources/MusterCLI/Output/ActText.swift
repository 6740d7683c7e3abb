/// `placement.act`, in words.
enum ActText {
    /// What a mode means; nil for `always`, which restricts nothing.
    static func meaning(of act: String) -> String? {
        switch act {
        case "never": "Muster only watches, and shows what it would do"
        case "on-events": "Muster repairs and obeys; other balancing waits for 'muster plan approve'"
        default: nil
        }
    }
}
