import BSON

/// Collects documents, and checks their ids and the limits.
struct DataSetBuilder {
    private(set) var data = DataSet()
    private let options: DataOptions
    private var bytes = 0
    private var linesByID: [BSONValue: Int] = [:]

    /// 2025-01-01, a year before the clock of a sandbox starts, so that ids which it generates sort after these.
    private static let idSeconds: UInt32 = 1_735_689_600

    init(_ options: DataOptions) { self.options = options }

    /// Applies `types` to the documents, and puts an `_id` first in each.
    static func dataSet(of documents: inout [BSONDocument], lines: [Int], _ options: DataOptions) throws(DataProblem)
        -> DataSet
    {
        try JSONTypes(options).apply(to: &documents, lines: lines)
        var builder = DataSetBuilder(options)
        for (document, line) in zip(documents, lines) {
            let given = document["_id"]
            let id = try builder.id(given: given, line: line)
            var identified = document
            if given == nil || document.firstKey != "_id" {
                identified = BSONDocument(reservingCapacity: document.bytes.count + 17)
                identified.append("_id", id)
                identified.append(fieldsOf: given == nil ? document : document.setting("_id", nil))
            }
            try builder.add(identified, line: line)
        }
        return builder.data
    }

    /// The id of the next document: its own, or else one that depends only on its position.
    mutating func id(given: BSONValue?, line: Int) throws(DataProblem) -> BSONValue {
        guard let given else {
            data.hasOwnIDs = false
            let number = UInt32(data.documents.count + 1)
            return .objectID(ObjectID(seconds: Self.idSeconds, maker: UInt64(options.idSeries), counter: number))
        }
        guard given.type != .array, given.type != .regex, given.type != .undefined else {
            throw DataProblem(line: line, "`_id` cannot be of type \(given.typeName)", "Rename the field")
        }
        if let first = linesByID.updateValue(line, forKey: given) {
            let place = options.format == .bson ? "by document" : "on line"
            throw DataProblem(
                line: line, "The `_id` \(ExtendedJSON.relaxed(given).quoted) is already used \(place) \(first)",
                "Give each document its own `_id`, or rename the field to have ids generated")
        }
        return given
    }

    mutating func add(_ document: BSONDocument, line: Int) throws(DataProblem) {
        guard data.documents.count < DataSet.maxDocuments else { throw .tooManyDocuments(line: line) }
        guard document.bytes.count <= BSONLimits.documentBytes else { throw .documentTooLarge(line: line) }
        bytes += document.bytes.count
        let limit = options.isExport ? DataSet.maxExportBytes : DataSet.maxBytes
        guard bytes <= limit else {
            throw DataProblem(
                line: line, "The documents exceed the limit of \(limit >> 20) MiB",
                "Use fewer documents or shorter field names")
        }
        data.documents.append(document)
        data.lines.append(line)
    }
}

extension DataProblem {
    package static let noDocuments = DataProblem(
        line: 1, "The file has no data", "Add some, or remove its entry from `data`")

    static let deprecatedTypes: DataProblem = DataProblem(
        "Deprecated types were converted: code loses its scope, a symbol becomes text, and a DBPointer its ObjectId", ""
    )

    static func documentTooLarge(line: Int) -> DataProblem {
        DataProblem(line: line, "This document is larger than MongoDB's limit of 16 MiB", "Split it")
    }

    static func tooManyDocuments(line: Int) -> DataProblem {
        .tooLarge("The file exceeds the limit of \(DataSet.maxDocuments) documents", line: line)
    }
}
