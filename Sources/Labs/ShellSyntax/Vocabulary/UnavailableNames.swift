/// Names that mongosh or the older shell has and this shell does not, each with the reason or an alternative.
package enum UnavailableNames {
    package static func global(_ name: String, at span: SourceSpan) -> SyntaxDiagnostic? {
        diagnostic(name, in: globals, at: span)
    }

    /// - Parameter type: the name of a table of methods, such as "collection".
    package static func method(_ name: String, of type: String, at span: SourceSpan) -> SyntaxDiagnostic? {
        diagnostic(name, in: methods[type] ?? [:], at: span)
    }

    /// Each key lists names, separated by spaces.
    private typealias Reasons = [String: String]

    private static func diagnostic(_ name: String, in reasons: Reasons, at span: SourceSpan) -> SyntaxDiagnostic? {
        reasons.first { $0.key.split(separator: " ").contains(name[...]) }
            .map { SyntaxDiagnostic(span, "\(name) is not available.", remedy: $0.value) }
    }

    private static let encryption = "Encrypted fields are not supported."

    private static func needs(_ command: String) -> String {
        "It needs the command \(command), which the sandbox does not have. On a real cluster, use runCommand."
    }

    private static let globals: Reasons = [
        "Intl": "Format numbers and dates with toLocaleString or toFixed.",
        "setTimeout setInterval": "Commands are synchronous here: use sleep or wait.",
        "require process fs Buffer __dirname __filename": "This shell does not run on Node.js.",
        "isInteractive": "An input must have the same result when it is typed and when it is replayed.",
        "snippet edit buildInfo enableTelemetry": "It belongs to the mongosh program.",
        "BigInt": "Use Long or Decimal128.",
        "DBRef": "Write a document with $ref and $id.",
        "Binary HexData MD5": "Use BinData or UUID.",
        "BSONRegExp": "Use RegExp.",
        "Code": "The sandbox does not run JavaScript on the server.",
    ]

    private static let connection: Reasons = [
        "getClientEncryption getKeyVault": encryption,
        "setCausalConsistency isCausalConsistency": "Use startSession({ causalConsistency: true }), as in mongosh.",
        "connect use show": "Call the global function of that name.",
    ]

    private static let database: Reasons = [
        "getProfilingLevel": "It is obsolete: use db.getProfilingStatus().was.",
        "rotateCertificates": needs("rotateCertificates"),
        "getLogComponents setLogLevel": "Simulated servers have no log levels.",
        "cloneDatabase cloneCollection copyDatabase": "MongoDB has removed its command: copy with $out or $merge.",
        "getLastError getLastErrorObj": "MongoDB has removed its command: writes report their own errors.",
        "createEncryptedCollection": encryption,
        "sql": "It needs Atlas Data Federation.",
    ]

    private static let collection: Reasons = [
        "mapReduce": "The sandbox does not run JavaScript on the server: use aggregate with $group.",
        "reIndex": needs("reIndex"),
        "getPlanCache": "The sandbox has no plan cache: explain() shows the plan of a query.",
        "latencyStats": "The sandbox does not record latencies for each collection.",
        "compactStructuredEncryptionData": encryption,
    ]

    private static let sharding: Reasons = [
        "enableAutoSplit disableAutoSplit": "MongoDB 8.0 does not split chunks as they grow, so you can omit it.",
        "enableMigrations disableMigrations": needs("setAllowMigrations"),
        "waitForBalancer waitForBalancerOff waitForPingChange": "It is obsolete: use waitUntil.",
    ]

    private static let cursor: Reasons = [
        "addOption": "Use tailable, noCursorTimeout or allowPartialResults.",
        "maxScan": "MongoDB has removed this option: use maxTimeMS.",
        "oplogReplay disableBlockWarnings": "It would have no effect, so you can omit it.",
    ]

    private static let methods: [String: Reasons] = [
        "database": database, "collection": collection, "explainable": collection, "cursor": cursor, "sh": sharding,
        "mongo": connection, "Mongo": connection,
        "bulk": ["getOperations toJSON toString": "Batches are not recorded: execute() returns the counts."],
    ]
}
