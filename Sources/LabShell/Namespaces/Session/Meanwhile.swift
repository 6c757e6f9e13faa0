import BSON
import LabSandbox
import ShellSyntax
import SimKernel

/// The function that `meanwhile` calls beside a command, as a second shell would.
struct Onlooker {
    let function: Value
    let span: SourceSpan
    let every: Micros
    /// When it is called next.
    var next: Micros
    /// What it printed last; only a change is printed again.
    var shown = ""
    var error: Interruption?
}

let meanwhileMethod = Method(
    "meanwhile", [.function("command"), .function("look"), .document("options").optional], .readsOrWrites,
    "Runs a command and looks at the cluster beside it, as a second shell does: prints what the second function returns every minute, or at the interval given as every, if it has changed.",
    example: "meanwhile(() => sh.reshardCollection(\"shop.orders\", { region: 1 }), () => db.currentOp().inprog.length)"
) { (machine, call) throws(Interruption) in
    var every: Micros = .minutes(1)
    for (key, value) in try machine.fields(of: call[2].isNullish ? try machine.document([]) : call[2], at: call.span) {
        guard key == "every" else {
            throw .error(
                ShellError("", "meanwhile has no option \(key).", at: call.span, remedy: "It knows every."))
        }
        every = max(1_000, try machine.span(value, named: key, call))
    }
    let outer = machine.onlooker
    machine.onlooker = Onlooker(function: call[1], span: call.span, every: every, next: machine.world.now + every)
    defer { machine.onlooker = outer }
    let result = try machine.call(call[0], [], at: call.span)
    if let error = machine.onlooker?.error { throw error }
    return result
}

extension Machine {
    /// Sends a command; an onlooker is called until the reply is there.
    mutating func run(_ command: BSONDocument, on database: String) -> BSONDocument {
        let (world, node) = (world, connection.node)
        guard let onlooker, !isOnCopy else { return world.run(command, database: database, on: node) }
        return world.run(command, database: database, on: node, every: onlooker.every, from: onlooker.next) { sandbox in
            self.look(at: copy sandbox)
        }
    }

    /// Lets time pass with `wait`, and calls an onlooker in between.
    mutating func passLooking(
        _ span: Micros, _ wait: (inout Machine, Micros) throws(Interruption) -> Void
    ) throws(Interruption) {
        let end = world.now.addingReportingOverflow(span).partialValue
        while let next = onlooker?.next, !isOnCopy, next <= end, !StopRequest.isMade {
            try wait(&self, max(next - world.now, 0))
            look(at: world.copy)
        }
        try wait(&self, onlooker == nil ? span : max(end - world.now, 0))
    }

    /// Calls the onlooker on a copy of the cluster, so that it can't disturb the command.
    private mutating func look(at sandbox: Sandbox) {
        guard var current = onlooker else { return }
        current.next = sandbox.now + current.every
        onlooker = current
        guard current.error == nil else { return }
        do throws(Interruption) {
            var brief: Brief?
            let shown = try onCopy(of: sandbox) { (machine) throws(Interruption) in
                let value = try machine.call(current.function, [], at: current.span)
                guard let text = try machine.resultText(value) else { return .undefined }
                brief = try machine.brief(of: value, whole: text)
                return .string(text)
            }
            guard case .string(let text) = shown, text != current.shown else { return }
            try print(text, brief: brief)
            onlooker?.shown = text
        } catch {
            onlooker?.error = error
        }
    }
}
