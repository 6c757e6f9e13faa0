import BSON
import ShellSyntax

/// The methods of `cluster` on a real cluster.
extension Machine {
    /// Nil in a sandbox.
    var remoteCatalog: RemoteCatalog? { world.remote.map(RemoteCatalog.init) }

    mutating func reading<Result>(
        at span: SourceSpan, _ read: () throws(ShellError) -> Result
    ) throws(Interruption) -> Result {
        do throws(ShellError) {
            return try read()
        } catch {
            try step(0, at: span)
            var placed: ShellError = error
            placed.span = span
            throw .error(placed)
        }
    }
}

extension RemoteCatalog.Shard {
    var document: BSONDocument {
        [
            "name": .string(name), "host": .string(host), "state": isDraining ? "draining" : "active",
            "chunks": .int64(Int64(chunks)), "documents": .int64(data.documents), "bytes": .int64(data.bytes),
        ]
    }
}

extension RemoteCatalog.Move {
    var document: BSONDocument {
        var document: BSONDocument = [
            "ns": .string(namespace), "from": .string(from), "to": .string(to), "min": .document(min),
            "max": .document(max), "documents": .int64(data.documents), "bytes": .int64(data.bytes),
            "start": .date(start), "end": .date(end ?? start), "state": error == nil ? "committed" : "failed",
        ]
        if let error { document.append("error", .string(error)) }
        return document
    }
}
