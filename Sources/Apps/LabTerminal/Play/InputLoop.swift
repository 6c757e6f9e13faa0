import LabShell
import LabViews
import SystemIO

/// What the loops of a sandbox and of a real cluster share: commands that load a script or exit, and refusals.
protocol InputLoop {
    var display: any Display { get }
    var outcome: ScriptOutcome { get set }
    var prompt: String { get }
    var exits: ExitRequests { get }

    func next(from reader: InputReader, prompt: String) throws -> CompleteInput
    /// Shows a line of a script.
    func echo(_ line: String) throws
    /// Returns false if the line exits. `promptWidth` is the width of the prompt, if the line is the last on the screen.
    mutating func handle(_ line: String, promptWidth: Int?, depth: Int) throws -> Bool
    mutating func perform(command: String, promptWidth: Int?) throws
}

extension InputLoop {
    /// Returns false if the command exits.
    mutating func handle(command: String, promptWidth: Int?, depth: Int) throws -> Bool {
        if let path = LoadCall.path(in: command) { return try play(script: path, depth: depth) }
        let earlier = exits
        try perform(command: command, promptWidth: promptWidth)
        guard let code = exits.code(since: earlier) else { return true }
        if code != 0 { outcome.noteProblem() }
        return false
    }

    mutating func refuse(_ message: String) throws {
        outcome.noteProblem()
        try display.problem(message)
    }

    /// Handles a script's inputs as if they were typed, up to the first that fails. Returns false if one exits.
    private mutating func play(script path: String, depth: Int) throws -> Bool {
        let reader: InputReader
        do throws(PlainError) {
            reader = try LoadCall.reader(of: path, depth: depth)
        } catch {
            try refuse(error.message)
            return true
        }
        let failures = outcome.failures
        while case .text(let line, _) = try next(from: reader, prompt: prompt) {
            if line.allSatisfy(\.isWhitespace) { continue }
            try echo(line)
            guard try handle(line, promptWidth: TextWidth.of(prompt), depth: depth + 1) else { return false }
            if outcome.failures > failures {
                try display.problem("\(path) stopped at its first error.")
                break
            }
        }
        return true
    }
}
