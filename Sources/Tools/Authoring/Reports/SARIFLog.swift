import Foundation
import LabEngine
package import LabFormat

/// Diagnostics as SARIF 2.1.0, for editors and code hosts.
package struct SARIFLog: Encodable {
    private let version = "2.1.0"
    private let schema = "https://json.schemastore.org/sarif-2.1.0.json"
    private let runs: [Run]

    /// Reads the files that the diagnostics refer to, for their columns, unless they are among `unsaved`.
    /// URIs are relative to `workingDirectory`.
    package init(
        _ diagnostics: [Diagnostic], unsaved: [String: [UInt8]] = [:],
        workingDirectory: String = FileManager.default.currentDirectoryPath
    ) {
        var sources: [String: LabSource] = [:]
        for path in Set(diagnostics.map(\.path)) {
            guard let bytes = unsaved[path] ?? (try? Library.file(path).get())?.bytes else { continue }
            sources[path] = try? LabSource.read(bytes, path: path).get()
        }
        runs = [Run(results: diagnostics.map { Result($0, in: sources[$0.path], base: workingDirectory) })]
    }

    private enum CodingKeys: String, CodingKey {
        case version, runs
        case schema = "$schema"
    }

    private struct Run: Encodable {
        let tool = Tool()
        let columnKind = "utf16CodeUnits"
        let results: [Result]
    }

    private struct Tool: Encodable {
        let driver = Driver()
    }

    private struct Driver: Encodable {
        let name = "shardlab"
        let version = Release.version
        let rules = Rule.all.map { RuleRecord(id: $0.name, shortDescription: Message(text: $0.summary)) }
    }

    private struct RuleRecord: Encodable {
        let id: String
        let shortDescription: Message
    }

    private struct Message: Encodable {
        let text: String

        /// Section 3.11.5: a single brace would start a placeholder.
        init(text: String) {
            self.text = text.unicodeScalars.map { $0 == "{" || $0 == "}" ? "\($0)\($0)" : "\($0)" }.joined()
        }
    }

    private struct Result: Encodable {
        let ruleId: String
        let level: String
        let message: Message
        let locations: [Location]

        init(_ diagnostic: Diagnostic, in source: LabSource?, base: String) {
            ruleId = diagnostic.rule
            level = diagnostic.severity.rawValue
            message = Message(text: diagnostic.sentences)
            locations = [Location(diagnostic, in: source, base: base)]
        }
    }

    private struct Location: Encodable {
        let physicalLocation: PhysicalLocation

        init(_ diagnostic: Diagnostic, in source: LabSource?, base: String) {
            let position = SourcePosition(line: diagnostic.line, column: diagnostic.column)
            physicalLocation = PhysicalLocation(
                artifactLocation: Artifact(path: diagnostic.path, base: base),
                region: Region(
                    startLine: diagnostic.line, startColumn: source?.utf16Column(of: position) ?? diagnostic.column))
        }
    }

    private struct PhysicalLocation: Encodable {
        let artifactLocation: Artifact
        let region: Region
    }

    private struct Artifact: Encodable {
        let uri: String

        /// RFC 3986: a colon in the first segment would end a scheme.
        init(path: String, base: String) {
            let path = path.hasPrefix("/") ? ReportPaths.relative(path, to: base) : path
            let allowed = CharacterSet.urlPathAllowed.subtracting(CharacterSet(charactersIn: ":"))
            uri = path.addingPercentEncoding(withAllowedCharacters: allowed) ?? path
        }
    }

    private struct Region: Encodable {
        let startLine: Int
        let startColumn: Int
    }
}
