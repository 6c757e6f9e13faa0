import LabShell
import Testing

@testable import LabEngine

@Suite("Undo")
struct UndoTests {
    @Test("It restores sandbox and variables")
    func state() throws {
        var session = try Shop.session()
        let hash = session.state.stateHash()
        session.type(.command("let x = 1"), .command("db.items.insertOne({ _id: 1 })"), .undo(2))
        #expect(session.state.stateHash() == hash)
        guard case .error = session.type(.command("x")).first else {
            Issue.record("the variable is still there")
            return
        }
    }

    @Test("It does not refund points, tries or reveals")
    func records() throws {
        var session = try Shop.session()
        session.type(.hint, .reveal(1), .answer(1, "2"))
        session.type(Shop.items + [.check, .undo(2)])
        #expect(session.points == 1)
        session.type(Shop.items + [.answer(1, "1"), .check])
        #expect(session.points == 4 + 2 + 2 - 1 - 2)
    }

    @Test("It stops at the start of the step, and reports how far back it can go")
    func reach() throws {
        var session = try Shop.session()
        #expect(session.type(.undo(1)).refusals == [Refusal("Nothing to undo in this step.")])
        session.type(.command("let a = 1"))
        #expect(
            session.type(.undo(2)).refusals == [
                Refusal("Cannot undo 2 inputs: this step has only 1 to undo.", remedy: .undo(atMost: 1))
            ])
        session.type(Shop.items + [.answer(1, "1"), .check, .next])
        #expect(session.type(.undo(1)).refusals == [Refusal("Nothing to undo in this step.")])
    }

    @Test("Large changes leave fewer states, and the start of the step is one of them")
    func bytes() throws {
        var session = try Shop.session()
        let start = session.state.stateHash()
        session.undoHistory = UndoHistory(limitBytes: 1 << 20)
        session.type(.command("db.big.insertOne({ _id: 1, x: 'x'.repeat(1e5) })"))
        for turn in 0..<20 { session.type(.command("db.big.updateMany({}, { $set: { n: \(turn) } })")) }
        #expect((8..<12).contains(session.undoHistory.count), "\(session.undoHistory.count)")
        session.type(.undo(session.undoHistory.count))
        #expect(session.state.stateHash() == start)
    }

    @Test("An input that runs out of memory is undone")
    func memory() throws {
        var session = try Shop.session()
        session.type(.command("let a = []"))
        let hash = session.state.stateHash()
        let effects = session.type(
            .command("db.items.insertOne({ _id: 7 }); for (let i = 0; i < 1e9; i++) a.push('x'.repeat(4e6) + i)"))
        guard case .error(let error, _) = effects.first else {
            Issue.record("it fits")
            return
        }
        #expect(error.undoesInput)
        #expect(session.state.stateHash() == hash)
        #expect(session.type(.command("a.length")).first == .output("0"))
    }

    @Test("It skips reads, reverts the last change, and names it")
    func looks() throws {
        var session = try Shop.session()
        session.type(.command("db.items.insertOne({ _id: 7 })"), .command("db.items.find()"), .command("sh.status()"))
        #expect(session.type(.undo(1)) == [.undone(inputs: ["db.items.insertOne({ _id: 7 })"])])
        #expect(session.type(.command("db.items.countDocuments()")) == [.output("1")])
    }

    @Test(
        "A read is skipped even while the cluster works in the background",
        arguments: [
            "cluster.where('shop.many')", "db.many.find()", "db.many.countDocuments()", "first._id",
            "db.many.find().toArray().map(d => ({ id: d._id })).length", "fork(() => db.many.drop())",
        ])
    func busyReads(read: String) throws {
        var session = try Shop.session()
        let insert =
            "db.many.insertMany(Array.from({ length: 2000 }, (_, _id) => ({ _id })), { writeConcern: { w: 1 } })"
        session.type(.command("use shop"), .command("[1, 2].map(n => [n]); const first = db.hello()"))
        session.type(.command(insert), .command(read))
        #expect(session.type(.undo(1)) == [.undone(inputs: [insert])])
    }

    @Test(
        "Every kind of change is a separate undo step",
        arguments: [
            "db.createUser({ user: 'ann', pwd: 'secret', roles: [] })", "db.items.createIndex({ size: 1 })",
            "sh.addShardToZone('shard-01', 'EU')", "db.items.aggregate([{ $out: 'copy' }])", "list.push(1)",
            "db.runCommand({ createUser: 'bo', pwd: 'secret', roles: [] })", "wait('1m')", "use other",
        ])
    func changes(command: String) throws {
        var session = try Shop.session()
        session.type(.command("const list = []"), .command(command))
        #expect(session.type(.undo(1)) == [.undone(inputs: [command])])
    }

    @Test(
        "A read-only command or command line is skipped",
        arguments: [
            "db.runCommand('ping')", "db.adminCommand({ listShards: 1 })", "db.runCommand({ find: 'items' })",
            "db.runCommand({ aggregate: 'items', pipeline: [], cursor: {} })", "ec2.exec('host', 'nohup ls &')",
        ])
    func readCommands(read: String) throws {
        var session = try sessionWithHost()
        session.type(.command(read))
        #expect(session.undoHistory.count == 1)
    }

    @Test(
        arguments: [
            "db.runCommand({ aggregate: 'items', pipeline: [{ $out: 'copy' }], cursor: {} })",
            "db.adminCommand({ fsync: 1, lock: true })", "ec2.exec('host', 'pkill -f load.py')",
        ])
    func otherCommandsAreUndone(command: String) throws {
        var session = try sessionWithHost()
        session.type(.command(command))
        #expect(session.type(.undo(1)) == [.undone(inputs: [command])])
    }

    private func sessionWithHost() throws -> Session {
        var session = try Shop.session()
        session.type(
            .command(
                """
                ec2.createSecurityGroup({ name: "ssh", region: "eu-west-2", inbound: [{ port: 22, source: "0.0.0.0/0" }] })
                ec2.runInstance({ name: "host", instanceType: "m4.xlarge", region: "eu-west-2", securityGroup: "ssh" })
                wait("2m")
                """))
        return session
    }

    @Test("A session command without its colon gets a suggestion", arguments: ["undo", "undo 2", "answer 1 3"])
    func colon(line: String) throws {
        var session = try Shop.session()
        let remedies = session.type(.command(line)).map {
            if case .error(let error, _) = $0 { error.remedy } else { "" }
        }
        #expect(remedies == ["Did you mean :\(line)?"])
    }

    @Test(
        "Pasted Extended JSON gets a suggestion, also when it was pasted into a variable",
        arguments: [
            "db.items.find(pasted)", "db.items.find(pasted._id)", "db.items.insertOne(pasted)",
            #"db.items.aggregate([{ $project: { day: { "$date": "2020-01-01" } } }])"#,
        ])
    func extendedJSON(line: String) throws {
        var session = try Shop.session()
        session.type(.command(#"const pasted = { _id: { "$oid": "0123456789abcdef01234567" } }"#))
        let remedies = session.type(.command(line)).map {
            if case .error(let error, _) = $0 { error.remedy } else { "" }
        }
        #expect(remedies.first?.hasPrefix("Wrap pasted Extended JSON") == true)
    }

    @Test("A line with a syntax error is not an undo step")
    func errors() throws {
        var session = try Shop.session()
        session.type(.command("db.items.insertOne({ _id: 1 })"), .command("db.items.("), .undo(1))
        #expect(session.type(.undo(1)).refusals.count == 1)
        #expect(session.checked().first == "Items: - 0")
    }

    @Test(
        "A command that failed without changing anything is not an undo step",
        arguments: [
            "db.items.insertOne({ _id: 0 })", "sh.addShrad('x')", "nope", "db.runCommand({ nope: 1 })",
            "db.items.findOne({ $nope: 1 })", "load.start({ batch: -1 })", "print(1); nope()",
        ])
    func failures(command: String) throws {
        var session = try Shop.session()
        session.type(.command("let x = 1"), .command("db.items.insertOne({ _id: 1 })"))
        session.type(.command(command), .undo(1))
        #expect(session.checked().first == "Items: - 0")
        #expect(
            session.type(.undo(2)).refusals == [
                Refusal("Cannot undo 2 inputs: this step has only 1 to undo.", remedy: .undo(atMost: 1))
            ])
    }

    @Test(
        "A command that failed after changing something is an undo step",
        arguments: [
            "db.items.insertOne({ _id: 7 }); nope()", "x = 2; nope()", "x.a = 2; nope()", "let y = 1; nope()",
            "wait('5s'); nope()", "load.start({ namespace: 'shop.items', batch: 1 }); nope()", "use other\nnope()",
            "files.write('a', 'b'); nope()", "[1].forEach(n => { x = n }); nope()",
        ])
    func halves(command: String) throws {
        var session = try Shop.session()
        session.type(.command("let x = { a: 1 }"), .command(command))
        #expect(session.undoHistory.count == 2)
    }

    @Test("The start of the step can be restored after any number of inputs")
    func limit() throws {
        var undoHistory = UndoHistory()
        let session = try Shop.session()
        for number in 0..<500 {
            var state = session.state
            state.entered = [1: "\(number)"]
            undoHistory.remember(state, before: state, after: "input \(number)")
        }
        #expect(undoHistory.count == UndoHistory.limit)
        #expect(undoHistory.inputs.first == "all earlier inputs, so the step is back at its start")
        #expect(undoHistory.take(UndoHistory.limit)?.state.entered == [1: "0"])
        #expect(undoHistory.count == 0)
    }
}
