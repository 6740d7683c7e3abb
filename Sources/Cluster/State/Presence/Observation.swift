import SWIM

/// What a voter has seen of a member that is missing, or that comes and goes.
struct Observation: Hashable, Codable {
    /// The member that was observed.
    var member: MemberID
    /// How long the member has been dead in this voter's list; nil if it is not.
    var absence: Nanoseconds?
    /// How much longer it gets no new replicas because it came and went too often; 0 if it is not on probation.
    var probation: Nanoseconds = 0
    /// The member's name and its last attributes. They are published for new voters.
    var name = ""
    var attributes: NodeAttributes?

    private static let millisecond: Nanoseconds = .milliseconds(1)

    /// member · whether it is dead, and for how long · the rest of its probation, both in milliseconds · whether its
    /// attributes follow, and its name, failure domains and weight
    var bytes: [UInt8] {
        var writer = ValueWriter()
        writer.write(member)
        writer.write(absence == nil ? 0 : 1 as UInt8)
        if let absence { writer.write(number: absence / Observation.millisecond) }
        writer.write(number: probation / Observation.millisecond)
        writer.write(attributes == nil ? 0 : 1 as UInt8)
        if let attributes {
            writer.write(name)
            attributes.writePlacement(to: &writer)
        }
        return writer.bytes
    }

    init(
        _ member: MemberID, absence: Nanoseconds? = nil, probation: Nanoseconds = 0, name: String = "",
        attributes: NodeAttributes? = nil
    ) {
        self.member = member
        self.absence = absence
        self.probation = probation
        self.name = name
        self.attributes = attributes
    }

    init(from reader: inout PacketReader) throws(WireError) {
        member = try reader.readMemberID()
        if try reader.readFlag() {
            absence = try reader.readNumber().multipliedSaturating(by: Observation.millisecond)
        }
        probation = try reader.readNumber().multipliedSaturating(by: Observation.millisecond)
        if try reader.readFlag() {
            name = try reader.readText()
            attributes = try NodeAttributes(placementFrom: &reader)
        }
    }
}

extension [Observation] {
    /// These sorted observations with the names and attributes of some members, which need not be dead.
    func describing(_ members: [RememberedMember]) -> [Observation] {
        var all = self
        for member in members where member.attributes != nil {
            let place = all.partitioningIndex { $0.member >= member.id }
            if place == all.count || all[place].member != member.id { all.insert(Observation(member.id), at: place) }
            all[place].name = member.name
            all[place].attributes = member.attributes
        }
        return all
    }
}
