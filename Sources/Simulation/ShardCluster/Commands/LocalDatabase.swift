import BSON
import QueryLanguage

/// The database `local`, which is not replicated. Here it holds only a member's oplog.
extension Cluster {
    /// Checks a command that was sent to `local`, whatever the state of its node.
    ///
    /// - Throws: IllegalOperation (20) on a router, 5255000 for a drop of the oplog, and the errors of a write.
    func checkUseOfLocal(_ request: CommandRequest) throws(CommandError) {
        if request.isOnRouter { throw .illegalOperation("Can't use 'local' database through mongos") }
        guard request.traits.contains(.write), case .onCollection? = request.definition?.privilege else { return }
        let name = try request.namespace()
        guard request.name == "drop" else { return try refuseLocalWrite(to: name) }
        if name == .oplog { throw .location(5_255_000, "can't drop live oplog while replicating") }
    }

    /// - Throws: InvalidNamespace (73) for the oplog, CommandNotSupported (115) for the rest of `local`.
    func refuseLocalWrite(to name: Namespace) throws(CommandError) {
        guard name.database == "local" else { return }
        throw name == .oplog
            ? .invalidNamespace("cannot write to \(name)") : .unavailable("Writing to the database local")
    }
}
