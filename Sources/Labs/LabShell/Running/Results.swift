import LabSandbox
import ShellSyntax
import SimKernel

extension Machine {
    /// Runs an input and prints its value.
    mutating func runAndPrint(_ statements: [Statement]) throws(Interruption) -> Value {
        do throws(Interruption) {
            try runSettling(statements)
        } catch {
            // A successful db.shutdownServer() ends with a network error.
            if case .error(let failure) = error, failure.isCatchable { try settle() }
            guard case .error(let exit) = error, let code = exit.exitCode else { throw error }
            if !leaveProgram() { state.exits.record(code: code) }
            completion = .undefined
        }
        let value = completion
        try printCompletion()
        try settle()
        return value
    }

    /// Prints the value of the last statement once.
    mutating func printCompletion() throws(Interruption) {
        let value = completion
        if let text = try resultText(value) { try print(text, brief: try brief(of: value, whole: text)) }
        completion = .undefined
    }

    /// What the prompt shows for an input's value; nil if it shows nothing.
    mutating func resultText(_ value: Value) throws(Interruption) -> String? {
        guard case .object(let reference) = value else { return Inspector.result(value, in: &self) }
        if let caption = captions[reference] { return caption.isEmpty ? nil : caption }
        switch state.heap[reference] {
        case .cursor(let cursor):
            if let caption = cursor.changeStreamCaption { return caption }
            return try page(of: reference)
        case .method(let method, .undefined) where method.name == "help": return HelpText.overview
        case .namespace(let name): return HelpText.topic(name)
        default: return Inspector.result(value, in: &self)
        }
    }

    /// The error that ends an input. At the step limit it replaces whatever error the interrupted work has caused.
    mutating func finalError(_ interruption: Interruption) -> ShellError {
        let isAtStepLimit = steps > limits.steps || meter.isExhausted
        var error = shellError(interruption).abridged
        error.hint = error.fileHint ?? strayWrite?.hint
        guard isAtStepLimit, world.remote == nil, !isCheck, !stop.isRequested else { return error }
        var limit = stepLimitError(at: error.span)
        limit.remedy = "The input was undone. " + limit.remedy
        limit.undoesInput = true
        return limit
    }

    /// Converts an interruption to the error that the shell's caller gets.
    mutating func shellError(_ interruption: Interruption) -> ShellError {
        switch interruption {
        case .error(var error):
            if error.details.isEmpty { error.details = details(of: error) }
            return error
        case .noData(let what, let span): return ShellError("", "There is no data yet: \(what).", at: span)
        case .thrown(let value, let span):
            if case .object(let reference) = value, case .error(let fields) = state.heap[reference] {
                var error = ShellError("Error", "", at: span)
                if case .string(let name) = fields["name"] { error.name = name }
                if case .string(let message) = fields["message"] { error.message = message }
                if case .number(let code) = fields["code"] { error.code = Int32(exactly: code) }
                if case .string(let codeName) = fields["codeName"] { error.codeName = codeName }
                if caughtFailedCalls.contains(reference) { error.cause = .notAFunction }
                error.labels = errorLabels(fields)
                error.properties = properties(of: fields)
                error.details = details(of: error)
                return error
            }
            return ShellError("Error", "Uncaught \(describe(value))", at: span)
        }
    }

    /// The labels of an error that was caught.
    func errorLabels(_ fields: PropertyMap) -> [String] {
        guard case .object(let list)? = fields["errorLabels"], case .array(let values) = state.heap[list] else {
            return []
        }
        return values.compactMap { if case .string(let text) = $0 { text } else { nil } }
    }

    /// Moves the state out. The machine must not hold a second reference, or reclaiming would copy the heap.
    mutating func finish() -> ShellState {
        var kept = ShellState(database: "")
        swap(&kept, &state)
        return kept
    }
}
