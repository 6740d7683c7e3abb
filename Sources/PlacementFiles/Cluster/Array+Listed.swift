extension [String] {
    /// The first elements for a sentence, and how many more there are: `r1, r2 and 3 more`.
    package func listed(most: Int = 10) -> String {
        prefix(most).joined(separator: ", ") + (count > most ? " and \(count - most) more" : "")
    }
}
