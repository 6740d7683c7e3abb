/// The folder with `Package.swift`.
public enum Repository {
    /// Its absolute path.
    public static let root = "/" + #filePath.split(separator: "/").dropLast(3).joined(separator: "/")

    /// The absolute path of a file in it.
    public static func path(_ name: String) -> String { root + "/" + name }
}
