import LabSandbox
import LabShell
import Testing

/// The details that write errors have in addition to their message.
@Suite struct ErrorDetailsTests {
    private func caught(_ input: String, _ shown: String) -> String {
        var bench = Bench()
        _ = bench.run("db.t.insertOne({ _id: 1, x: 1 }); db.t.createIndex({ x: 1 }, { unique: true })")
        return bench.run("try { \(input) } catch (e) { print(\(shown)) }")
    }

    @Test func aBulkWriteErrorReportsPartialResults() {
        let insert = "db.t.insertMany([{ _id: 1 }, { _id: 9 }], { ordered: false })"
        #expect(
            caught(insert, "e.result.insertedCount, e.result.insertedIds, e.writeErrors.length") == "1 { '1': 9 } 1")
        #expect(
            caught(insert, "e.writeErrors[0].index, e.writeErrors[0].code, e.writeErrors[0].op") == "0 11000 { _id: 1 }"
        )
        let bulk = """
            db.t.bulkWrite([{ insertOne: { document: { _id: 2, x: 2 } } }, { updateOne: { filter: { _id: 1 }, update: { $set: { y: 1 } } } },
            { insertOne: { document: { _id: 1 } } }, { deleteMany: { filter: {} } }])
            """
        #expect(
            caught(bulk, "e.name, e.result.insertedCount, e.result.matchedCount, e.writeErrors[0].index")
                == "MongoBulkWriteError 1 1 2")
        #expect(caught(bulk, "db.t.countDocuments()") == "2")
    }

    @Test(arguments: [
        "db.t.insertOne({ _id: 2, x: 1 })", "db.t.updateOne({ _id: 2 }, { $set: { x: 1 } }, { upsert: true })",
        "db.t.findOneAndUpdate({ _id: 2 }, { $set: { x: 1 } }, { upsert: true })",
    ]) func aDuplicateKeyIsNamed(_ write: String) {
        #expect(caught(write, "e.code, e.keyPattern, e.keyValue") == "11000 { x: 1 } { x: 1 }")
        #expect(caught(write, "e.errorResponse.code, e.errorResponse.keyValue") == "11000 { x: 1 }")
    }

    /// mongosh prints them below an uncaught error, also after it was caught and thrown again.
    @Test(arguments: [
        "db.t.insertMany([{ _id: 1 }, { _id: 1 }])",
        "try { db.t.insertMany([{ _id: 1 }, { _id: 1 }]) } catch (e) { throw e }",
    ]) func detailsFollowTheMessage(_ source: String) {
        var sandbox = Bench.untouched
        var shell = Shell(database: "test")
        let text = shell.run(source, on: &sandbox).error?.rendered(source: source) ?? ""
        #expect(text.contains("^ MongoBulkWriteError: E11000 duplicate key error collection: test.t index: _id_"))
        #expect(text.contains("\nResult: {\n  insertedCount: 1,"))
        #expect(text.contains("\nWrite Errors: ["))
    }
}
