extension DirectiveRequest {
    /// `drain n3`, `replace n3 by n7`, `cancel orders/3`.
    package var text: String {
        var words: [String] = [action.rawValue]
        if let node { words.append(node) }
        if let successor { words += ["by", successor] }
        if let partition { words.append(partition) }
        if action == .cancel, partition == nil { words.append("everything") }
        return words.joined(separator: " ")
    }
}
