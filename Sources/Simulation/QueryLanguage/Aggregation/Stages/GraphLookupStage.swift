import BSON

/// `$graphLookup`: a recursive search in another collection.
package struct GraphLookupStage: Sendable {
    let from: String
    let name: FieldPath
    let start: Expression
    let connectFrom: FieldPath
    let connectTo: FieldPath
    let maxDepth: Int64?
    let depthField: FieldPath?
    let restriction: Matcher?
    fileprivate let variables: [String]

    init(_ operand: BSONValue, variables: [String], constants: ExpressionConstants) throws(CommandError) {
        guard let document = operand.document else {
            throw .failedToParse(
                "the $graphLookup stage specification must be an object, but found \(operand.typeName)")
        }
        var texts: [String: String] = [:]
        var start: Expression?
        var maxDepth: Int64?
        var restriction: Matcher?
        for (key, value) in document {
            switch key {
            case "startWith": start = try Expression(parsing: value, variables: variables)
            case "maxDepth": maxDepth = try Self.depth(value)
            case "restrictSearchWithMatch":
                guard let filter = value.document else {
                    throw .location(40185, "restrictSearchWithMatch must be an object, found \(value.typeName)")
                }
                restriction = try Matcher(filter, variables: variables, constants: constants)
            case "from", "as", "connectFromField", "connectToField", "depthField":
                guard let text = value.string else {
                    throw .location(40103, "expected string as argument for \(key), found: \(value.typeName)")
                }
                texts[key] = text
            default: throw .location(40104, "Unknown argument to $graphLookup: \(key)")
            }
        }
        guard document["from"] != nil else {
            throw .failedToParse("missing 'from' option to $graphLookup stage specification: \(document.serverText)")
        }
        guard let from = texts["from"], let name = texts["as"], let start,
            let connectFrom = texts["connectFromField"], let connectTo = texts["connectToField"]
        else {
            throw .location(
                40105,
                "$graphLookup requires 'from', 'as', 'startWith', 'connectFromField', and 'connectToField' to be "
                    + "specified.")
        }
        self.from = from
        self.name = try FieldPath(checking: name)
        self.start = start
        self.connectFrom = try FieldPath(checking: connectFrom)
        self.connectTo = try FieldPath(checking: connectTo)
        self.maxDepth = maxDepth
        depthField = texts["depthField"].map { FieldPath($0) }
        self.restriction = restriction
        self.variables = variables
    }

    private static func depth(_ value: BSONValue) throws(CommandError) -> Int64 {
        guard let number = value.double else {
            throw .location(40100, "maxDepth requires numeric argument, found \(value.typeName)")
        }
        guard number >= 0 else {
            throw .location(40101, "maxDepth requires a nonnegative argument, found: \(value.serverText)")
        }
        guard let depth = Int64(exactly: number) else {
            throw .location(40102, "maxDepth could not be represented as a long long: \(value.serverText)")
        }
        return depth
    }
}

/// Runs `$graphLookup`: breadth first, each document once, with a query for each depth.
final class GraphLookupRun: StageRun {
    private let stage: GraphLookupStage
    private let environment: PipelineEnvironment
    private let collection: (any JoinedCollection)?
    /// The foreign documents that have been read, and their ids.
    private var all: [BSONDocument] = []
    private var ids: Set<KeyString> = []
    private var hasReadAll = false
    /// The foreign documents by their values of `connectToField`.
    private var places: [KeyString: [Int]] = [:]
    /// The values whose matches the server would have cached.
    private var cached: Set<KeyString> = []

    /// Bytes of documents that one search may store: 100 MB, as in the server.
    private static let memoryLimit = 100 * 1_024 * 1_024

    init(_ stage: GraphLookupStage, _ environment: PipelineEnvironment) {
        self.stage = stage
        self.environment = environment
        collection = environment.join?(stage.from, .graph)
    }

    func push(_ document: BSONDocument, to next: StageOutput) throws(CommandError) -> Bool {
        let found = try search(from: document)
        return try next(try DocumentStage.set(stage.name, to: .array(found), in: document))
    }

    private func search(from document: BSONDocument) throws(CommandError) -> [BSONValue] {
        var frontier: [BSONValue] = []
        switch try stage.start.evaluate(ExpressionScope(document, environment.constants)) {
        case .array(let values)?: frontier = values
        case let value?: frontier = [value]
        case nil: break
        }
        var visited: Set<Int> = []
        var found: [BSONValue] = []
        var bytes = 0
        var depth: Int64 = 0
        while !frontier.isEmpty, depth <= stage.maxDepth ?? .max {
            var reached: [Int] = []
            let keys = frontier.map { KeyString(environment.constants.collation.key($0)) }
            try read(zip(frontier, keys).filter { !cached.contains($0.1) }.map(\.0))
            for key in keys {
                let matches = places[key] ?? []
                if !matches.isEmpty { cached.insert(key) }
                try environment.budget.take(1 + matches.count / 32)
                for place in matches where visited.insert(place).inserted {
                    reached.append(place)
                }
            }
            environment.budget.spend(copying: reached.map { all[$0] })
            try environment.budget.check()
            frontier = []
            for place in reached.sorted() {
                let shown = try shown(all[place], depth)
                bytes += shown.bytes.count
                guard bytes <= Self.memoryLimit else {
                    throw .location(40099, "$graphLookup reached maximum memory consumption")
                }
                found.append(.document(shown))
                _ = stage.connectFrom.visit(all[place], leaf: .expanded) { element in
                    guard let value = element.value else { return false }
                    if case .array = value, element.arrayOffset == nil { return false }
                    frontier.append(value)
                    return false
                }
            }
            depth += 1
        }
        return found
    }

    private func shown(_ document: BSONDocument, _ depth: Int64) throws(CommandError) -> BSONDocument {
        guard let field = stage.depthField else { return document }
        return try DocumentStage.set(field, to: .int64(depth), in: document)
    }

    /// Reads the documents that have one of these values.
    private func read(_ values: [BSONValue]) throws(CommandError) {
        guard let collection, !values.isEmpty else { return }
        func query() throws(CommandError) -> JoinQuery {
            var restricted = try Pipeline([], variables: stage.variables)
            restricted.stages = stage.restriction.map { [.match($0)] } ?? []
            return try JoinQuery(
                filter: stage.connectTo.filter(equalToAnyOf: values), pipeline: restricted, environment)
        }
        guard hasReadAll || collection.isWorthReading else {
            return try keep(
                environment.budget.releasing { () throws(CommandError) in try collection.results(of: query()) })
        }
        collection.countSaved(query)
        if !hasReadAll { try keep(collection.allDocuments(environment.budget)) }
        hasReadAll = true
    }

    private func keep(_ documents: [BSONDocument]) throws(CommandError) {
        for document in documents {
            guard try stage.restriction?.matches(document, environment.constants) ?? true,
                ids.insert(KeyString(document["_id"] ?? .document(document))).inserted
            else { continue }
            try environment.budget.hold(document)
            try places.add(all.count, at: stage.connectTo, of: document, environment)
            all.append(document)
        }
    }
}
