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
    /// The places of the fields after the first `scannedFields`, by name. Unlike strings, these keys compare bytes.
    private var laterPlaces: [BSONValue: Int] = [:]

    private static let scannedFields: Int = 16

    subscript(name: String) -> ProjectionNode? { place(of: name).map { fields[$0].node } }

    private func place(of name: String) -> Int? {
        for place in 0..<min(fields.count, Self.scannedFields) where UTF8Order.equal(fields[place].name, name) {
            return place
        }
        return laterPlaces.isEmpty ? nil : laterPlaces[.string(name)]
    }

    /// - Parameter path: The path as the specification has it, for errors.
    /// - Throws: 31249 or 31250 if one of two paths contains the other or equals it.
    mutating func insert(_ node: ProjectionNode, at parts: ArraySlice<String>, of path: String) throws(CommandError) {
        guard let head = parts.first else { return }
        if fields.count > 64 { try WorkMeter.charge(1) }
        let place = place(of: head)
        if place == nil, fields.count >= Self.scannedFields { laterPlaces[.string(head)] = fields.count }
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
            // Releases the other reference, so that the insertion does not copy the tree.
            fields[place].node = .include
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
