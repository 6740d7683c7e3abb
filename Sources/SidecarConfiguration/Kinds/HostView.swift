/// The processes and files of a host from which `muster init` finds its broker.
package struct HostView: Sendable {
    /// A running program.
    package struct Program: Sendable {
        /// Its path and its arguments.
        var arguments: [String]
        /// Its environment variables; empty if the program belongs to another user.
        var environment: [String: String]
        /// Its working directory, at which relative paths among its arguments start.
        var directory: String

        package init(arguments: [String], environment: [String: String] = [:], directory: String = "/") {
            (self.arguments, self.environment, self.directory) = (arguments, environment, directory)
        }

        /// The program's name without its folder.
        var name: Substring { arguments.first?.split(separator: "/").last ?? "" }

        /// The argument after another one.
        func value(after argument: String) -> String? {
            guard let place = arguments.firstIndex(of: argument), place + 1 < arguments.count else { return nil }
            return arguments[place + 1]
        }
    }

    var programs: [Program]
    /// Reads a file; nil if there is none, or if this user may not read it.
    var read: @Sendable (String) -> String?

    package init(programs: [Program], read: @escaping @Sendable (String) -> String?) {
        (self.programs, self.read) = (programs, read)
    }
}
