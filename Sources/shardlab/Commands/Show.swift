import ArgumentParser
import LabEngine
import LabFormat
import LabLibrary
import LabTerminal
import LabViews
import SystemIO
import Wording

/// Describes a lab or a course without starting it.
struct Show: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Show what a lab is about, its steps and goals; or a course, with its labs.")

    @Argument(help: "topic/name, the path of a lab's file, or a course's name.", completion: .labs)
    var lab: String

    func run() throws {
        if let course = try LabSearchPath.current.course(named: lab) {
            let text = CourseText(course: course, labs: LabSearchPath.current.labs(of: course))
            for line in text.lines { try Console.print(TerminalText.clean(line)) }
            return
        }
        let edition = try PlayableLab.edition(LabSearchPath.current.texts(of: lab))
        for line in lines(edition.lab, edition.name) { try Console.print(TerminalText.clean(line)) }
    }

    private func lines(_ lab: Lab, _ edition: String) -> [String] {
        let words = lab.withoutValues
        var lines = [
            "\(words(lab.title)) (\(lab.id))",
            "\(lab.difficulty.rawValue), \(lab.minutes) min, \(counted(lab.points, "point")), modes: \(lab.modes.map(\.rawValue).joined(separator: ", ")), edition \(edition)",
        ]
        if !lab.prerequisites.isEmpty {
            lines.append("After: \(lab.prerequisites.map(\.name).joined(separator: ", "))")
        }
        if !lab.concepts.isEmpty {
            lines += ["", "Concepts:"] + lab.concepts.map { "  \($0.term): \(words($0.means))" }
        }
        for (index, step) in lab.steps.enumerated() {
            lines += [
                "",
                "Step \(index + 1): \(words(step.title)) (\(counted(step.points, "point")), about \(step.minutes) min)",
            ]
            lines += step.checks.map { "  [ ] \(words($0.title)) (\($0.points))" }
            lines += step.goals.map { "  [ ] \(words($0.title)) (\($0.points), golf)" }
            if !step.quizzes.isEmpty { lines.append("  [ ] \(questions(step.quizzes))") }
            lines += step.fills.map { "  [ ] \(words($0.file)) filled in (\($0.points))" }
        }
        return lines + ["", "Begin with: shardlab run \(lab.id)"]
    }

    private func questions(_ quizzes: [QuizBlock]) -> String {
        let points = quizzes.reduce(0) { $0 + $1.points }
        return (quizzes.count == 1 ? "1 question" : "\(quizzes.count) questions") + " (\(points))"
    }
}
