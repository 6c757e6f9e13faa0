import ArgumentParser
import LabEngine
import LabFormat
import LabLibrary
import LabTerminal
import LabViews
import Storage
import SystemIO

/// Describes a lab or a course without starting it.
struct Show: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Show a lab's steps and goals, or a course's labs.")

    @Argument(help: "topic/name, the path of a lab file, or a course name.", completion: .labs)
    var lab: String

    @OptionGroup var labs: LabsOptions

    @OptionGroup var data: PackFolder

    func run() throws {
        let library = try labs.searchPath(data)
        var lines: [String]
        if let course = try library.course(named: lab) {
            lines = CourseText(course: course, labs: library.labs(of: course)).lines
        } else {
            lines = LabText(try PlayableLab.edition(library.texts(of: lab))).lines
        }
        // The last line is the command to start with.
        let options: [String] = (labs.path.map { ["--labs", $0] } ?? []) + data.arguments
        for word in options { lines[lines.count - 1] += " " + RunCall.quoted(word) }
        for line in lines { try Console.print(TerminalText.clean(line)) }
    }
}
