/// Values for the placeholders in a broker's commands.
struct Placeholders {
    /// A text is nil if it is not known.
    var values: [(placeholder: String, text: String?)]

    /// The same, with each value as one word for a shell.
    var quoted: Placeholders { Placeholders(values: values.map { ($0.placeholder, $0.text.map(ShellWord.quoted)) }) }

    /// Nil if the template needs a value that is not known.
    func filling(_ template: String) -> String? {
        var rest = template[...]
        var result = ""
        // In one pass, because a name may look like a placeholder.
        while !rest.isEmpty {
            guard rest.first == "{", let value = values.first(where: { rest.hasPrefix($0.placeholder) }) else {
                result.append(rest.removeFirst())
                continue
            }
            guard let text = value.text else { return nil }
            result += text
            rest.removeFirst(value.placeholder.count)
        }
        return result
    }
}
