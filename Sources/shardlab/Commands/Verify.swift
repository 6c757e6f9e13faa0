import ArgumentParser
import Foundation
import Grading
import LabEngine
import LabFormat
import LabLibrary
import LabTerminal
import LabViews
import SystemIO

/// Verifies submissions.
struct Verify: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Replay submissions: the same verdicts and points, or the reason why a file is refused.",
        discussion: """
            Name files, folders, or archives as a learning platform hands them out. Submissions are graded by the labs \
            in the folder labs, whatever learners have on their machines, and each verdict names the lab's file. \
            Corrected texts change nothing; for work on an older edition of a lab, name the folder of that edition \
            with --labs.
            """)

    @Argument(help: "Submissions, folders and archives.", completion: .file())
    var files: [String]

    @Flag(help: "Print a JSON array.")
    var json = false

    @Option(help: "Write a gradebook to this file, with a row for each learner and a column for each lab; - prints it.")
    var csv: String?

    @Option(help: "An export of Canvas's or Moodle's gradebook: --csv then writes what it imports.")
    var classList: String?

    @Option(help: "Only points reached until then count, such as \"2026-10-01 18:00\", by this machine's time zone.")
    var due: String?

    @Option(help: "Refuse work on any other lab than this one, such as scale-out/overview.")
    var lab: String?

    @Option(help: "Grade by the labs in this folder.")
    var labs: String?

    /// Version 0.1.0 read old editions of labs from there. The option is still accepted, and ignored.
    @Option(name: .customLong("data-dir"), help: .hidden)
    var ignoredDataFolder: String?

    /// What `GradingWorker` calls: the files are named on standard input.
    @Flag(help: .hidden)
    var inProcess = false

    func validate() throws {
        if json, csv == "-" { throw ValidationError("--json and --csv - both print. Name a file with --csv.") }
        if classList != nil, csv == nil {
            throw ValidationError(
                "--class-list belongs to --csv. Call: shardlab verify FOLDER --csv FILE --class-list EXPORT")
        }
    }

    func run() throws {
        let editions = try GradingEditions(folder: labs, library: .current)
        if inProcess { return try GradingProcess.serve(editions) }
        let due = try due.map { text throws in try DueDate(text) }
        let list = try classList.map { path throws in try ClassList(path: path) }
        try checkGradebookFile()
        let handIns = try HandIns(files, labs: labs, due: due, showsProgress: TerminalFacts.canRedrawErrors)
        let results = lab.map { lab in handIns.results.map { $0.expected(on: lab) } } ?? handIns.results
        if json {
            try Console.print(try JSONText.pretty(results))
        } else if csv != "-" {
            for result in results { try Console.print(TerminalText.cleanLine(result.line)) }
        }
        var remarks = handIns.remarks + EqualWork.find(in: results).map(\.line) + (due.map { [$0.text] } ?? [])
        if csv == "-" {
            remarks.insert(contentsOf: results.filter { !$0.verification.accepted }.map(\.line), at: 0)
        }
        if let csv {
            var gradebook = Gradebook(results)
            let text = CSVText.text(list.map { gradebook.table(for: $0) } ?? gradebook.table)
            try write(text, to: csv)
            remarks += gradebook.remarks
        }
        try show(remarks)
        if results.isEmpty { throw Problem("There is no submission in \(files.joined(separator: ", ")).") }
        if results.contains(where: { $0.isUnreadable }) { throw ExitStatus.usageError }
        if results.contains(where: { !$0.verification.accepted }) { throw ExitStatus.failed }
    }

    /// On standard error where standard output is for a program.
    private func show(_ remarks: [String]) throws {
        for remark in remarks.map({ TerminalText.cleanLine($0) }) {
            if json || csv == "-" { Console.printError(remark) } else { try Console.print(remark) }
        }
    }

    /// `--csv *.submission` would name the first submission.
    private func checkGradebookFile() throws {
        guard let csv, HandedInFile.isFile(csv) else { return }
        guard csv != classList, !files.contains(csv),
            !Submission.isSubmission(FileManager.default.contents(atPath: csv) ?? Data())
        else {
            throw Problem("\(csv) would be overwritten. Name another file with --csv.")
        }
    }

    private func write(_ text: String, to file: String) throws {
        if file == "-" { return try Console.write(text) }
        do {
            try OutputFile.write(text, to: file)
        } catch {
            throw Problem("\(file) cannot be written. Choose another file with --csv.")
        }
    }
}
