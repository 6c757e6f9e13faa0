import LabFormat
import TestSupport
import Testing

@testable import Authoring
@testable import LabEngine

@Suite("The lab test finds what an author forgot")
struct OversightTests {
    private func report(sandbox: String = "{ shards: 1 }", intro: String = "", _ step: String) throws -> LabReport {
        let text = "---\ntitle: Sample\nsandbox: \(sandbox)\n---\n\n\(intro)\n\n## Do it\n\n\(step)\n"
        return LabTest(LabEdition(lab: try SampleLab.parsed(text), enhancements: [])).run()
    }

    private func block(_ info: String, _ text: String) -> String { "```\(info)\n\(text)\n```\n\n" }

    private func fieldWarnings(_ assertion: String) throws -> [ProofResult] {
        let setup = """
            sh.shardCollection("test.items", { _id: 1 })
            const isUp = member => member.stateSrt != "DOWN"
            const measure = () => ({ lost: 0 })
            """
        let report = try report(
            block("shell setup", setup) + block("check \"Done\"", "db.items.countDocuments() == 1\n" + assertion)
                + block("shell solution", "db.items.insertOne({ size: 1 })"))
        #expect(report.failures == [])
        return report.results.filter { $0.kind == .field }
    }

    @Test(arguments: [
        (
            #"cluster.members("shard-01").every(m => m.state != "DOWN")"#,
            "reads `state`, which the result of `cluster.members` does not have. Did you mean `stateStr`?"
        ),
        (#"cluster.members("shard-01").every(({ state }) => state != "DOWN")"#, "Did you mean `stateStr`?"),
        (#"cluster.members("shard-01").every(isUp)"#, "Did you mean `stateStr`?"),
        (#"cluster.members("shard-01").lenght != 0"#, "Did you mean `length`?"),
        (#"!cluster.shard("shard-01").overloaded"#, #"`help("cluster.shard")` lists its fields."#),
        ("cluster.writes().every(write => write.writeConcern.wTimeout != 5)", "reads `writeConcern.wTimeout`"),
        (#"connect("shard-01/admin").hello().setNam != "other""#, "Did you mean `setName`?"),
        ("!measure().lots", "Did you mean `lost`?"),
    ])
    func aMisspeltFieldIsReportedOnce(assertion: String, message: String) throws {
        let warnings = try fieldWarnings(assertion).compactMap(\.warning)
        try #require(warnings.count == 1)
        #expect(warnings[0].contains(message))
    }

    @Test func theWarningNamesTheLineOfTheRead() throws {
        #expect(try fieldWarnings("!measure().lots").map(\.line) == [18])
    }

    @Test(arguments: [
        #"cluster.chunks("test.items").every(chunk => !chunk.jumbo)"#, #"!cluster.where("test.items").north"#,
        #"cluster.chunks("test.items").every(chunk => !chunk.min.id)"#, "!db.items.findOne()?.sizes",
        "db.items.find().toArray().every(item => !item.sizes)", "db.items.getIndexes().every(index => !index.unique)",
        "!measure().lots // A remark.\n// field ok: it is added later",
    ])
    func aFieldMayBeAbsentOnPurpose(assertion: String) throws {
        #expect(try fieldWarnings(assertion).compactMap(\.warning) == [])
    }

    @Test(arguments: [("", true), (" // fails: MongoServerError", false)])
    func aWrongAnswerMustDeclareItsError(note: String, warns: Bool) throws {
        let shard = #"sh.shardCollection("test.a", { k: 1 })"#
        let report = try report(
            block("shell setup", "db.a.insertOne({ k: 1 })")
                + block(
                    "check \"Sharded\"",
                    #"db.getSiblingDB("config").collections.countDocuments({ _id: "test.a" }) == 1"#)
                + block("shell solution", #"sh.shardCollection("test.a", { _id: 1 })"#)
                + block("shell wrong \"by k\"", shard + note))
        #expect(report.failures == [])
        let warnings = report.results.compactMap(\.warning)
        #expect(warnings.map { $0.hasPrefix("The command on line 23 fails") } == (warns ? [true] : []))
    }

    @Test func aFailingSolutionNamesTheShownCommandThatItSkips() throws {
        let report = try report(
            sandbox: "{ hosts: [db-1, db-2] }",
            block("shell setup", #"servers.start("db-2", "mongod --bind_ip_all")"#)
                + block("shell", "1 + 1\nmongosh --host db-2")
                + block("check \"Stored\"", #"connect("db-2/test").a.countDocuments() == 1"#)
                + block("shell solution", "db.a.insertOne({})"))
        let failure = try #require(report.failures.first?.failure)
        #expect(failure.hasSuffix("do not run before this block. Start it with `mongosh --host db-2`."))
    }

    @Test(arguments: [
        ("const doc = n => ({ n })", "db.a.insertOne(doc(1))"),
        ("const doc = db.a.findOne().n", "db.a.insertOne({ n: 1 })"),
    ])
    func theFirstSetupAndTheGivenCodeOfTheIntroductionCanUseEachOther(given: String, setup: String) throws {
        let report = try report(
            intro: block("shell given", given),
            block("shell setup", setup) + block("check \"Two\"", "doc != null && db.a.countDocuments() == 2")
                + block("shell solution", "db.a.insertOne({ n: typeof doc })"))
        #expect(report.failures == [])
    }
}
