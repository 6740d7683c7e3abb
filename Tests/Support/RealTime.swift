import Glibc
public import Testing

/// Holds back tests that open sockets, start programs or wait for real time.
///
/// Swift Testing starts all tests at once. Those that only compute then occupy every thread, and a test that waits for
/// something would starve. So these tests begin when the process has stopped computing, and only a few run at a time.
public struct RealTime: SuiteTrait, TestTrait, TestScoping {
    /// It applies to each test of a suite.
    public var isRecursive: Bool { true }

    /// Runs a test when its turn has come.
    public func provideScope(
        for test: Test, testCase: Test.Case?, performing function: @concurrent @Sendable () async throws -> Void
    ) async throws {
        await Turnstile.shared.enter()
        defer { Task { await Turnstile.shared.leave() } }
        let began = ContinuousClock.now
        log("turn begins: \(test.id)")
        defer { log("turn ends: \(test.id) after \((ContinuousClock.now - began).components.seconds) s") }
        try await function()
    }

    /// Lets `Tests/Tools/run` tell a test that hangs from those that wait behind it.
    private func log(_ line: String) {
        guard getenv("LOG_TURNS") != nil else { return }
        write(STDERR_FILENO, line + "\n", line.utf8.count + 1)
    }
}

extension Trait where Self == RealTime {
    /// The suite's tests open sockets, start programs or wait for real time.
    public static var realTime: Self { RealTime() }
}

/// Lets tests pass in the order of their arrival.
private actor Turnstile {
    static let shared = Turnstile()
    private static let width = 6

    private var free = 0
    private var waiting: ArraySlice<CheckedContinuation<Void, Never>> = []
    private var opening: Task<Void, Never>?

    func enter() async {
        opening = opening ?? Task { await open() }
        guard free == 0 else { return free -= 1 }
        await withCheckedContinuation { waiting.append($0) }
    }

    func leave() {
        if let next = waiting.popFirst() { next.resume() } else { free += 1 }
    }

    /// Waits for a quarter of a second in which the process has used less than a twentieth of a core.
    private func open() async {
        var before: clock_t
        repeat {
            before = clock()
            try? await Task.sleep(for: .milliseconds(250))
        } while clock() - before > Self.microseconds / 80
        for _ in 0..<Self.width { leave() }
    }

    /// The ticks of `clock()` in a second.
    private static let microseconds: clock_t = 1_000_000
}
