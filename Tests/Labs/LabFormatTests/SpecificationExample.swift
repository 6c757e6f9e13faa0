import Foundation
import Testing

@testable import LabFormat

/// An example from the reference, with the diagnostics printed below it.
struct SpecificationExample: CustomTestStringConvertible {
    enum Scope: String {
        case file
        case step
        case frontMatter = "front-matter"
        case enhancements
        case course
    }

    let isGood: Bool
    let scope: Scope
    let text: String
    let page: String
    /// The line in the page.
    let line: Int
    let expected: [String]
    /// The lines of the specification that hold `expected`, from 0.
    let expectedLines: Range<Int>

    var testDescription: String { "\(page):\(line)" }

    /// The text before and after the example in the file that is linted.
    private var surroundings: (before: String, after: String) {
        switch scope {
        case .file, .enhancements, .course: return ("", "")
        case .step:
            // A good step may take any number of minutes.
            let keys = Self.keys.filter { !isGood || $0.key != "minutes" }.map { "\($0.key): \($0.value)\n" }.joined()
            return ("---\n\(keys)---\n\n", "")
        case .frontMatter:
            let keys = Self.keys.filter { key in !text.hasPrefix(key.key) && !text.contains("\n\(key.key):") }
            let rest = keys.map { "\($0.key): \($0.value)\n" }.joined()
            return ("---\n", rest + "---\n\n" + Self.step)
        }
    }

    private static let keys: [(key: String, value: String)] = [
        ("title", "Example"), ("difficulty", "beginner"), ("minutes", "10"), ("modes", "[lab, demo, challenge]"),
        ("sandbox", "{ shards: 2 }"),
    ]

    private static let metrics = [
        KnownMetric(name: "batch_execution_times", label: nil), KnownMetric(name: "chunk_counts", label: "shard"),
        KnownMetric(name: "batch_p95", label: nil), KnownMetric(name: "shard_lag", label: "shard"),
        KnownMetric(name: "queue", label: "shard"),
    ]

    private static let step = "## Read\n\n```step\nminutes: 10\npoints: 0\n```\n"

    /// The whole file that is linted.
    var bytes: [UInt8] { Array((surroundings.before + text + surroundings.after).utf8) }

    /// Where `text` starts in `bytes`.
    var textOffset: Int { surroundings.before.utf8.count }

    /// Lints bytes as the kind of file that the example is.
    func lint(_ bytes: [UInt8]) -> [Diagnostic] {
        let linter = Linter(
            vocabulary: .stub, index: .example, scenes: ["balancers", "replicas", "ring", "scalers", "shards"],
            metrics: Self.metrics)
        let found: [Diagnostic]
        switch scope {
        case .file, .step, .frontMatter:
            found = linter.diagnostics(of: parseLab(bytes: bytes, path: "lab.md", files: .examples))
        case .enhancements:
            found = linter.diagnostics(of: parseEnhancements(bytes: bytes, path: "enhancements.md"))
        case .course: found = linter.diagnostics(of: parseCourse(bytes: bytes, path: "course.md"))
        }
        return found
    }

    /// Lints the example; lines count from the example's first.
    func diagnostics() -> [String] {
        let shift = surroundings.before.split(separator: "\n", omittingEmptySubsequences: false).count - 1
        return lint(bytes).map { diagnostic in
            Diagnostic(
                path: diagnostic.path,
                line: diagnostic.path == diagnostic.origin ? max(1, diagnostic.line - shift) : diagnostic.line,
                column: diagnostic.column,
                message: Self.shifted(diagnostic.message, by: shift), remedy: diagnostic.remedy, rule: diagnostic.rule
            ).rendered
        }
    }

    /// Makes line numbers in a message relative to the example.
    private static func shifted(_ message: String, by shift: Int) -> String {
        message.replacing(/line (\d+)/) { match in
            Int(match.output.1).map { "line \($0 - shift)" } ?? String(match.output.0)
        }
    }
}

extension LibraryIndex {
    static let example = LibraryIndex(
        labs: ["scale-out/overview", "scale-out/setup"],
        enhancements: ["scale-out.concepts", "scale-out.sustained-load"])
}

extension LabFiles {
    private static let exampleData: [String: String] = [
        "sent.csv": "parcel,sent\n1,01/02/2024\n", "weights.csv": "parcel,kg\n1,2.5\n2,n/a\n3,4\n",
        "sample.csv": "parcel\n" + String(repeating: "1\n", count: 2_000),
        "compose.yaml": "services:\n  db: { image: mongo }\n  web: { image: nginx }\n",
        "secret.yaml": "services:\n  db: { image: mongo, env_file: app.env }\n", "app.env": "PAYMENT_KEY=1\n",
    ]

    /// The files that the examples can name.
    fileprivate static let examples = LabFiles(paths: exampleImages.listing()) { path in
        exampleData[path].map { Array($0.utf8) } ?? (try? exampleImages.read(path, maxBytes: .max).get())
    }
}
