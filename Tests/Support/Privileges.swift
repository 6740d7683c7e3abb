import Glibc

/// Calls a function for which the permissions of files count, also if root runs the tests. Other threads are not affected.
public func withoutRootsAccessToFiles(_ body: () -> Void) {
    guard geteuid() == 0, let symbol = dlsym(nil, "setfsuid") else { return body() }
    let setUser = unsafeBitCast(symbol, to: (@convention(c) (uid_t) -> Int32).self)
    _ = setUser(65_534)
    defer { _ = setUser(0) }
    body()
}
