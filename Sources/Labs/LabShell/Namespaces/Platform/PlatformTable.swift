import BSON
import CloudPlatform
import PlatformCore

/// The method table of a platform namespace. `own` are methods that the shell implements; they are listed first.
func platformTable(_ namespace: PlatformNamespace, own: [Method] = []) -> MemberTable {
    LabShell.namespace(
        namespace.name, namespace.summary,
        own + namespace.methods.filter { !$0.isInternal }.map { Method($0, of: namespace.name) })
}

extension Method {
    fileprivate convenience init(_ declared: PlatformMethod, of namespace: String) {
        let name = "\(namespace).\(declared.name)"
        let effect: Effect = declared.onlyReads != nil ? .readsOrWrites : declared.writes ? .writes : .reads
        var onlyReads: ReadTest?
        if let test = declared.onlyReads {
            onlyReads = { machine, call in test(call.arguments.map { (try? machine.bson(of: $0, at: nil)) ?? .null }) }
        }
        self.init(
            declared.name, declared.parameters, effect, declared.summary,
            example: declared.isProperty ? name : "\(name)(\(declared.example))", unit: declared.unit,
            isProperty: declared.isProperty, fields: declared.fields, onlyReads: onlyReads
        ) { machine, call in
            let value = try machine.platform(name, call.arguments, parameters: declared.parameters, at: call.span)
            guard let caption = declared.caption else { return value }
            // The caption hides the reply's fields.
            if case .string(let text)? = machine.ownMember(value, "warning") { try machine.warn("Warning: " + text) }
            return machine.captioned(value, caption)
        }
    }
}
