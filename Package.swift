// swift-tools-version: 6.1

import PackageDescription

/// Settings for all of our targets: Swift 6 mode, explicit imports.
let settings: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("ExistentialAny"),
    // The tests run against the release build, so that it is compiled only once.
    .unsafeFlags(["-enable-testing"], .when(configuration: .release)),
]

/// A target may import the targets that it lists, and those of ours that they import in turn. Libraries from elsewhere
/// must be listed by each target that imports them.
func module(_ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
    .target(name: name, dependencies: dependencies, swiftSettings: settings)
}

/// `reading` names the folders of fixtures, which tests read from the source tree.
func tests(_ name: String, _ dependencies: [Target.Dependency], reading: [String] = []) -> Target {
    // Optimising the tests themselves would take longer than running them.
    .testTarget(
        name: name, dependencies: dependencies, exclude: reading, swiftSettings: settings + [.unsafeFlags(["-Onone"])])
}

/// Links Swift's libraries into the program, so that it runs without Swift. `--static-swift-stdlib` would also change
/// how modules are compiled, and the tests could not share them. Foundation's libraries must be listed.
let staticSwiftLibraries = LinkerSetting.unsafeFlags(
    [
        "-static-stdlib", "-lCoreFoundation", "-l_FoundationICU", "-l_FoundationCShims", "-l_FoundationCollections",
        "-lswiftSynchronization",
    ],
    .when(configuration: .release))

/// For `shardlab version`; the Makefile sets it.
let commit = Context.environment["SHARDLAB_COMMIT"] ?? ""

let yams = Target.Dependency.product(name: "Yams", package: "Yams")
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

let package = Package(
    name: "ShardLab",
    products: [.executable(name: "shardlab", targets: ["shardlab"])],
    dependencies: [
        .package(url: "https://github.com/apple/swift-argument-parser", from: "1.8.2"),
        .package(url: "https://github.com/apple/swift-http-types", from: "1.8.0"),
        .package(url: "https://github.com/apple/swift-log", from: "1.16.2"),
        .package(url: "https://github.com/apple/swift-nio", from: "2.101.2"),
        .package(url: "https://github.com/groue/GRDB.swift", from: "7.10.0"),
        .package(url: "https://github.com/hummingbird-project/hummingbird", from: "2.28.1", traits: []),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle.git", from: "2.13.0"),
        .package(url: "https://github.com/jpsim/Yams", from: "6.2.2"),
    ],
    targets: [
        .systemLibrary(name: "CCMark", pkgConfig: "libcmark", providers: [.apt(["libcmark-dev"])]),
        .systemLibrary(name: "CEditLine", pkgConfig: "libedit", providers: [.apt(["libedit-dev"])]),
        .systemLibrary(name: "CSQLite", pkgConfig: "sqlite3", providers: [.apt(["libsqlite3-dev"])]),
        .systemLibrary(name: "CZlib", pkgConfig: "zlib", providers: [.apt(["zlib1g-dev"])]),
        // Without pkg-config, which would link it: the program loads it when it reads an archive.
        .systemLibrary(name: "CArchive", providers: [.apt(["libarchive-dev"])]),
        // These four are also loaded on first use.
        .systemLibrary(name: "CMongoC"),
        .systemLibrary(name: "CPostgres", providers: [.apt(["libpq-dev"])]),
        .systemLibrary(name: "COpenSSL", providers: [.apt(["libssl-dev"])]),
        .systemLibrary(name: "CCurl", providers: [.apt(["libcurl4-openssl-dev"])]),
        .target(name: "CPeerHeap"),
        .target(name: "CBuildInfo", cSettings: [.define("SHARDLAB_COMMIT", to: "\"\(commit)\"")]),
        .target(name: "CLabs", exclude: ["released"]),
        .target(name: "CPages", exclude: ["styles", "scripts", "icon.svg"]),
        module("Wording"),
        module("SystemIO"),
        module("Archives", ["CArchive"]),
        module("ShellSyntax", ["Wording"]),
        module("LabFormat", ["ShellSyntax", "DataFiles", "CCMark", yams]),
        module("BSON"),
        module("SimKernel"),
        module("Hashing"),
        module("DataFiles", ["BSON", "Hashing", "Wording"]),
        module("QueryLanguage", ["SimKernel", "BSON", "Hashing", "Wording"]),
        module("ShardCluster", ["QueryLanguage"]),
        module("ClusterSwarm", ["ShardCluster"]),
        module("CloudPlatform", ["ShardCluster", "ShellSyntax"]),
        module("ElasticSwarm", ["CloudPlatform"]),
        module("LabSandbox", ["CloudPlatform"]),
        module("LabShell", ["LabSandbox"]),
        module("MongoWire", ["BSON", "CZlib"]),
        module("WireServer", ["MongoWire", "LabSandbox"] + sockets),
        module("MongoDriver", ["LabShell", "CMongoC"]),
        module("LabViews", ["LabSandbox"]),
        module("Scenes", ["LabViews"]),
        module("LabEngine", ["LabFormat", "LabShell"]),
        module("LabMarkup", ["LabScenes", "CPages"]),
        module("LabScenes", ["LabEngine", "Scenes"]),
        module("SQLCore"),
        module("Postgres", ["SQLCore", "CPostgres"]),
        module("LTI", ["Hashing", "COpenSSL", "CCurl"]),
        module("Progress", ["LabEngine", "Postgres", "CSQLite", grdb, sqlite]),
        module("TestStores", ["Progress"]),
        module("LabLibrary", ["Progress", "SystemIO", "Archives", "CLabs"]),
        module("Authoring", ["LabLibrary", "LabScenes"]),
        module("LabDrivers", ["LabEngine", "WireServer"]),
        module("LabTerminal", ["LabLibrary", "LabScenes", "LabDrivers", "CEditLine"]),
        module("Classroom", ["LabLibrary", "LTI"]),
        module("Grading", ["Classroom", "LabViews"]),
        module("Passback", ["Grading"]),
        module("Evidence", ["Grading", "LabMarkup"]),
        module("LabHosting", ["Classroom", "LabScenes"]),
        module("Handouts", ["LabLibrary", "LabMarkup"]),
        module(
            "LabServer", ["LabHosting", "LabTerminal", "LabMarkup", "Authoring", "Passback", "CZlib"] + web),
        module("Benchmarks", ["Grading", "LabTerminal", "ClusterSwarm", "ElasticSwarm", "WireServer", "CPeerHeap"]),
        .executableTarget(
            name: "shardlab",
            dependencies: [
                "LabServer", "Evidence", "Handouts", "Benchmarks", "WireServer", "MongoDriver", "CBuildInfo", arguments,
            ],
            swiftSettings: settings,
            linkerSettings: [staticSwiftLibraries]),

        tests("ArchitectureTests", []),
        tests("ArchivesTests", ["Archives"]),
        tests("ShellSyntaxTests", ["ShellSyntax"]),
        tests("LabFormatTests", ["LabFormat"]),
        tests("BSONTests", ["BSON"]),
        tests("DataFilesTests", ["DataFiles", "SimKernel"]),
        tests("SimKernelTests", ["SimKernel"]),
        tests("HashingTests", ["Hashing"]),
        tests("QueryLanguageTests", ["QueryLanguage"], reading: ["Answers", "Facts"]),
        tests("ShardClusterTests", ["ShardCluster"], reading: ["Scripts"]),
        tests("ClusterSwarmTests", ["ClusterSwarm"]),
        tests("CloudPlatformTests", ["CloudPlatform", "ElasticSwarm"]),
        tests("ElasticSwarmTests", ["ElasticSwarm"]),
        tests("LabSandboxTests", ["LabSandbox"]),
        tests("MongoWireTests", ["MongoWire", "SimKernel"]),
        tests("LabShellTests", ["LabShell"]),
        tests("LabViewsTests", ["LabViews"], reading: ["Golden"]),
        tests("ScenesTests", ["Scenes", "LabShell"], reading: ["Golden"]),
        tests("LabEngineTests", ["LabEngine"]),
        tests("LabScenesTests", ["LabScenes"]),
        tests("SQLCoreTests", ["SQLCore"]),
        tests("LTITests", ["LTI"]),
        tests("ProgressTests", ["Progress", "TestStores", grdb]),
        tests("LabLibraryTests", ["LabLibrary"]),
        tests("ClassroomTests", ["Classroom", "TestStores", grdb]),
        tests("AuthoringTests", ["Authoring"]),
        tests("LabTerminalTests", ["LabTerminal"]),
        tests("GradingTests", ["Grading", "TestStores", grdb]),
        tests("PassbackTests", ["Passback", "TestStores"]),
        tests("EvidenceTests", ["Evidence"]),
        tests("HandoutsTests", ["Handouts"]),
        tests("LabHostingTests", ["LabHosting", "TestStores", grdb]),
        tests(
            "LabServerTests", ["LabServer", "TestStores", .product(name: "NIOEmbedded", package: "swift-nio")] + web),
        tests(
            "CommandLineTests", ["Progress", "Archives", grdb],
            reading: ["Transcripts", "WrongAnswers", "Labs", "Packs", "Released"]),
    ]
)

// `swift test` builds all test targets, whatever the filter. SHARDLAB_TESTS=BSONTests,HashingTests builds only these.
if let chosen = Context.environment["SHARDLAB_TESTS"]?.split(separator: ",").map(String.init), !chosen.isEmpty {
    package.targets.removeAll { $0.isTest && !chosen.contains($0.name) }
}
