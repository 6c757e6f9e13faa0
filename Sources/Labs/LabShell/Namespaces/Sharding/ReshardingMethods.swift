import BSON
import Signatures

private let reshardCollectionMethod = Method(
    "reshardCollection",
    [.string("namespace"), .document("key"), .any("unique").optional, .document("options").optional], .writes,
    "Changes the shard key of a collection; returns when it is done. Use `meanwhile` to monitor or abort it.",
    example: "sh.reshardCollection(\"shop.orders\", { region: 1 })"
) { machine, call in try machine.sendShardKey(as: "reshardCollection", call) }

private let shardAndDistributeMethod = Method(
    "shardAndDistributeCollection",
    [.string("namespace"), .document("key"), .any("unique").optional, .document("options").optional], .writes,
    "Shards a collection and spreads its documents over the shards immediately, by resharding it.",
    example: "sh.shardAndDistributeCollection(\"shop.orders\", { customer: 1 })"
) { machine, call in
    let name = BSONValue.string(machine.string(call[0]))
    let key = try machine.bson(of: call[1], at: call.span)
    var options = try machine.options(call[3], at: call.span)
    var command: BSONDocument = ["shardCollection": name, "key": key]
    if case .bool(let unique) = call[2] {
        command.append("unique", .bool(unique))
    } else {
        for (field, value) in try machine.options(call[2], at: call.span) { options[field] = value }
    }
    for (field, value) in options { command[field] = value }
    _ = try machine.command(command, on: "admin", at: call.span)
    var distribution: BSONDocument = ["reshardCollection": name, "key": key, "forceRedistribution": true]
    for field in ["numInitialChunks", "collation"] {
        if let value = options[field] { distribution.append(field, value) }
    }
    return machine.value(of: .document(try machine.command(distribution, on: "admin", at: call.span)))
}

/// Resharding and the operations built on it, such as `moveCollection`.
let reshardingMethods: [Method] = [
    shardAndDistributeMethod,
    reshardCollectionMethod,
    sending(
        "abortReshardCollection", "abortReshardCollection", [.string("namespace")], fields: [],
        "Aborts a resharding operation. Call it in the second function of `meanwhile`.",
        example: "sh.abortReshardCollection(\"shop.orders\")"),
    sending(
        "commitReshardCollection", "commitReshardCollection", [.string("namespace")], fields: [],
        "Lets a resharding block writes and commit without catching up first. It still takes its minimum of five minutes.",
        example: "sh.commitReshardCollection(\"shop.orders\")"),
    sending(
        "moveCollection", "moveCollection", [.string("namespace"), .string("shard")], fields: ["toShard"],
        "Moves an unsharded collection to a shard.", example: "sh.moveCollection(\"shop.staff\", \"shard-02\")"),
    sending(
        "abortMoveCollection", "abortMoveCollection", [.string("namespace")], fields: [],
        "Aborts the move of a collection.", example: "sh.abortMoveCollection(\"shop.staff\")"),
    sending(
        "unshardCollection", "unshardCollection", [.string("namespace"), .string("shard").optional],
        fields: ["toShard"], "Moves all documents of a sharded collection to one shard and unshards it.",
        example: "sh.unshardCollection(\"shop.orders\", \"shard-01\")"),
    sending(
        "abortUnshardCollection", "abortUnshardCollection", [.string("namespace")], fields: [],
        "Aborts an unshardCollection operation.", example: "sh.abortUnshardCollection(\"shop.orders\")"),
]
