import ArgumentParser
import LabTerminal
import LabViews
import SystemIO

struct Docs: ParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        abstract: "Read or search the manual.",
        discussion: "Without words, lists its pages. `shardlab serve` has the manual at /docs.")

    @Argument(help: "A page such as teach/Grades, a section such as lint#rules, or words to search for.")
    var words: [String] = []

    /// The commands that each page explains.
    private static let guides: [String: [any ParsableCommand.Type]] = [
        "learn/Terminal": [Run.self, Submit.self, Report.self], "learn/Labs": [List.self, Show.self],
        "teach/FirstClass": [Serve.self], "teach/Classes": [ClassCommand.self, Learners.self],
        "teach/Verifying": [Verify.self, ProgressCommand.self], "teach/LTI": [LTICommand.self],
        "write/FirstLab": [New.self, Preview.self], "write/Editors": [Schema.self],
        "write/Courses": [PackCommand.self, Add.self, Remove.self, Export.self],
        "connect/ShardKeys": [Keys.self], "connect/Drivers": [SandboxCommand.self],
        "operate/Stores": [StoreCommand.self],
        "reference/Lint": [Lint.self, Test.self], "reference/Shell": [ShellCommand.self],
        "internals/Performance": [Bench.self],
    ]

    /// Appends the page of the manual to a command's help.
    static func linking(_ help: String) -> String {
        let name = help.firstMatch(of: /USAGE: shardlab (\w+)/).map { String($0.1) }
        guard let page = guides.first(where: { $0.value.contains { $0._commandName == name } })?.key else {
            return help
        }
        return help + (help.hasSuffix("\n") ? "" : "\n") + "\nMANUAL: shardlab docs \(page)"
    }

    func run() throws {
        let manual = ManualText(on: TerminalFacts.now().surface(isPlain: false))
        try Pager.print(words.isEmpty ? manual.contents : manual.lines(for: words.joined(separator: " ")))
    }
}
