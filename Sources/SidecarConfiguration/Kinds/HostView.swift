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
        /// The file that it runs, without links; nil if it is not known.
        package var executable: String?

        package init(arguments: [String], environment: [String: String] = [:], directory: String = "/") {
            (self.arguments, self.environment, self.directory) = (arguments, environment, directory)
        }

        /// The program's name without its folder.
        var name: Substring { arguments.first?.split(separator: "/").last ?? "" }

        /// The path of a file that the program names.
        func path(to file: String) -> String { file.hasPrefix("/") ? file : directory + file }

        /// The argument after another one.
        func value(after argument: String) -> String? {
            guard let place = arguments.firstIndex(of: argument), place + 1 < arguments.count else { return nil }
            return arguments[place + 1]
        }
    }

    var programs: [Program]
    /// Reads a file; nil if there is none, or if this user may not read it.
    package var read: @Sendable (String) -> String?
    /// The absolute path of a file or a folder, without links; nil if there is none.
    package var resolve: @Sendable (String) -> String? = { _ in nil }
    /// The names in a folder.
    package var names: @Sendable (String) -> [String] = { _ in [] }
    /// The host's name as `hostname` prints it, and as `hostname -f` does.
    package var name = "localhost"
    package var fullName = "localhost"
    /// The variables of the shell that runs `muster init`.
    package var environment: [String: String] = [:]
    /// The value of a setting that has been chosen already.
    package var given: @Sendable (String) -> String? = { _ in nil }

    /// The `PATH` that systemd gives to services.
    package static let servicePath = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

    package init(programs: [Program], read: @escaping @Sendable (String) -> String?) {
        (self.programs, self.read) = (programs, read)
    }

    /// The file that a command's name leads to, without links.
    ///
    /// - Parameter path: the folders to look in; nil: those of the shell.
    func program(_ name: String, in path: String? = nil) -> String? {
        (path ?? environment["PATH"] ?? "").split(separator: ":").lazy.compactMap { resolve("\($0)/\(name)") }.first
    }

    /// The folder in whose `bin` a program lies.
    static func installation(of program: String) -> String {
        "/" + program.split(separator: "/").dropLast(2).joined(separator: "/")
    }
}
