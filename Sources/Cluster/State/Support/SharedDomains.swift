extension [String] {
    /// How many nested failure domains a place shares with another one, from the outermost inwards.
    func sharedDomains(with other: [String]) -> Int {
        zip(self, other).prefix { $0 == $1 }.count
    }
}
