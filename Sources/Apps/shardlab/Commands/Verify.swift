import ArgumentParser
import Grading
import LabLibrary
import LabTerminal
import LabViews
import SystemIO

/// Verifies submissions.
struct Verify: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Grade submissions, and write a gradebook.",
        discussion: """
            Pass files, folders, the archives that a learning platform provides, or a server's data folder or \
            database. Each submission is replayed to confirm its points. It is graded against your labs, not the \
            learner's copy, and its verdict names the lab's file. Edits to a lab's text do not affect grading. For \
            work on an older edition of a lab, pass that edition's folder with --labs.

            A grade that is in doubt is not written. Exits with 1 if there is one, or if a submission is refused, and \
            with 2 if a file cannot be read or there are no submissions.
            """)

    @OptionGroup var work: WorkOptions

    @Flag(help: "Print a JSON array.")
    var json = false

    @Option(
        help: ArgumentHelp(
            "Write a gradebook to this file, with a row for each learner and a column for each lab. Use - to print it.",
            valueName: "file"))
    var csv: String?

    @Option(
        name: .customLong("roster"),
        help: ArgumentHelp(
            "A gradebook exported from Canvas or Moodle. --csv then writes a file that the platform can import.",
            valueName: "file"), completion: .file())
    var rosterFile: String?

    @OptionGroup var rosterColumns: RosterColumnOptions

    @Option(
        help: ArgumentHelp("Put a lab's points in this column of the roster. Repeatable.", valueName: "lab=title"))
    var column: [String] = []

    @Option(help: ArgumentHelp("Scale all labs, or one lab, to this maximum. Repeatable.", valueName: "[lab=]points"))
    var maxPoints: [String] = []

    @Flag(help: "Replace grades that the roster already has. EX is always kept.")
    var overwriteGrades = false

    @Flag(help: "Replace only the roster's grades that are lower than the lab's points.")
    var raiseGrades = false

    @Option(
        help: ArgumentHelp(
            "Match a learner or a file to a person on the roster. Repeatable.", valueName: "name=id"))
    var match: [String] = []

    @Flag(help: "Write the gradebook for Excel: with totals, maximum points and a byte order mark.")
    var spreadsheet = false

    @Option(
        help: ArgumentHelp(
            "Count only points reached by this deadline, such as \"2026-10-01 18:00\" (local time). Repeatable.",
            valueName: "[lab=]date"))
    var due: [String] = []

    @Option(
        help: ArgumentHelp(
            "Count a file that is in doubt, with the points that it claims. For a store, name the learner. Repeatable.",
            valueName: "file"), completion: .file())
    var accept: [String] = []

    @Option(
        name: .customLong("extension"),
        help: ArgumentHelp("Give a learner a later deadline. Repeatable.", valueName: "name=[lab=]date"))
    var extensions: [String] = []

    @Option(help: "Accept only submissions for this lab, such as scale-out/overview.")
    var lab: String?

    func validate() throws {
        if json, csv == "-" { throw ValidationError("--json cannot be used with --csv -. Pass a file to --csv.") }
        if spreadsheet, rosterFile != nil { throw ValidationError("--spreadsheet cannot be used with --roster.") }
        let others = [
            ("--roster", rosterFile != nil), ("--max-points", !maxPoints.isEmpty), ("--spreadsheet", spreadsheet),
        ]
        if csv == nil, let option = others.first(where: \.1)?.0 { throw ValidationError("\(option) requires --csv.") }
    }

    /// The first given option that only applies to an import into a platform; nil if there is none.
    private var importOption: String? {
        [
            ("--overwrite-grades", overwriteGrades), ("--raise-grades", raiseGrades), ("--column", !column.isEmpty),
            ("--match", !match.isEmpty),
        ].first(where: \.1)?.0
    }

    func run() throws {
        let rules = VerifyRules(deadlines: try Deadlines(due: due, extensions: extensions), lab: lab, accepted: accept)
        let roster = try rosterColumns.roster(at: rosterFile)
        let options = try GradebookOptions(
            columns: column, maxPoints: maxPoints, matches: match, overwritesGrades: overwriteGrades,
            raisesGrades: raiseGrades, isSpreadsheet: spreadsheet)
        let library = try work.searchPath()
        let source = try work.source(in: library)
        if let importOption, roster == nil, !source.hasRoster || spreadsheet || csv == nil {
            throw ValidationError(
                "\(importOption) requires \(source.hasRoster && csv == nil ? "--csv" : "--roster").")
        }
        let file = try csv.flatMap {
            $0 == "-" ? nil : try GradebookFile($0, classList: rosterFile, files: source.inputs)
        }
        var batch = try work.verify(source, in: library, by: rules)
        try batch.findDoubts(roster: roster, options: options)
        if json { try Console.printJSON(batch.results) }
        let listed = csv == "-" ? batch.ungraded : batch.results
        try show((json ? [] : listed.map(\.line)) + source.remarks + batch.remarks)
        if !json, csv != "-" { try show(batch.grades?.map(\.line) ?? []) }
        if batch.results.isEmpty { throw PlainError("No submissions found in \(work.paths).") }
        var isComplete = batch.ungraded.isEmpty
        if csv != nil {
            let export = try source.export(batch, roster: roster, options: options)
            if let file { try file.write(export.csv) } else { try Console.write(export.csv) }
            try show(export.remarks + (file == nil ? [] : export.encodingAdvice))
            if export.needsMatches { isComplete = false }
        }
        if batch.results.contains(where: \.isUnreadable) { throw ExitStatus.usageError }
        if !isComplete { throw ExitStatus.failed }
    }

    /// Prints to standard error if standard output is meant for a program.
    private func show(_ lines: [String]) throws {
        for line in lines.map({ TerminalText.cleanLine($0) }) {
            if json || csv == "-" { Console.printError(line) } else { try Console.print(line) }
        }
    }
}
