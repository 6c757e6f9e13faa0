import ShellSyntax
import SimKernel

/// `exit` and `quit` end the shell where they stand alone; the front end sees to that.
private func leaving(_ name: String) -> Method {
    Method(name, [.any("code").optional], .computes, "Exits the shell. It must be on a line of its own.") {
        (_, call) throws(Interruption) in
        throw .error(
            ShellError(
                "", "\(name) must be on a line of its own.", at: call.span, remedy: "Type exit; your work is saved."))
    }
}

/// What mongosh has beside the functions of JavaScript.
let shellFunctions: [Method] = [
    Method(
        "sleep", [.number("milliseconds")], .waits, "Lets virtual time pass, as wait does, without a summary.",
        example: "sleep(500)"
    ) { (machine, call) throws(Interruption) in
        let milliseconds = try machine.number(of: call[0])
        guard let span = Micros(exactly: (milliseconds * 1_000).rounded()), span >= 0 else {
            throw .error(
                ShellError(
                    "", "\(machine.describe(call[0])) is not a valid number of milliseconds.", at: call.span,
                    remedy: "For example: sleep(500)."))
        }
        try machine.pass(span, call)
        return .undefined
    },
    leaving("exit"), leaving("quit"),
    Method("passwordPrompt", [], .computes, "On a real cluster, asks for a password without showing it.") {
        (machine, call) throws(Interruption) in
        if let password = machine.world.remote?.askForPassword() { return .string(password) }
        throw .error(
            ShellError(
                "", "Password prompts need a terminal and a real cluster.", at: call.span,
                remedy: "Write it as a string: pwd: \"secret\"."))
    },
]
