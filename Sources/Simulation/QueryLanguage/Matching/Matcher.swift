package import BSON
import SimKernel

/// A query filter, parsed once: which documents it matches, and which key ranges can hold them.
package struct Matcher: Sendable {
    package let root: MatchNode
    package let filter: BSONDocument
    package let constants: ExpressionConstants
    /// The filter's equalities, if it consists of nothing else.
    package let equalities: PlainEqualities?
    /// The work of matching one document against a large filter.
    private var units = 0

    /// Throws the server's error for unknown operators and invalid operands.
    ///
    /// - Parameter variables: From the command's `let` and from outer pipelines.
    package init(
        _ filter: BSONDocument, variables: [String] = [], constants: ExpressionConstants = .none
    ) throws(CommandError) {
        self.filter = filter
        self.constants = constants
        let all = constants.variables.isEmpty ? variables : variables + constants.variables.keys
        root = try MatchParser.parse(filter, variables: all).collated(by: constants.collation)
        equalities = PlainEqualities(root)
        if filter.bytes.count > 512 { units = root.conditionCount / 32 }
    }

    /// Matches everything.
    package static let all = Matcher(root: .always)

    package init(root: MatchNode, constants: ExpressionConstants = .none) {
        filter = BSONDocument()
        self.constants = constants
        self.root = root
        equalities = PlainEqualities(root)
        if equalities == nil { units = root.conditionCount / 32 }
    }

    package var collation: Collation { constants.collation }

    package var isAlwaysTrue: Bool {
        if case .always = root { true } else { false }
    }

    /// Throws only errors of `$expr`, and when the input's work budget is exhausted.
    package func matches(_ document: BSONDocument) throws(CommandError) -> Bool {
        try matches(document, constants)
    }

    /// Matches with constants other than those given when the filter was parsed.
    func matches(_ document: BSONDocument, _ constants: ExpressionConstants) throws(CommandError) -> Bool {
        try WorkMeter.charge(units)
        var ignored: Int?
        return try root.matches(document, constants: constants, position: &ignored)
    }

    /// The array position for the positional operator `$`; nil if no array decided the match.
    package func matchedPosition(in document: BSONDocument) throws(CommandError) -> Int? {
        var position: Int?
        return try root.inServerOrder.matches(document, constants: constants, position: &position) ? position : nil
    }
}

extension MatchNode {
    /// The number of conditions, at all levels.
    var conditionCount: Int {
        switch self {
        case .all(let nodes), .any(let nodes), .none(let nodes): nodes.reduce(1) { $0 + $1.conditionCount }
        case .field(_, let predicate): predicate.conditionCount
        case .always, .never, .expression, .schema: 1
        }
    }

    /// The number of conditions and listed values, which determines the work of deriving bounds.
    package var termCount: Int {
        switch self {
        case .all(let nodes), .any(let nodes), .none(let nodes): nodes.reduce(1) { $0 + $1.termCount }
        case .field(_, let predicate): predicate.termCount
        case .always, .never, .expression, .schema: 1
        }
    }
}

extension MatchPredicate {
    var conditionCount: Int {
        switch self {
        case .elementMatches(let node): 1 + node.conditionCount
        case .elementSatisfies(let predicates), .not(let predicates): predicates.reduce(1) { $0 + $1.conditionCount }
        case .isIn(_, let patterns): 1 + patterns.count
        default: 1
        }
    }

    fileprivate var termCount: Int {
        switch self {
        case .elementMatches(let node): node.termCount
        case .elementSatisfies(let predicates), .not(let predicates): predicates.reduce(1) { $0 + $1.termCount }
        case .isIn(let values, let patterns): 1 + values.count + patterns.count
        case .collated(let comparison): comparison.given.termCount
        default: 1
        }
    }
}
