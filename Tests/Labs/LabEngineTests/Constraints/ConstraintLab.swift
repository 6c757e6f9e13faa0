import LabFormat

@testable import Authoring
@testable import LabEngine

/// A lab with 40 orders, whose first step asks for an index.
struct ConstraintLab {
    var head = ""
    var origin: LabOrigin = .current
    var setup = ""
    var keys = ""
    var blocks = ""
    /// The setup of the second step.
    var laterSetup = ""
    /// A line of the first check.
    var comment = ""

    static let solution = Input.command("db.orders.createIndex({ total: 1 })")

    var text: String {
        """
        ---
        title: Orders
        database: shop
        \(head)
        ---

        ```shell setup
        \(setup)
        db.orders.insertMany(Array.from({ length: 40 }, (_, _id) => ({ _id, total: 1 + _id % 7, to: { city: "Rome", zip: _id } })))
        ```

        ## Index

        ```step
        minutes: 5
        \(keys)
        ```

        ```check points=4 "Indexed"
        \(comment.isEmpty ? "" : comment + "\n")db.orders.getIndexes().some(index => index.key.total == 1)
        ```

        ```quiz points=1
        ask: Which field?
        text: total
        ```

        ```shell solution
        db.orders.createIndex({ total: 1 })
        ```

        \(blocks)

        ## Note

        ```shell setup
        void 0
        \(laterSetup)
        ```

        ```check points=1 "Noted"
        db.notes.countDocuments() == 1
        ```

        ```shell solution
        db.notes.insertOne({})
        ```

        """
    }

    func session() throws -> Session {
        try Session(
            Sample.lab(text, origin: origin), identity: SessionIdentity(lab: "sample/sample", learner: "ann"))
    }

    /// The failures and warnings of the lab's tests for its first step.
    func findings(isStrict: Bool = false) throws -> [String] {
        var options = LabTest.Options()
        options.isStrict = isStrict
        options.mutants = isStrict
        options.keepsGoing = true
        options.step = 1
        let results = LabTest(LabEdition(lab: try Sample.lab(text), enhancements: []), options: options).run().results
        return results.compactMap { result in
            (result.failure ?? result.warning).map { "\(result.kind.name) (\(result.subject)): \($0)" }
        }
    }
}

extension Session {
    /// The advice of the broken constraints, as plain text.
    var damage: [String] {
        verdictsWithAdvice.brokenConstraints.flatMap(\.reasons).compactMap(\.message).map(plan.values.plain)
    }

    /// Runs commands, and returns their errors.
    mutating func errors(of commands: String...) -> [String] { commands.flatMap { type(.command($0)).errors } }
}
