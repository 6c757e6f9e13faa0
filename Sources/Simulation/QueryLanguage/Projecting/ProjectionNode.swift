import BSON
import SimKernel

/// What a projection does with one field and the fields inside it.
indirect enum ProjectionNode: Sendable {
    case include
    case exclude
    case computed(Expression)
    case nested(ProjectionTree)
    case slice(skip: Int64?, count: Int64)
}

/// Fields by name, in the order of the specification.
struct ProjectionTree: Sendable {
    private(set) var fields: [(name: String, node: ProjectionNode)] = []

    subscript(name: String) -> ProjectionNode? {
        if fields.count > 64 {
            WorkMeter.spend(fields.count / 64)
            if WorkMeter.isExhausted { return nil }
        }
        for field in fields where UTF8Order.equal(field.name, name) { return field.node }
        return nil
    }

    /// - Parameter path: The path as the specification has it, for errors.
    /// - Throws: 31249 or 31250 if one of two paths contains the other or equals it.
    mutating func insert(_ node: ProjectionNode, at parts: ArraySlice<String>, of path: String) throws(CommandError) {
        guard let head = parts.first else { return }
        if fields.count > 64 { try WorkMeter.charge(fields.count / (parts.count > 1 ? 16 : 64)) }
        let place = fields.firstIndex { UTF8Order.equal($0.name, head) }
        guard parts.count > 1 else {
            guard place == nil else { throw .location(31250, "Path collision at \(path)") }
            fields.append((head, node))
            return
        }
        var inner = ProjectionTree()
        if let place {
            guard case .nested(let tree) = fields[place].node else {
                let rest = FieldPath(path).parts.dropFirst().joined(separator: ".")
                throw .location(31249, "Path collision at \(path) remaining portion \(rest)")
            }
            inner = tree
        }
        try inner.insert(node, at: parts.dropFirst(), of: path)
        if let place { fields[place].node = .nested(inner) } else { fields.append((head, .nested(inner))) }
    }

    /// The paths of all fields, if each is included; nil otherwise.
    var inclusions: [String]? {
        var paths: [String] = []
        for (name, node) in fields {
            switch node {
            case .include: paths.append(name)
            case .nested(let tree):
                guard let inner = tree.inclusions else { return nil }
                paths += inner.map { name + "." + $0 }
            default: return nil
            }
        }
        return paths
    }

    /// The expressions of computed fields, at any depth.
    var expressions: [Expression] {
        fields.flatMap { field -> [Expression] in
            switch field.node {
            case .computed(let expression): [expression]
            case .nested(let tree): tree.expressions
            default: []
            }
        }
    }

    /// Whether a field at any depth is computed; it appears even in documents that lack it.
    var hasComputed: Bool {
        fields.contains { field in
            switch field.node {
            case .computed: true
            case .nested(let tree): tree.hasComputed
            default: false
            }
        }
    }
}
