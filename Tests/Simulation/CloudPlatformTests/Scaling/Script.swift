import BSON
import ShardCluster
import Testing

@testable import CloudPlatform

/// Runs policies on scripted metrics, to reproduce the tables in their documentation.
enum Script {
    /// The policy's desired count for each row.
    static func wanted(_ options: BSONDocument, _ rows: [BSONValue]) throws -> [Int64] {
        try decisions(options, rows).map { try #require($0["wanted"]?.int64) }
    }

    static func decisions(_ options: BSONDocument, _ rows: [BSONValue]) throws -> [BSONDocument] {
        var world = World(shards: 0)
        var options = options
        options.append("script", .array(rows))
        let reply = try world.call("scaler.decide", .document(options))
        return try #require(reply.array).compactMap(\.document)
    }

    static func rows(_ count: Int, _ row: BSONDocument) -> [BSONValue] {
        Array(repeating: .document(row), count: count)
    }
}
