import Signatures

/// Builds a namespace's table and adds a `help()` method to it.
func namespace(_ name: String, _ summary: String, _ methods: [Method]) -> MemberTable {
    let help = Method("help", [], .computes, "Lists the methods of \(name).", example: "\(name).help()") { _, _ in
        .string(HelpText.topic(name) ?? "")
    }
    return MemberTable(name, summary, methods + [help])
}

/// A method that forwards its call to the platform.
func platformMethod(
    _ namespace: String, _ name: String, _ parameters: [Parameter] = [], _ effect: Method.Effect, _ summary: String,
    example: String = "", unit: String? = nil, isProperty: Bool = false, caption: String? = nil
) -> Method {
    Method(name, parameters, effect, summary, example: example, unit: unit, isProperty: isProperty) { machine, call in
        let value = try machine.platform("\(namespace).\(name)", call.arguments, parameters: parameters, at: call.span)
        return caption.map { machine.captioned(value, $0) } ?? value
    }
}
