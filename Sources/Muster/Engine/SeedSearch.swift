import SWIM

/// When seeds are looked up, and what the result means. A plain value.
///
/// Seeds are looked up at the start. If none is found, they are looked up again, with growing pauses. While the node is
/// alone, they are looked up again and again, because names may lead to other addresses by then. The logic keeps the
/// addresses that were found, and asks them until one answers.
///
/// Names are not looked up at once. The names of machines that start together exist only some seconds later, and
/// resolvers remember for half a minute that a name did not exist.
struct SeedSearch {
    /// How often a node that is alone looks its seeds up.
    static let interval: Nanoseconds = .seconds(15)
    /// How long new names may take to exist.
    static let namePatience: Nanoseconds = .seconds(3)

    /// What to do after a look-up.
    enum Outcome: Equatable {
        /// Join through these addresses. There are none if the seeds only lead to the node itself.
        case join([Endpoint])
        /// No name can be looked up: join through the peers of the last run.
        case fallBack
        /// Nothing new.
        case nothing
    }

    /// When to look next; nil while a look-up is under way, and always if there are no seeds.
    private(set) var deadline: Instant?
    private var fruitless = 0
    /// The addresses to join through; nil while they are not known.
    private(set) var joined: [Endpoint]?
    private var hasFallenBack = false
    /// Whether the seeds have led to no address but the node's own.
    var findsNobody: Bool { joined?.isEmpty ?? true }

    /// Whether a look-up has ended, successfully or not.
    var hasResult: Bool { joined != nil || fruitless > 0 }

    /// - Parameter start: when to look first; nil if there are no seeds.
    init(startingAt start: Instant?) {
        deadline = start
    }

    /// Whether to look up now.
    mutating func begin(isAlone: Bool, at now: Instant) -> Bool {
        guard let due = deadline, due <= now else { return false }
        if isAlone {
            deadline = nil
        } else {
            deadline = now + SeedSearch.interval
        }
        return isAlone
    }

    /// - Parameter canFallBack: whether peers of the last run are remembered.
    mutating func complete(
        _ answer: SeedResolver.Answer, canFallBack: Bool = false, at now: Instant
    ) -> Outcome {
        if answer.endpoints.isEmpty, !answer.failures.isEmpty {
            // A failed look-up does not discard the addresses that were found before.
            deadline = now + min(.seconds(1) << UInt64(min(fruitless, 4)), SeedSearch.interval)
            fruitless += 1
            guard canFallBack, joined == nil, !hasFallenBack else { return .nothing }
            hasFallenBack = true
            return .fallBack
        }
        fruitless = 0
        deadline = now + SeedSearch.interval
        guard answer.endpoints != joined else { return .nothing }
        joined = answer.endpoints
        return .join(answer.endpoints)
    }
}
