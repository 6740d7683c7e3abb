package import SWIM

/// What one node knows of a broker whose agent is missing.
package struct AgentlessBroker: Hashable, Codable, Sendable {
    /// The member whose broker it is.
    package var member: MemberID
    /// Whether the broker beside the publishing node sees that this broker holds everything.
    package var isSeen = false
    /// The member's name, and the broker's own name; empty if not published here.
    package var node = ""
    package var name = ""

    /// member · whether it is seen · the names of the member and its broker
    var bytes: [UInt8] {
        var writer = ValueWriter()
        writer.write(member)
        writer.write(isSeen ? 1 : 0 as UInt8)
        writer.write(node, atMost: 255)
        writer.write(name, atMost: 255)
        return writer.bytes
    }

    package init(_ member: MemberID, isSeen: Bool = false, node: String = "", name: String = "") {
        self.member = member
        self.isSeen = isSeen
        self.node = node
        self.name = name
    }

    init(from reader: inout PacketReader) throws(WireError) {
        member = try reader.readMemberID()
        isSeen = try reader.readFlag()
        node = try reader.readText()
        name = try reader.readText()
    }
}
