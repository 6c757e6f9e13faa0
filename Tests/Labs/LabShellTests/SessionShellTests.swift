import BSON
import LabSandbox
import LabShell
import Testing

/// Sessions, transactions and sagas as a learner types them.
@Suite struct SessionShellTests {
    private func bench() -> Bench {
        var bench = Bench()
        _ = bench.run(
            """
            const bank = db.getSiblingDB("bank"); sh.shardCollection("bank.a", { _id: 1 }); sh.stopBalancer()
            sh.splitAt("bank.a", { _id: 100 }); sh.moveChunk("bank.a", { _id: 1 }, "shard-01")
            sh.moveChunk("bank.a", { _id: 100 }, "shard-02")
            bank.a.insertMany([{ _id: 1, v: 100 }, { _id: 101, v: 100 }])
            const s = db.getMongo().startSession(); const t = s.getDatabase("bank")
            """)
        return bench
    }

    @Test func runCommandIsNotARetryableWrite() {
        var bench = bench()
        _ = bench.run("sh.shardCollection('bank.b', { n: 1 }); bank.b.insertOne({ n: 1 })")
        let plain = "bank.runCommand({ update: 'b', updates: [{ q: { n: 1 }, u: { $set: { n: 2 } } }] })"
        #expect(bench.run(plain + ".writeErrors[0].code") == "20")
        #expect(bench.run("bank.b.updateOne({ n: 1 }, { $set: { n: 2 } }).modifiedCount") == "1")
        let named = "Mongo('router-1').getDB('bank').b.updateOne({ n: 2 }, { $set: { n: 3 } })"
        #expect(bench.run(named + ".modifiedCount") == "1")
        #expect(bench.run("db.serverStatus().connections.current") == "1")
    }

    @Test func aTransactionIsSeenWhenItIsCommitted() {
        var bench = bench()
        _ = bench.run("s.startTransaction(); t.a.updateOne({ _id: 1 }, { $inc: { v: -5 } })")
        _ = bench.run("t.a.updateOne({ _id: 101 }, { $inc: { v: 5 } })")
        #expect(bench.run("bank.a.findOne({ _id: 1 }).v + ' ' + t.a.findOne({ _id: 1 }).v") == "100 95")
        #expect(bench.run("s.commitTransaction(); bank.a.find().toArray().map(d => d.v)") == "[ 95, 105 ]")
        #expect(bench.run("cluster.transactions().at(-1).commitType") == "twoPhaseCommit")
        #expect(
            bench.run("s.abortTransaction()").contains("Cannot call abortTransaction after calling commitTransaction"))
    }

    @Test func aConflictIsLabelledAndWithTransactionRetries() {
        var bench = bench()
        _ = bench.run("const s2 = db.getMongo().startSession(); const t2 = s2.getDatabase('bank')")
        _ = bench.run("s.startTransaction(); s2.startTransaction(); t.a.findOne({ _id: 1 }); t2.a.findOne({ _id: 1 })")
        _ = bench.run("t.a.updateOne({ _id: 1 }, { $inc: { v: 1 } })")
        let text = bench.run("t2.a.updateOne({ _id: 1 }, { $inc: { v: 1 } })")
        #expect(text.contains("MongoServerError[WriteConflict]"))
        #expect(text.contains("TransientTransactionError"))
        _ = bench.run("s2.abortTransaction(); s.commitTransaction()")
        let again = """
            let tries = 0
            s2.withTransaction(() => { tries++; t2.a.findOne({ _id: 1 }); if (tries == 1) bank.a.updateOne({ _id: 1 }, { $inc: { v: 10 } }); t2.a.updateOne({ _id: 1 }, { $inc: { v: 1 } }) })
            """
        _ = bench.run(again)
        #expect(bench.run("tries + ' ' + bank.a.findOne({ _id: 1 }).v") == "2 112")
    }

    @Test func aForkLeavesNoSessionBehind() {
        var bench = bench()
        #expect(
            bench.run("fork(() => { s.startTransaction(); t.a.insertOne({ _id: 5 }); return t.a.countDocuments() })")
                == "3")
        #expect(bench.run("s.commitTransaction()").contains("No transaction started"))
        #expect(bench.run("bank.a.countDocuments()") == "2")
    }

    private static let trip = """
        const trip = (id, crash) => ({ _id: id, crashAfter: crash, steps: [
          { name: "pay", database: "bank", action: { update: "a", updates: [{ q: { _id: 1 }, u: { $inc: { v: -50 } } }] },
            compensation: { update: "a", updates: [{ q: { _id: 1 }, u: { $inc: { v: 50 } } }] } },
          { name: "seat", database: "bank", action: { update: "seats", updates: [{ q: { free: { $gt: 0 } }, u: { $inc: { free: -1 } } }] } }] })
        """

    @Test func aFailedStepCompensatesThoseBeforeIt() {
        var bench = bench()
        _ = bench.run(Self.trip)
        #expect(bench.run("saga.run(trip(1)).state") == "compensated")
        #expect(bench.run("saga.log()[0].steps.map(s => s.state)") == "[ 'compensated', 'failed' ]")
        #expect(bench.run("bank.a.findOne({ _id: 1 }).v") == "100")
    }

    @Test func aSagaWithoutCompensationsIsNotCompensated() {
        var bench = bench()
        _ = bench.run(Self.trip)
        _ = bench.run("const [pay, seat] = trip(0).steps; delete pay.compensation")
        #expect(bench.run("saga.run({ _id: 1, steps: [pay, seat] }).state") == "uncompensated")
        #expect(bench.run("saga.log()[0].steps.map(s => s.state)") == "[ 'done', 'failed' ]")
        #expect(bench.run("bank.a.findOne({ _id: 1 }).v") == "50")
        #expect(bench.run("saga.run({ _id: 2, steps: [seat, pay] }).state") == "failed")
    }

    /// The step was executed but not logged: without its txnNumber, resuming would pay twice.
    @Test func aResumedSagaDoesNotRepeatWhatWasDone() {
        var bench = bench()
        _ = bench.run(Self.trip)
        _ = bench.run("bank.seats.insertOne({ _id: 1, free: 1 })")
        #expect(bench.run("saga.run(trip(2, 'pay'))").contains("SagaCrash"))
        #expect(bench.run("bank.a.findOne({ _id: 1 }).v + ' ' + saga.log()[0].steps[0].state") == "50 pending")
        #expect(bench.run("saga.resume(2).state") == "completed")
        #expect(bench.run("bank.a.findOne({ _id: 1 }).v + ' ' + bank.seats.findOne().free") == "50 0")
        #expect(bench.run("saga.resume(2)").contains("This saga is completed."))
        #expect(bench.run("saga.run(trip(2))").contains("A saga with this _id already exists."))
    }

    /// Every spelling of findAndModify is a retryable write.
    @Test(arguments: ["findAndModify", "findandmodify"]) func aResumedSagaModifiesOnce(_ name: String) {
        var bench = bench()
        let step = """
            { name: "pay", database: "bank", action: { \(name): "a", query: { _id: 1 }, update: { $inc: { v: -50 } } } }
            """
        #expect(bench.run("saga.run({ _id: 1, crashAfter: 'pay', steps: [\(step)] })").contains("SagaCrash"))
        #expect(bench.run("saga.resume(1).state") == "completed")
        #expect(bench.run("bank.a.findOne({ _id: 1 }).v") == "50")
    }

    @Test func aClientCanCommitAgainAfterATimeout() {
        var bench = bench()
        _ = bench.run("const c = Mongo('shard-01').getDB('admin')")
        _ = bench.run("c.runCommand({ configureFailPoint: 'hangBeforeSendingCommit', mode: 'alwaysOn' })")
        _ = bench.run("s.startTransaction({ maxCommitTimeMS: 1000 })")
        _ = bench.run("t.a.updateOne({ _id: 1 }, { $inc: { v: 1 } }); t.a.updateOne({ _id: 101 }, { $inc: { v: 1 } })")
        let text = bench.run("s.commitTransaction()")
        #expect(text.contains("UnknownTransactionCommitResult"))
        #expect(
            bench.run("cluster.transactions().at(-1).participants.map(p => p.state)") == "[ 'prepared', 'prepared' ]")
        _ = bench.run("c.runCommand({ configureFailPoint: 'hangBeforeSendingCommit', mode: 'off' })")
        #expect(bench.run("s.commitTransaction(); bank.a.find().toArray().map(d => d.v)") == "[ 101, 101 ]")
    }

    @Test func anotherUseOfTheSessionForgetsItsTransaction() {
        var bench = bench()
        for end in ["commitTransaction", "abortTransaction"] {
            _ = bench.run("s.startTransaction(); t.a.findOne(); s.\(end)(); t.a.findOne()")
            #expect(bench.run("s.commitTransaction()") == "MongoTransactionError: No transaction started")
            #expect(bench.run("s.abortTransaction()") == "MongoTransactionError: No transaction started")
        }
    }

    @Test func aSessionsConcernsAreThoseOfItsTransactions() {
        var bench = bench()
        _ = bench.run("const m = db.getMongo()")
        let start = "m.startSession({ readConcern: { level: 'linearizable' }, retryWrites: true })"
        #expect(
            bench.run("const r = \(start); r.startTransaction(); r.getDatabase('bank').a.findOne()").contains(
                "The readConcern level must be either 'local' (default), 'majority' or 'snapshot'"))
        let secondary = "{ readPreference: { mode: 'secondary' } }"
        let refused = "MongoTransactionError: Read preference in a transaction must be primary, not: secondary"
        #expect(bench.run("s.startTransaction(\(secondary)); t.a.findOne()") == refused)
        #expect(bench.run("t.a.insertOne({ _id: 2 }).acknowledged; s.abortTransaction()").isEmpty)
        _ = bench.run("const p = m.startSession(\(secondary)); p.startTransaction()")
        #expect(bench.run("p.getDatabase('bank').a.findOne()") == refused)
    }

    /// The transaction is committed, but without the requested write concern.
    @Test func aCommitReportsAnUnsatisfiableWriteConcern() {
        var bench = bench()
        for (key, changes) in [
            (5, "t.a.insertOne({ _id: 5 })"), (6, "t.a.insertOne({ _id: 6 }); t.a.insertOne({ _id: 106 })"),
        ] {
            _ = bench.run("s.startTransaction({ writeConcern: { w: 10 } }); \(changes)")
            #expect(
                bench.run("s.commitTransaction()")
                    == "MongoWriteConcernError[UnsatisfiableWriteConcern]: Not enough data-bearing nodes")
            #expect(bench.run("bank.a.countDocuments({ _id: \(key) })") == "1")
        }
    }

    @Test func aSnapshotSessionReadsAtOnePointInTime() {
        var bench = bench()
        _ = bench.run("const n = db.getMongo().startSession({ snapshot: true }), old = n.getDatabase('bank').a")
        #expect(bench.run("old.findOne({ _id: 1 }).v") == "100")
        _ = bench.run("bank.a.updateMany({}, { $set: { v: 7 } }); wait('1m')")
        #expect(bench.run("old.find().toArray().map(d => d.v)") == "[ 100, 100 ]")
        #expect(bench.run("old.aggregate([{ $group: { _id: '$v' } }]).toArray()") == "[ { _id: 100 } ]")
        #expect(bench.run("old.distinct('v')") == "[ 100 ]")
        #expect(bench.run("bank.a.distinct('v')") == "[ 7 ]")
        for refused in ["old.insertOne({ _id: 8 })", "old.getIndexes()", "n.getDatabase('bank').getCollectionNames()"] {
            #expect(bench.run(refused).contains("read concern not supported"), "\(refused)")
        }
        #expect(
            bench.run("n.startTransaction()")
                == "MongoCompatibilityError: Transactions are not supported in snapshot sessions")
        #expect(
            bench.run("db.getMongo().startSession({ snapshot: true, causalConsistency: true })").contains(
                "mutually exclusive"))
        _ = bench.run("wait('6m')")
        #expect(bench.run("old.findOne()").contains("SnapshotTooOld"))
    }
}
