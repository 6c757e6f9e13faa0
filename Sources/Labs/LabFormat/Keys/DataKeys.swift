import DataFiles

extension YAMLKey {
    static func data(_ summary: String) -> YAMLKey { YAMLKey("data", .list(.mapping(.dataEntry)), summary) }
}

extension KeySet {
    fileprivate static let dataEntry = KeySet(
        "an entry of `data`",
        [
            YAMLKey(
                "file", .text, "A CSV, JSON or JSON Lines file in the lab's folder or below it.",
                required: "Add `file: data/orders.csv`"),
            YAMLKey(
                "into", .text, "The collection, as `database.collection`, or a collection of the lab's database.",
                required: "Add `into: database.collection`"),
            YAMLKey(
                "size", .pattern("^[0-9.]+ *[A-Za-z]+$"),
                "The size of the collection that the file is a sample of, such as 900GB."),
            YAMLKey(
                "types", .dictionary(.cases(of: DataOptions.FieldType.self)),
                "The types of columns or fields; others are detected."),
            YAMLKey(
                "typing", .cases(of: DataOptions.Typing.self),
                "Whether a CSV file's columns get one type each, or its cells are typed as by mongoimport."),
            YAMLKey("decimal", .cases(of: DataOptions.DecimalMark.self), "The decimal mark, for values like 1.234."),
            YAMLKey("dates", .cases(of: DataOptions.DateOrder.self), "The order of dates like 01/02/2024."),
            YAMLKey("missing", .list(.text), "Values that count as an empty cell, such as NA."),
            YAMLKey("separator", .cases(of: DataOptions.Separator.self), "What separates the cells of a CSV file."),
            YAMLKey("header", .count(1...1_000), "The line of a CSV file that has the column names."),
        ])
}
