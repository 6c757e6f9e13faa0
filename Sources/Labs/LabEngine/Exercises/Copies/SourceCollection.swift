package import BSON
import LabSandbox
import ShardCluster
package import SimKernel

/// A collection that an answer uses, from whose documents variants are made.
package struct SourceCollection {
    package let name: String
    package let documents: [BSONDocument]
    /// False if a `$lookup` joins on a unique field, or the filter selects by a unique number. Right code may rely on such
    /// a key.
    package let allowsCopies: Bool
    /// The paths of the text fields whose values all differ.
    package let uniqueText: [[String]]
    /// The first filter that the answer applies to it.
    package let filter: BSONValue
    /// The documents that the answer changes, or that are most like its result.
    package private(set) var relevant: [BSONDocument] = []
    /// By field, the highest value of `_id` and of unique numbers with a name such as `studentId`.
    private let highestIDs: [String: Int64]

    /// The share of picks among the relevant documents.
    private static let relevantShare: Double = 0.7

    /// Large collections are left out, because testing a variant stores their documents again.
    package static func all(for grader: QueryGrader, outline: AnswerOutline) -> [SourceCollection] {
        outline.collections.compactMap { name in
            let contents = CollectionContents(
                Namespace(grader.state.database, name), in: grader.state.sandbox.cluster)
            guard let documents = contents.documents(max: SessionState.maxReorderedDocuments), !documents.isEmpty else {
                return nil
            }
            let command = grader.expected.commands.last { $0.firstValue?.string == name } ?? [:]
            var collection = SourceCollection(
                name: name, documents: documents, filter: Self.filter(of: command) ?? [:], outline: outline)
            collection.relevant = collection.findRelevant(for: grader)
            return collection
        }
    }

    private init(name: String, documents: [BSONDocument], filter: BSONValue, outline: AnswerOutline) {
        func isUnique(_ field: String) -> Bool {
            let path = field.split(separator: ".").map(String.init)
            let values = documents.compactMap { $0.value(at: path) }
            return Set(values).count == values.count
        }
        self.name = name
        self.documents = documents
        self.filter = filter
        let numericKeys = filter.document?.filter { $0.value.isNumber }.map(\.key) ?? []
        allowsCopies = !(outline.joinKeys[name, default: []] + numericKeys).contains(where: isUnique)
        uniqueText = Self.textPaths(in: documents[0]).filter { path in
            // With a suffix, a text could match one right pattern or range, and not another.
            let field = path.joined(separator: ".")
            let isCompared = !(outline.constants(of: field) ?? []).isEmpty
            let isEquality = filter.document?[field]?.string != nil
            return (!isCompared || isEquality) && isUnique(field)
        }
        let ids = documents[0].keys.filter { $0.contains(/(?:^|_)id$|I[Dd]$/) && isUnique($0) }
        highestIDs = Dictionary(ids.map { key in (key, documents.compactMap { $0[key]?.int64 }.max() ?? 0) }) { $1 }
    }

    /// The fields that tell its documents apart with every seed, which a generated id does not.
    package var identifiers: [String] { highestIDs.keys.sorted() + uniqueText.filter { $0.count == 1 }.map { $0[0] } }

    /// The documents that the answer's filter selects in some state.
    package func selected(in state: SessionState) -> [BSONDocument] {
        state.rows(of: ["find": .string(name), "filter": filter]).compactMap(\.document)
    }

    package func pick(using generator: inout Generator) -> BSONDocument {
        let isRelevant = !relevant.isEmpty && generator.unit() < Self.relevantShare
        return generator.pick(from: isRelevant ? relevant : documents)
    }

    /// The document with a new `_id`, and a suffix on its unique text. Copies with different numbers differ in both.
    package func copy(of document: BSONDocument, number: Int) -> BSONDocument {
        var copy = withNewID(document, number: number)
        for path in uniqueText where path != ["_id"] {
            guard let text = document.value(at: path)?.string else { continue }
            copy = copy.setting(path: path[...], to: .string("\(text) \(number + 1)"))
        }
        return copy
    }

    /// Unless `_id` is a number or a text, the insert generates one.
    package func withNewID(_ document: BSONDocument, number: Int) -> BSONDocument {
        var result = document
        for (key, highest) in highestIDs where document[key]?.int64 != nil {
            result = result.setting(key, .integer(highest &+ Int64(number)))
        }
        guard document["_id"]?.int64 == nil else { return result }
        return result.setting("_id", document["_id"]?.string.map { .string("\($0)-\(number + 1)") })
    }

    private static func filter(of command: BSONDocument) -> BSONValue? {
        let first = (command["pipeline"] ?? command["updates"] ?? command["deletes"])?.array?.first?.document
        return command["filter"] ?? command["query"] ?? first?["$match"] ?? first?["q"]
    }

    private func findRelevant(for grader: QueryGrader) -> [BSONDocument] {
        let changed = Set(grader.expected.change?.documents.compactMap { $0["_id"] } ?? [])
        let written = documents.filter { $0["_id"].map(changed.contains) ?? false }
        guard written.isEmpty else { return written }
        let selected = selected(in: grader.state)
        let shown = Set(grader.expected.value?.scalars ?? [])
        let scores = selected.map { $0.values.count { $0.scalars.allSatisfy(shown.contains) } }
        let best = scores.max()
        return zip(selected, scores).filter { $1 == best }.map(\.0)
    }

    private static func textPaths(in document: BSONDocument) -> [[String]] {
        document.flatMap { key, value -> [[String]] in
            guard let inner = value.document else { return value.string == nil ? [] : [[key]] }
            return textPaths(in: inner).map { [key] + $0 }
        }
    }
}

extension BSONDocument {
    fileprivate func setting(path: ArraySlice<String>, to value: BSONValue) -> BSONDocument {
        guard let key = path.first else { return self }
        guard path.count > 1, let inner = self[key]?.document else { return setting(key, value) }
        return setting(key, .document(inner.setting(path: path.dropFirst(), to: value)))
    }
}

extension Generator {
    /// - Parameter elements: At least one.
    package mutating func pick<Element>(from elements: [Element]) -> Element {
        elements[Int(below(UInt64(elements.count)))]
    }
}
