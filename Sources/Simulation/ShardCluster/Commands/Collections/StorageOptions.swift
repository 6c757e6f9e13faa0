import BSON
import QueryLanguage

/// Options of collections and indexes that have no effect on the simulation, but that a server may refuse.
enum StorageOptions {
    static func check(creating name: Namespace, _ arguments: CommandArguments) throws(CommandError) {
        let defaults = try CommandArguments(
            statement: try arguments.document("indexOptionDefaults") ?? [:], at: "create.indexOptionDefaults",
            fields: ["storageEngine"])
        for options in [arguments, defaults] { try check(engines: try options.document("storageEngine") ?? [:]) }
        if let key = try arguments.document("idIndex")?["key"]?.document, key.count != 1 || key["_id"]?.double != 1 {
            throw .badValue("The field 'key' for an _id index must be {_id: 1}, but got \(key.serverText)")
        }
        guard try arguments.bool("autoIndexId") != false else {
            throw .location(
                50001, "autoIndexId:false is not allowed for collection \(name) because it can be replicated")
        }
        guard try arguments.bool("temp") != true else { throw .invalidOptions("the 'temp' field is an invalid option") }
    }

    /// Checks the value of `storageEngine`, except for the syntax of its `configString`.
    static func check(engines: BSONDocument) throws(CommandError) {
        for (engine, value) in engines {
            guard let settings = value.document else {
                throw .badValue("'storageEngine.\(engine)' has to be an embedded document.")
            }
            guard engine == "wiredTiger" else {
                throw .invalidOptions("\(engine) is not a registered storage engine for this server")
            }
            for (name, setting) in settings {
                guard name == "configString" else { throw .invalidOptions("'\(name)' is not a supported option.") }
                guard setting.string != nil else { throw .typeMismatch("'configString' must be a string.") }
            }
        }
    }
}
