import ArgumentParser
import LabEngine
import LabFormat
import LabLibrary
import LabTerminal
import LabViews
import SystemIO

/// Describes a lab or a course without starting it.
struct Show: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Show a lab's steps and goals, or a course's labs.")

    @Argument(help: "topic/name, the path of a lab file, or a course name.", completion: .labs)
    var lab: String

    @OptionGroup var labs: LabsOptions

    @OptionGroup var data: DataFolder

    func run() throws {
        let library = try labs.searchPath(data)
        if let course = try library.course(named: lab) {
            let text = CourseText(course: course, labs: library.labs(of: course))
            for line in text.lines { try Console.print(TerminalText.clean(line)) }
            return
        }
        let edition = try PlayableLab.edition(library.texts(of: lab))
        for line in LabText(edition).lines { try Console.print(TerminalText.clean(line)) }
    }
}
