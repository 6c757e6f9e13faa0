import Foundation
import LabLibrary
import TestSupport

/// A temporary directory whose `labs` folder has the lab `shop/first`.
final class Workspace {
    private static let text: String = """
        ---
        title: "First"
        shardlab: 0.14.0
        description: One line for the catalogue that says what the learner does and learns.
        difficulty: beginner
        sandbox: { shards: 2 }
        scene: shards
        database: shop
        variables:
          count: { pick: [3, 5, 8] }
        ---

        Introduce the lab here. Variables, such as ${count}, get a different value for each learner.

        <!-- The tests replace parts of this text. -->

        ## Insert documents

        ```step
        minutes: 5
        ```

        Describe the task here: insert ${count} documents into `items`. Watch them arrive in [the scene](watch:).

        ```shell
        for (let i = 1; i <= {{${count} | how many documents}}; i++) db.items.insertOne({ _id: i })
        ```

        ```check points=4 "The documents are there"
        const stored = db.items.countDocuments()
        stored >= ${count}
          //> if (stored == 0) The collection is empty. Learners read this advice after a failed check.
          //> else The collection has only {{= stored}} of ${count} documents. Insert the rest.
        ```

        ```quantity
        value: stored
        label: Documents in items
        ```

        ```hint
        `db.items.insertOne({ _id: 1 })` inserts one document.
        ```

        ```shell wrong "one document"
        db.items.insertOne({ _id: 1 })
        ```

        ```passed
        Explain here what the learner has just seen: a collection that is not sharded stays on one shard.
        ```

        ```claim "A collection that is not sharded stays on one shard"
        // A claim tests a statement of the lesson. Only `shardlab test` runs it.
        for (let i = 1; i <= 100; i++) db.items.insertOne({ _id: i })
        Object.values(cluster.where("shop.items")).includes(100)
        ```

        """

    let root: String
    var labs: String { root + "/labs" }
    var lab: String { labs + "/shop/first.md" }
    var library: LabSearchPath {
        LabSearchPath(own: LabsFolder(root: URL(filePath: labs, directoryHint: .isDirectory)))
    }

    init() throws {
        root = try temporaryFolder().path
        try URL(filePath: labs).write(Self.text, to: "shop/first.md")
    }

    /// Saves the lab with one replacement, and returns the path.
    @discardableResult
    func save(_ name: String = "shop/first.md", replacing text: String = "---", with other: String = "---") throws
        -> String
    {
        let path = "\(labs)/\(name)"
        let changed = try String(contentsOfFile: lab, encoding: .utf8).replacing(text, with: other)
        try URL(filePath: labs).write(changed, to: name)
        return path
    }
}
