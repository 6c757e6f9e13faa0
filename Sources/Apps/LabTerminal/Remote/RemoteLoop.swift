import LabEngine
import LabShell
import LabViews
import SystemIO

/// The loop of a shell on a real cluster. It has no session and no journal, so nothing can run an input again.
struct RemoteLoop: InputLoop {
    let shell: RemoteShell
    let display: any Display
    let surface: () -> Surface
    let isScript: Bool
    /// Whether a script continues after an error.
    let keepsGoing: Bool
    let isJSON: Bool
    let canRedraw: Bool
    var outcome = ScriptOutcome()

    var prompt: String { "[real] \(TerminalText.cleanLine(shell.database))> " }
    var exits: ExitRequests { shell.exits }

    mutating func run(_ reader: InputReader) throws -> PlayResult {
        var isRunning = true
        while isRunning {
            let prompt: String = prompt
            switch try next(from: reader, prompt: prompt) {
            case .interrupted: continue
            case .end:
                if !isScript { try display.showLines([""], word: "end") }
                isRunning = false
            case .text(let line, let isAsTyped):
                if isScript { try echo(line) }
                let failures = outcome.failures
                isRunning = try handle(line, promptWidth: isAsTyped ? TextWidth.of(prompt) : nil, depth: 0)
                let hasFailed = outcome.failures > failures
                // The rest of a script or a paste may depend on the input that has failed or was stopped.
                if hasFailed || StopRequest.process.isRequested { reader.discardTypeahead() }
                if hasFailed, isRunning, isScript, !keepsGoing {
                    try display.problem(
                        "The script stopped at its first error. To continue after errors, use --keep-going.")
                    isRunning = false
                }
                StopRequest.process.reset()
            }
        }
        try display.showLines([], word: "end")
        return isScript ? outcome.result : .success
    }

    func next(from reader: InputReader, prompt: String) throws -> CompleteInput {
        try reader.next(prompt: prompt, isVariable: shell.variableNames.contains)
    }

    func echo(_ line: String) throws {
        if !line.allSatisfy(\.isWhitespace) { try display.echo(Secrets(in: line).redacted, prompt: prompt) }
    }

    mutating func handle(_ line: String, promptWidth: Int?, depth: Int) throws -> Bool {
        let typed = TypedLine(line)
        switch typed {
        case .empty: break
        case _ where typed.needsLab: try refuse("This command is only available in a lab. Type :help for a list.")
        case .problem(let message): try refuse(message)
        case .view("quit", _): return false
        case .view("clear", _): if canRedraw { try Console.write("\u{1B}[H\u{1B}[2J") }
        case .view(let word, let argument):
            switch RemoteView(shell: shell, surface: surface()).lines(word, argument) {
            case .success(let lines): try display.showLines(lines, word: word)
            case .failure(let problem): try refuse(problem.message)
            }
        case .input(.command(let text)): return try handle(command: text, promptWidth: promptWidth, depth: depth)
        case .input: try refuse(":undo is not available on a real cluster, where changes are permanent.")
        }
        return true
    }

    mutating func perform(command source: String, promptWidth: Int?) throws {
        var width: Int? = promptWidth
        var failure: (any Error)?
        let show: (Output) -> Void = { [surface] output in
            width = nil
            do {
                try Console.print(Self.lines(output, of: source, on: surface()).joined(separator: "\n"))
            } catch {
                failure = error
                _ = StopRequest.process.make()
            }
        }
        let result: ShellResult = shell.run(source, show: isJSON ? nil : show)
        if let failure { throw failure }
        // Ends the line on which the terminal has echoed ^C.
        if StopRequest.process.isRequested, !isScript { try Console.print("") }
        let secrets = Secrets(in: source)
        let error: ShellError? = result.error.map {
            Self.shown(secrets.isEmpty ? $0.withHint(for: source) : $0, without: secrets)
        }
        if error != nil { outcome.noteProblem() }
        if isJSON {
            let output: [Effect] = result.outputs.isEmpty ? [] : [.output(result.text)]
            try JSONDisplay().show(output + (error.map { [.error($0, source: secrets.redacted)] } ?? []))
        } else if let error {
            let rows: [String] = ErrorText(surface: surface()).rows(error, in: secrets.redacted, promptWidth: width)
            try display.showLines(rows.map { surface().paint($0, .red) }, word: "error")
        }
    }

    private static func lines(_ output: Output, of source: String, on surface: Surface) -> [String] {
        if let brief = output.brief { return BriefText(surface: surface).lines(brief) }
        let rows: [String] = ErrorText.rows(output.text)
        return HelpLines.areShown(by: source) ? HelpLines.broken(rows, on: surface) : rows
    }

    private static func shown(_ error: ShellError, without secrets: Secrets) -> ShellError {
        var error: ShellError = error
        if StopRequest.process.isRequested {
            error.span = nil
            error.remedy = "What was already sent to the cluster is not undone."
        }
        guard !secrets.isEmpty else { return error }
        error.span = nil
        error.message = secrets.removed(from: error.message)
        error.remedy = secrets.removed(from: error.remedy)
        error.details = secrets.removed(from: error.details)
        return error
    }
}
