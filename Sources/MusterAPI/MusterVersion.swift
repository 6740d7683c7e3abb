/// The version of this release.
public enum MusterVersion {
    /// The version of the program, as in `muster --version`. The network protocols have versions of their own.
    public static let current = "0.9.0"
}
