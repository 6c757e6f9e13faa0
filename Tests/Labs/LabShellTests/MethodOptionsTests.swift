import LabSandbox
import LabShell
import Testing

/// What happens to the options of the methods of databases, collections and sessions.
@Suite struct MethodOptionsTests {
    /// Without the rule, a misspelled option has no effect and nobody notices.
    @Test(arguments: [
        (
            "db.u.updateOne({}, { $set: { a: 1 } }, { upsrt: true })",
            "updateOne has no option upsrt. Did you mean upsert?"
        ),
        ("db.u.find({}, {}, { limt: 1 })", "find has no option limt. Did you mean limit?"),
        ("db.u.aggregate([], { foo: 1 })", "aggregate has no option foo. Valid options: maxTimeMS, "),
        ("db.u.bulkWrite([{ deleteOne: { filter: {}, sort: {} } }])", "deleteOne has no option sort."),
        (
            "db.u.bulkWrite([{ updateOne: { filter: {}, update: { $set: { a: 1 } }, upsrt: true } }])",
            "Did you mean upsert?"
        ),
        (
            "db.u.insertOne({}, { writeConcrn: { w: 1 } })",
            "insertOne has no option writeConcrn. Did you mean writeConcern?"
        ),
        ("db.u.createIndex({ a: 1 }, { uniqe: true })", "createIndex has no option uniqe. Did you mean unique?"),
        ("db.u.explain().find({}, {}, { hnt: 1 })", "find has no option hnt. Did you mean hint?"),
        ("db.createCollection('u', { cappd: true })", "createCollection has no option cappd. Did you mean capped?"),
        ("db.getMongo().startSession({ causal: true })", "startSession has no option causal."),
        (
            "db.getMongo().startSession().startTransaction({ readConcrn: {} })",
            "startTransaction has no option readConcrn."
        ),
    ]) func anUnknownOptionIsReported(_ input: String, _ text: String) {
        var bench = Bench()
        let result = bench.shell.run(input, on: &bench.sandbox)
        #expect(result.text.hasPrefix("Warning: ") && result.text.contains(text), "\(input)")
        #expect(result.error?.name != "MongoInvalidArgumentError")
    }

    @Test(arguments: [
        ("db.u.insertOne({ a: 1 }, { ordered: true })", "insertOne has no option ordered."),
        ("db.u.insertMany([{ a: 1 }], { w: 'majority' })", "insertMany has no option w. Did you mean { writeConcern"),
        ("db.u.insert({ a: 1 }, { safe: true })", "insertMany has no option safe."),
        ("db.u.updateOne({}, { $set: { a: 1 } }, { upsert: true, multi: false })", "updateOne has no option multi."),
        ("db.u.bulkWrite([{ insertOne: { document: {}, upsert: true } }])", "insertOne has no option upsert."),
        ("connect('router-1/test?tlsCAFile=ca.pem').u.insertOne({})", "option tlsCAFile is not supported."),
        ("Mongo('router-1/?wtimeoutMS=soon').getDB('test').u.insertOne({})", "Expected wtimeoutMS to be"),
        ("db.u.insertOne({ a: EJSON.stringify({}, x => x) })", "does not support a replacer."),
    ]) func anIgnoredArgumentWarns(_ input: String, _ text: String) {
        var bench = Bench()
        let result = bench.shell.run(input, on: &bench.sandbox)
        #expect(result.error == nil)
        #expect(result.text.contains(text))
        #expect(bench.run("db.u.countDocuments()") == "1")
    }

    @Test func aWarningIsPrintedOncePerInput() {
        var bench = Bench()
        let text = bench.run("for (let i = 0; i < 3; i++) db.u.insertOne({}, { ordered: true }); undefined")
        #expect(text.split(separator: "\n").count == 1)
    }

    @Test func limitsOfAnIndexArePassedOn() {
        var bench = Bench()
        _ = bench.run("db.t.insertMany([{ _id: 1 }, { _id: 2 }, { _id: 3 }])")
        let limits = "{ min: { _id: 2 }, max: { _id: 3 }, hint: { _id: 1 } }"
        #expect(bench.run("db.t.find({}, {}, \(limits)).toArray()") == "[ { _id: 2 } ]")
        #expect(bench.run("db.t.find().min({ _id: 2 }).max({ _id: 3 }).hint('_id_').toArray()") == "[ { _id: 2 } ]")
        #expect(bench.run("db.t.find({ _id: 3 }, {}, { showRecordId: true }).next()").contains("'$recordId': Long("))
        #expect(bench.run("db.t.find().returnKey(true).hint({ _id: 1 }).next()") == "{ _id: 1 }")
    }

    /// Arguments that mongosh's methods have.
    @Test(arguments: [
        ("db.runCommand({ ping: 1 }, { readPreference: { mode: 'primary' } }).ok", "1"),
        ("db.getCollectionInfos({}, { nameOnly: true })", "[ { name: 't', type: 'collection' } ]"),
        ("db.t.createIndex({ x: 1 }, {}, 'majority')", "x_1"),
        ("db.t.createIndex({ x: 1 }, { writeConcern: { w: 'majority' }, maxTimeMS: 5000, comment: 'c' })", "x_1"),
        ("db.currentOp({ secs_running: { $gte: 3 } }).inprog", "[]"),
        ("db.currentOp(true).ok", "1"),
        ("db.stats({ scale: 1024 }).scaleFactor", "1024"),
        ("db.t.drop({ writeConcern: { w: 1 } })", "true"),
        ("db.dropDatabase({ w: 'majority' }).ok", "1"),
        ("db.createUser({ user: 'a', pwd: 'b', roles: [] }, { w: 'majority' }).ok", "1"),
    ]) func acceptsAdditionalArguments(_ input: String, _ text: String) {
        var bench = Bench()
        _ = bench.run("db.t.insertOne({ _id: 1 })")
        #expect(bench.run(input) == text, "\(input)")
    }

    /// No answer is awaited, so there is nothing to return.
    @Test(arguments: [
        "findOneAndUpdate({ _id: 1 }, { $set: { y: 1 } }, { writeConcern: { w: 0 } })",
        "findOneAndReplace({ _id: 1 }, { y: 1 }, { writeConcern: { w: 0 } })",
        "findOneAndDelete({ _id: 1 }, { writeConcern: { w: 0 } })",
    ]) func anUnacknowledgedModificationReturnsNothing(_ write: String) {
        var bench = Bench()
        _ = bench.run("db.t.insertOne({ _id: 1 })")
        #expect(bench.run("db.t.\(write)") == "null")
        #expect(bench.run("db.t.countDocuments({ y: { $exists: false } })") == "0")
    }

    @Test func aConnectionStringsOptionsApplyToAllCommands() {
        var bench = Bench()
        _ = bench.run("const m = Mongo('mongodb://router-1/?w=0&readConcernLevel=perhaps'), t = m.getDB('test').t")
        #expect(bench.run("t.insertOne({ _id: 1 }).acknowledged") == "false")
        #expect(bench.run("t.findOne()").contains("Enumeration value 'perhaps'"))
        #expect(
            bench.run("m.startSession().startTransaction()").contains("do not support unacknowledged write concern"))
        #expect(bench.run("Mongo('mongodb://router-1/?retryWrite=false')").contains("Did you mean retryWrites?"))
    }
}
