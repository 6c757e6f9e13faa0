import LabEngine
import Wording

/// The lab that `shardlab new` creates. Its text explains each part.
package enum LabTemplate {
    /// Words that an author is meant to replace.
    static let placeholders: [String] = [
        "One line for the catalogue", "Introduce the lab here", "Describe the task here", "Explain here what",
    ]

    /// Creates `topic/name.md` or `courses/name.md` in a labs folder without overwriting it, and returns its path.
    package static func create(_ id: String, in folder: String, warn: (String) -> Void = { _ in })
        throws(AuthoringError) -> String
    {
        let document = try NewDocument(id, in: folder)
        let title = capitalised(document.name.replacing("-", with: " "))
        return try document.write(
            document.isCourse ? CourseTemplate.text(title: title, in: document.labs, warn: warn) : text(title: title))
    }

    private static func text(title: String) -> String {
        """
        ---
        title: "\(title)"
        shardlab: \(Release.version)
        description: \(placeholders[0]) that says what the learner does and learns.
        difficulty: beginner
        sandbox: { shards: 2 }
        scene: shards
        database: shop
        variables:
          count: { pick: [3, 5, 8] }
        ---

        \(placeholders[1]). Variables, such as ${count}, get a different value for each learner.

        <!-- The tutorial: shardlab docs write/FirstLab. Every block and key: shardlab docs reference/LabFormat -->

        ## Insert documents

        ```step
        minutes: 5
        ```

        \(placeholders[2]): insert ${count} documents into `items`. Watch them arrive in [the scene](watch:).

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
        \(placeholders[3]) the learner has just seen: a collection that is not sharded stays on one shard.
        ```

        ```claim "A collection that is not sharded stays on one shard"
        // A claim tests a statement of the lesson. Only `shardlab test` runs it.
        for (let i = 1; i <= 100; i++) db.items.insertOne({ _id: i })
        Object.values(cluster.where("shop.items")).includes(100)
        ```

        """
    }
}
