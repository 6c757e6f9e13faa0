import BSON
import QueryLanguage
import Wording

/// One field of all documents, as a shard key sees it: a missing field is null.
final class SampleColumn {
    let name: String
    private(set) var values: [BSONValue] = []
    private(set) var exists: Bool = false
    private(set) var nulls: Int = 0
    /// The documents with an array on the field's path.
    private(set) var arrays: Int = 0
    /// The first value of each type other than null. All numbers count as one type.
    private(set) var examples: [BSONValue] = []

    private(set) lazy var ranged: Ranking = Ranking(values.map { KeyString($0) })

    private(set) lazy var hashed: Ranking = {
        let ranged = ranged
        let hashes = (0..<ranged.count).map { KeyString(.int64(HashedKey.hash(values[ranged.first($0)]))) }
        return Ranking(ranged.ranks.map { hashes[$0] })
    }()

    convenience init(_ name: String, of documents: [BSONDocument]) {
        let path = FieldPath(name).parts
        let values = documents.map { document in
            var found: BSONValue? = .document(document)
            for part in path where found?.type != .array { found = found?.document?[part] }
            return found
        }
        self.init(name, values: values)
    }

    init(_ name: String, values given: [BSONValue?]) {
        self.name = name
        values = given.map { found in
            guard let value = found else {
                nulls += 1
                return .null
            }
            exists = true
            switch value.type {
            case .null: nulls += 1
            case .array: arrays += 1
            case let type:
                if !examples.contains(where: { $0.type.canonicalOrder == type.canonicalOrder }) {
                    examples.append(value)
                }
            }
            return value.type == .array ? .null : value
        }
    }

    /// Nil if the types are mixed.
    var type: BSONType? { examples.count == 1 && arrays == 0 ? examples[0].type : nil }

    var isNearlyUnique: Bool { 100 * ranged.count >= 99 * values.count }

    /// Some of the values that are strings.
    var texts: [String] { values.indices.spaced(200).compactMap { values[$0].string } }

    /// The mean number of words in a string. Text without spaces counts by its length.
    private(set) lazy var words: Int = {
        let counts = texts.map { text in 1 + max(text.utf8.count { $0 == UInt8(ascii: " ") }, text.utf8.count / 40) }
        return counts.reduce(0, +) / max(counts.count, 1)
    }()

    var isProse: Bool { words >= 6 }

    /// The lengths of the digit groups if the field has text such as "2025-03-01" or "1/3/2025".
    var textDateDigits: [Int]? {
        guard let text = examples.lazy.compactMap(\.string).first?.utf8.prefix(10) else { return nil }
        let groups = text.split { "-/. ".utf8.contains($0) }.prefix(3)
        guard groups.count == 3, groups.joined().allSatisfy({ (48...57).contains($0) }) else { return nil }
        let digits = groups.map(\.count)
        return digits.max() == 4 && digits.reduce(0, +) <= 8 ? digits : nil
    }

    /// What would make the field sort differently than its owner expects.
    var note: String? {
        if examples.count > 1 {
            return "\(name) has mixed types: \(listed(examples.map { "\($0.typeName) (\($0.excerpt))" })). "
                + "Values of different types are never equal, and sort by type first."
        }
        guard textDateDigits != nil else { return nil }
        return "\(name) has dates as text, such as \(examples[0].excerpt). They sort as text, and match no real date."
    }
}
