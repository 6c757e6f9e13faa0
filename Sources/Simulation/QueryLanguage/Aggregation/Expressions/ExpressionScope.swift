package import BSON
import SimKernel

/// Variables of an expression that do not depend on a document.
package struct ExpressionConstants: Sendable {
    /// `$$NOW`, milliseconds since 1970.
    package var now: Int64
    /// `$$CLUSTER_TIME`.
    package var clusterTime: BSONTimestamp
    /// `$$USER_ROLES`.
    package var userRoles: [BSONValue] = []
    /// The command's `let`.
    package var variables: BSONDocument
    /// Nil where no command is run, as when a query is only checked.
    let random: RandomNumbers?
    /// How the command compares strings.
    package var collation = Collation.simple

    package init(
        now: Int64, clusterTime: BSONTimestamp, variables: BSONDocument = [:], random: RandomNumbers? = nil
    ) {
        self.now = now
        self.clusterTime = clusterTime
        self.variables = variables
        self.random = random
    }

    /// With variables whose values are computed one after the other, as a command's `let` does.
    ///
    /// - Throws: 4890500 for a reference to a field.
    package func evaluating(_ variables: BSONDocument) throws(CommandError) -> ExpressionConstants {
        var result = self
        for (name, value) in variables {
            do throws(CommandError) { try VariableName.check(name) } catch {
                throw error.inside("Invalid 'let' parameter")
            }
            let expression = try Expression(parsing: value, variables: result.variables.keys)
            guard !expression.readsDocument else {
                throw .location(
                    4_890_500,
                    "Command let Expression tried to access a field, but this is not allowed because"
                        + "Command let Expressions run before the query examines any documents.")
            }
            try result.set(name, to: try expression.evaluate([:], result))
        }
        return result
    }

    mutating func set(_ name: String, to value: BSONValue?) throws(CommandError) {
        try ValueLimits.check(bytes: variables.bytes.count + (try ValueLimits.admit(value, level: nil)))
        try WorkMeter.charge(variables.bytes.count / 1_024)
        variables[name] = value
    }

    package static let none = ExpressionConstants(now: 0, clusterTime: BSONTimestamp(raw: 0))

    /// No constants except a collation, for filters that outlive a command or get their variables later.
    package static func comparing(by collation: Collation) -> ExpressionConstants {
        var constants = none
        constants.collation = collation
        return constants
    }
}

/// The document and the variables that an expression can use.
struct ExpressionScope {
    static let randomNumber = "$rand"

    let root: BSONDocument
    let constants: ExpressionConstants
    /// Set inside a loop over a long array.
    var cache: PathCache?
    private var bound: [(name: String, value: BSONValue?)] = []

    init(_ root: BSONDocument, _ constants: ExpressionConstants) {
        self.root = root
        self.constants = constants
    }

    func binding(_ name: String, _ value: BSONValue?) -> ExpressionScope {
        var inner = self
        inner.bound.append((name, value))
        return inner
    }

    var variableCount: Int { bound.count }

    /// Where `$a` starts: the document, unless `$$CURRENT` was set to another value.
    var current: BSONValue? {
        bound.isEmpty ? .document(root) : value(of: "CURRENT")
    }

    @inline(__always)
    func value(at path: FieldPath, in container: BSONValue?) -> BSONValue? {
        guard case .document(let document) = container else { return path.value(in: container) }
        guard let cache else { return path.value(in: document) }
        return cache.value(at: path, in: document)
    }

    func value(of name: String) -> BSONValue? {
        if let found = bound.last(where: { $0.name == name }) { return found.value }
        switch name {
        case "ROOT", "CURRENT": return .document(root)
        case "NOW": return .date(constants.now)
        case "CLUSTER_TIME": return .timestamp(constants.clusterTime)
        case "USER_ROLES": return .array(constants.userRoles)
        case "REMOVE": return nil
        case Self.randomNumber: return .double(constants.random?.next() ?? 0)
        case "DESCEND": return .string("descend")
        case "PRUNE": return .string("prune")
        case "KEEP": return .string("keep")
        default:
            guard let cache else { return constants.variables[metered: name] }
            return cache.value(at: FieldPath(parts: [name]), in: constants.variables)
        }
    }
}
