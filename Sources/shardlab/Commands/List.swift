import ArgumentParser
import Foundation
import LabEngine
import LabFormat
import LabLibrary
import LabTerminal
import LabViews
import SystemIO

/// Lists the labs in the folder labs, course by course.
struct List: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "List the labs by course, in the recommended order.")

    @Flag(help: "Print a JSON array.")
    var json = false

    @Flag(help: "For screen readers: no columns.")
    var plain = false

    @Flag(help: "List only the courses.")
    var courses = false

    @OptionGroup var labs: LabsOptions

    @OptionGroup var data: DataFolder

    func run() throws {
        let library = try labs.searchPath(data)
        let courseEntries = library.courseNames().map { CourseEntry($0, in: library) }
        if courses { return try show(courseEntries) }
        let entries = library.ids().map { LabEntry($0, in: library) }
        let problems = entries.map { ($0.id, $0.problem) } + courseEntries.map { ($0.id, $0.problem) }
        if json {
            try Console.print(try JSONText.pretty(entries))
            if entries.contains(where: { $0.problem != nil }) { throw ExitStatus.failed }
            return
        }
        let surface = TerminalFacts.now().tableSurface(isPlain: plain)
        let listing = LabListing(labs: entries.filter { $0.problem == nil }, courses: library.coursesInOrder())
        for line in listing.lines(on: surface) { try Console.print(line) }
        for case (let id, let problem?) in problems {
            try Console.print(TerminalText.cleanLine("\(id) cannot be played. \(problem)"))
        }
        if problems.contains(where: { $0.1 != nil }) { throw ExitStatus.failed }
    }

    private func show(_ entries: [CourseEntry]) throws {
        if json {
            try Console.print(try JSONText.pretty(entries))
        } else {
            let surface = TerminalFacts.now().tableSurface(isPlain: plain)
            for line in CourseTable.all(entries).lines(on: surface) { try Console.print(line) }
            for entry in entries {
                guard let problem = entry.problem else { continue }
                try Console.print(TerminalText.cleanLine("\(entry.id) cannot be played. \(problem)"))
            }
        }
        if entries.contains(where: { $0.problem != nil }) { throw ExitStatus.failed }
    }
}
