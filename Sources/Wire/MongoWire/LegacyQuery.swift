import BSON

/// OP_QUERY, which a driver uses for its first handshake, before it knows the server's version.
enum LegacyQuery {
    static func command(_ frame: UnsafeRawBufferPointer) -> Result<WireCommand, RequestError> {
        do throws(RequestError) { return .success(try read(frame)) } catch { return .failure(error) }
    }

    private static func read(_ frame: UnsafeRawBufferPointer) throws(RequestError) -> WireCommand {
        var reader = ByteReader(frame, from: MessageHeader.byteCount)
        // Flags come before the namespace, and the numbers to skip and to return after it.
        guard reader.take(4) != nil, let namespace = reader.cString(), reader.take(8) != nil else {
            throw .invalidBSON("the query is incomplete")
        }
        let query: BSONDocument = try reader.document()
        let document: BSONDocument = query["$query"]?.document ?? query
        let suffix = ".$cmd"
        guard namespace.hasSuffix(suffix) else { throw .unsupportedQuery("find") }
        return WireCommand(database: String(namespace.dropLast(suffix.count)), document: document)
    }
}
