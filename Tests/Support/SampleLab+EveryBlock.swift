extension SampleLab {
    /// Front matter with three variables, and an introduction that uses them.
    package static let headWithVariables: String = """
        ---
        title: A Sample
        difficulty: beginner
        minutes: 10
        modes: [lab, demo, challenge, expert]
        sandbox: { shards: 2, replicas: 3 }
        database: shop
        variables:
          size: { pick: [small, large] }
          other: { pick: [small, large], not: size }
          count: { int: [10, 40], step: 10 }
        ---

        What it is about, with ${size}, ${other} and ${count}.

        """

    /// Three steps with one block of each common kind, on a collection of items.
    package static let everyBlock: String =
        headWithVariables.replacing("difficulty: beginner", with: "documents: open") + """
            ```shell setup
            db.items.insertOne({ _id: 0, size: "${other}" })
            ```

            ## Fill the shop

            ```step
            minutes: 4
            ```

            ```shell
            db.items.insertOne({ _id: {{1 | the next number}}, size: "${size}" })
            db.items.insertOne({ _id: 2, size: "${size}" })
            ```

            ```check each points=4 "Items"
            db.items.findOne({ _id: 1 }) != null   // There is no item 1.
            db.items.findOne({ _id: 2 }) != null   // There is no item 2.
            db.items.countDocuments() == 3         // There must be three items in all.
            ```

            ```check keep points=2 "Nothing lost"
            db.items.findOne({ _id: 0 }) != null   // Item 0 was there before you.
            ```

            ```quiz points=4
            ask: Which sizes are sold?
            options:
              - text: ${size}
                right: true
              - text: huge
                why: Nobody makes them.
            ```

            ```hint
            Insert.
            ```

            ```hint
            Insert twice.
            ```

            ```shell wrong "cleared first" fails="Nothing lost" fails="Items"
            db.items.deleteMany({})
            db.items.insertOne({ _id: 1 })
            db.items.insertOne({ _id: 2 })
            ```

            ```shell wrong "one only" fails="Items"
            db.items.insertOne({ _id: 1 })
            ```

            ```passed
            The shop has ${size} items.
            ```

            ## Read on

            ```step
            minutes: 2
            points: 0
            ```

            A page to read.

            ## Write the list

            ```step
            minutes: 4
            points: 9
            ```

            ```shell setup
            db.list.insertOne({ _id: "seen" })
            ```

            ```fill list.properties points=3
            size={{${size} | the drawn one}}
            count={{= db.list.countDocuments() | how long it is}}
            ```

            ```quiz points=2
            ask: How many items will there be in twos?
            predict: true
            answer: db.items.countDocuments() / 2
            within: 0.1
            ```

            ```shell
            db.items.insertOne({ _id: 3 })
            ```

            ```check points=4 "Item 3"
            db.items.countDocuments() == start(() => db.items.countDocuments()) + 1   // One more item is wanted.
            files.read("list.properties").includes("count=")                          // The list is not written.
            ```

            ```shell wrong "too many" fails="Item 3"
            db.items.insertOne({ _id: 3 })
            db.items.insertOne({ _id: 4 })
            ```
            """
}
