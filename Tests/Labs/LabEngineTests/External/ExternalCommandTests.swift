import BSON
import LabFormat
import SimKernel
import Testing

@testable import LabEngine

@Suite("External commands")
struct ExternalCommandTests {
    private static let open: ExternalEvent = .open(1, application: "till")
    private static let find: ExternalEvent = .command(1, database: "shop", ["find": "items"])
    private static let cut: Input = .command(
        #"const hosts = cluster.members("shard-01").map(m => m.host); faults.partition(hosts[0], hosts.slice(1))"#)

    private static func insert(_ id: Int32, on connection: Int = 1) -> ExternalEvent {
        .command(connection, database: "shop", ["insert": "items", "documents": [["_id": .int32(id)]]])
    }

    private static func session(_ blocks: String = "") throws -> Session {
        let lab: Lab = try Sample.lab(
            """
            ---
            title: A till
            difficulty: beginner
            minutes: 5
            modes: [lab]
            sandbox: { shards: 1, replicas: 3 }
            database: shop
            ---

            ```shell setup
            db.items.insertOne({ _id: 0 })
            ```

            ## Sell

            ```step
            minutes: 5
            ```

            ```shell solution
            db.items.insertMany([{ _id: 1 }, { _id: 2 }])
            ```

            ```check points=4 "Sold"
            db.items.countDocuments({ _id: { $gt: 0 } }) == 2   // Sell two items.
            ```

            ```check keep points=1 "Nothing lost"
            db.items.findOne({ _id: 0 }) != null   // Item 0 was there before you.
            ```

            \(blocks)
            """)
        return try Session(lab, identity: SessionIdentity(lab: "sample/sample", learner: "ann"))
    }

    private func ids(_ session: Session) -> String? {
        session.state.value(ofLearner: "db.items.find().toArray().map(item => item._id).join()")?.string
    }

    private func replayed(_ session: Session, _ change: (inout [JournalLine]) -> Void = { _ in }) throws -> Session {
        var lines: [JournalLine] = try session.journal.lines.map {
            try JSONLine.decode(JournalLine.self, from: JSONLine.encode($0))
        }
        change(&lines)
        return try Replay.session(session.plan.lab, header: session.journal.header, lines: lines)
    }

    @Test("They count in checks, and their replay through JSON gives the same journal")
    func checks() throws {
        var session: Session = try Self.session()
        let result: ExternalResult = session.send(Self.open, Self.insert(1), Self.insert(2), Self.find)
        #expect(result.replies.map { $0.document["ok"]?.int64 } == [1, 1, 1])
        #expect(session.journal.lines.count == 1)
        #expect(session.checked() == ["Sold: 4", "Nothing lost: 1"])
        #expect(try replayed(session).journal == session.journal)
        #expect(throws: ReplayError.self) {
            try replayed(session) { $0[0].input = .external([Self.open, Self.insert(1), Self.insert(3), Self.find]) }
        }
    }

    @Test("A journal with damaged BSON is not read")
    func damaged() {
        #expect(throws: (any Error).self) {
            try JSONLine.decode(Input.self, from: #"{"do":"external","events":[{"on":1,"db":"a","bson":"/wAAAAA="}]}"#)
        }
    }

    @Test("The effects describe everything since the last typed input")
    func summary() throws {
        var session: Session = try Self.session()
        session.send(Self.open, Self.insert(1))
        guard case .output(let text, _)? = session.handle(.external([Self.insert(1), Self.find])).first else {
            Issue.record("There is no output.")
            return
        }
        #expect(text.hasPrefix("3 commands from till: 2 insert, 1 find.\n1 failed: E11000 duplicate key error"))
        session.type(.hint)
        #expect(session.handle(.external([Self.find])) == [.output("1 command from till: 1 find.")])
    }

    @Test("Commands between two typed inputs are one undo step, and undo closes the connections")
    func undo() throws {
        var session: Session = try Self.session()
        session.send(Self.open, Self.insert(1))
        session.type(.command("db.items.findOne()"))
        session.send(Self.insert(2))
        session.send(Self.insert(3))
        session.type(.check)
        session.send(Self.find, .command(1, database: "admin", ["endSessions": []]))
        #expect(session.type(.undo(1)) == [.undone(inputs: ["(external commands)"])])
        #expect(ids(session) == "0,1")
        let late: ExternalResult = session.send(Self.insert(4))
        #expect(late.replies.isEmpty && late.connections.isEmpty)
        session.type(.undo(1))
        #expect(ids(session) == "0")
        #expect(try replayed(session).journal == session.journal)
    }

    @Test("A write that breaks an invariant breaks it even if the next batch repairs it")
    func invariants() throws {
        var session: Session = try Self.session()
        let delete: BSONDocument = ["delete": "items", "deletes": [["q": [:], "limit": 0]]]
        session.send(Self.open, .command(1, database: "shop", delete))
        let effects: [Effect] = session.handle(.external([Self.insert(0), Self.insert(1), Self.insert(2)]))
        #expect(effects.contains { if case .broken("Nothing lost", _) = $0 { true } else { false } })
        #expect(session.checked().last == "Nothing lost: - 0")
    }

    @Test("While a prediction is open, only reads run")
    func prediction() throws {
        var session: Session = try Self.session("```quiz points=1\npredict: true\nask: How many?\nanswer: 1 + 1\n```")
        let out: BSONDocument = ["aggregate": "items", "pipeline": [["$out": "copy"]], "cursor": [:]]
        let writes: [BSONDocument] = [out, ["drop": "items"], ["createUser": "ann", "pwd": "secret", "roles": []]]
        let events: [ExternalEvent] = [Self.open, Self.find, Self.insert(1)]
        let effects: [Effect] = session.handle(.external(events + writes.map { .command(1, database: "shop", $0) }))
        #expect(
            session.externalResult(after: effects).replies.map { $0.document["code"]?.int64 } == [nil, 20, 20, 20, 20])
        #expect(ids(session) == "0")
        session.type(.answer(1, "2"))
        session.send(Self.insert(1))
        #expect(ids(session) == "0,1")
    }

    @Test("A write waits for a majority while others read, until the primary steps down")
    func waiting() throws {
        var session: Session = try Self.session()
        session.type(Self.cut)
        let start: Micros = session.state.now
        var result: ExternalResult = session.send(.open(2, application: ""), Self.insert(1, on: 2))
        #expect(result.replies.isEmpty)
        result = session.send(Self.open, Self.find)
        #expect(result.replies.map(\.connection) == [1])
        #expect(session.state.now - start < .seconds(1))
        for _ in 0..<30 {
            guard let span = result.nextWait else { break }
            result = session.send(.wait(span))
        }
        #expect(result.replies.map(\.connection) == [2])
        #expect(result.replies.first?.document["writeConcernError"] != nil)
        #expect((Micros.seconds(8)...Micros.seconds(13)).contains(session.state.now - start))
        #expect(try replayed(session).journal == session.journal)
    }

    @Test("A typed wait ends a waiting command, and the next batch has its reply")
    func typedWait() throws {
        var session: Session = try Self.session()
        session.type(Self.cut)
        session.send(Self.open, Self.insert(1))
        session.type(.command(#"wait("20s")"#))
        #expect(session.send(.wait(0)).replies.map(\.connection) == [1])
    }

    @Test("They may exceed the size of a typed input, but leave space in the journal for typed ones")
    func size() throws {
        let text = String(repeating: "x", count: 1 << 20)
        let large: Input = .external([.command(1, database: "shop", ["find": "items", "comment": .string(text)])])
        let journal: Journal = try Self.session().journal
        #expect(journal.refusal(of: large) == nil)
        #expect(journal.refusal(of: large, limitBytes: 5 << 20) != nil)
        #expect(journal.refusal(of: .check, limitBytes: 5 << 20) == nil)
    }
}

extension Session {
    @discardableResult
    fileprivate mutating func send(_ events: ExternalEvent...) -> ExternalResult {
        let effects: [Effect] = handle(.external(events))
        return externalResult(after: effects)
    }
}
