import BSON
import LabSandbox
import MongoWire
import ShardCluster
import SimKernel

/// Messages as drivers send them, with changed values and damaged bytes.
extension FuzzInput {
    private static let session =
        #""lsid": {"id": {"$binary": {"base64": "AAAAAAAAQACAAAAAAAAAAA==", "subType": "04"}}}"#
    private static let transaction = session + #", "txnNumber": {"$numberLong": "1"}, "autocommit": false"#

    private static let commands: [String] = [
        #"{"insert": "a", "documents": [{"_id": 1, "k": [1, 2]}, {"k": {"x": "text"}}], "ordered": false}"#,
        #"{"insert": "a", "documents": [{"k": 1}], "startTransaction": true, \#(transaction)}"#,
        #"{"commitTransaction": 1, "writeConcern": {"w": "majority", "wtimeout": 10}, \#(transaction)}"#,
        #"{"update": "a", "updates": [{"q": {"k": 1}, "u": {"$inc": {"n": 1}}, "upsert": true, "multi": true}]}"#,
        #"{"delete": "a", "deletes": [{"q": {"_id": 1}, "limit": 1}], "txnNumber": {"$numberLong": "2"}, \#(session)}"#,
        #"{"find": "a", "filter": {"k": {"$gt": 0}}, "sort": {"k": 1}, "skip": 1, "batchSize": 1, "maxTimeMS": 50}"#,
        #"{"find": "a", "readConcern": {"level": "snapshot"}, "$readPreference": {"mode": "nearest", "tags": [{}]}}"#,
        #"{"getMore": {"$numberLong": "1"}, "collection": "a", "batchSize": 2, "maxTimeMS": 5}"#,
        #"{"killCursors": "a", "cursors": [{"$numberLong": "1"}]}"#,
        #"{"findAndModify": "a", "query": {}, "update": [{"$set": {"n": 1}}], "new": true, "fields": {"n": 1}}"#,
        #"{"aggregate": "a", "pipeline": [{"$group": {"_id": "$k"}}, {"$limit": 2}], "cursor": {"batchSize": 1}}"#,
        #"{"bulkWrite": 1, "ops": [{"insert": 0, "document": {}}], "nsInfo": [{"ns": "admin.a"}]}"#,
        #"{"createIndexes": "a", "indexes": [{"key": {"k": 1}, "name": "k", "expireAfterSeconds": 1}]}"#,
        #"{"saslStart": 1, "mechanism": "SCRAM-SHA-256", "payload": "biwsbj1hLHI9Yg=="}"#,
        #"{"configureFailPoint": "failCommand", "mode": {"times": 1}, "data": {"failCommands": ["find"], "#
            + #""blockConnection": true, "blockTimeMS": 5, "closeConnection": true}}"#,
    ]

    private static let extremes: [BSONValue] = [
        .null, .undefined, .minKey, .maxKey, true, 0, -1, .int32(.max), .int64(.max), .int64(.min), .double(.nan),
        .double(-.infinity), .double(1e300), "", "$", "a.b", "\u{0}", .array([]), .document([:]), .date(.min),
        .timestamp(BSONTimestamp(raw: .max)), .binary(BSONBinary(subtype: 4, bytes: [])),
    ]

    /// Sends random messages to a sandbox from three clients, and returns the commands that could be decoded.
    mutating func sendWireMessages(seed: UInt64) throws -> String {
        let templates: [BSONValue] = try Self.commands.map { try ExtendedJSON.parse($0) }
        var sandbox = Sandbox(SandboxConfiguration(shards: 2), seed: seed)
        var decoded: [String] = []
        for number in 0..<400 {
            let template: BSONValue = one(of: templates)
            var document: BSONDocument = (chance(70) ? changed(template) : template).document ?? [:]
            document.append("$db", chance(40) ? "admin" : "db")
            var bytes: [UInt8] = Self.frame(document)
            while chance(20) {
                bytes[count(to: UInt64(bytes.count - 1))] = UInt8(truncatingIfNeeded: generator.next())
            }
            guard let command = try? bytes.withUnsafeBytes(WireRequest.decoding).get().command.get() else { continue }
            decoded.append(command.document.description)
            let client = ClientID(connection: number % 3)
            sandbox.close(client)
            sandbox.open(client, application: nil, nonce: "")
            _ = sandbox.begin(
                ClientCommand(client: client, node: .router(0), database: command.database, document: command.document))
            sandbox.advanceClock(to: sandbox.now + (chance(2) ? .minutes(2) : .milliseconds(3)))
            _ = sandbox.poll()
        }
        return decoded.joined(separator: "\n")
    }

    /// Replaces, removes or repeats one part.
    private mutating func changed(_ value: BSONValue) -> BSONValue {
        switch value {
        case .document(let document) where !document.isEmpty && chance(90):
            var fields: [(String, BSONValue)] = document.map { ($0.key, $0.value) }
            let place: Int = count(to: UInt64(fields.count - 1))
            if chance(10) { fields.append(fields[place]) }
            if chance(10) { fields.remove(at: place) } else { fields[place].1 = changed(fields[place].1) }
            return .document(BSONDocument(fields))
        case .array(var values) where !values.isEmpty && chance(85):
            let place: Int = count(to: UInt64(values.count - 1))
            values[place] = changed(values[place])
            return .array(values)
        default: return one(of: Self.extremes)
        }
    }

    /// OP_MSG with one section.
    private static func frame(_ document: BSONDocument) -> [UInt8] {
        let header: [Int32] = [Int32(21 + document.bytes.count), 1, 0, 2_013, 0]
        return header.map(\.littleEndian).withUnsafeBytes { [UInt8]($0) } + [0] + document.bytes
    }
}
