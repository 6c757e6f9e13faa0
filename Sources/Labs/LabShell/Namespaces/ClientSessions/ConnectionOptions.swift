import BSON
import ShellSyntax
import Wording

/// Options of a connection string that change what is sent: `mongodb://host/?w=1&retryReads=false`.
struct ConnectionOptions: Sendable, Hashable {
    var retriesReads = true
    var retriesWrites = true
    var readConcern: BSONDocument?
    var writeConcern: BSONDocument?
    var readPreference: BSONDocument?

    /// The default transaction options, which a session or `startTransaction` can override.
    var transactionDefaults: BSONDocument {
        var options = BSONDocument()
        if let readConcern { options.append("readConcern", .document(readConcern)) }
        if let writeConcern { options.append("writeConcern", .document(writeConcern)) }
        if let readPreference { options.append("readPreference", .document(readPreference)) }
        return options
    }
}

extension ConnectionOptions {
    /// Options that have no effect here: one client talks to a simulated network, without encryption.
    private static let ignored: Set<String> = [
        "appname", "authmechanism", "authsource", "compressors", "connecttimeoutms", "directconnection",
        "heartbeatfrequencyms", "localthresholdms", "loadbalanced", "maxidletimems", "maxpoolsize", "minpoolsize",
        "replicaset", "serverselectiontimeoutms", "sockettimeoutms", "ssl", "tls", "zlibcompressionlevel",
    ]
    private static let known = [
        "retryReads", "retryWrites", "readConcernLevel", "w", "wtimeoutMS", "journal", "readPreference",
        "readPreferenceTags", "maxStalenessSeconds",
    ]

    /// - Parameters:
    ///   - query: the part of a connection string after `?`.
    ///   - ignore: receives each option that is unknown or has an invalid value.
    init(query: Substring, at span: SourceSpan, ignore: (ShellError) throws(Interruption) -> Void) throws(Interruption)
    {
        var write = BSONDocument()
        var preference = BSONDocument()
        var tags: [BSONValue] = []
        for pair in query.split(separator: "&") {
            let parts = pair.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            let (name, value) = (String(parts[0]), parts.count > 1 ? String(parts[1]) : "")
            switch name.lowercased() {
            case "retryreads": retriesReads = value != "false"
            case "retrywrites": retriesWrites = value != "false"
            case "readconcernlevel": readConcern = ["level": .string(value)]
            case "w": write.append("w", Int32(value).map { .int32($0) } ?? .string(value))
            case "wtimeoutms":
                if let number = try Self.number(value, name, at: span, ignore) { write.append("wtimeout", number) }
            case "journal": write.append("j", .bool(value == "true"))
            case "readpreference": preference.append("mode", .string(value))
            case "readpreferencetags": tags.append(.document(Self.tags(value)))
            case "maxstalenessseconds":
                if let number = try Self.number(value, name, at: span, ignore) { preference.append(name, number) }
            case let other where Self.ignored.contains(other): continue
            default:
                try ignore(
                    ShellError(
                        "MongoParseError", "The connection string option \(name) is not supported.", at: span,
                        remedy: nearest(name, in: Self.known).map { "Did you mean \($0)?" } ?? ""))
            }
        }
        if !tags.isEmpty { preference.append("tags", .array(tags)) }
        if !write.isEmpty { writeConcern = write }
        if !preference.isEmpty { readPreference = preference }
    }

    private static func number(
        _ text: String, _ name: String, at span: SourceSpan, _ ignore: (ShellError) throws(Interruption) -> Void
    ) throws(Interruption) -> BSONValue? {
        if let number = Int32(text) { return .int32(number) }
        try ignore(
            ShellError("MongoParseError", "Expected \(name) to be stringified int value, got: \(text)", at: span))
        return .none
    }

    /// Parses tags such as `region:eu,disk:ssd`.
    private static func tags(_ text: String) -> BSONDocument {
        var tags = BSONDocument()
        for pair in text.split(separator: ",") {
            let parts = pair.split(separator: ":", maxSplits: 1)
            tags.append(String(parts[0]), .string(parts.count > 1 ? String(parts[1]) : ""))
        }
        return tags
    }
}
