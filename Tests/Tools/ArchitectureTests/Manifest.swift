import Foundation
import TestSupport

/// The targets of Package.swift, as the package manager reads them.
struct Manifest: Decodable {
    struct Target: Decodable {
        let name: String
        /// The folder, such as `Sources/Labs/LabShell`.
        let path: String
        fileprivate let dependencies: [[String: [Name?]]]

        var group: String { path.components(separatedBy: "/")[1] }

        var dependencyNames: [String] { dependencies.compactMap { $0.values.first?.first??.text } }
    }

    /// A dependency's name is a string; the values beside it may be objects.
    fileprivate struct Name: Decodable {
        let text: String?

        init(from decoder: any Decoder) throws {
            text = try? decoder.singleValueContainer().decode(String.self)
        }
    }

    let targets: [Target]

    static let loaded = Result { try JSONDecoder().decode(Manifest.self, from: dump()) }

    var modules: [Target] { targets.filter { $0.path.hasPrefix("Sources/") } }

    /// A module's dependencies, to which the manifest has added the indirect ones.
    func importable(by name: String) -> Set<String> { Set(modules.first { $0.name == name }?.dependencyNames ?? []) }

    /// C targets are named like `CArchive`.
    static func isC(_ name: String) -> Bool { name.prefixMatch(of: /C[A-Z]/) != nil }

    /// Uses its own build folder, since the usual one may be locked while the tests run.
    private static func dump() throws -> Data {
        let folders = ["--package-path", Checkout.root.path, "--scratch-path", try temporaryFolder().path]
        return Data(try TestProcess.output(of: ["swift", "package"] + folders + ["dump-package"]).utf8)
    }
}
