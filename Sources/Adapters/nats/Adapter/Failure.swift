/// Why a request was not carried out. The text never contains a part of a secret.
package struct Failure: Error, Equatable, CustomStringConvertible {
    package var description: String
    /// Whether the server did not answer in time. The connection is still usable then.
    var isTimeout = false

    package init(_ description: String) { self.description = description }

    static func timeout(_ description: String) -> Failure {
        var failure = Failure(description)
        failure.isTimeout = true
        return failure
    }
}
