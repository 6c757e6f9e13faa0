import Signatures

/// Options that several methods of a table share, so that the reference lists them once.
struct OptionGroup {
    var methods: [String]
    /// The method whose options these methods also accept. `options` holds only the additional ones.
    let includes: String?
    let options: [MethodOption]
    private let names: [String]

    static func groups(of methods: [Method]) -> [OptionGroup] {
        var groups: [OptionGroup] = []
        for method in methods {
            for options in method.parameters.compactMap(\.options) {
                let names = options.map(\.name)
                if let known = groups.firstIndex(where: { $0.names == names }) {
                    groups[known].methods.append(method.name)
                    continue
                }
                let included = groups.first { $0.includes == nil && Set($0.names).isSubset(of: names) }
                groups.append(
                    OptionGroup(
                        methods: [method.name], includes: included?.methods.first,
                        options: options.filter { included?.names.contains($0.name) != true }, names: names))
            }
        }
        return groups
    }
}
