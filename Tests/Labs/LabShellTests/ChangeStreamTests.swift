import LabShell
import Testing

@Suite struct ChangeStreamTests {
    private var bench = Bench()

    @Test mutating func watchReportsLaterWritesOfItsScope() {
        #expect(bench.run("one = db.t.watch()") == "ChangeStreamCursor on t")
        _ = bench.run("own = db.watch(); all = db.getMongo().watch([{ $project: { ns: 1 } }])")
        #expect(bench.run("one.tryNext()") == "null")
        _ = bench.run("db.t.insertOne({}); db.u.insertOne({}); db.getSiblingDB('other').v.insertOne({})")
        #expect(bench.run("[one, own, all].map(s => s.toArray().map(e => e.ns.coll).join('')).join()") == "t,tu,tuv")
    }

    @Test mutating func theResumeTokenFollowsTheEventsThatWereRead() {
        _ = bench.run("s = db.t.watch(); db.t.insertMany([{ _id: 1 }, { _id: 2 }]); s.hasNext()")
        #expect(bench.run("db.t.watch([], { resumeAfter: s.getResumeToken() }).next().documentKey._id") == "1")
        _ = bench.run("s.next(); s.close()")
        #expect(bench.run("db.t.watch([], { resumeAfter: s.getResumeToken() }).next().documentKey._id") == "2")
        #expect(bench.run("s.isClosed() && !s.hasNext()") == "true")
    }

    @Test mutating func aStreamResumesAfterAFailover() {
        _ = bench.run("s = db.t.watch(); db.t.insertOne({ _id: 1 }); faults.kill('shard-01-a')")
        #expect(bench.run("s.next().documentKey._id") == "1")
    }

    @Test mutating func nextGivesUpAfterAMinute() {
        #expect(bench.run("db.t.watch().next()").contains("received nothing for 60 seconds"))
    }

    @Test mutating func aTailableCursorContinuesAfterItsEnd() {
        _ = bench.run("db.createCollection('log', { capped: true, size: 4096 }); db.log.insertOne({ _id: 1 })")
        #expect(bench.run("c = db.log.find().tailable({ awaitData: true })") == "[ { _id: 1 } ]")
        #expect(bench.run("c.tryNext()") == "null")
        #expect(bench.run("db.log.insertOne({ _id: 2 }); c.next()") == "{ _id: 2 }")
    }
}
