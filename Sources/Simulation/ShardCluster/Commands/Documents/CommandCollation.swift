import BSON
import QueryLanguage
import ShardStorage

extension CommandArguments {
    /// The command's or statement's own collation; nil if it has none, or an empty one.
    func collation() throws(CommandError) -> Collation? {
        guard let given = try document("collation"), !given.isEmpty else { return nil }
        return try Collation(given)
    }

    /// The `collation` of a create command.
    func newCollation() throws(CommandError) -> Collation {
        guard let given = try document("collation") else { return .simple }
        return try Collation(given, at: "\(command).collation")
    }

    /// Shard keys are compared byte by byte, so a collection with a default collation must ask for that explicitly.
    ///
    /// - Throws: BadValue (2).
    func requireSimpleCollation(of name: String, default standard: Collation = .simple) throws(CommandError) {
        guard let given = try document("collation") else {
            guard !standard.isSimple else { return }
            throw .badValue(
                "If no collation was specified, the collection collation must be {locale: 'simple'}, but found: "
                    + standard.serverText)
        }
        if given["locale"]?.string ?? "simple" == "simple", try Collation(given).isSimple { return }
        throw .badValue("The collation for \(name) must be {locale: 'simple'}, but found: \(given.serverText)")
    }
}

extension Cluster {
    /// The collation of a collection or view, which applies to commands that name none.
    func defaultCollation(of name: Namespace) -> Collation {
        guard hasDefaultCollations else { return .simple }
        return catalog.views[name]?.collation ?? firstShare(of: name)?.options?.collation ?? .simple
    }

    /// The constants of a command on a collection: its collation, and the values of its `let`.
    func constants(_ arguments: CommandArguments, on name: Namespace?) throws(CommandError) -> ExpressionConstants {
        var constants = constants()
        // `name.map(defaultCollation)` would copy the cluster into a closure.
        let standard: Collation = if let name { defaultCollation(of: name) } else { .simple }
        constants.collation = try arguments.collation() ?? standard
        guard let variables = try arguments.document("let") else { return constants }
        return try constants.evaluating(variables)
    }
}
