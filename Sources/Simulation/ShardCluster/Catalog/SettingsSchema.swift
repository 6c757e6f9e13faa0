import BSON
import QueryLanguage

/// The validator of config.settings, as listCollections shows it on MongoDB 8.0.
enum SettingsSchema {
    /// - Throws: DocumentValidationFailure (121).
    static func validate(_ document: BSONDocument) throws(CommandError) {
        let validator = try Validator(["$jsonSchema": ["oneOf": [balancer, chunkSize, others]]])
        guard validator.accepts(document) else { throw validator.error(for: document) }
    }

    private static let flag: BSONValue = ["bsonType": "bool"]
    private static let balancer: BSONValue = [
        "properties": [
            "_id": ["enum": ["balancer"]], "mode": ["enum": ["full", "off"]], "stopped": flag,
            "activeWindow": ["bsonType": "object", "required": ["start", "stop"]],
            "_secondaryThrottle": ["oneOf": [flag, ["bsonType": "object"]]], "_waitForDelete": flag,
            "attemptToBalanceJumboChunks": flag,
        ],
        "additionalProperties": false,
    ]
    private static let chunkSize: BSONValue = [
        "properties": [
            "_id": ["enum": ["chunksize"]], "value": ["bsonType": "number", "minimum": 1, "maximum": 1024],
        ],
        "additionalProperties": false,
    ]
    private static let others: BSONValue = [
        "properties": ["_id": ["enum": ["automerge", .string(ConcernDefaults.id), "audit"]]]
    ]
}
