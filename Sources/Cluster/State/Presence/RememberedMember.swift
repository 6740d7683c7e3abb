import SWIM

/// A member that groups name or once named: what a plan needs to know of it while it is absent.
struct RememberedMember: Hashable, Codable {
    /// The member's identity.
    var id: MemberID
    /// Its name; empty if this node never knew it.
    var name = ""
    /// Its last attributes, without its tags; nil if this node never received them.
    var attributes: NodeAttributes?

    /// member · name · whether its attributes follow, and its failure domains and weight
    func write(to writer: inout ValueWriter) {
        writer.write(id)
        writer.write(name)
        writer.write(attributes == nil ? 0 : 1 as UInt8)
        attributes?.writePlacement(to: &writer)
    }

    init(_ id: MemberID, name: String = "", attributes: NodeAttributes? = nil) {
        self.id = id
        self.name = name
        self.attributes = attributes
    }

    init(from reader: inout PacketReader) throws(WireError) {
        id = try reader.readMemberID()
        name = try reader.readText()
        if try reader.readFlag() { attributes = try NodeAttributes(placementFrom: &reader) }
    }
}
