import BSON
import LabSandbox
import QueryLanguage
import ShardCluster
import ShellSyntax
import Signatures
import Wording

extension Machine {
    /// Sends a database command. An error reply is thrown as mongosh's MongoServerError.
    mutating func command(_ command: BSONDocument, on database: String, at span: SourceSpan?, isVerbatim: Bool = false)
        throws(Interruption)
        -> BSONDocument
    {
        guard connection.node != ServerRegistry.disconnected else {
            throw .error(
                ShellError(
                    "MongoNotConnectedError", "The last mongosh did not connect.", at: span,
                    remedy: "Run mongosh again, or leave with exit."))
        }
        try charge(for: command, on: database, at: span)
        try checkMarks(in: database, at: span)
        for field in command { if case .string(let name) = field.value { try checkMarks(in: name, at: span) } }
        try requireOpen(connection.session, at: span)
        try requirePrimary(for: command, at: span)
        // aggregate is declared as a read.
        if let stage = command["pipeline"]?.array?.last?.document, stage["$out"] != nil || stage["$merge"] != nil {
            state.client.calls.begin(.writes)
        }
        let reply = try send(command, on: database, at: span, isVerbatim: isVerbatim)
        try countWork(at: span)
        let bytes = command.bytes.count + reply.bytes.count
        if bytes > 4_096 {
            try step(bytes / 1_024, at: span)
            // A cursor may keep the reply in memory.
            state.heap.hold(bytes: reply.bytes.count)
            try checkMemory(at: span)
        }
        guard reply["ok"]?.truthy != true else { return reply }
        throw .error(ShellError(server: reply, at: span))
    }

    /// Counts the fixed cost of a command.
    mutating func charge(for command: BSONDocument, on database: String, at span: SourceSpan?) throws(Interruption) {
        let name: String? = command.firstKey
        if name == "insert" { insertCount += 1 }
        let isWrite: Bool = CommandTable.definition(of: command)?.traits.contains(.changesDocuments) ?? false
        if isWrite { try countWriteForCrash() }
        // The server builds the collections of its own databases for each query, and does not meter that.
        let isMetered: Bool = (isWrite || name == "find") && !Self.serverDatabases.contains(database)
        guard isMetered else { return try step(ShellLimits.commandSteps, at: span) }
        // A command with a filter may be sent to every shard.
        let shards: Int = name == "insert" ? 0 : world.simulation?.shardCount ?? 0
        try step(min(ShellLimits.documentCommandSteps + shards, ShellLimits.commandSteps), at: span)
    }

    private static let serverDatabases = ["admin", "config", "local"]

    /// Calls a method of the platform.
    mutating func platform(_ method: String, _ arguments: [Value], parameters: [Parameter] = [], at span: SourceSpan)
        throws(Interruption) -> Value
    {
        if method == "cluster.members", let catalog = remoteCatalog {
            let name: String = string(arguments.first ?? .undefined)
            let members = try reading(at: span) { () throws(ShellError) in try catalog.members(of: name) }
            return members.map { value(of: .array($0.map(BSONValue.document)), plain: true) } ?? .null
        }
        let world = try simulation(for: method, at: span)
        try step(50, at: span)
        var converted: [BSONValue] = []
        for argument in arguments { converted.append(try bson(of: argument, at: span)) }
        try checkMarks(in: .array(converted), at: span)
        while let last = converted.last, last.isNull { converted.removeLast() }
        for (index, parameter) in zip(converted.indices, parameters) {
            converted[index] = DurationSpelling.normalized(converted[index], for: parameter)
        }
        let answer: BSONValue
        do throws(CommandError) {
            try refuseIfHidden(method)
            if method.hasPrefix("files.") {
                answer = shown(try fileCall(method, converted, on: world), of: method)
            } else {
                answer = shown(try watchedCall(method, converted, on: world), of: method)
            }
        } catch {
            var refused = ShellError(error, of: method, at: span)
            if let name = error.simulatedServiceName(of: method) { refused.name = name }
            if let unknown = error.extra?["unknownNode"]?.string,
                let near = world.cluster.nodeNames.first(where: {
                    $0.hasSuffix("-" + unknown) && !$0.hasPrefix("config")
                })
                    ?? nearest(unknown, in: world.cluster.nodeNames)
            {
                refused.remedy = "Did you mean \(near)?"
            }
            throw .error(refused)
        }
        let result = value(of: answer, plain: true)
        try step(size(of: result) / 4, at: span)
        try notifyListeners(at: span)
        if !isOnCopy, case .object(let reference) = result {
            lastReply = PlatformReply(reference: reference, method: method, arguments: converted, value: answer)
        }
        return result
    }
}
