/// The lab that `shardlab new` writes. It says what each part is for.
package enum LabTemplate {
    package static func text(title: String) -> String {
        """
        ---
        title: "\(title)"
        difficulty: beginner
        minutes: 5
        modes: [lab, demo]
        sandbox: { shards: 2 }
        database: shop
        variables:
          count: { pick: [3, 5, 8] }
        ---

        Say here what the lab is about. Each learner gets another value of a variable, such as ${count}.

        ## Insert documents

        ```step
        minutes: 5
        ```

        Say here what to do: insert ${count} documents into `items`.

        ```shell
        for (let i = 1; i <= {{${count} | how many documents}}; i++) db.items.insertOne({ _id: i })
        ```

        ```check points=4 "The documents are there"
        db.items.countDocuments() == ${count}   // Learners read this while the line is false: items should have ${count} documents.
        ```

        ```hint
        `db.items.insertOne({ _id: 1 })` inserts one document.
        ```

        ```shell wrong "one document" fails="The documents are there"
        db.items.insertOne({ _id: 1 })
        ```

        ```passed
        Say here what the learner has seen.
        ```

        """
    }
}
