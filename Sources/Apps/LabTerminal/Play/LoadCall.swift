import ShellSyntax
import SystemIO

/// `load("setup.js")`: the lines of a script become inputs, as if they were typed.
enum LoadCall {
    /// How deeply scripts may load each other.
    private static let maxDepth = 10

    /// - Parameter depth: how many scripts are being loaded already.
    static func reader(of path: String, depth: Int) throws(PlainError) -> InputReader {
        guard depth < maxDepth else {
            throw PlainError("Scripts are nested more than \(maxDepth) levels deep. Does one load itself?")
        }
        return InputReader(try ScriptLines(path: path))
    }

    /// The script's path, if the line is only a call of `load`. Otherwise `load` is a namespace.
    static func path(in line: String) -> String? {
        guard line.contains("load"), case .success(let program) = Parser.parse(line), program.statements.count == 1,
            case .expression(let expression) = program.statements[0].kind,
            case .call(let callee, let arguments, _) = expression.kind, case .identifier("load") = callee.kind,
            arguments.count == 1, case .value(let argument) = arguments[0], case .string(let path) = argument.kind
        else { return nil }
        return path
    }
}
