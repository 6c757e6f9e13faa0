import BSON
import CloudPlatform
import LabSandbox
import QueryLanguage
import ShardCluster
import SimKernel

/// The command with which a test controls the simulation.
///
///     { shardlab: "faults.kill", arguments: ["shard-01", "30s"] }
extension LiveSandbox {
    static let adminCommand = "shardlab"
    static let defaultSnapshot = "default"

    /// What drivers add to every command.
    private static let driverFields: Set<String> = [
        "lsid", "comment", "maxTimeMS", "apiVersion", "apiStrict", "apiDeprecationErrors", "readConcern",
    ]

    mutating func administer(_ command: ClientCommand) -> BSONDocument {
        do throws(CommandError) {
            guard command.database == "admin" else {
                throw .unauthorized("shardlab may only be run against the admin database.")
            }
            guard current.sandbox.cluster.mayInjectFaults(command.client) else {
                throw .unauthorized("shardlab requires authentication as a user with the role root or hostManager.")
            }
            let (method, arguments) = try Self.call(in: command.document)
            let result: BSONValue = try perform(method, arguments)
            return ["result": result, "now": .date(current.sandbox.date), "ok": .double(1)]
        } catch {
            guard error.extra?.contains("unknownNode") == true else { return error.reply }
            let names: String = current.sandbox.cluster.nodeNames.joined(separator: ", ")
            return CommandError.badValue("\(error.message) Available: \(names).").reply
        }
    }

    private static func call(in command: BSONDocument) throws(CommandError) -> (String, [BSONValue]) {
        guard let method = command.firstValue?.string else {
            throw .typeMismatch("shardlab takes the name of a method. \(methods)")
        }
        for name in command.keys.dropFirst()
        where name != "arguments" && !name.hasPrefix("$") && !driverFields.contains(name) {
            throw .badValue(
                "shardlab has no field \"\(name)\". Pass the method's arguments as an array in \"arguments\".")
        }
        guard let arguments = (command["arguments"] ?? .array([])).array else {
            throw .typeMismatch("shardlab: \"arguments\" must be an array.")
        }
        return (method, arguments)
    }

    private static let methods =
        "Available: wait, save, restore, discard, and methods of the simulation such as faults.kill and faults.list."

    private mutating func perform(_ method: String, _ arguments: [BSONValue]) throws(CommandError) -> BSONValue {
        switch method {
        case "wait": try wait(arguments)
        case "save": try save(as: try Self.snapshotName(method, arguments))
        case "restore": try restore(try Self.snapshotName(method, arguments))
        case "discard": try discard(try Self.snapshotName(method, arguments))
        case _ where method.contains("."): return try current.sandbox.callForClient(method, arguments)
        default: throw .commandNotFound("shardlab has no method \"\(method)\". \(Self.methods)")
        }
        return .null
    }

    private mutating func wait(_ arguments: [BSONValue]) throws(CommandError) {
        guard arguments.count == 1, let duration = arguments.first else {
            throw .badValue("wait takes one argument: a duration such as \"30s\" or \"2h\".")
        }
        let span: Micros = try Span.parse(duration, named: "wait's duration")
        let before: Micros = current.sandbox.now
        defer { current.clock.skip(current.sandbox.now - before) }
        try current.sandbox.waitForClient(span)
    }

    private static func snapshotName(_ method: String, _ arguments: [BSONValue]) throws(CommandError) -> String {
        if arguments.isEmpty { return defaultSnapshot }
        guard arguments.count == 1, let name = arguments[0].string, (1...100).contains(name.utf8.count) else {
            throw .badValue("\(method) takes no argument, or a name of 1 to 100 bytes.")
        }
        return name
    }
}
