import BSON
import QueryLanguage
import ShellSyntax
import Signatures
import SimKernel

private func leaving(_ name: String) -> Method {
    Method(
        name, [.any("code").optional], .computes,
        "Ends the input and, in a terminal, the script or the shell. A code other than 0 counts as a failed input."
    ) { machine, call in
        var exit = ShellError("", "\(name) is not allowed here.", at: call.span)
        let code: Double = try machine.number(of: call[0])
        exit.exitCode = machine.int32(code)
        exit.isCatchable = false
        throw Interruption.error(exit)
    }
}

/// Global functions of mongosh that are not part of JavaScript.
let shellFunctions: [Method] = [
    Method(
        "sleep", [.number("milliseconds")], .waits, "Lets virtual time pass, as wait does, without a summary.",
        example: "sleep(500)"
    ) { machine, call in
        let milliseconds = try machine.number(of: call[0])
        guard let span = Micros(exactly: (milliseconds * 1_000).rounded()), span >= 0 else {
            throw Interruption.error(
                ShellError(
                    "", "\(machine.describe(call[0])) is not a valid number of milliseconds.", at: call.span,
                    remedy: "For example: sleep(500)."))
        }
        try machine.countRaceAction()
        try machine.pass(span, call)
        return .undefined
    },
    leaving("exit"), leaving("quit"),
    Method("passwordPrompt", [], .computes, "On a real cluster, asks for a password without showing it.") {
        machine, call in
        if let password = machine.world.remote?.askForPassword() { return .string(password) }
        throw Interruption.error(
            ShellError(
                "", "Password prompts need a terminal and a real cluster.", at: call.span,
                remedy: "Write it as a string: pwd: \"secret\"."))
    },
]

private func word(_ name: String, _ example: String, _ word: @escaping @Sendable (String) -> ShellWord) -> Method {
    Method(name, [.string("name")], .reads, "The same as `\(name) NAME`.", example: "\(name)(\"\(example)\")") {
        machine, call in
        try machine.run(word(machine.string(call[0])), at: call.span)
        return machine.completion
    }
}

let convertShardKeyToHashed = Method(
    "convertShardKeyToHashed", [.any("value")], .computes, "The hash of a value in a hashed index.",
    example: "convertShardKeyToHashed(1)"
) { machine, call in
    let key = try machine.bson(of: call[0], at: call.span)
    return machine.value(of: .int64(HashedKey.hash(key)))
}

/// Functions that scripts for mongosh use.
let scriptFunctions: [Method] = [
    word("use", "shop") { .use($0) }, word("show", "dbs") { .show($0) }, convertShardKeyToHashed,
    Method("version", [], .computes, "The version of mongosh that this shell imitates.") { _, _ in .string("2.5.0")
    },
    Method("bsonsize", [.document("document")], .computes, "A document's size in bytes.", example: "bsonsize({ a: 1 })")
    { machine, call in .int(try machine.bsonDocument(call[0], at: call.span).bytes.count)
    },
    Method("disableTelemetry", [], .computes, "Has no effect: this shell sends no telemetry.") { _, _ in .undefined
    },
]
