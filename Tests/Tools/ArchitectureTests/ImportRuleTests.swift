import Foundation
import TestSupport
import Testing

/// The compiler accepts an import of any module that happens to be built, so the rules of Package.swift are checked here.
@Suite struct ImportRuleTests {
    private static let system: Set = ["Foundation", "Glibc", "Synchronization", "Dispatch", "CDispatch"]
    private static let subsystems = ["TrafficModel", "DatabaseModel", "ElasticModel"]

    private struct Import: Hashable, CustomStringConvertible {
        let file: String
        let module: String
        var description: String { "\(file) imports \(module)" }
    }

    private static let importsByModule = Result {
        try Dictionary(
            uniqueKeysWithValues: Manifest.loaded.get().modules.map { ($0.name, try Self().imports(in: $0)) })
    }

    private func imports(of module: String) throws -> [Import] {
        try #require(try Self.importsByModule.get()[module])
    }

    private func imports(in target: Manifest.Target) throws -> [Import] {
        let root = Checkout.root.appending(path: target.path)
        let paths = try FileManager.default.subpathsOfDirectory(atPath: root.path)
        return try paths.filter { $0.hasSuffix(".swift") }.sorted().flatMap { path in
            let bytes = try Data(contentsOf: root.appending(path: path))
            // Only the lines up to the last import are decoded, since that is slow without optimisation.
            guard let last = bytes.range(of: Data("import ".utf8), options: .backwards) else { return [Import]() }
            let end = bytes[last.upperBound...].firstIndex(of: UInt8(ascii: "\n")) ?? bytes.endIndex
            return String(decoding: bytes[..<end], as: UTF8.self).split(separator: "\n").compactMap { line in
                importedModule(line).map { Import(file: "\(target.name)/\(path)", module: $0) }
            }
        }
    }

    /// The module's name in a line such as `@preconcurrency package import struct Glibc.timespec`. Indented lines are
    /// ignored, because they are inside string literals.
    private func importedModule(_ line: Substring) -> String? {
        guard line.first?.isWhitespace == false else { return nil }
        let words = line.split(whereSeparator: { $0 == " " || $0 == "\t" })
        guard let keyword = words.firstIndex(of: "import"),
            words[..<keyword].allSatisfy({ $0.hasPrefix("@") || accessLevels.contains($0) })
        else { return nil }
        let name = words[(keyword + 1)...].first { !kinds.contains($0) }
        return name.map { String($0.prefix { $0 != "." && $0 != ";" }) }
    }

    private let accessLevels: Set<Substring> = ["public", "package", "internal", "fileprivate", "private"]
    private let kinds: Set<Substring> = ["struct", "class", "enum", "protocol", "func", "var", "let", "typealias"]

    @Test func simulationImportsNoSystemLibraries() throws {
        let simulation = try Manifest.loaded.get().importable(by: "LabSandbox")
        #expect(simulation.contains("SimKernel"))
        for module in simulation.union(["LabSandbox", "ShellSyntax", "Swarms"]) {
            #expect(try imports(of: module).filter { Self.system.contains($0.module) } == [])
        }
    }

    /// Their results differ between machines, so work that used them might not replay.
    @Test func theEngineCallsNoInexactFunctionOfTheCLibrary() throws {
        let manifest = try Manifest.loaded.get()
        let call = /(^|[^\w.]|Glibc\.|Foundation\.)(a?(sin|cos|tan)h?|atan2|(exp|log)(2|10|m1|1p)?|pow|cbrt|hypot)f?\(/
        let engine = manifest.importable(by: "LabEngine").union(["LabEngine"])
        for module in manifest.modules where engine.contains(module.name) {
            let folder = Checkout.root.appending(path: module.path).deletingLastPathComponent()
            let files = try imports(of: module.name).filter { Self.system.contains($0.module) }.map(\.file)
            #expect(try files.filter { try folder.read($0).contains(call) } == [])
        }
    }

    @Test func modulesImportOnlyTheirDependencies() throws {
        let manifest = try Manifest.loaded.get()
        for module in manifest.modules.map(\.name) {
            let allowed = manifest.importable(by: module).union(Self.system)
            #expect(try imports(of: module).filter { !allowed.contains($0.module) } == [])
        }
    }

    /// Otherwise an incremental build leaves a target with the old layout of a type.
    @Test func indirectDependenciesAreAlsoDirect() throws {
        let manifest = try Manifest.loaded.get()
        let ours = Set(manifest.modules.map(\.name).filter { !Manifest.isC($0) })
        for target in manifest.targets {
            let indirect = ours.intersection(target.dependencyNames.flatMap(manifest.importable))
            #expect(indirect.subtracting(target.dependencyNames) == [], "\(target.name)")
        }
    }

    /// The release build omits Swift's assertions, so no test would run them.
    @Test func sourcesUseOurOwnAssertions() throws {
        let search = #"grep -rnE --include='*.swift' '^[^"/]*\b(assert|assertionFailure)\(' "$0"; [ $? -le 1 ]"#
        #expect(try TestProcess.output(of: ["sh", "-c", search, Checkout.root.appending(path: "Sources").path]) == "")
    }

    @Test(arguments: subsystems)
    func subsystemsDependNeitherOnTheClusterNorOnEachOther(module: String) throws {
        let others = Set(Self.subsystems + ["ShardCluster"]).subtracting([module])
        #expect(try Manifest.loaded.get().importable(by: module).intersection(others) == [])
    }

    @Test(arguments: [
        ("LabFormat", "CCMark"), ("DataFiles", "CYAML"), ("Benchmarks", "CPeerHeap"),
        ("LabLibrary", "CBundle"), ("SystemIO", "CZlib"),
    ])
    func systemLibraryIsImportedInOneFile(module: String, library: String) throws {
        let files = try imports(of: module).filter { $0.module == library }
        #expect(files.count == 1, "\(files)")
    }

    @Test func onlyTheArchivesFolderImportsLibarchive() throws {
        let files = try Manifest.loaded.get().modules.flatMap { try imports(of: $0.name) }
            .filter { $0.module == "CArchive" }
        let folders = Set(files.map { $0.file.split(separator: "/").dropLast().joined(separator: "/") })
        #expect(folders == ["SystemIO/Archives"])
    }

    /// Queries elsewhere must also work in PostgreSQL. A copy opens SQLite files of its own.
    @Test func onlyTheSQLiteBackendImportsGRDB() throws {
        let files = try Manifest.loaded.get().modules.flatMap { try imports(of: $0.name) }
            .filter { $0.module.hasPrefix("GRDB") }
        let folders = Set(files.map { $0.file.split(separator: "/").dropLast().joined(separator: "/") })
        #expect(folders == ["Storage/SQLite", "Storage/Copying"])
    }

    @Test func readsImportsInEveryForm() {
        #expect(importedModule("import Testing") == "Testing")
        #expect(importedModule("@testable import SimKernel") == "SimKernel")
        #expect(importedModule("@preconcurrency package import struct Glibc.timespec") == "Glibc")
        #expect(importedModule("/// import nothing") == nil)
        #expect(importedModule("let text = \"import x\"") == nil)
        #expect(importedModule("    import time") == nil)
    }
}
