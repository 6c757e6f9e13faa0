import LabFormat
import SimKernel
import Testing

@testable import LabEngine

@Suite("The lab's documents are protected")
struct FixedDocumentsTests {
    private static let sharded = """
        sh.enableSharding("shop", "shard-01")
        sh.shardCollection("shop.orders", { _id: 1 })
        """
    private static let load = """
        sh.shardCollection("shop.events", { key: 1 })
        load.start({ namespace: "shop.events", batch: 50, thinkTime: "5s" })
        wait("20s")
        """
    private static let hosts = """
        for (const host of ["a", "b", "c"]) servers.start(host, "mongod --bind_ip_all --replSet live")
        servers.start("spare", "mongod --bind_ip_all")
        connect("a:27017/admin").runCommand({ replSetInitiate: { _id: "live",
          members: ["a", "b", "c"].map((host, _id) => ({ _id, host: host + ":27017", priority: _id == 0 ? 2 : 1 })) } })
        wait("20s")
        db = connect("a:27017/shop")
        """

    @Test(arguments: [
        ("db.orders.deleteOne({ _id: 17 })", "1 document of shop.orders has been lost: { _id: 17 }."),
        ("db.orders.drop()", "40 documents of shop.orders have been lost, such as { _id: 0 }."),
        (#"db.orders.renameCollection("old")"#, "40 documents of shop.orders have been lost, such as { _id: 0 }."),
        (
            "db.orders.updateMany({ _id: { $gte: 38 } }, { $set: { 'to.city': 'Bern' } })",
            "2 documents of shop.orders have been changed, such as { _id: 38 }."
        ),
        (
            "db.orders.deleteOne({ _id: 3 }); db.orders.insertOne({ _id: 3 })",
            "1 document of shop.orders has been changed: { _id: 3 }."
        ),
    ])
    func namesTheLoss(_ command: String, _ advice: String) throws {
        var session = try ConstraintLab().session()
        #expect(session.currentVerdicts.constraints.isEmpty)
        let effects = session.type(.command(command))
        #expect(effects.contains { if case .broken = $0 { true } else { false } })
        #expect(session.damage == [advice])
        session.type(ConstraintLab.solution, .check)
        #expect(session.points == 0)
        #expect(session.inputsToUndo(for: "documents") == 2)
    }

    @Test(arguments: [
        ("documents", ["delete", "update"]), ("documents(shop.orders)", ["delete", "update"]),
        ("documents.update(shop.orders)", ["update"]), ("documents.delete", ["delete"]), ("documents(shop.notes)", []),
    ])
    func allowsExceptions(_ entry: String, _ allowed: [String]) throws {
        let lab = ConstraintLab(keys: "allow: [\(entry)]")
        #expect(ScenarioLab.lint(lab.text).map(\.rendered) == [])
        let start = try lab.session()
        let commands = [
            ("delete", "db.orders.deleteOne({})"), ("update", "db.orders.updateOne({}, { $inc: { total: 1 } })"),
        ]
        let harmless = commands.filter { _, command in
            var session = start
            return session.errors(of: command).isEmpty && session.damage.isEmpty
        }
        #expect(harmless.map(\.0) == allowed)
    }

    @Test func protectsWhatSetupsWroteButNotWhatTheLearnerDid() throws {
        var session = try ConstraintLab(laterSetup: "db.orders.insertOne({ _id: 'setup' })").session()
        session.type(.command("db.orders.insertOne({ _id: 'own' })"), ConstraintLab.solution, .answer(1, "total"))
        session.type(.check, .next, .command("db.orders.deleteOne({ _id: 'own' })"))
        #expect(session.stepNumber == 2)
        #expect(session.damage == [])
        session.type(.command("db.orders.deleteMany({ _id: { $in: [1, 'setup'] } })"))
        #expect(session.damage == ["2 documents of shop.orders have been lost, such as { _id: 1 }."])
    }

    @Test func protectsNeitherWhatTheLearnerRestoredNorTheirOwnLoad() throws {
        let lab = ConstraintLab(blocks: "```shell setup\ndb.orders.drop()\n```", laterSetup: #"wait("20s")"#)
        var session = try lab.session()
        let load = #"load.start({ namespace: "shop.scratch", batch: 50, thinkTime: "5s" }); wait("10s")"#
        #expect(session.errors(of: "db.orders.insertOne({ _id: 1 })", load) == [])
        session.type(ConstraintLab.solution, .answer(1, "total"), .check, .next)
        #expect(session.stepNumber == 2)
        #expect(session.errors(of: "db.dropDatabase()") == [])
        #expect(session.damage == [])
    }

    @Test func aLossAfterPassingDoesNotReachTheNextStep() throws {
        var session = try ConstraintLab().session()
        session.type(ConstraintLab.solution, .answer(1, "total"), .check, .command("db.orders.deleteMany({})"))
        #expect(session.type(.next).refusals.map(\.remedy) == [.restoreConstraint(inputs: 1)])
        session.type(.undo(1), .next)
        #expect(session.stepNumber == 2)
    }

    @Test func theLabsOwnExpiryIsNoLoss() throws {
        let setup = "db.carts.insertOne({ at: new Date() }); db.carts.createIndex({ at: 1 }, { expireAfterSeconds: 5 })"
        var session = try ConstraintLab(setup: setup).session()
        #expect(session.type(.command(#"wait("2m"); db.carts.countDocuments()"#)).printed.hasSuffix("0"))
        #expect(session.damage == [])
        session = try ConstraintLab(setup: "db.orders.createIndex({ at: 1 }, { expireAfterSeconds: 5 })").session()
        session.type(.command("db.orders.deleteOne({})"))
        #expect(session.damage.count == 1)
    }

    private static let acceptsOutages = "accepts: { member-down: Intended., single-copy: Intended. }"

    @Test func aWriteThatNoMajorityHadMayBeRolledBack() throws {
        let blocks = """
            ```shell setup
            faults.kill("shard-01-b"); faults.kill("shard-01-c")
            db.orders.insertOne({ _id: "unsafe" }, { writeConcern: { w: 1 } })
            db.orders.updateOne({ _id: 1 }, { $set: { total: 0 } }, { writeConcern: { w: 1 } })
            ```
            """
        var session = try ConstraintLab(setup: Self.sharded, keys: Self.acceptsOutages, blocks: blocks).session()
        let failover =
            #"faults.kill("shard-01-a"); faults.restart("shard-01-b"); faults.restart("shard-01-c"); wait("1m")"#
        #expect(session.errors(of: failover) == [])
        #expect(session.type(.command("db.orders.countDocuments()")).printed == "40")
        #expect(session.damage == [])
    }

    @Test func judgesEachDeploymentByItself() throws {
        let start = try ConstraintLab(
            head: "sandbox: { hosts: [a, b, c, spare] }", setup: Self.hosts, keys: Self.acceptsOutages
        )
        .session()
        let lost = ["40 documents of shop.orders on live have been lost, such as { _id: 0 }."]
        let dump = "mongodump --host a --out dump"
        let wipe = { (host: String) in "ssh \(host) 'pkill mongod; rm -rf /data/db/*'" }
        var session = start
        #expect(
            session.errors(of: dump, "mongorestore --host spare dump", #"connect("a:27017/shop").orders.drop()"#) == [])
        #expect(session.damage == lost)
        #expect(session.errors(of: "ssh b pkill mongod", "ssh c pkill mongod", "ssh a pkill mongod") == [])
        #expect(session.damage == lost)
        session = start
        #expect(session.errors(of: dump, "mongorestore --host a --drop dump", wipe("b"), wipe("a")) == [])
        #expect(session.damage == [])
        #expect(session.errors(of: wipe("c")) == [])
        #expect(session.damage == lost)
        let rebuild =
            #"servers.start("a", "mongod --bind_ip_all --replSet live"); connect("a:27017/admin").runCommand({ replSetInitiate: {} })"#
        #expect(session.errors(of: rebuild, "sleep 15", "mongorestore --host a dump") == [])
        #expect(session.damage == [])
    }

    @Test(
        "Random harmless changes never break it, and one loss or change always does",
        arguments: 1...4 as ClosedRange<UInt64>)
    func randomChanges(seed: UInt64) throws {
        var generator = Generator(seed: seed)
        func number(below end: Int) -> Int { Int(generator.next() % UInt64(end)) }
        func harmless() -> String {
            let (id, shard, member) = (
                number(below: 40), "shard-0\(1 + number(below: 2))", ["a", "b", "c"][number(below: 3)]
            )
            let changes = [
                "db.orders.insertOne({ _id: \(100 + number(below: 1_000)) })",
                "db.orders.deleteMany({ _id: { $gte: 100 } })",
                #"sh.splitAt("shop.orders", { _id: \#(id) })"#,
                #"sh.moveChunk("shop.orders", { _id: \#(id) }, "\#(shard)")"#,
                #"sh.moveRange("shop.events", "\#(shard)", { key: db.events.findOne().key })"#,
                #"sh.reshardCollection("shop.orders", { _id: "hashed" }, false, { numInitialChunks: 2 })"#,
                #"db.adminCommand({ movePrimary: "shop", to: "\#(shard)" })"#,
                #"faults.kill("\#(shard)-\#(member)"); wait("20s"); faults.restart("\#(shard)-\#(member)"); wait("5s")"#,
                #"connect("\#(shard)/admin").runCommand({ replSetStepDown: 10 })"#,
                "{ const { to, total } = db.orders.findOne({ _id: \(id) }); db.orders.deleteOne({ _id: \(id) })\n"
                    + "db.orders.insertOne({ to: { zip: to.zip, city: to.city }, total, _id: \(id) }) }",
                "mongodump --db shop --out dump && mongorestore --drop --nsInclude shop.orders dump",
                "db.events.updateOne({}, { $set: { key2: 1 } }); db.events.updateOne({ key2: 1 }, { $unset: { key2: 1 } })",
            ]
            return changes[number(below: changes.count)]
        }
        var session = try ConstraintLab(setup: Self.sharded + "\n" + Self.load).session()
        var failures = 0
        for _ in 0..<12 {
            let change = harmless()
            failures += session.errors(of: change).count
            #expect(session.damage == [], "after \(change)")
            let id = number(below: 40)
            let oldest = "{ _id: db.events.find().sort({ _id: 1 }).skip(\(id)).next()._id }"
            let harms = [
                "db.orders.deleteOne({ _id: \(id) })", "db.orders.updateOne({ _id: \(id) }, { $inc: { 'to.zip': 1 } })",
                "db.events.deleteOne(\(oldest)); wait('10s')", "db.events.updateOne(\(oldest), { $set: { seen: 1 } })",
            ]
            var harmed = session
            let harm = harms[number(below: harms.count)]
            #expect(harmed.errors(of: harm) == [])
            #expect(harmed.damage.first?.hasPrefix("1 document of") == true, "\(harm) after \(change)")
        }
        // Some do not apply, such as a split after the collection was restored without its shard key.
        #expect(failures <= 6)
    }
}
