import ArgumentParser

extension SidecarCommand {
    /// `muster sidecar copy`.
    struct Copy: ParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Copy the program, its libraries and the adapters, to run them in another image.",
            discussion: """
                DIRECTORY/bin/muster then runs in any Linux image for this processor, also in one without glibc. The directory must \
                have the same path there. The agent needs /bin/sh, and the Java or Erlang that its broker's image has.

                EXAMPLES
                  muster sidecar copy /opt/muster

                EXIT STATUS
                  0 done
                  1 the copy has failed
                """)

        @Argument(help: "The directory, usually a volume of the Pod.", completion: .directory)
        var directory: String

        func validate() throws {
            guard !directory.isEmpty else { throw ValidationError("the directory must not be empty") }
        }

        func run() throws {
            try PortableCopy(directory: directory).make()
        }
    }
}
