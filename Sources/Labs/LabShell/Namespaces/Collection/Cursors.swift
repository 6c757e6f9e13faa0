import BSON
import ShellSyntax
import Signatures

extension Machine {
    fileprivate func cursor(_ reference: Reference) -> CursorState? {
        if case .cursor(let cursor) = state.heap[reference] { cursor } else { nil }
    }

    /// Sends the cursor's command if it has not been sent yet.
    mutating func open(_ reference: Reference, at span: SourceSpan?) throws(Interruption) {
        guard var cursor = cursor(reference), cursor.id == nil else { return }
        let reply = try using(cursor.connection) { (machine) throws(Interruption) in
            try machine.command(cursor.command, on: cursor.database, at: span)
        }
        try checkWriteConcern(reply, at: span)
        cursor.receive(reply)
        if let name = reply["cursor"]?.document?["ns"]?.string, let dot = name.firstIndex(of: ".") {
            cursor.collection = String(name[name.index(after: dot)...])
        }
        state.heap[reference] = .cursor(cursor)
    }

    /// Reads the next batch. A change stream is resumed once after an error, as drivers do.
    private mutating func getMore(_ cursor: inout CursorState, id: Int64, at span: SourceSpan?) throws(Interruption) {
        var command: BSONDocument = ["getMore": .int64(id), "collection": .string(cursor.collection)]
        // As in drivers, a size of 0 applies only to the first batch.
        if let size = cursor.command["batchSize"], size.double.map({ abs($0) >= 1 }) == true {
            command.append("batchSize", size)
        }
        if let time = cursor.maxAwaitMs, cursor.awaitsData { command.append("maxTimeMS", .int64(time)) }
        let sent = cursor
        let reply = try using(sent.connection) { (machine) throws(Interruption) -> BSONDocument in
            do throws(Interruption) { return try machine.command(command, on: sent.database, at: span) } catch {
                guard case .error(let failure) = error, let again = sent.command(resumingAfter: failure) else {
                    throw error
                }
                return try machine.command(again, on: sent.database, at: span)
            }
        }
        cursor.receive(reply)
    }

    /// The next document from the server; nil at the end, or if a tailing cursor has nothing new.
    mutating func nextDocument(of reference: Reference, at span: SourceSpan?) throws(Interruption) -> BSONDocument? {
        try open(reference, at: span)
        guard var cursor = cursor(reference) else { return nil }
        while cursor.position >= cursor.buffer.count {
            guard let id = cursor.id, id != 0 else { return nil }
            try getMore(&cursor, id: id, at: span)
            state.heap[reference] = .cursor(cursor)
            if cursor.buffer.isEmpty, cursor.isTailing { return nil }
        }
        let document = cursor.buffer[cursor.position]
        cursor.position += 1
        state.heap[reference] = .cursor(cursor)
        return document
    }

    /// The next document as a value, after the functions given to `map`.
    mutating func nextValue(of reference: Reference, at span: SourceSpan) throws(Interruption) -> Value? {
        guard let document = try nextDocument(of: reference, at: span) else { return nil }
        try step(at: span)
        var result = value(of: .document(document))
        try checkMemory(at: span)
        for transform in cursor(reference)?.transforms ?? [] { result = try call(transform, [result], at: span) }
        return result
    }

    mutating func remainingDocuments(of reference: Reference, at span: SourceSpan?) throws(Interruption) -> [Value] {
        var values: [Value] = []
        var texts = SharedTexts()
        while let value = try nextValue(of: reference, at: span ?? SourceSpan(start: 0, end: 0)) {
            try collect(value, &texts, at: span)
            values.append(value)
            if values.count > limits.objects {
                throw .error(
                    .limit("The cursor has more than \(limits.objects) documents.", at: span, remedy: "Use limit()."))
            }
        }
        return values
    }

    /// The next 20 documents, as mongosh prints them; `it` shows more.
    mutating func page(of reference: Reference) throws(Interruption) -> String? {
        var values: [Value] = []
        let span = SourceSpan(start: 0, end: 0)
        while values.count < 20, let value = try nextValue(of: reference, at: span) { values.append(value) }
        guard !values.isEmpty else {
            state.client.iterated = nil
            return nil
        }
        let list = try array(values)
        shownPage = list
        let text = Inspector.text(of: list, in: &self)
        guard try hasNext(reference, at: span) else {
            state.client.iterated = nil
            return text
        }
        state.client.iterated = reference
        return text + Self.moreHint
    }

    /// Appended to every page except the last.
    static let moreHint = "\nType \"it\" for more"

    mutating func hasNext(_ reference: Reference, at span: SourceSpan?) throws(Interruption) -> Bool {
        try open(reference, at: span)
        guard let before = cursor(reference) else { return false }
        if before.position < before.buffer.count { return true }
        guard try nextDocument(of: reference, at: span) != nil, var after = cursor(reference) else { return false }
        after.position -= 1
        state.heap[reference] = .cursor(after)
        return true
    }

    /// The timeout of `next` and `hasNext`. mongosh waits forever, but here there is no second shell to write from.
    private static let maxWaitMs: Int64 = 60_000

    /// Like `hasNext`, but waits for a document while a change stream or an `awaitData` cursor is open.
    fileprivate mutating func awaitNext(_ reference: Reference, at span: SourceSpan) throws(Interruption) -> Bool {
        var waitedMs: Int64 = 0
        while try !hasNext(reference, at: span) {
            guard let cursor = cursor(reference), cursor.id != 0, cursor.awaitsData else { return false }
            waitedMs += cursor.maxAwaitMs.flatMap { $0 > 0 ? $0 : nil } ?? 1_000
            guard waitedMs < Self.maxWaitMs else {
                throw .error(
                    .limit(
                        "The cursor has received nothing for \(Self.maxWaitMs / 1_000) seconds.", at: span,
                        remedy: "Use tryNext(), which returns null if there is nothing new."))
            }
        }
        return true
    }

    /// `it`: continues the cursor that was printed last.
    mutating func moreDocuments() throws(Interruption) -> Value {
        guard let reference = state.client.iterated else { return .string("no cursor") }
        return .object(reference)
    }

    mutating func change(
        _ call: Call, _ body: (inout CursorState) -> Void
    ) throws(Interruption) -> Value {
        guard case .object(let reference) = call.receiver, var cursor = cursor(reference) else { return .undefined }
        guard cursor.id == nil else {
            throw .error(
                ShellError(
                    "MongoCursorInUseError", "Cursor is already initialized.", at: call.span,
                    remedy: "Set this before reading."))
        }
        body(&cursor)
        try step(cursor.command.bytes.count / 4_096, at: call.span)
        state.heap[reference] = .cursor(cursor)
        return call.receiver
    }

    fileprivate func receiver(_ call: Call) -> Reference { call.receiver.reference ?? Reference(index: 0) }
}

/// A cursor method that sets a field of the command.
private func setting(_ name: String, _ parameter: Parameter, _ summary: String, example: String) -> Method {
    Method(
        name, [parameter], .reads, summary, example: "db.orders.find().\(name)(\(example))", result: "cursor"
    ) { machine, call in
        let value = try machine.bson(of: call[0], at: call.span)
        return try machine.change(call) { cursor in
            if name == "batchSize", !cursor.isFind {
                cursor.command["cursor"] = ["batchSize": value]
            } else if name == "limit", let count = value.double, count < 0 {
                // As in drivers, a negative limit means a single batch without a cursor.
                cursor.command["limit"] = .double(-count)
                cursor.command["singleBatch"] = true
            } else {
                cursor.command[name] = value
            }
        }
    }
}

/// A cursor method that switches a field of the command on, or off when given false.
private func flag(_ name: String, _ summary: String) -> Method {
    Method(
        name, [.boolean("enabled").optional], .reads, summary, example: "db.orders.find().\(name)()", result: "cursor"
    ) { machine, call in
        let isOn: BSONValue = if case .bool(false) = call[0] { false } else { true }
        return try machine.change(call) { $0.command[name] = isOn }
    }
}

private let cursorSettings: [Method] = [
    setting("sort", .document("order"), "Sorts: 1 ascending, -1 descending.", example: "{ qty: 1 }"),
    setting("limit", .number("count"), "Limits the number of documents.", example: "5"),
    setting("skip", .number("count"), "Skips the first documents.", example: "5"),
    setting("projection", .document("fields"), "Selects the returned fields.", example: "{ qty: 1 }"),
    setting(
        "collation", .document("collation"), "Sets how strings are compared.",
        example: "{ locale: \"en\", strength: 2 }"),
    setting("hint", .of(.stringOrDocument, "index"), "The index to use.", example: "{ qty: 1 }"),
    setting("batchSize", .number("count"), "Sets the number of documents per batch.", example: "5"),
    setting("comment", .any("comment"), "Adds a comment for logs.", example: "\"nightly report\""),
    setting("maxTimeMS", .number("milliseconds"), "Limits the execution time.", example: "5"),
    setting("min", .document("key"), "Starts at an index key; needs a hint.", example: "{ qty: 5 }"),
    setting("max", .document("key"), "Stops before an index key; needs a hint.", example: "{ qty: 9 }"),
    setting("returnKey", .boolean("enabled"), "Returns index keys only.", example: "true"),
    flag("allowDiskUse", "Lets a large sort use the disk."),
    flag("allowPartialResults", "Leaves out shards that do not answer."),
    flag("noCursorTimeout", "Keeps an idle cursor open."),
    flag("showRecordId", "Adds `$recordId` to each document."),
    Method(
        "tailable", [.any("options").optional], .reads,
        "Keeps the cursor of a capped collection open at its end. With `{ awaitData: true }` reads wait for new documents.",
        example: "db.log.find().tailable({ awaitData: true })", result: "cursor"
    ) { machine, call in
        let given = call[0].isNullish ? true : try machine.bson(of: call[0], at: call.span)
        return try machine.change(call) {
            $0.command["tailable"] = .bool(given.truthy)
            if let awaits = given.document?["awaitData"] { $0.command["awaitData"] = .bool(awaits.truthy) }
        }
    },
    Method(
        "maxAwaitTimeMS", [.number("milliseconds")], .reads,
        "How long a read of an `awaitData` cursor waits; 1000 by default.",
        example: "db.log.find().tailable({ awaitData: true }).maxAwaitTimeMS(200)", result: "cursor"
    ) { machine, call in
        let time = try machine.bson(of: call[0], at: call.span).int64
        return try machine.change(call) { $0.maxAwaitMs = time }
    },
    Method("pretty", [], .reads, "Has no effect: documents are always pretty-printed.", result: "cursor") { _, call in
        call.receiver
    },
    Method("map", [.function("f")], .reads, "Applies a function to each document.", result: "cursor") { machine, call in
        let reference = machine.receiver(call)
        if case .cursor(var cursor) = machine.state.heap[reference] {
            try machine.step(cursor.transforms.count / 64, at: call.span)
            cursor.transforms.append(call[0])
            machine.state.heap[reference] = .cursor(cursor)
        }
        return call.receiver
    },
]

private let cursorReads: [Method] = [
    Method("toArray", [], .reads, "All documents as an array.", example: "db.orders.find().toArray()") {
        machine, call in
        try machine.array(try machine.remainingDocuments(of: machine.receiver(call), at: call.span))
    },
    Method("next", [], .reads, "The next document, or null. A change stream waits for one.") { machine, call in
        guard try machine.awaitNext(machine.receiver(call), at: call.span) else { return .null }
        return try machine.nextValue(of: machine.receiver(call), at: call.span) ?? .null
    },
    Method("tryNext", [], .reads, "The next document, or null if there is none yet.") { machine, call in
        try machine.nextValue(of: machine.receiver(call), at: call.span) ?? .null
    },
    Method("hasNext", [], .reads, "Whether there is another document. A change stream waits for one.") {
        machine, call in
        .bool(try machine.awaitNext(machine.receiver(call), at: call.span))
    },
    Method(
        "forEach", [.function("f")], .reads, "Calls a function for each document.",
        example: "db.orders.find().forEach(d => print(d.qty))"
    ) { machine, call in
        while let value = try machine.nextValue(of: machine.receiver(call), at: call.span) {
            _ = try machine.call(call[0], [value], at: call.span)
        }
        return .undefined
    },
    Method("itcount", [], .reads, "Counts the documents by reading them.") { machine, call in
        .int(try machine.remainingDocuments(of: machine.receiver(call), at: call.span).count)
    },
    Method("count", [], .reads, "How many documents match, without skip and limit.") { machine, call in
        guard case .cursor(let cursor) = machine.state.heap[machine.receiver(call)] else { return .undefined }
        let reply = try machine.command(
            ["count": .string(cursor.collection), "query": cursor.command["filter"] ?? [:]], on: cursor.database,
            at: call.span)
        return .number(reply["n"]?.double ?? 0)
    },
    Method("size", [], .reads, "How many documents there are.") { machine, call in
        .int(try machine.remainingDocuments(of: machine.receiver(call), at: call.span).count)
    },
    Method(
        "explain", [.any("verbosity").optional], .reads, "The query plan: shards, indexes and stages.",
        example: "db.orders.find({ qty: 5 }).explain(\"executionStats\")"
    ) { machine, call in
        guard case .cursor(let cursor) = machine.state.heap[machine.receiver(call)] else { return .undefined }
        let verbosity = try machine.verbosity(call)
        return try machine.explained(
            cursor.command, verbosity, CollectionName(database: cursor.database, name: cursor.collection), call)
    },
    Method(
        "getResumeToken", [], .reads,
        "The token with which another change stream continues after the events that were read."
    ) { machine, call in
        machine.value(of: machine.cursor(machine.receiver(call))?.resumeToken ?? .null)
    },
    Method("isClosed", [], .reads, "Whether the server has closed the cursor.") { machine, call in
        .bool(machine.cursor(machine.receiver(call))?.id == 0)
    },
    Method("isExhausted", [], .reads, "Whether the cursor is closed and all documents were read.") { machine, call in
        .bool(machine.cursor(machine.receiver(call)).map { $0.id == 0 && $0.position >= $0.buffer.count } ?? false)
    },
    Method("close", [], .reads, "Closes the cursor.") { machine, call in
        let reference = machine.receiver(call)
        guard case .cursor(var cursor) = machine.state.heap[reference] else { return .undefined }
        if let id = cursor.id, id != 0 {
            _ = try machine.command(
                ["killCursors": .string(cursor.collection), "cursors": .array([.int64(id)])], on: cursor.database,
                at: call.span)
        }
        cursor.id = 0
        cursor.batchToken = cursor.resumeToken
        cursor.buffer = []
        cursor.position = 0
        machine.state.heap[reference] = .cursor(cursor)
        return .undefined
    },
]

private let objectsLeftInBatch = Method(
    "objsLeftInBatch", [], .reads, "How many documents were received but not read yet."
) { machine, call in
    .int(machine.cursor(machine.receiver(call)).map { $0.buffer.count - $0.position } ?? 0)
}

let cursorTable = MemberTable(
    "cursor", "The result of find, aggregate and watch",
    cursorSettings + cursorConcerns + cursorReads + [objectsLeftInBatch])
