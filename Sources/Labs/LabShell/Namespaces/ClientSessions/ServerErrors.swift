import BSON
import ShellSyntax

/// Errors of the server as the driver throws them.
extension ShellError {
    /// Reply fields that are not copied to `properties`, because they are renamed or dropped.
    private static let renamed: Set<String> = [
        "ok", "errmsg", "code", "codeName", "errorLabels", "$clusterTime", "operationTime",
    ]

    /// - Parameter document: a failed command's reply, or one of its `writeErrors`. Its fields, such as `keyValue` and
    ///   `errInfo`, become the error's.
    init(server document: BSONDocument, at span: SourceSpan?) {
        self.init("MongoServerError", document["errmsg"]?.string ?? "the command failed", at: span)
        code = document["code"]?.int64.flatMap { Int32(exactly: $0) }
        codeName = document["codeName"]?.string
        labels = document["errorLabels"]?.array?.compactMap(\.string) ?? []
        for (key, value) in document where !Self.renamed.contains(key) { properties.append(key, value) }
        properties.append("errorResponse", .document(document))
    }

    /// A write that was applied, but not acknowledged as requested; nil if the reply has no such error.
    init?(writeConcernErrorOf reply: BSONDocument, at span: SourceSpan?) {
        guard let refused = reply["writeConcernError"]?.document else { return nil }
        self.init(server: refused, at: span)
        name = "MongoWriteConcernError"
        labels = reply["errorLabels"]?.array?.compactMap(\.string) ?? []
        properties["result"] = .document(reply)
    }
}

extension Machine {
    /// Throws a reply's write error or write concern error.
    func checkWrites(_ reply: BSONDocument, at span: SourceSpan) throws(Interruption) {
        if let first = reply["writeErrors"]?.array?.first?.document {
            var error = ShellError(server: first, at: span)
            error.labels = reply["errorLabels"]?.array?.compactMap(\.string) ?? []
            throw .error(error)
        }
        try checkWriteConcern(reply, at: span)
    }

    /// - Parameter many: whether the reply is that of a bulk write.
    func checkWriteConcern(_ reply: BSONDocument, many: Bool = false, at span: SourceSpan?) throws(Interruption) {
        guard var error = ShellError(writeConcernErrorOf: reply, at: span) else { return }
        if many { error.name = "MongoBulkWriteError" }
        throw .error(error)
    }

    /// What mongosh prints below an uncaught error.
    mutating func details(of error: ShellError) -> String {
        let isBulk = error.properties["writeErrors"] != nil
        let shown =
            [("errInfo", "Additional information")]
            + (isBulk ? [("result", "Result"), ("writeErrors", "Write Errors")] : [])
        return shown.compactMap { name, title in
            guard let property = error.properties[name] else { return nil }
            var inspector = Inspector(limitBytes: limits.outputBytes)
            inspector.depthLimit = Inspector.errorDepthLimit
            return "\(title): \(inspector.text(of: value(of: property), level: 0, in: &self))"
        }.joined(separator: "\n")
    }

    /// The properties of an error that a learner caught and rethrew.
    mutating func properties(of fields: PropertyMap) -> BSONDocument {
        var properties = BSONDocument()
        for name in ["errInfo", "result", "writeErrors"] + ShellError.fileProperties {
            if let value = fields[name], let known = try? bson(of: value, at: nil) { properties.append(name, known) }
        }
        return properties
    }
}
