extension SampleLab {
    /// Two steps of 4 points, with these cases. In the case `disk`, the first option "The disk" is right, and
    /// `db.faults.deleteOne({ _id: "disk" })` is the fix. Only texts that belong to a case contain "Broken".
    package static func outage(_ cases: [String] = ["disk", "link"]) -> String {
        func each(_ text: (String) -> String) -> String { cases.map(text).joined(separator: "\n") }
        let options: [String] = ["disk", "link", "fan"].map {
            "  - { text: The \($0), why: It works.\(cases.contains($0) ? ", rightIn: [\($0)]" : "") }"
        }
        return """
            ---
            title: The Outage
            documents: open
            minutes: 2
            modes: [lab, demo]
            sandbox: { shards: 1 }
            cases:
            \(each { "  - { id: \($0), title: Broken \($0), observe: 'db.faults.findOne()._id == \"\($0)\"' }" })
            ---

            \(each { "```shell setup case=\($0)\ndb.faults.insertOne({ _id: \"\($0)\" })\n```" })

            ## Find it

            ```step
            minutes: 1
            ```

            ```quiz points=4
            ask: What has failed?
            options:
            \(options.joined(separator: "\n"))
            ```

            \(each { "```hint case=\($0)\nBroken hint of \($0).\n```" })

            ## Fix it

            ```step
            minutes: 1
            ```

            ```check points=4 "No fault"
            db.faults.countDocuments() == 0 && db.fixes.countDocuments() < 2   // A fault is left, or a fix was needless.
            ```

            \(each { "```shell solution case=\($0)\ndb.faults.deleteOne({ _id: \"\($0)\" })\ndb.fixes.insertOne({})\n```" })

            \(each { "```shell wrong \"only read \($0)\" fails=\"No fault\" case=\($0)\ndb.faults.find()\n```" })

            \(each { "```passed case=\($0)\nBroken explanation of \($0).\n```" })

            """
    }
}
