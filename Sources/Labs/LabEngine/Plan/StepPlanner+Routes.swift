import LabFormat
import ShellSyntax

extension StepPlanner {
    func solutions() throws(SessionError) -> [Route] {
        var routes: [Route] = []
        let references = step.referenceSolutions
        for (index, solution) in references.enumerated() {
            let isOwn = index == 0 && references.count > step.solutions.count
            routes.append(try route(solution.name ?? "", isOwn, solution.source, fails: [], line: step.line))
        }
        return routes
    }

    func wrongs() throws(SessionError) -> [Route] {
        var routes: [Route] = []
        for wrong in step.wrongs {
            let fails = wrong.fails.map { words.text($0.name) }
            routes.append(try route(wrong.name, false, wrong.source.text, fails: fails, line: wrong.line))
        }
        return routes
    }

    private func route(
        _ name: String, _ isOwn: Bool, _ source: String, fails: [String], line: Int
    ) throws(SessionError) -> Route {
        let text = words.shell(source)
        let commands = try parsed(line) { () throws(SyntaxDiagnostic) in try CommandSplit.commands(text) }
        return Route(name: name, isOwn: isOwn, commands: commands, text: text, fails: fails, line: line)
    }

    /// Runs a parser; adds the lab and the block's line to its error.
    func parsed<T>(_ line: Int, _ body: () throws(SyntaxDiagnostic) -> T) throws(SessionError) -> T {
        do {
            return try body()
        } catch {
            throw .unreadable(lab: lab, line: line, message: error.text)
        }
    }
}
