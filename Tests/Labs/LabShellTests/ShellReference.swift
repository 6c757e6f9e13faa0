import CloudPlatform
import PlatformCore
import ShellSyntax
import Signatures

@testable import LabShell

extension Shell {
    /// Docs/reference/Shell.md: the language, and an index of the pages in Docs/shell.
    static func reference() -> String {
        var text = """
            # The shell

            Learners, labs and checks use a subset of mongosh's JavaScript. Each namespace below has a page with its methods and
            their options. To look one up, run `shardlab docs insertMany`, or `help("traffic.start")` in the shell.

            Values, functions, loops, templates and destructuring work as in JavaScript. `async`, `await` and `Promise.all` are accepted, and calls still run one after the other.
            There are no other promises, and no classes, modules or labels. Dates are in UTC, and the current time is the sandbox's virtual time. Regular expressions match
            in linear time and have no back references. `use NAME`, `show dbs`, `show collections`, `show users`,
            `show roles`, `show profile`, `it`, `help` and `exit` work as in mongosh. An unknown option of a database, collection or session method
            prints a warning, and is an error on a real cluster. A method of mongosh that is not listed here says why it is not available.

            Results are shortened for reading: long lists are truncated, lists of similar documents become a table, and the cluster time
            is omitted from replies. `print(value)` and `--json` show everything.

            An input can span several lines: the shell waits while a bracket is open or an expression is incomplete. In pasted text or a
            script, a line that starts with a dot continues the previous one. Ctrl-C discards an incomplete input, or stops and undoes a
            running command. A copied prompt is ignored. `load("setup.js")`, on a line of its own, runs the lines of a file as if they
            were typed, up to the first error.


            """
        text +=
            index("MongoDB", NamespacePage.database)
            + index("The sandbox", NamespacePage.sandbox, introduction: resultsNote)
            + commandLineSection + scenarioSection + languageSection
        return text
    }

    private static let resultsNote =
        "These pages show each method's result. `...` shortens lists and strings, and `*` stands for keys that vary.\n\n"

    private static let languageSection: String = """
        ## The language

        [The language's reference](../shell/language.md) has the methods of JavaScript's built-in types and of BSON values.

        """

    private static var commandLineSection: String {
        let rows = HostHelp.programs.map { program in
            let options = program.optionTexts.map { "`\($0)`" }.joined(separator: ", ")
            return "| `\(program.usage)` | \(program.declaration.summary) | \(options) |\n"
        }
        return """
            ## Command lines

            \(HostHelp.introduction) `mongo`, `sh` and `docker-compose` work too. A variable with a program's name hides that program.

            \(HostHelp.syntax)

            Anything else, such as `$(…)`, `$?`, `test`, `if` and functions, is refused before the line or script runs. After an
            error, the rest of a line still runs, as in bash, but the input counts as failed unless `||`, `!` or a loop's condition
            expects the error. `2>/dev/null` and `&>/dev/null` hide errors, but not what the sandbox refuses. Errors never go to a file or a pipe.

            At the prompt, `H=m` is JavaScript, and `export H=m` sets a variable for later lines. Using one that is not set is an
            error there; in a script, it is empty. A variable cannot be set in a pipe, in `while` or `until`, or after `&&` or `||`.
            In a `mongosh` on a host, `process.env` has the exported variables, and `load` reads the host's files.

            A container runs while it has a server, and a file is either private or readable by all.
            [The lab format](../format/Data.md#how-containers-start) describes how containers start.

            | program | what it does | options |
            |---|---|---|
            \(rows.joined())

            """
    }

    private static var scenarioSection: String {
        var text = """
            ## What changes the scenario

            In a lab with a [fixed scenario](../format/Constraints.md#the-scenario), tasks earn no points while one of these calls by the learner is in
            effect. All other calls are free. "The lab's" means that the lab's own code has started it for the same subject.

            | method | with the option | changes |
            |---|---|---|

            """
        for (name, method) in Platform.methods.sorted(by: { $0.key < $1.key }) where !method.isInternal {
            guard let kind = method.change else { continue }
            if let part = changedPart(kind) { text += "| `\(name)` | | \(part) |\n" }
            let options: [MethodOption] = method.parameters.flatMap { $0.options ?? [] }
            var parts: [String] = []
            for option in options {
                // The method's own row covers the options that only change the same activity.
                if case .changes? = option.change, kind != .byOption { continue }
                guard let part = option.change.flatMap(changedPart), !parts.contains(part) else { continue }
                parts.append(part)
                let names: [String] = options.filter { $0.change.flatMap(changedPart) == part }.map { "`\($0.name)`" }
                text += "| `\(name)` | \(names.joined(separator: ", ")) | \(part) |\n"
            }
        }
        return text + """
            | `traffic.slow` with a factor below 1 | | the speed |
            | `faults.restart`, `faults.heal`, `faults.clear` | | a fault, if it is the lab's |
            | `\(ScenarioEntry.failPoint)` | | the fail point, if it is the lab's |


            """
    }

    private static func changedPart(_ kind: ChangeKind) -> String? {
        switch kind {
        case .system, .byOption: nil
        case .scenario(let part): part
        case .starts(_, let part), .changes(_, let part): "\(part), if it is the lab's"
        }
    }

    private static func index(_ title: String, _ pages: [NamespacePage], introduction: String = "") -> String {
        "## \(title)\n\n" + introduction + pages.map(\.indexEntries).joined()
    }
}
