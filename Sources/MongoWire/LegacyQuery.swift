import BSON

/// OP_QUERY, with which a driver begins before it knows the server's version.
enum LegacyQuery {
    /// The commands that MongoDB 8.0 still accepts in it.
    private static let commands: Set<String> = [
        "hello", "isMaster", "ismaster", "buildInfo", "buildinfo", "saslStart", "saslContinue", "authenticate",
    ]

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
        let name: String = document.firstKey ?? ""
        let suffix = ".$cmd"
        guard namespace.hasSuffix(suffix), commands.contains(name) else {
            throw RequestError(
                code: 352, codeName: "UnsupportedOpQueryCommand",
                "Unsupported OP_QUERY command: \(name.prefix(100)). The client driver may require an upgrade.")
        }
        return WireCommand(database: String(namespace.dropLast(suffix.count)), document: document)
    }
}
