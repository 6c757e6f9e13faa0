/// Lab sources for tests that need a lab but are not about its content.
package enum SampleLab {
    /// Only the required keys. The text after it starts on line 8.
    package static let frontMatter =
        "---\ntitle: x\ndifficulty: beginner\nminutes: 1\nmodes: [lab]\nsandbox: { shards: 2 }\n---\n"

    /// One step of 4 points, which `db.items.insertOne({ _id: 1 })` solves.
    package static let shop = """
        ---
        title: The Shop
        difficulty: beginner
        minutes: 5
        modes: [lab, demo, challenge]
        sandbox: { shards: 2 }
        database: shop
        ---

        ## Fill it

        ```step
        minutes: 5
        points: 4
        ```

        ```shell
        db.items.insertOne({ _id: {{1 | a number}} })
        ```

        ```check points=4 "An item"
        db.items.countDocuments() == 1   // There is no item.
        ```
        """

    /// One step of 3 points with a hint, which `db.t.insertOne({ _id: 1 })` solves.
    package static let base = """
        ---
        title: Base
        difficulty: beginner
        minutes: 5
        modes: [lab, challenge]
        sandbox: { shards: 2 }
        ---

        ## Insert

        ```step
        minutes: 5
        ```

        Insert a document.

        ```check points=3 "It is there"
        db.t.countDocuments() == 1   // Nothing is there.
        ```

        ```hint
        Insert it.
        ```
        """
}
