package import BSON

extension OplogDiff {
    /// Checks the form of an entry, also in the parts that its document does not have.
    ///
    /// - Throws: The server's errors, such as 4770507 for the diff of an array without `a: true`.
    package static func validate(_ entry: BSONDocument) throws(CommandError) {
        guard entry["$v"]?.int64 == 2 else {
            throw .location(4_772_600, "Expected _id field or $v field missing or $v:1/$v:2")
        }
        guard let diff = entry["diff"]?.document else {
            throw .location(4_772_601, "Expected 'diff' field to be an object")
        }
        try validate(diff: diff)
    }

    private static func validate(diff: BSONDocument) throws(CommandError) {
        guard !diff.isEmpty else { throw .location(4_770_500, "Expected diff to be non-empty") }
        if let header = diff["a"], diff.firstKey == "a" {
            guard header == true else { throw .location(4_770_520, "Expected array header to be value true") }
            for (key, value) in diff where key.hasPrefix("s") { try validate(diff: value.document ?? [:]) }
            return
        }
        var remaining: [Character] = ["d", "u", "i", "s"]
        for (key, value) in diff {
            guard let section = key.first, let position = remaining.firstIndex(of: section) else {
                throw .location(4_770_503, "Unexpected section: \(key) in document diff")
            }
            guard let contents = value.document else {
                throw .location(4_770_507, "Expected \(section) section to be type object")
            }
            remaining.removeFirst(section == "s" ? position : position + 1)
            if section == "s" { try validate(diff: contents) }
        }
    }
}
