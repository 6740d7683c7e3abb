// swift-tools-version: 6.2
import PackageDescription

/// For work on Muster: the programs `bench`, `mutants` and `fuzz`, and `optimised` debug builds for long tests.
let extras = (Context.environment["MUSTER_EXTRAS"] ?? "").split(separator: " ")

/// The settings of every target. swift-nio, swift-configuration and Hummingbird use the same ones.
let swiftSettings: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
    .enableExperimentalFeature("Lifetimes"),
]

/// The modules in which the simulator, the planner and NATS's adapter spend their time. `optimised` keeps their assertions on.
let coreSettings =
    swiftSettings
    + (extras.contains("optimised")
        ? [
            .define("OPTIMISED"),
            .unsafeFlags(
                ["-O", "-whole-module-optimization", "-num-threads", "2", "-assert-config", "Debug"],
                .when(configuration: .debug)),
        ] : [])

func core(_ name: String, _ dependencies: [Target.Dependency] = [], exclude: [String] = []) -> Target {
    .target(name: name, dependencies: dependencies, exclude: exclude, swiftSettings: coreSettings)
}

func target(_ name: String, _ dependencies: [Target.Dependency] = [], exclude: [String] = []) -> Target {
    .target(name: name, dependencies: dependencies, exclude: exclude, swiftSettings: swiftSettings)
}

func executable(_ name: String, _ dependencies: [Target.Dependency], path: String? = nil) -> Target {
    .executableTarget(name: name, dependencies: dependencies, path: path, swiftSettings: swiftSettings)
}

func test(_ name: String, _ dependencies: [Target.Dependency]) -> Target {
    .testTarget(name: name, dependencies: dependencies + ["TestSupport"], swiftSettings: swiftSettings)
}

let heap = Target.Dependency.product(name: "HeapModule", package: "swift-collections")
let containers = Target.Dependency.product(name: "BasicContainers", package: "swift-collections")
let nioCore = Target.Dependency.product(name: "NIOCore", package: "swift-nio")
let nioPosix = Target.Dependency.product(name: "NIOPosix", package: "swift-nio")
let nioEmbedded = Target.Dependency.product(name: "NIOEmbedded", package: "swift-nio")
let nioHTTP1 = Target.Dependency.product(name: "NIOHTTP1", package: "swift-nio")
let logging = Target.Dependency.product(name: "Logging", package: "swift-log")
let metrics = Target.Dependency.product(name: "CoreMetrics", package: "swift-metrics")
let lifecycle = Target.Dependency.product(name: "ServiceLifecycle", package: "swift-service-lifecycle")
let unixSignals = Target.Dependency.product(name: "UnixSignals", package: "swift-service-lifecycle")
let hummingbird = Target.Dependency.product(name: "Hummingbird", package: "hummingbird")
let nioSSL = Target.Dependency.product(name: "NIOSSL", package: "swift-nio-ssl", condition: .when(traits: ["TLS"]))
let hummingbirdTLS = Target.Dependency.product(
    name: "HummingbirdTLS", package: "hummingbird", condition: .when(traits: ["TLS"]))
let argumentParser = Target.Dependency.product(name: "ArgumentParser", package: "swift-argument-parser")
let yams = Target.Dependency.product(name: "Yams", package: "Yams")

let package = Package(
    name: "muster",
    products: [
        .library(name: "Muster", targets: ["Muster"]),
        .library(name: "MusterClient", targets: ["MusterClient"]),
        .library(name: "SWIM", targets: ["SWIM"]),
        .library(name: "Placement", targets: ["Placement"]),
        .library(name: "Simulator", targets: ["Simulator"]),
        .executable(name: "muster", targets: ["MusterCLI"]),
        .executable(name: "muster-nats", targets: ["NATSAdapterProgram"]),
    ],
    traits: [
        .trait(name: "TLS", description: "HTTPS for the agent's API and for MusterClient. Compiles swift-nio-ssl.")
    ],
    dependencies: [
        // The man page and some tests read its experimental help dump, which a minor release may change.
        .package(url: "https://github.com/apple/swift-argument-parser", .upToNextMinor(from: "1.8.0")),
        .package(url: "https://github.com/apple/swift-collections", from: "1.6.0"),
        .package(url: "https://github.com/apple/swift-log", from: "1.16.0"),
        .package(url: "https://github.com/apple/swift-metrics.git", from: "2.13.0"),
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.0"),
        // MusterClient calls `_makeSSLClientHandler` and `_subjectAlternativeNames`, which a minor release may change.
        .package(url: "https://github.com/apple/swift-nio-ssl.git", .upToNextMinor(from: "2.37.0")),
        .package(url: "https://github.com/hummingbird-project/hummingbird", from: "2.28.0", traits: []),
        .package(url: "https://github.com/jpsim/Yams", from: "6.2.0"),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle", from: "2.13.0"),
    ],
    targets: [
        .systemLibrary(
            name: "CSodium", pkgConfig: "libsodium", providers: [.apt(["libsodium-dev"]), .brew(["libsodium"])]),
        // Only the adapter for NATS uses it. The system's library takes no time to build, and the system updates it.
        .systemLibrary(name: "COpenSSL", providers: [.apt(["libssl-dev"])]),
        // Functions of glibc that Swift does not offer.
        .systemLibrary(name: "CProcess"),
        // Fetches memory into the processor's cache ahead of its use.
        .systemLibrary(name: "CPrefetch"),
        // The web pages and the API description. SwiftPM's `embedInCode` would compile them byte by byte.
        .target(name: "CPages", exclude: ["Web"]),

        // Pure: no I/O, no clock, no Foundation, no async, no system randomness (PurityTests enforces it).
        core("MusterText"),
        core("SWIM", ["MusterText", "CPrefetch", heap]),
        core("Placement"),
        core("Cluster", ["SWIM", "Placement", "MusterText", "CPrefetch"]),

        core("PacketSecurity", ["MusterText", "CSodium", "SystemCalls"]),
        // Finds errors in texts that people have written, and suggests what they probably meant.
        target("InputDiagnostics", ["MusterText", yams]),
        // Files and child processes, with errors that say what failed.
        target("SystemCalls", ["MusterText", "CProcess"]),
        // Clusters and plans in files: Muster's JSON and Kafka's formats.
        target("PlacementFiles", ["Placement", "InputDiagnostics", "MusterText", "SystemCalls", "CSodium"]),
        core(
            "Simulator",
            [
                "Cluster", "SWIM", "Placement", "PacketSecurity", "InputDiagnostics", "CPrefetch", "CPages", containers,
                "MusterText", yams,
            ]),
        target(
            "Muster",
            [
                "Cluster", "SWIM", "Placement", "PacketSecurity", "SidecarConfiguration", "SystemCalls", nioCore,
                "MusterAPI", "MusterText", nioPosix,
                logging, metrics, lifecycle,
            ]),
        // Reads configuration files and the answers of brokers. It does not use the network, so that it can be fuzzed.
        target(
            "SidecarConfiguration",
            ["MusterAPI", "Cluster", "Placement", "SWIM", "InputDiagnostics", "MusterText", "SystemCalls", yams]),
        target("MusterAPI", ["MusterText"]),
        target("MusterClient", ["MusterAPI", "MusterText", "SystemCalls", nioCore, nioHTTP1, nioPosix, nioSSL]),
        // The broker that comes with Muster. Its replicas are directories.
        target(
            "DirectoryBroker",
            [
                "SidecarConfiguration", "Muster", "Cluster", "SWIM", "Placement", "PacketSecurity", "SystemCalls",
                logging,
            ]),
        target(
            "Sidecar",
            [
                "DirectoryBroker", "SidecarConfiguration", "Muster", "MusterAPI", "Cluster", "SWIM", "Placement",
                "PacketSecurity", "SystemCalls", "InputDiagnostics", "MusterText", "CPages",
                hummingbird, hummingbirdTLS, nioCore, nioSSL, logging, metrics, lifecycle, unixSignals,
            ], exclude: ["Page"]),
        // Runs agents as child processes on one host, for the demonstration, the benchmarks and the system tests.
        target("LocalCluster", ["CProcess", "MusterClient", "PacketSecurity", "SystemCalls", unixSignals]),
        executable(
            "MusterCLI",
            [
                "Sidecar", "SidecarConfiguration", "DirectoryBroker", "Muster", "LocalCluster", "MusterClient",
                "MusterAPI", "PacketSecurity", "Placement", "PlacementFiles", "SystemCalls", "Simulator", "Cluster",
                "InputDiagnostics", "MusterText", "CLocaleData", "CPages", argumentParser, logging, unixSignals, yams,
            ]),
        // Makes the released program 34 MB smaller. Only for this program: other programs may need what it leaves out.
        .target(name: "CLocaleData"),
        // The adapter for NATS is a program of its own, without Foundation. `muster` does not depend on it.
        .target(
            name: "NATSAdapter", dependencies: ["COpenSSL", "CSodium", "SystemCalls"],
            path: "Sources/Adapters/nats/Adapter", swiftSettings: coreSettings),
        executable("NATSAdapterProgram", ["NATSAdapter"], path: "Sources/Adapters/nats/Program"),

        // When tests run, and what they need.
        .target(name: "TestSupport", path: "Tests/Support", swiftSettings: swiftSettings),
        test("SWIMTests", ["SWIM"]),
        test("PlacementTests", ["Placement"]),
        test("PlacementFilesTests", ["PlacementFiles", "Placement", "SWIM"]),
        test("PacketSecurityTests", ["PacketSecurity"]),
        test("ClusterTests", ["Cluster", "SWIM", "Placement"]),
        test("SimulatorTests", ["Simulator", "Cluster", "SWIM", "Placement", "PacketSecurity", "FuzzTargets"]),
        test(
            "MusterTests",
            [
                "Muster", "Cluster", "SWIM", "Placement", "PacketSecurity", "SystemCalls", nioCore, logging, lifecycle,
            ]),
        test("SidecarConfigurationTests", ["SidecarConfiguration", "Cluster", "Placement", "SWIM"]),
        test(
            "SidecarTests",
            [
                "Sidecar", "DirectoryBroker", "SidecarConfiguration", "Muster", "MusterAPI", "MusterClient", "Cluster",
                "PacketSecurity", "SWIM", "Placement", "SystemCalls", nioCore, nioPosix, logging, metrics, lifecycle,
            ]),
        test(
            "MusterClientTests", ["MusterClient", "MusterAPI", "SystemCalls", nioCore, nioPosix, nioHTTP1, nioEmbedded]),
        test(
            "MusterCLITests",
            [
                "MusterCLI", "MusterAPI", "Cluster", "PacketSecurity", "Placement", "PlacementFiles",
                "Sidecar", "SidecarConfiguration", "Simulator", "SWIM",
            ]),
        test("InputDiagnosticsTests", ["InputDiagnostics", yams]),
        test("NATSAdapterTests", ["NATSAdapter"]),
        test("PurityTests", []),
        // The programs that the documentation of 0.8.0 shows, with a user's settings. They only have to compile. If a change
        // breaks one of them, restore the interface that it uses.
        .testTarget(
            name: "DocumentedPrograms",
            dependencies: ["Muster", "MusterClient", "SWIM", "Simulator", logging, lifecycle],
            packageAccess: false, swiftSettings: [.swiftLanguageMode(.v6)]),
        // The files, packets, input and answers of earlier releases.
        .testTarget(
            name: "CompatibilityTests",
            dependencies: [
                "DirectoryBroker", "Cluster", "Muster", "MusterAPI", "MusterCLI", "PacketSecurity", "Placement",
                "PlacementFiles", "SWIM", "Sidecar", "SidecarConfiguration", "Simulator", argumentParser, hummingbird,
                logging, "TestSupport",
            ],
            exclude: ["Recorded"], swiftSettings: swiftSettings),
        test("SystemTests", ["LocalCluster", "MusterAPI", "MusterClient"]),
        // The Swift subscribers of `make check-agent-faults`.
        executable(
            "MusterSubscriber", ["Muster", "MusterAPI", "MusterClient", "SWIM", logging, lifecycle, unixSignals],
            path: "Tests/Subscriber"),

        // Checks for all decoders, as plain functions. `make fuzz` runs them with libFuzzer.
        .target(
            name: "FuzzTargets",
            dependencies: [
                "MusterAPI", "Cluster", "SWIM", "Placement", "PlacementFiles", "PacketSecurity", "CSodium", "Simulator",
                "SidecarConfiguration", "NATSAdapter",
            ],
            path: "Tests/Fuzz/Targets", swiftSettings: swiftSettings),
        test("FuzzTests", ["FuzzTargets"]),
    ]
)

// `make test ONLY=ClusterTests` builds only the tests of one module, and what they need.
if let only = Context.environment["MUSTER_TESTS"], !only.isEmpty {
    package.targets.removeAll { $0.type == .test && $0.name != only }
}

if extras.contains("bench") {
    package.targets += [
        .target(name: "CAllocationCounter", path: "Tests/Benchmarks/CAllocationCounter"),
        executable(
            "MusterBench",
            [
                "CAllocationCounter", "PacketSecurity", "SystemCalls", "SWIM", "Placement", "PlacementFiles",
                "Cluster", "Simulator", "LocalCluster",
                "MusterAPI", "MusterClient", argumentParser,
            ], path: "Tests/Benchmarks/MusterBench"),
    ]
}

// Only for the copy of the package that Tests/Tools/mutants writes, which has the module `MutantSwitch`.
if extras.contains("mutants") {
    for target in package.targets where ["SWIM", "Placement", "Cluster", "Simulator"].contains(target.name) {
        target.dependencies.append("MutantSwitch")
    }
    package.targets += [
        target("MutantSwitch"),
        .executableTarget(
            name: "MusterMutants", dependencies: ["MutantSwitch", "Simulator"], path: "Tests/Mutants",
            exclude: ["Edits", "findings.txt"], swiftSettings: swiftSettings),
    ]
}

// The driver has no entry point: libFuzzer provides it, and only `make fuzz` links libFuzzer.
if extras.contains("fuzz") {
    package.targets.append(
        .executableTarget(
            name: "MusterFuzz", dependencies: ["FuzzTargets"], path: "Tests/Fuzz/Driver", swiftSettings: swiftSettings))
}
