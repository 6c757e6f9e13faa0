import Signatures

extension [MethodOption] {
    /// All options including nested ones, each named by its path: `behavior.scaleUp.policies[].type`.
    var listed: [(name: String, text: String)] {
        flatMap { option in
            let prefix = if case .documents = option.kind { option.name + "[]." } else { option.name + "." }
            return [(option.name, option.text)] + option.inner.listed.map { (prefix + $0.name, $0.text) }
        }
    }
}

extension MethodOption {
    /// The option's summary, type, range and default.
    fileprivate var text: String {
        let type = kind.inWords
        let rest = standard.isEmpty ? "" : " Default: \(standard)."
        return "\(summary) \(type.prefix(1).uppercased() + type.dropFirst())." + rest
    }
}
