import BSON
import QueryLanguage
import ShardStorage
import SimKernel

/// Views are part of the catalog: they are made, changed and dropped by the commands for collections.
extension Cluster {
    /// The maximum nesting depth of views.
    private static let depthLimit = 20

    /// create with `viewOn`. Repeating the same call succeeds.
    mutating func createView(_ name: Namespace, _ arguments: CommandArguments) throws(CommandError) -> CommandOutcome {
        guard let viewOn = try arguments.string("viewOn") else {
            throw .invalidOptions("'pipeline' requires 'viewOn' to also be specified")
        }
        guard !viewOn.isEmpty else { throw .badValue("'viewOn' cannot be empty") }
        guard running.transaction == nil else {
            throw .operationNotSupportedInTransaction("Cannot create a view in a multi-document transaction.")
        }
        let view = ViewDefinition(
            viewOn: viewOn, pipeline: try arguments.array("pipeline") ?? [], collation: try arguments.newCollation())
        if let old = catalog.views[name] {
            guard BSONValue.compare(.document(old.options), .document(view.options)) != 0 else {
                return .reply(success(), latency: CommandCosts.catalogRead)
            }
            guard old.collation == view.collation else {
                throw .namespaceExists(
                    "namespace \(name) already exists, but with collation: \(old.collation.serverText) rather than "
                        + view.collation.serverText)
            }
            throw .namespaceExists(
                old.viewOn == viewOn
                    ? "namespace \(name) already exists, but with pipeline \(Self.text(old.pipeline)) rather than "
                        + Self.text(view.pipeline)
                    : "namespace \(name) already exists, but is a view on \(name.database).\(old.viewOn) rather than "
                        + "\(name.database).\(viewOn)")
        }
        if let stored = firstShare(of: name) {
            let options: BSONDocument = ["uuid": .binary(BSONBinary(subtype: 4, bytes: stored.uuid))]
            throw .namespaceExists(
                "namespace \(name) already exists, but with different options: \(options.serverText)")
        }
        try requireWritable(name)
        let checked = try Namespace(checking: name.database, name.collection)
        try check(view, as: checked)
        _ = try databasePrimary(name.database)
        catalog.views[checked] = view
        if !view.collation.isSimple { hasDefaultCollations = true }
        recordCatalogChange(
            DefinitionChange(kind: .create, description: view.options, fields: ["nsType": "view"]), of: checked)
        return .reply(success(), latency: CommandCosts.metadata)
    }

    /// The server shows a pipeline as a document with the positions as names.
    private static func text(_ pipeline: [BSONValue]) -> String {
        BSONDocument(pipeline.enumerated().map { (String($0.offset), $0.element) }).serverText
    }

    /// collMod of a view: replaces its source, its pipeline or both.
    mutating func modifyView(_ name: Namespace, _ arguments: CommandArguments) throws(CommandError) -> CommandOutcome {
        for option in arguments.document.keys.dropFirst()
        where !["viewOn", "pipeline", "dryRun"].contains(option) && !CommandArguments.isGeneric(option) {
            throw .invalidOptions("option not supported on a view: \(option)")
        }
        guard var view = catalog.views[name] else { throw .namespaceNotFound("ns does not exist: \(name)") }
        if let viewOn = try arguments.string("viewOn") { view.viewOn = viewOn }
        if let pipeline = try arguments.array("pipeline") { view.pipeline = pipeline }
        try check(view, as: name)
        catalog.views[name] = view
        recordCatalogChange(DefinitionChange(kind: .modify, description: view.options), of: name)
        return .reply(success(), latency: CommandCosts.metadata)
    }

    /// - Throws: InvalidNamespace (73), OptionNotSupportedOnView (167), GraphContainsCycle (5), ViewDepthLimitExceeded (165)
    ///   and the errors of the pipeline.
    private func check(_ view: ViewDefinition, as name: Namespace) throws(CommandError) {
        guard (try? Namespace(checking: name.database, view.viewOn)) != nil else {
            throw .invalidNamespace("invalid name for 'viewOn': \(view.viewOn)")
        }
        for (index, stage) in view.pipeline.enumerated() {
            guard let operation = stage.document?.firstKey, ["$out", "$merge"].contains(operation) else { continue }
            throw CommandError(
                .optionNotSupportedOnView,
                "Invalid pipeline for view \(name) :: caused by :: The aggregation stage \(operation) in "
                    + "location \(index) of the pipeline cannot be used in the view definition of \(name) because it "
                    + "writes to disk")
        }
        _ = try Pipeline(view.pipeline, constants: .comparing(by: view.collation))
        try follow(view, from: name, path: [name])
    }

    /// Checks the view's sources recursively for cycles, excessive depth and conflicting collations.
    private func follow(_ view: ViewDefinition, from name: Namespace, path: [Namespace]) throws(CommandError) {
        guard path.count <= Self.depthLimit else {
            throw CommandError(
                .viewDepthLimitExceeded, "View depth limit exceeded; maximum depth is \(Self.depthLimit)")
        }
        for source in view.sources.map({ Namespace(name.database, $0) }) {
            if source == path[0] {
                let circle = ([path[0]] + path + [source]).map(\.text).joined(separator: " => ")
                throw CommandError(.graphContainsCycle, "View cycle detected: \(circle)")
            }
            guard let next = catalog.views[source] else { continue }
            guard next.collation == view.collation else {
                throw CommandError(
                    .optionNotSupportedOnView, "View \(name) has conflicting collation with view \(source)")
            }
            try follow(next, from: source, path: path + [source])
        }
    }
}

extension Cluster {
    /// Rejects a view, for commands that work on collections only.
    ///
    /// - Throws: CommandNotSupportedOnView (166).
    func requireNoView(_ name: Namespace) throws(CommandError) {
        guard !catalog.views.isEmpty, catalog.views.contains(name) else { return }
        throw CommandError(.commandNotSupportedOnView, "Namespace \(name) is a view, not a collection")
    }

    /// The namespaces of a database's views, in order.
    func views(in database: String) -> [(name: Namespace, view: ViewDefinition)] {
        catalog.views.filter { $0.0.database == database }.map { (name: $0.0, view: $0.1) }
    }

    /// Whether a node lists a database's views: routers do, and the members of its primary shard.
    func showsViews(of database: String, at node: NodeAddress) -> Bool {
        guard !catalog.views.isEmpty else { return false }
        switch node {
        case .router: return true
        case .primary(let shard), .member(let shard, _): return catalog.database(database)?.primary == shard
        default: return false
        }
    }

    /// The entries of `listCollections` for views, and for the collection that holds their definitions.
    func viewEntries(of database: String) -> [BSONDocument] {
        let views = views(in: database)
        guard !views.isEmpty else { return [] }
        let definitions: BSONDocument = [
            "name": .string(Self.viewCollection), "type": "collection", "options": [:], "info": ["readOnly": false],
        ]
        return [definitions]
            + views.map { name, view in
                [
                    "name": .string(name.collection), "type": "view", "options": .document(view.options),
                    "info": ["readOnly": true],
                ]
            }
    }

    static let viewCollection = "system.views"

    /// The documents of `system.views`.
    func viewDocuments(of database: String) -> [BSONDocument] {
        views(in: database).map { name, view in
            var document: BSONDocument = ["_id": .string(name.text)]
            document.append(fieldsOf: view.options)
            return document
        }
    }
}
