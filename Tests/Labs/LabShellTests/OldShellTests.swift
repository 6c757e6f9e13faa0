import LabSandbox
import LabShell
import Testing

/// Input from users of older shells, and the functions that mongosh adds to JavaScript.
@Suite struct OldShellTests {
    @Test func oldWritesWorkAndNameTheNewOnes() {
        var bench = Bench()
        #expect(
            bench.run("db.a.insert({ _id: 1, n: 1 })") == """
                DeprecationWarning: Collection.insert() is deprecated. Use insertOne, insertMany, or bulkWrite.
                { acknowledged: true, insertedIds: { '0': 1 } }
                """)
        #expect(
            bench.run("db.a.insert([{ _id: 2, n: 1 }, { _id: 3, n: 1 }]).insertedIds").hasSuffix("{ '0': 2, '1': 3 }"))
        #expect(
            bench.run("db.a.update({ n: 1 }, { $inc: { n: 1 } }).modifiedCount") == """
                DeprecationWarning: Collection.update() is deprecated. Use updateOne, updateMany, or bulkWrite.
                1
                """)
        #expect(bench.run("db.a.update({ n: 1 }, { $inc: { n: 1 } }, { multi: true }).modifiedCount").hasSuffix("\n2"))
        #expect(
            bench.run("db.a.update({ _id: 4 }, { $set: { n: 2 } }, { upsert: true }).upsertedCount").hasSuffix("\n1"))
        #expect(
            bench.run("db.a.remove({ n: 2 }, true)") == """
                DeprecationWarning: Collection.remove() is deprecated. Use deleteOne, deleteMany, findOneAndDelete, or bulkWrite.
                { acknowledged: true, deletedCount: 1 }
                """)
        #expect(bench.run("db.a.remove({ n: 2 }, { justOne: true }).deletedCount").hasSuffix("\n1"))
        #expect(bench.run("db.a.remove({}).deletedCount").hasSuffix("\n2"))
    }

    @Test func warnsOncePerInput() {
        var bench = Bench()
        let text = bench.run("for (let i = 0; i < 3; i++) db.a.insert({ _id: i }); db.a.countDocuments()")
        #expect(text.split(separator: "\n").count == 2 && text.hasSuffix("\n3"), "\(text)")
    }

    @Test func findAndModifyReturnsTheDocument() {
        var bench = Bench()
        let modify = "db.a.findAndModify({ query: { _id: 1 }, update: { $inc: { n: 1 } }, upsert: true"
        #expect(bench.run(modify + " })") == "null")
        #expect(bench.run(modify + ", new: true })") == "{ _id: 1, n: 2 }")
        #expect(
            bench.run("db.a.findAndModify({ query: {}, sort: { _id: -1 }, remove: true, fields: { n: 1, _id: 0 } })")
                == "{ n: 2 }")
        #expect(bench.run("db.a.countDocuments()") == "0")
    }

    @Test func removedMethodsNameTheirReplacement() {
        var bench = Bench()
        #expect(
            bench.run("db.a.save({ a: 1 })")
                == "MongoshInvalidInputError: Collection.save() is deprecated. Use insertOne, insertMany, updateOne, or updateMany."
        )
    }

    @Test func sleepLetsVirtualTimePass() {
        var bench = Bench()
        #expect(bench.run("const t = Date.now(); sleep(1500); Date.now() - t") == "1500")
        #expect(bench.run("sleep(-1)") == "-1 is not a valid number of milliseconds. For example: sleep(500).")
        #expect(
            bench.run("db.createUser({ user: 'a', pwd: passwordPrompt(), roles: [] })").contains("Write it as a string")
        )
    }

    @Test func usersAndRolesAreShown() {
        var bench = Bench()
        _ = bench.run("db.createUser({ user: 'ada', pwd: 'secret', roles: ['read'] })")
        #expect(bench.run("show users").contains("user: 'ada'"))
        #expect(bench.run("show roles").contains("role: 'readWrite'"))
    }

    @Test(arguments: ["router-1", "router-1:27017", "localhost", "localhost:27017", "127.0.0.1", "127.0.0.1:27017"])
    func aRouterIsKnownByItsShortNames(_ host: String) {
        var bench = Bench()
        #expect(bench.run("connect('\(host)').hello().msg") == "isdbgrid")
        #expect(bench.run("connect('mongodb://\(host)/shop').getName()") == "shop")
        #expect(bench.run("pools.create('app', { uri: 'mongodb://\(host)/test' }); 1") == "1")
    }

    @Test func aMemberIsKnownByItsShortNameWithThePort() {
        var bench = Bench()
        #expect(bench.run("connect('shard-01-a:27018/admin').hello().setName") == "shard-01")
        #expect(bench.run("connect('shard-01-a:27017')").contains("ENOTFOUND"))
        #expect(bench.run("connect('localhost:27018')").contains("ENOTFOUND"))
    }

    @Test func extendedJSONIsIndented() {
        var bench = Bench()
        #expect(
            bench.run("EJSON.stringify({ a: [1, { b: 'x, [' }], c: {}, d: [] }, null, 2)") == """
                {
                  "a": [
                    1,
                    {
                      "b": "x, ["
                    }
                  ],
                  "c": {},
                  "d": []
                }
                """)
        #expect(bench.run("EJSON.stringify({ a: 1 }, { relaxed: false })") == #"{"a":{"$numberInt":"1"}}"#)
    }
}
