import Placement

/// Fills in the commands of ``BrokerTopics``, so that an operator can paste them into a shell.
///
/// | placeholder | becomes |
/// |---|---|
/// | `{tool}` | ``BrokerRules/tool`` |
/// | `{partitions}`, `{replicas}` | what the operator has asked for |
/// | `{name}` | Muster's name for the topic, as one word |
/// | `{topic}`, `{scope}` | the broker's name for the topic, and its account or virtual host, each as one word |
/// | `{topic:json}`, `{scope:json}`, `{topic:regex}` | the same, escaped, for use between single quotes |
package struct TopicCommand {
    private var values: [(placeholder: String, text: String?)]

    package init(for topic: TopicDeclaration, tool: String?) {
        let parts = topic.name.split(separator: "/").map(Self.unescaped)
        let name = parts.last ?? topic.name
        let scope = parts.dropLast().first ?? "/"
        values = [
            ("{tool}", tool), ("{partitions}", "\(topic.partitions)"), ("{replicas}", "\(topic.replicationFactor)"),
            ("{name}", ShellWord.quoted(topic.name)), ("{topic}", ShellWord.quoted(name)),
            ("{scope}", ShellWord.quoted(scope)),
            ("{topic:json}", Self.escaping(#"\""#, in: name)), ("{scope:json}", Self.escaping(#"\""#, in: scope)),
            ("{topic:regex}", Self.escaping(#"\^$.|?*+()[]{}"#, in: name)),
        ]
    }

    /// Nil if the command needs the tool, and that is not known.
    package func filling(_ template: String) -> String? { Placeholders(values: values).filling(template) }

    /// Muster writes a slash or a tilde in the broker's name as an escape. Escapes of what cannot be printed stay.
    private static func unescaped(_ part: Substring) -> String {
        String(part).replacing("~2F", with: "/").replacing("~7E", with: "~")
    }

    private static func escaping(_ special: String, in text: String) -> String {
        text.unicodeScalars.map { scalar -> String in
            if scalar == "'" { return #"'\''"# }
            return special.unicodeScalars.contains(scalar) ? "\\\(scalar)" : "\(scalar)"
        }.joined()
    }
}
