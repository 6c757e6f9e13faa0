import DataFiles
import Wording

/// Reads the `data` of the front matter or of a step. The files themselves are read by `FileAttacher`.
enum DataReader {
    private static let formats: [String: DataOptions.Format] = [
        "csv": .csv, "tsv": .csv, "tab": .csv, "txt": .csv, "json": .json, "jsonl": .json, "ndjson": .json,
    ]

    static func read(_ fields: Fields) -> [DataEntry] {
        fields.records("data")?.compactMap(entry) ?? []
    }

    private static func entry(_ fields: Fields) -> DataEntry? {
        let (file, into) = (fields.text("file"), fields.text("into").flatMap { collection($0, fields.findings) })
        guard let file, let format = format(of: file, fields.findings) else { return nil }
        let options = options(fields, format: format)
        let size = fields.text("size").flatMap { bytes(in: $0, fields.findings) }
        guard let into else { return nil }
        return DataEntry(
            file: AttachedFile(named: file.text), position: fields.findings.position(of: file.offset), into: into,
            options: options, sizeBytes: size)
    }

    private static func bytes(in size: Excerpt, _ findings: Findings) -> Int64? {
        if let bytes = Figure.bytes(parsing: size.text) { return bytes }
        findings.report(.value, at: size.offset, "`\(size.text)` is not a valid size", "Write it like 500GB or 1.5TB")
        return nil
    }

    private static func format(of file: Excerpt, _ findings: Findings) -> DataOptions.Format? {
        let suffix = file.text.split(separator: ".").last?.lowercased() ?? ""
        if let format = formats[suffix] { return format }
        let remedy: String =
            switch suffix {
            case "xlsx", "xlsm", "xls", "ods", "numbers": DataProblem.workbook.remedy
            case "js": "Run a script with a `shell setup file=...` block"
            case "bson": "Convert it with bsondump, or export the collection with mongoexport"
            default: "Use a file that ends in .csv, .tsv, .json or .jsonl"
            }
        findings.report(.dataFile, at: file.offset, "`\(file.text)` is not a CSV or JSON file", remedy)
        return nil
    }

    private static func options(_ fields: Fields, format: DataOptions.Format) -> DataOptions {
        var options = DataOptions(format: format)
        for entry in fields.dictionary("types") ?? [] {
            let text = fields.text(entry.value, named: "the type of `\(entry.key)`")
            options.types[entry.key] = text.flatMap { fields.choice($0, of: "types") }.flatMap(
                DataOptions.FieldType.init)
        }
        options.decimal = fields.choice("decimal", of: DataOptions.DecimalMark.self)
        options.dates = fields.choice("dates", of: DataOptions.DateOrder.self)
        options.separator = fields.choice("separator", of: DataOptions.Separator.self)
        options.header = fields.count("header")
        options.missing = fields.texts("missing")?.map(\.text) ?? []
        options.typing = fields.choice("typing", of: DataOptions.Typing.self) ?? .columns
        for entry in ["types", "decimal", "dates"].compactMap(fields.entry) where options.typing == .mongoimport {
            fields.findings.report(
                .value, at: entry.keyOffset, "`\(entry.key)` has no effect with `typing: mongoimport`",
                "Remove one of them")
        }
        for entry in ["separator", "header", "typing"].compactMap(fields.entry) where format == .json {
            fields.findings.report(.value, at: entry.keyOffset, "`\(entry.key)` only applies to CSV files", "Remove it")
        }
        return options
    }

    /// The sandbox checks the name again once variables are replaced.
    private static func collection(_ into: Excerpt, _ findings: Findings) -> String? {
        let name = into.text.replacing("${", with: "")
        let parts = name.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
        let database = parts.count == 2 ? parts[0] : "test"
        if ["admin", "config", "local"].contains(database) {
            findings.report(.value, at: into.offset, "Data cannot be loaded into `\(database)`", "Use another database")
        } else if parts.contains(where: { $0.isEmpty || $0.first == "." }) || name.contains("$")
            || database.contains(where: " /\\\"".contains)
        {
            findings.report(
                .value, at: into.offset, "`\(into.text)` is not a valid collection name",
                "Write database.collection, such as shop.orders")
        } else {
            return into.text
        }
        return nil
    }
}

extension AttachedFile {
    /// A file that is not read yet.
    init(named path: String) {
        self.init(path: LabFiles.normalized(path) ?? path)
    }
}
