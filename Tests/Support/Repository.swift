/// The folder with `Package.swift`.
public enum Repository {
    public static let root = "/" + #filePath.split(separator: "/").dropLast(3).joined(separator: "/")

    public static func path(_ name: String) -> String { root + "/" + name }
}
