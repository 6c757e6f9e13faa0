import BSON
import CloudPlatform
import LabSandbox
import PlatformCore
import Signatures

/// Stored editions may pass `all`, which has no effect.
private let riskOptions: [MethodOption] = [MethodOption("all", .flag, "", isHidden: true)]

let risksFunction: Method = Method(
    "risks", [.options(riskOptions).optional], .reads, "What would be reckless in production, the worst first.",
    example: "risks().map(risk => risk.message)",
    fields: ["id": "the kind of risk", "subject": "what it concerns", "message": "the figures and the advice"]
) { (machine, call) throws(Interruption) in
    let sandbox = try machine.simulation(for: "risks", at: call.span).copy
    guard call.arguments.isEmpty || sandbox.rules.hasOldNames else {
        throw .error(ShellError("TypeError", "risks takes no arguments.", at: call.span))
    }
    let causes = sandbox.riskCauses
    try machine.step(50 * causes.count, at: call.span)
    let documents = causes.risks.map { risk -> BSONValue in
        ["id": .string(risk.kind.rawValue), "subject": .string(risk.subject), "message": .string(risk.message)]
    }
    return machine.value(of: .array(documents))
}
