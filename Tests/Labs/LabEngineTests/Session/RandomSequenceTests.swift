import LabFormat
import Testing

@testable import LabEngine

@Suite struct RandomSequenceTests {
    private func session() throws -> Session {
        let text = """
            ---
            title: Jars
            difficulty: beginner
            minutes: 5
            modes: [lab]
            sandbox: { shards: 1, replicas: 3 }
            database: shop
            ---

            ```shell setup
            db.jars.insertMany([{ n: 1 }, { n: 2 }])
            ```

            ## Add a jar

            ```step
            minutes: 5
            points: 1
            ```

            ```shell given
            const drawn = Math.random()
            ```

            ```check points=1 "The jar is there"
            db.jars.countDocuments({ n: drawn }) == 1
            ```

            ```shell solution
            db.jars.insertOne({ n: drawn })
            ```

            """
        return try Session(Sample.lab(text), identity: SessionIdentity(lab: "sample/sample", learner: "ann"))
    }

    @Test func learnerHasOwnIDsButSharesGivenValues() throws {
        var session = try session()
        #expect(session.type(.command("db.jars.insertOne({ n: drawn })")).errors == [])
        _ = session.type(.check)
        #expect(session.points == 1)
    }

}
