extension String {
    /// The message with a note in parentheses. If it ends with a shell command, the note comes before that clause, so that
    /// the rest of the line can be pasted.
    package func noting(_ note: String) -> String {
        let clause = firstRange(of: " run: ").flatMap { self[..<$0.lowerBound].lastIndex(of: ";") } ?? endIndex
        return "\(self[..<clause]) (\(note))\(self[clause...])"
    }
}
