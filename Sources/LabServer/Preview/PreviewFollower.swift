import Authoring
import Foundation
import LabEngine
import LabFormat
import LabHosting
import LabLibrary
import Synchronization
import SystemIO

/// Reads a lab's file whenever it is saved, then lints and tests it.
final class PreviewFollower: Sendable {
    /// The file's path.
    let path: String
    private let library: LabSearchPath
    private let feed: PreviewFeed
    private let pool: FairPool
    /// Counts the times that the lab was read: work on an earlier one is dropped.
    private let newest = Mutex(0)

    /// Seconds between two polls of the files. A change is taken when two polls find the same.
    private static let interval = 0.02
    /// Before a saved lab is linted and tested.
    private static let pause = Duration.milliseconds(200)

    init(path: String, library: LabSearchPath, feed: PreviewFeed, pool: FairPool) {
        self.path = path
        self.library = library
        self.feed = feed
        self.pool = pool
    }

    /// Reads the lab, and follows it on a thread of its own.
    func start() {
        let watch = FileWatch([path, enhancements])
        let files = read()
        Thread.detachNewThread { [self] in follow(files, watch) }
    }

    private func follow(_ files: [String], _ watch: FileWatch) {
        var (files, watch) = (files, watch)
        while true {
            Thread.sleep(forTimeInterval: Self.interval)
            if watch.hasChange(files) { files = read() }
        }
    }

    private var enhancements: String { LabFolderFiles.parent(path) + "/enhancements.md" }

    /// Returns the files that the lab consists of.
    private func read() -> [String] {
        let number = newest.withLock { number in
            number += 1
            return number
        }
        let texts: LogicTexts
        do throws(LibraryError) {
            texts = try library.texts(of: path)
        } catch {
            let mistake = Diagnostic(path: path, line: 1, column: 1, message: error.message, remedy: "", rule: "")
            feed.change { $0.note(mistakes: [mistake]) }
            return [path, enhancements]
        }
        let parsed = try? PlayableLab.edition(texts)
        let mistakes = parsed.map { LintPaths.obstacles(of: $0.lab) } ?? Self.mistakes(in: texts)
        let edition = mistakes.isEmpty ? parsed : nil
        feed.change { lab in
            if let edition { lab.note(edition) } else { lab.note(mistakes: mistakes) }
        }
        Task {
            // The page comes first.
            try? await Task.sleep(for: Self.pause)
            await pool.run(for: "author") { [self] in check(edition, number) }
        }
        return Set([path, enhancements] + texts.enhancements.map(\.path)).sorted()
    }

    /// What keeps a lab from being parsed.
    private static func mistakes(in texts: LogicTexts) -> [Diagnostic] {
        let found =
            texts.parsedLab.diagnostics
            + texts.enhancements.flatMap { parseEnhancements(bytes: Array($0.text.utf8), path: $0.path).diagnostics }
        return found.filter { $0.severity == .error }
    }

    /// Lints and tests the lab, unless it is saved again meanwhile.
    private func check(_ edition: LabEdition?, _ number: Int) {
        let isWanted = { @Sendable [self] in newest.withLock { $0 == number } }
        guard isWanted(), let findings = try? LintPaths.diagnostics(ofLab: path, in: library), isWanted() else {
            return
        }
        feed.change { $0.note(findings: findings) }
        guard let edition else { return }
        let test = LabTest(edition, isWanted: isWanted)
        let report = test.run()
        if isWanted() { feed.change { $0.note(report) } }
    }
}
