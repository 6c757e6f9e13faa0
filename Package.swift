// swift-tools-version: 6.1

import PackageDescription

/// `.ci/build` sets this to "quick" or "release".
let build: String? = Context.environment["SHARDLAB_BUILD"]
let isQuickBuild: Bool = build == "quick"

/// The test targets of `make test`, and the only ones in the quick build. `make test-integration` runs the others.
let testedInQuickBuild: Set<String> = [
    "SimKernelTests", "HashingTests", "BSONTests", "QueryLanguageTests", "ShardClusterTests", "ShellSyntaxTests",
    "LabShellTests", "DataFilesTests", "LabFormatTests", "LabEngineTests", "AuthoringTests",
]

/// The modules that a quick build optimises: those that save one learner the most time for their compile time.
let optimisedInQuickBuild: Set<String> = [
    "SimKernel", "Assertions", "Wording", "Signatures", "Hashing", "BSON", "ShardStorage", "PlatformCore",
    "PromQL", "TrafficModel", "ElasticModel", "MongoWire",
]

/// Settings for all of our targets: Swift 6 mode, explicit imports.
let settings: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("ExistentialAny"),
    // The tests share the program's modules, so that these are compiled only once.
    .unsafeFlags(["-enable-testing"] + (isQuickBuild ? ["-DQUICK_BUILD"] : []), .when(configuration: .release)),
]

/// How a module is compiled in a release build. The optimiser takes most of the build time.
enum Optimisation: String {
    /// For the simulation, and other modules with tight loops.
    case speed = "-O"
    /// For other code that runs for every input. Compiles about a tenth faster.
    case size = "-Osize"
    /// For code in which the program spends little time. Compiles in a quarter of the time.
    case off = "-Onone"

    var flags: [SwiftSetting] {
        // Otherwise an unoptimised module is type-checked twice, and its copy routines are compiled for each file.
        let once = ["-no-emit-module-separately-wmo", "-Xfrontend", "-enable-single-module-llvm-emission"]
        return [.unsafeFlags([rawValue] + (self == .off ? once : []), .when(configuration: .release))]
    }
}

/// Optimising the tests would take longer than running them. SwiftPM indexes them to find XCTest cases, which does not
/// need the system's modules.
let testSettings = settings + Optimisation.off.flags + [.unsafeFlags(["-index-ignore-system-modules"])]

/// A folder of `Sources` and of `Tests`. Docs/internals/Architecture.md describes the groups in the same order.
struct Group {
    let name: String

    /// A module may import the targets that it lists, and their transitive imports in this package. Third-party
    /// libraries must be listed by each module that imports them.
    func module(_ module: String, _ dependencies: [Target.Dependency] = [], optimisation: Optimisation = .size)
        -> Target
    {
        let level = isQuickBuild && !optimisedInQuickBuild.contains(module) ? .off : optimisation
        return .target(
            name: module, dependencies: dependencies, path: "Sources/\(name)/\(module)",
            swiftSettings: settings + level.flags)
    }

    func cModule(
        _ module: String, _ dependencies: [Target.Dependency] = [], exclude: [String] = [], settings: [CSetting] = []
    ) -> Target {
        .target(
            name: module, dependencies: dependencies, path: "Sources/\(name)/\(module)", exclude: exclude,
            cSettings: settings)
    }

    /// A library with `pkgConfig` is linked. The program loads the others on first use.
    func cLibrary(_ module: String, pkgConfig: String? = nil, debian: String? = nil) -> Target {
        .systemLibrary(
            name: module, path: "Sources/\(name)/\(module)", pkgConfig: pkgConfig,
            providers: debian.map { [.apt([$0])] })
    }

    /// `fixtures` names the folders that the tests read from the source tree.
    func tests(_ module: String, _ dependencies: [Target.Dependency] = [], fixtures: [String] = []) -> Target {
        .testTarget(
            name: module, dependencies: dependencies + ["TestSupport"], path: "Tests/\(name)/\(module)",
            exclude: fixtures, swiftSettings: testSettings)
    }
}

let simulation = Group(name: "Simulation")
let labs = Group(name: "Labs")
let pictures = Group(name: "Pictures")
let classes = Group(name: "Classes")
let wire = Group(name: "Wire")
let apps = Group(name: "Apps")
let tools = Group(name: "Tools")
let system = Group(name: "System")

/// Links Swift's libraries into the program, so that it runs without Swift. `--static-swift-stdlib` would also change
/// how modules are compiled, and the tests could not share them. Foundation's libraries must be listed. The default
/// linker would warn about Foundation's use of `mktemp`.
let staticSwiftLibraries = LinkerSetting.unsafeFlags(
    [
        "-static-stdlib", "-lCoreFoundation", "-l_FoundationICU", "-l_FoundationCShims", "-l_FoundationCollections",
        "-lswiftSynchronization", "-use-ld=lld",
    ],
    .when(configuration: .release))

let grdb = Target.Dependency.product(name: "GRDB", package: "GRDB.swift")
let sqlite = Target.Dependency.product(name: "GRDBSQLite", package: "GRDB.swift")
let sockets: [Target.Dependency] = [
    .product(name: "NIOCore", package: "swift-nio"), .product(name: "NIOPosix", package: "swift-nio"),
]
let web: [Target.Dependency] = [
    .product(name: "Hummingbird", package: "hummingbird"), .product(name: "HummingbirdCore", package: "hummingbird"),
    .product(name: "HTTPTypes", package: "swift-http-types"), .product(name: "Logging", package: "swift-log"),
    .product(name: "NIOCore", package: "swift-nio"), .product(name: "NIOPosix", package: "swift-nio"),
    .product(name: "ServiceLifecycle", package: "swift-service-lifecycle"),
]
let arguments = Target.Dependency.product(name: "ArgumentParser", package: "swift-argument-parser")
/// The program also contains these packages, so their versions are pinned too. SwiftPM warns of a package that no
/// target lists.
let indirect: [Target.Dependency] = [
    .product(name: "AsyncAlgorithms", package: "swift-async-algorithms"),
    .product(name: "Atomics", package: "swift-atomics"),
    .product(name: "DequeModule", package: "swift-collections"),
    .product(name: "Tracing", package: "swift-distributed-tracing"),
    .product(name: "Metrics", package: "swift-metrics"),
    .product(name: "NIOExtras", package: "swift-nio-extras"),
    .product(name: "ServiceContextModule", package: "swift-service-context"),
    .product(name: "SystemPackage", package: "swift-system"),
]

let package = Package(
    name: "ShardLab",
    products: [.executable(name: "shardlab", targets: ["shardlab"])],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", exact: "1.8.2"),
        .package(url: "https://github.com/apple/swift-http-types", exact: "1.8.0"),
        .package(url: "https://github.com/apple/swift-log", exact: "1.16.2"),
        .package(url: "https://github.com/apple/swift-nio", exact: "2.101.2"),
        .package(url: "https://github.com/groue/GRDB.swift", exact: "7.10.0"),
        .package(url: "https://github.com/hummingbird-project/hummingbird", exact: "2.28.1", traits: []),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle.git", exact: "2.13.0"),
        // These are only used by the packages above.
        .package(url: "https://github.com/apple/swift-async-algorithms.git", exact: "1.1.4"),
        .package(url: "https://github.com/apple/swift-atomics.git", exact: "1.3.0"),
        .package(url: "https://github.com/apple/swift-collections.git", exact: "1.6.0"),
        .package(url: "https://github.com/apple/swift-distributed-tracing.git", exact: "1.7.3"),
        .package(url: "https://github.com/apple/swift-metrics.git", exact: "2.13.0"),
        .package(url: "https://github.com/apple/swift-nio-extras.git", exact: "1.35.2"),
        .package(url: "https://github.com/apple/swift-service-context.git", exact: "1.5.1"),
        .package(url: "https://github.com/apple/swift-system.git", exact: "1.8.1"),
    ],
    targets: [
        simulation.module("SimKernel", optimisation: .speed),
        simulation.module("Assertions"),
        simulation.module("Wording"),
        simulation.module("Signatures"),
        simulation.module("Hashing", optimisation: .speed),
        simulation.module("BSON", ["Wording"], optimisation: .speed),
        simulation.module(
            "QueryLanguage", ["SimKernel", "Assertions", "BSON", "Hashing", "Wording"], optimisation: .speed),
        simulation.module("ShardStorage", ["QueryLanguage"], optimisation: .speed),
        simulation.module("ShardCluster", ["ShardStorage"], optimisation: .speed),
        simulation.module("PlatformCore", ["QueryLanguage", "Signatures"], optimisation: .speed),
        simulation.module("PromQL", ["QueryLanguage"], optimisation: .speed),
        simulation.module("TrafficModel", ["PlatformCore", "PromQL"], optimisation: .speed),
        simulation.module("DatabaseModel", ["PlatformCore"], optimisation: .speed),
        simulation.module("ElasticModel", ["PlatformCore"], optimisation: .speed),
        simulation.module(
            "CloudPlatform", ["ShardCluster", "TrafficModel", "DatabaseModel", "ElasticModel"], optimisation: .speed),
        simulation.module("LabSandbox", ["CloudPlatform"], optimisation: .speed),
        simulation.tests("SimKernelTests", ["SimKernel"]),
        simulation.tests("HashingTests", ["Hashing"]),
        simulation.tests("BSONTests", ["BSON"]),
        simulation.tests("QueryLanguageTests", ["QueryLanguage"], fixtures: ["Answers", "Facts"]),
        simulation.tests("PromQLTests", ["PromQL"]),
        simulation.tests("ShardClusterTests", ["ShardCluster"], fixtures: ["Scripts"]),
        simulation.tests("CloudPlatformTests", ["CloudPlatform", "Swarms"]),
        simulation.tests("LabSandboxTests", ["LabSandbox"]),

        labs.module("ShellSyntax", ["Signatures", "Wording"]),
        labs.module("LabShell", ["LabSandbox", "ShellSyntax", "DataFiles"]),
        labs.module("DataFiles", ["BSON", "Hashing", "Wording", "CYAML"], optimisation: .speed),
        labs.module("LabFormat", ["Assertions", "ShellSyntax", "DataFiles", "CCMark"]),
        labs.module("LabEngine", ["LabFormat", "LabShell", "SystemIO"]),
        labs.module("LabLibrary", ["LabEngine", "SystemIO", "CBundle"]),
        labs.cModule("CBundle", ["CEmbeddedLabs", "CBuildInfo"]),
        labs.cModule("CEmbeddedLabs", exclude: ["released"]),
        labs.tests("ShellSyntaxTests", ["ShellSyntax"]),
        labs.tests("LabShellTests", ["LabShell"], fixtures: ["Results.md"]),
        labs.tests("DataFilesTests", ["DataFiles", "SimKernel"]),
        labs.tests("LabFormatTests", ["LabFormat"], fixtures: ["Examples"]),
        labs.tests("LabEngineTests", ["LabEngine", "Authoring"]),
        labs.tests("LabLibraryTests", ["LabLibrary"]),
        labs.tests("LimitTests", ["LabFormat", "LabShell"]),

        pictures.module("LabViews", ["LabSandbox", "CWideChar"]),
        pictures.module("Scenes", ["LabViews"]),
        pictures.module("LabScenes", ["LabEngine", "Scenes"]),
        pictures.module("LabMarkup", ["LabScenes"]),
        pictures.tests("LabViewsTests", ["LabViews"]),
        pictures.tests("ScenesTests", ["Scenes", "LabShell"], fixtures: ["Golden"]),
        pictures.tests("LabScenesTests", ["LabScenes"]),

        classes.module("SQLDatabase", ["CPostgres"]),
        classes.module("Storage", ["LabEngine", "SQLDatabase", "SystemIO", "CSQLite", grdb, sqlite]),
        classes.module("Classroom", ["Storage", "LabLibrary", "LTI"], optimisation: .off),
        classes.module("LTI", ["Hashing", "SystemIO", "COpenSSL", "CCurl"], optimisation: .off),
        classes.module("Grading", ["Classroom"]),
        classes.tests("SQLDatabaseTests", ["SQLDatabase"]),
        classes.tests("StorageTests", ["Storage", "StoreTestSupport", grdb]),
        classes.tests("ClassroomTests", ["Classroom", "StoreTestSupport", grdb]),
        classes.tests("LTITests", ["LTI"]),
        classes.tests("GradingTests", ["Grading", "LabTerminal", "StoreTestSupport", grdb]),

        wire.module("MongoWire", ["BSON", "CZlib"], optimisation: .speed),
        wire.module("WireServer", ["MongoWire", "LabSandbox"] + sockets),
        wire.module("LabDrivers", ["LabEngine", "WireServer"]),
        wire.module("RemoteCluster", ["LabShell", "CMongoC"], optimisation: .off),
        wire.tests("MongoWireTests", ["MongoWire", "SimKernel"]),

        .executableTarget(
            name: "shardlab",
            dependencies: [
                "LabSites", "StaticPages", "Benchmarks", "WireServer", "RemoteCluster", "CBundle", arguments,
            ] + indirect,
            path: "Sources/Apps/shardlab", swiftSettings: settings + Optimisation.off.flags,
            linkerSettings: [staticSwiftLibraries]),
        apps.module("LabTerminal", ["Grading", "LabScenes", "LabDrivers", "CEditLine"], optimisation: .off),
        apps.module("LabHosting", ["Classroom", "LabScenes"]),
        apps.module("LabServer", ["LabHosting", "LabTerminal", "LabMarkup", "PageAssets", "Grading"] + web),
        apps.module("LabSites", ["LabServer", "Authoring"] + web, optimisation: .off),
        apps.module("StaticPages", ["Grading", "LabMarkup", "PageAssets"], optimisation: .off),
        apps.module("PageAssets", ["Scenes", "SystemIO", "CEmbeddedAssets"], optimisation: .off),
        apps.cModule("CEmbeddedAssets", exclude: ["styles", "scripts", "icon.svg"]),
        apps.tests(
            "CommandLineTests", ["StaticPages", "StoreTestSupport", grdb],
            fixtures: ["Transcripts", "WrongAnswers", "Labs", "Packs"]),
        apps.tests("LabTerminalTests", ["LabTerminal"]),
        apps.tests("LabHostingTests", ["LabHosting", "StoreTestSupport", grdb]),
        apps.tests(
            "LabServerTests",
            ["LabSites", "StoreTestSupport", .product(name: "NIOEmbedded", package: "swift-nio")] + web),
        apps.tests("StaticPagesTests", ["StaticPages"], fixtures: ["Evidence/Golden"]),

        tools.module("Authoring", ["LabLibrary", "LabScenes"], optimisation: .off),
        tools.module(
            "Benchmarks", ["Grading", "LabViews", "Swarms", "WireServer", "CPeerHeap"], optimisation: .speed),
        tools.module("Swarms", ["CloudPlatform"]),
        tools.tests("AuthoringTests", ["Authoring"]),
        tools.tests("SwarmsTests", ["Swarms"]),
        tools.tests("ArchitectureTests"),

        system.module("SystemIO", ["CArchive", "CZlib"]),
        system.cLibrary("CCMark", pkgConfig: "libcmark", debian: "libcmark-dev"),
        system.cLibrary("CEditLine", pkgConfig: "libedit", debian: "libedit-dev"),
        system.cLibrary("CSQLite", pkgConfig: "sqlite3", debian: "libsqlite3-dev"),
        system.cLibrary("CYAML", pkgConfig: "yaml-0.1", debian: "libyaml-dev"),
        system.cLibrary("CZlib", pkgConfig: "zlib", debian: "zlib1g-dev"),
        system.cLibrary("CArchive", debian: "libarchive-dev"),
        system.cLibrary("CCurl", debian: "libcurl4-openssl-dev"),
        system.cLibrary("CMongoC"),
        system.cLibrary("COpenSSL", debian: "libssl-dev"),
        system.cLibrary("CPostgres", debian: "libpq-dev"),
        system.cLibrary("CWideChar"),
        system.cModule("CBuildInfo", settings: build == nil ? [] : [.define("HAS_COMMIT_FILE")]),
        system.cModule("CPeerHeap"),
        system.tests("SystemIOTests", ["SystemIO"]),

        // Every test target depends on TestSupport, so a dependency here would recompile all of them when it changes.
        .target(name: "TestSupport", path: "Tests/Support", exclude: ["Released"], swiftSettings: testSettings),
        .target(
            name: "StoreTestSupport", dependencies: ["Classroom", grdb], path: "Tests/Classes/StoreTestSupport",
            swiftSettings: testSettings),
    ]
)

// SwiftPM recompiles a module only when a direct dependency changes, although its code also depends on the layout of
// types from indirect ones. So each target gets those as direct dependencies.
let swiftTargets = package.targets.filter { $0.swiftSettings != nil }
let targetsByName = Dictionary(uniqueKeysWithValues: swiftTargets.map { ($0.name, $0) })
for target in swiftTargets {
    var pending = target.localDependencies
    while let name = pending.popLast() {
        let listed = target.localDependencies
        let missing =
            targetsByName[name]?.localDependencies.filter { targetsByName[$0] != nil && !listed.contains($0) } ?? []
        target.dependencies += missing.map { .byName(name: $0) }
        pending += missing
    }
}

extension Target {
    var localDependencies: [String] {
        dependencies.compactMap { if case .byNameItem(let name, _) = $0 { name } else { nil } }
    }
}

// `swift test` builds all test targets, whatever the filter. SHARDLAB_TESTS=BSONTests,HashingTests builds only these.
if let chosen = Context.environment["SHARDLAB_TESTS"]?.split(separator: ",").map(String.init), !chosen.isEmpty {
    package.targets.removeAll { $0.isTest && !chosen.contains($0.name) }
} else if isQuickBuild {
    package.targets.removeAll { $0.isTest && !testedInQuickBuild.contains($0.name) }
}
