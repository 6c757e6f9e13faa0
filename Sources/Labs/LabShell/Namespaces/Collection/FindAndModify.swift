import BSON
import Signatures

private enum Change {
    case update
    case replace
    case remove
}

private func modifying(_ name: String, _ summary: String, _ change: Change, explains: Bool = false) -> Method {
    var parameters: [Parameter] = [.document("filter")]
    switch change {
    case .update:
        parameters += [.of(.documentOrArray, "update"), .options(CollectionOptions.findOneAndUpdate).optional]
    case .replace: parameters += [.document("replacement"), .options(CollectionOptions.findOneAndReplace).optional]
    case .remove: parameters.append(.options(CollectionOptions.findOneAndDelete).optional)
    }
    return Method(
        name, parameters, explains ? .reads : .writes, summary,
        example:
            "db.orders.\(explains ? "explain()." : "")\(name)({ _id: 1 }\(change == .update ? ", { $inc: { qty: 1 } }" : change == .replace ? ", { qty: 1 }" : ""))"
    ) { machine, call in
        let collection = machine.receiverCollection(call)
        var command: BSONDocument = [
            "findAndModify": .string(collection.name),
            "query": .document(try machine.bsonDocument(call[0], at: call.span)),
        ]
        if change == .remove {
            command.append("remove", true)
        } else {
            let update = try machine.bson(of: call[1], at: call.span)
            try checkUpdate(update, isReplacement: change == .replace, at: call.span)
            command.append("update", update)
        }
        let options = try machine.options(call[change == .remove ? 1 : 2], at: call.span)
        if let projection = options["projection"] { command.append("fields", projection) }
        for key in ["sort", "upsert", "arrayFilters", "hint", "collation"] {
            if let value = options[key] { command.append(key, value) }
        }
        let wantsNew =
            options["returnDocument"]?.string == "after" || options["returnNewDocument"]?.truthy == true
            || options["new"]?.truthy == true || options["returnOriginal"]?.truthy == false
        if wantsNew, change != .remove { command.append("new", true) }
        if explains { return try machine.explain(command, call) }
        guard let reply = try machine.write(command, with: options, on: collection.database, call) else { return .null }
        try machine.checkWriteConcern(reply, at: call.span)
        return machine.value(of: reply["value"] ?? .null)
    }
}

let collectionModifications: [Method] = [
    modifying(
        "findOneAndUpdate",
        "Updates a document and returns the old version, or the new one with returnDocument: \"after\".",
        .update),
    modifying("findOneAndReplace", "Replaces a document and returns the old one.", .replace),
    modifying("findOneAndDelete", "Deletes a document and returns it.", .remove),
]

let explainedModifications: [Method] = [
    modifying("findOneAndUpdate", "Explains a findOneAndUpdate.", .update, explains: true),
    modifying("findOneAndReplace", "Explains a findOneAndReplace.", .replace, explains: true),
    modifying("findOneAndDelete", "Explains a findOneAndDelete.", .remove, explains: true),
    Method("findAndModify", [.document("options")], .reads, "Explains a findAndModify.") { machine, call in
        var command: BSONDocument = ["findAndModify": .string(machine.receiverCollection(call).name)]
        for (key, value) in try machine.options(call[0], at: call.span) { command[key] = value }
        return try machine.explain(command, call)
    },
]
