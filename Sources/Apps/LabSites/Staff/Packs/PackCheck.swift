import Authoring
import Classroom
import Foundation
import LabEngine
import LabFormat
import LabLibrary
import SystemIO

/// Lints and tests a pack, as `shardlab lint` and `shardlab test` do. Its labs can crash the process.
struct PackCheck {
    struct Request: Codable {
        let fileName: String
        let content: Data
        let origin: LabOrigin
    }

    private typealias Finding = PackReport.Finding
    private static let maxExcerptLength = 200

    private let pack: Pack
    private let server: LabSearchPath
    private let library: LabSearchPath
    private var folder: LabsFolder { pack.folder }

    /// - Parameter library: The server's labs, which the pack may refer to but not replace.
    static func report(on request: Request, library: LabSearchPath, progress: (PackProgress) -> Void) -> PackReport {
        do {
            let pack = try Pack(bytes: Array(request.content), fileName: request.fileName, origin: request.origin)
            return try PackCheck(pack: pack, server: library, library: library.checking(upload: pack)).report(progress)
        } catch {
            return PackReport([Finding((error as? any UserError)?.message ?? "\(error)")])
        }
    }

    private func report(_ progress: (PackProgress) -> Void) throws -> PackReport {
        var report = PackReport(missingPacks + conflicts())
        (report.labs, report.courses) = (folder.ids(), folder.courseNames())
        progress(PackProgress(total: report.labs.count))
        report.add(try LintPaths.diagnostics(of: folder, in: library).map(finding))
        if report.hasErrors { return report }
        for (done, id) in report.labs.enumerated() {
            progress(PackProgress(done: done, total: report.labs.count, file: id + ".md"))
            let texts = try library.texts(ofLab: id, in: folder)
            report.logics[id] = try PlayableLab.edition(texts).logic
            for tested in try LabTests([texts], options: LabTest.Options()).run() {
                report.tests += tested.results.count
                report.add(findings(in: tested))
            }
        }
        return report
    }

    private var missingPacks: [Finding] {
        pack.requires.filter { name in !server.folders.contains { $0.origin == .pack(name) } }.map { name in
            Finding(
                "It needs the pack `\(name)`, which is not installed on this server. Put the labs of both into one "
                    + "pack, or ask the administrator to install it with `shardlab add`.")
        }
    }

    /// Findings for the ids in the pack that the server already uses.
    private func conflicts() -> [Finding] {
        func conflict(_ subject: String, in holder: LabsFolder?, file: String, remedy: String) -> Finding? {
            guard let holder else { return nil }
            let owner = holder.isBundled ? "ShardLab bundles" : "This server has"
            return Finding("\(owner) \(subject), and an upload cannot replace it. \(remedy)", file: file)
        }
        var found: [Finding?] = folder.ids().map { id in
            conflict(
                "a lab `\(id)`", in: server.folder(ofLab: id), file: id + ".md",
                remedy: "Rename the file or its folder.")
        }
        found += folder.courseNames().map { id in
            conflict(
                "a course `\(id)`", in: server.folder(ofCourse: id), file: "\(LabsFolder.courses)/\(id).md",
                remedy: "Rename the file.")
        }
        for file in (try? folder.library())?.enhancementFiles.compactMap(\.file) ?? [] {
            found += file.enhancements.map { enhancement in
                conflict(
                    "an enhancement `\(enhancement.id)`", in: server.file(ofEnhancement: enhancement.id)?.folder,
                    file: relative(file.path), remedy: "Rename it, or delete it to use the existing one.")
            }
        }
        return found.compactMap(\.self)
    }

    private func finding(_ diagnostic: Diagnostic) -> Finding {
        finding(
            diagnostic.sentences, at: diagnostic.path, line: diagnostic.line, source: diagnostic.rule,
            isError: diagnostic.severity == .error)
    }

    /// Drops duplicates, because a test may fail in several modes.
    private func findings(in report: LabReport) -> [Finding] {
        var seen: Set<Finding> = []
        let found: [Finding] = report.results.compactMap { result in
            guard let text = result.failure ?? result.warning else { return nil }
            var step: String = result.step.map { "Step \u{201C}\($0)\u{201D}, " } ?? ""
            if let id = result.labCase { step += "case \(id), " }
            // A legacy edition need not pass today's tests, as long as it starts.
            let isRequired = !folder.labOrigin.isLegacy || result.kind == .begins
            return finding(
                "\(step)\(result.kind.name) \u{201C}\(result.subject)\u{201D}: \(text)", at: result.path ?? report.path,
                line: result.line, source: "test", isError: !result.passed && isRequired)
        }
        let untested = Finding("The lab has nothing that can be tested.", file: relative(report.path))
        return report.results.isEmpty ? [untested] : found.filter { seen.insert($0).inserted }
    }

    private func finding(_ message: String, at path: String, line: Int, source: String, isError: Bool) -> Finding {
        let file = relative(path)
        var finding = Finding(message, file: file, line: line, isError: isError)
        finding.source = source
        let lines = (pack.files[file] ?? []).split(
            separator: UInt8(ascii: "\n"), maxSplits: max(line, 0), omittingEmptySubsequences: false)
        if lines.indices.contains(line - 1) {
            let text = String(decoding: lines[line - 1].prefix(4 * Self.maxExcerptLength), as: UTF8.self)
            finding.excerpt = String(text.trimmingCharacters(in: .whitespacesAndNewlines).prefix(Self.maxExcerptLength))
        }
        return finding
    }

    /// The path in the pack, as its author knows it.
    private func relative(_ path: String) -> String {
        let prefix = folder.path("")
        return path.hasPrefix(prefix) ? String(path.dropFirst(prefix.count)) : path
    }
}
