import ShellSyntax
import Signatures

/// Commands are synchronous, so the calls in a list have already run, one after the other.
let promiseNamespace = MemberTable(
    "Promise", "For code that was written for a driver",
    [
        Method("all", [.any("values")], .computes, "The values, as an array.") { machine, call in
            try machine.array(machine.elements(of: call[0], at: call.span))
        }
    ])
