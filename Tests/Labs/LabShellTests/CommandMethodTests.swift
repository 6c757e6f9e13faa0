import LabShell
import Testing

/// Methods of mongosh for views, validation, bulk writes and administration.
@Suite struct CommandMethodTests {
    private var bench = Bench()

    @Test mutating func createViewShowsAPartOfACollection() {
        _ = bench.run("db.t.insertMany([{ _id: 1, a: 1 }, { _id: 2, a: 2 }])")
        #expect(bench.run("db.createView('v', 't', [{ $match: { a: 2 } }]).ok") == "1")
        #expect(bench.run("db.v.find()") == "[ { _id: 2, a: 2 } ]")
        #expect(bench.run("show collections") == "system.views\nt\nv             [view]")
    }

    /// The reason of a failed validation is printed and can be caught.
    @Test mutating func validationErrorsSayWhy() {
        _ = bench.run("db.createCollection('c', { validator: { a: { $gt: 5 } } })")
        #expect(bench.run("db.c.insertOne({ _id: 1, a: 1 })") == "MongoServerError: Document failed validation")
        let reason = "try { db.c.insertOne({ _id: 1, a: 1 }) } catch (e) { e.errInfo.details.reason }"
        #expect(bench.run(reason) == "comparison failed")
        let result = bench.shell.run("db.c.insertOne({ _id: 1, a: 1 })", on: &bench.sandbox)
        #expect(
            result.error?.rendered(source: "db.c.insertOne({ _id: 1, a: 1 })").contains(
                "\nAdditional information: {\n  failingDocumentId: 1,") == true)
    }

    @Test mutating func validationErrorsShowTheirDeepestLevel() throws {
        _ = bench.run(
            "db.createCollection('c', { validator: { $jsonSchema: { properties: { a: { maxLength: 1 } } } } })")
        let source = "db.c.insertOne({ a: 'long' })"
        let error = try #require(bench.shell.run(source, on: &bench.sandbox).error)
        #expect(error.rendered(source: source).contains("specifiedAs: { maxLength: 1 }"))
    }

    @Test mutating func bulkWriteOfTheConnectionWritesToSeveralCollections() {
        let write =
            "db.getMongo().bulkWrite([{ namespace: 'test.a', name: 'insertOne', document: { _id: 9 } }, "
            + "{ namespace: 'test.b', name: 'updateOne', filter: { _id: 1 }, update: { $set: { x: 1 } }, upsert: true }]"
        #expect(
            bench.run(write + ")")
                == "{\n  acknowledged: true,\n  insertedCount: 1,\n  matchedCount: 0,\n  modifiedCount: 0,\n"
                + "  deletedCount: 0,\n  upsertedCount: 1\n}")
        let failed = bench.run(write + ")")
        #expect(failed.hasPrefix("MongoClientBulkWriteError: Mongo client bulk write encountered errors"))
        #expect(failed.contains("Operation 0: E11000 duplicate key error"))
        _ = bench.run("db.a.deleteMany({})")
        #expect(bench.run(write + ", { verboseResults: true }).insertResults.get(0)") == "{ insertedId: 9 }")
    }

    @Test mutating func administrationMethodsSendTheirCommands() {
        _ = bench.run("db.t.insertMany([{ _id: 1 }, { _id: 2 }])")
        _ = bench.run("db.many.insertMany(Array.from({ length: 300 }, (_, i) => ({ _id: i })))")
        let cases = [
            ("db.t.validate().nrecords", "2"), ("db.t.validate({ full: true }).valid", "true"),
            ("db.t.analyzeShardKey({ _id: 1 }).keyCharacteristics.numDistinctValues", "Long('2')"),
            ("db.getMongo().getDBs().databases.map(d => d.name)", "[ 'admin', 'config', 'test' ]"),
            ("db.killOp('shard-01:99').shard", "shard-01"), ("db.t.isCapped()", "false"),
            ("db.t.renameCollection('u').ok", "1"), ("db.u.countDocuments()", "2"),
            ("db.printShardingStatus() == undefined", "false"),
            ("sh.shardAndDistributeCollection('test.many', { _id: 1 }, false, { numInitialChunks: 20 }).ok", "1"),
        ]
        for (source, expected) in cases { #expect(bench.run(source) == expected, "\(source)") }
        #expect(
            bench.run("db.u.createSearchIndex('a', { mappings: { dynamic: true } })")
                .hasPrefix("MongoServerError[SearchNotEnabled]: Using Atlas Search Database Commands"))
    }

    @Test mutating func theBoundsOfHashedChunksAreExact() {
        _ = bench.run(
            "sh.shardCollection('test.h', { k: 'hashed' }); sh.splitAt('test.h', { k: Long('4611686018427387905') })")
        _ = bench.run("const { min, max, shard, documents } = cluster.chunks('test.h').at(-1)")
        #expect(bench.run("[min.k, documents]") == "[ Long('4611686018427387905'), 0 ]")
        #expect(bench.run("db.adminCommand({ moveChunk: 'test.h', bounds: [min, max], to: shard }).ok") == "1")
    }
}
