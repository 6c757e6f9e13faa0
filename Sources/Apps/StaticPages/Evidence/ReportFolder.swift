import Foundation
import LabEngine
import LabFormat
import LabViews
import SystemIO
import Wording

/// The folder of a report. Files that are not part of an earlier report are never overwritten.
package struct ReportFolder {
    private let path: String

    private static let page = "report.html"
    private static let csv = "series.csv"
    private static let json = "series.json"
    private static let names = [page, csv, json]
    private static let maxNameLength = 60

    /// Checks that a report may be written there; writes nothing yet.
    package init(_ path: String) throws {
        self.path = path
        guard let facts = FileFacts(path) else { return }
        guard facts.kind == .folder else { throw PlainError("\(path) is not a folder. Choose a folder with -o.") }
        if let existing = Self.names.first(where: { FileFacts("\(path)/\($0)") != nil }), !holdsReport {
            throw PlainError(
                "\(path)/\(existing) was not written by shardlab report. Choose another folder with -o.")
        }
    }

    /// A folder such as `ada-scale-out-overview-report` after `prefix`; numbered if another learner's report has that name.
    package init(for evidence: WorkEvidence, prefix: String = "") throws {
        let name = OutputFile.name(of: [evidence.report.learner, evidence.session.plan.lab.id])
        let stem = "\(prefix)\(name.prefix(Self.maxNameLength))-report"
        let own = Owner(learner: evidence.session.journal.header.learner, lab: evidence.session.plan.lab.id)
        var (path, number) = (stem, 1)
        while let owner = Self.owner(of: path), owner != own {
            number += 1
            path = "\(stem)-\(number)"
        }
        try self.init(path)
    }

    /// Whose work an existing report shows.
    private struct Owner: Decodable, Equatable {
        let learner: String
        let lab: String
    }

    private static func owner(of folder: String) -> Owner? {
        guard let data = FileManager.default.contents(atPath: "\(folder)/\(json)") else { return nil }
        return try? JSONDecoder().decode(Owner.self, from: data)
    }

    /// Whether the folder has a report, going by the generator tag in the page's head.
    private var holdsReport: Bool {
        guard let file = FileHandle(forReadingAtPath: "\(path)/\(Self.page)") else { return false }
        defer { try? file.close() }
        guard let head = try? file.read(upToCount: 4_096) else { return false }
        return String(decoding: head, as: UTF8.self).contains(ReportPage.mark)
    }

    package func write(_ evidence: WorkEvidence) throws -> WrittenReport {
        let json: String
        do {
            json = try evidence.series.json()
        } catch {
            throw PlainError("Cannot encode the series as JSON: \(error).", kind: .bug)
        }
        do {
            try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        } catch {
            throw PlainError("Cannot create the folder \(path). Choose another folder with -o.")
        }
        for (name, text) in zip(Self.names, [evidence.page, evidence.series.csv, json]) {
            do {
                try OutputFile.write(text, to: "\(path)/\(name)")
            } catch {
                let reason = String(cString: strerror(error.code.rawValue))
                throw PlainError("Cannot write \(path)/\(name): \(reason). Choose another folder with -o.")
            }
        }
        return WrittenReport(evidence, folder: path, files: Self.names)
    }
}

/// What was written, as text or JSON.
package struct WrittenReport: Encodable {
    package let folder: String
    let files: [String]
    let learner: String
    let lab: String
    let points: Int
    let of: Int
    /// What `points` and `of` leave out.
    let writtenPoints: Int?
    let passed: Int
    let steps: Int
    let digest: String?
    /// Whether `verify` accepts the submission, and why not.
    let accepted: Bool?
    let reason: String?

    init(_ evidence: WorkEvidence, folder: String, files: [String]) {
        let (session, verification) = (evidence.session, evidence.report.verification)
        (self.folder, self.files) = (folder, files)
        (learner, lab, digest) = (evidence.report.learner, session.plan.lab.id, evidence.digest)
        (points, of) = (session.points, session.plan.points)
        writtenPoints = WrittenPoints(of: session)?.count
        (passed, steps) = (session.passedSteps, session.plan.steps.count)
        (accepted, reason) = (verification.map { $0.refusal == nil }, verification?.refusal)
    }

    package var line: String {
        let written: String = writtenPoints.flatMap { WrittenPoints($0) }.map { " " + $0.remark } ?? ""
        return
            "\(folder): \(files.joined(separator: ", ")). \(lab), \(points) of \(counted(of, "point")), \(passed) of \(steps) steps passed."
            + written + (reason.map { " verify refuses it: \($0)" } ?? "")
    }
}
