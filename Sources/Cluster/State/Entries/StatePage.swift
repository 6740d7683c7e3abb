import Placement

/// How soon a change has to be published.
enum Urgency: Comparable, Codable {
    /// Only the sizes or the traffic of complete replicas differ.
    case growth
    /// Only byte counters differ.
    case progress
    case news
}

/// An element that is published in pages, at most one for each partition.
protocol PageElement: Hashable, Codable, Sendable {
    /// The partition that it describes.
    var partition: PartitionID { get }
    /// How soon the difference from an earlier state has to be published.
    func urgency(since earlier: Self) -> Urgency
}

/// Elements that go into one entry of the replicated state.
protocol StatePage: Codable, Sendable {
    associatedtype Element: PageElement

    /// The elements, in the order of their partitions unless they were added later.
    var elements: [Element] { get }
    /// The bytes that the page takes.
    var size: Int { get }

    /// The bytes that an element would add.
    func cost(of element: Element) -> Int
    /// Adds an element.
    mutating func append(_ element: Element)
}

extension PageElement {
    func urgency(since earlier: Self) -> Urgency { .news }
}
