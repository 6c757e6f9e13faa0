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

/// Runs `$graphLookup`: breadth first, each document once. Reads the foreign collection only once.
final class GraphLookupRun: StageRun {
    private let stage: GraphLookupStage
    private let environment: PipelineEnvironment
    private var foreign: [BSONDocument]?
    /// The foreign documents by their values of `connectToField`.
    private var places: [KeyString: [Int]] = [:]
    private let observer: JoinQuery.Observer?
    /// The values whose matches the server would have cached.
    private var cached: Set<KeyString> = []

    /// Bytes of documents that one search may store: 100 MB, as in the server.
    private static let memoryLimit = 100 * 1_024 * 1_024

    init(_ stage: GraphLookupStage, _ environment: PipelineEnvironment) {
        self.stage = stage
        self.environment = environment
        observer = environment.observeJoin?(stage.from, .graph)
    }

    func push(_ document: BSONDocument, to next: StageOutput) throws(CommandError) -> Bool {
        let found = try search(from: document)
        return try next(try DocumentStage.set(stage.name, to: .array(found), in: document))
    }

    private func search(from document: BSONDocument) throws(CommandError) -> [BSONValue] {
        let all = try loaded()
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
            var searched: [BSONValue] = []
            for value in frontier {
                let key = KeyString(environment.constants.collation.key(value))
                let matches = places[key] ?? []
                if matches.isEmpty || cached.insert(key).inserted { searched.append(value) }
                try environment.budget.take(1 + matches.count / 32)
                for place in matches where visited.insert(place).inserted {
                    reached.append(place)
                }
            }
            if let observer, !searched.isEmpty {
                observer {
                    JoinQuery([[stage.connectTo.text: ["$in": .array(searched)]]], pipeline: nil, environment.constants)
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

    /// Reads the foreign collection and indexes it by `connectToField`.
    private func loaded() throws(CommandError) -> [BSONDocument] {
        if let foreign { return foreign }
        var documents: [BSONDocument] = []
        for document in try environment.read(stage.from) {
            if let restriction = stage.restriction {
                guard try restriction.matches(document, environment.constants) else { continue }
            }
            try places.add(documents.count, at: stage.connectTo, of: document, environment)
            documents.append(document)
        }
        foreign = documents
        return documents
    }
}
