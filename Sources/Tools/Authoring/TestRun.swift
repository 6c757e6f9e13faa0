import Foundation
import LabEngine
import LabFormat
package import LabLibrary
import LabViews
import SystemIO

/// Tests the labs that the arguments of `shardlab test` name, and prints the reports.
package struct TestRun {
    private let paths: [String]
    private let library: LabSearchPath
    private let format: ReportFormat
    package var options = LabTest.Options()
    /// The path of a JUnit report to write.
    package var junit: String?
    package var showsProgress = false

    package init(_ paths: [String], in library: LabSearchPath, format: ReportFormat) {
        self.paths = paths
        self.library = library
        self.format = format
    }

    package func run() throws -> [LabReport] {
        let tests = try LabTests(LabPaths.labs(paths, in: library), in: library, options: options)
        if let junit { try Self.prepareToWrite(junit) }
        var reports = ProgressLine.during(
            { "\(tests.progress.finished) of \(tests.progress.total) runs finished" }, isShown: showsProgress, tests.run
        )
        let diagnostics = (try? LintPaths.diagnostics(paths, in: library)) ?? []
        for index in reports.indices { reports[index].warn(of: diagnostics) }
        if let junit {
            let xml = JUnitText.xml(reports, in: library, paths: format.paths(for: paths))
            do { try OutputFile.write(xml, to: junit) } catch { throw AuthoringError.cannotWrite(junit) }
        }
        try format.print(reports, arguments: paths, in: library)
        if format == .text, !options.keepsGoing, options.step == nil, reports.contains(where: \.skipsSteps) {
            try Console.print("The steps after a failure were not tested. To test them too, add --keep-going.")
        }
        return reports
    }

    /// Saves a `LabUpdate` of each lab. A lab that cannot be read is left to `run`.
    package func update() throws {
        // Questions share their file.
        var written: [String: String] = [:]
        for (path, found) in try LabPaths.labs(paths, in: library) {
            guard var texts = try? found.get() else { continue }
            texts.lab = written[path] ?? texts.lab
            guard let update = LabUpdate(texts, options: options), let summary = update.summary else { continue }
            try update.save(over: texts)
            written[path] = update.text
            if format == .text {
                try Console.print(TerminalText.clean("Updated \(summary) in \(path)."))
            }
        }
    }

    /// Lints and tests again whenever a file changes.
    package func watch() throws -> Never {
        var watch = LabWatch(try LabPaths.watchedFiles(paths, in: library))
        while true {
            watch.follow(LabPaths.namedFiles(paths, in: library))
            do {
                let diagnostics = try LintPaths.diagnostics(LabPaths.files(paths, in: library), in: library)
                try format.print(diagnostics, arguments: paths)
                if !diagnostics.contains(where: { $0.severity == .error }) { _ = try run() }
            } catch let error as AuthoringError {
                Console.printError(error.message)
            }
            try Console.print("Watching for changes. Press Ctrl-C to stop.")
            while !watch.hasChange((try? LabPaths.watchedFiles(paths, in: library)) ?? []) {
                Thread.sleep(forTimeInterval: 0.1)
            }
            try Console.print("")
        }
    }

    /// Creates a file's folder, and fails now rather than after the tests if the file cannot be written.
    private static func prepareToWrite(_ path: String) throws {
        let folder = LabFolderFiles.parent(path)
        try? FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let existing = FileFacts(path)
        let isInWritableFolder = FileFacts(folder)?.kind == .folder && access(folder, W_OK) == 0
        guard !path.isEmpty, existing?.kind != .folder, isInWritableFolder || access(path, W_OK) == 0 else {
            throw AuthoringError.cannotWrite(path)
        }
    }
}

extension LabReport {
    fileprivate var skipsSteps: Bool { !passed && !isUntested && !results.contains { $0.stepNumber == steps } }
}
