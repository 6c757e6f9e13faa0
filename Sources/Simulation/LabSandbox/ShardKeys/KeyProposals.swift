import BSON
import ShardCluster
import Wording

extension KeySample {
    static let maxProposals: Int = 8

    /// The keys that people usually consider, sound or not.
    ///
    /// - Parameter wanted: The fields of each unique index and query.
    func proposals(for wanted: [[String]]) -> [BSONDocument] {
        let order = order?.field
        let usable = survey.filter {
            $0.arrays == 0 && $0.ranged.count > 1 && !$0.isProse && (try? ShardKeyPattern([$0.name: 1])) != nil
        }
        let groups = wanted.map { $0.compactMap { name in usable.first { $0.name == name && $0.type != .bool } } }
        let others = usable.filter { $0.name != order && $0.nulls < $0.values.count / 10 + 1 && $0.type != .double }
            .filter(\.isPlausibleKey)
            .sorted { $0.appeal > $1.appeal }
        let fields = groups.compactMap(\.first) + groups.flatMap { $0.dropFirst() }
        let identifiers = others.filter(\.isIdentifier)
        let unique = (fields + identifiers).first { $0.isNearlyUnique && $0.type != .date }?.name ?? "_id"
        func keys(startingWith columns: [SampleColumn]) -> [BSONDocument] {
            let lists = columns.map { column -> [BSONDocument] in
                let name = column.name
                guard !column.isNearlyUnique, name != unique else { return [[name: "hashed"], [name: 1]] }
                let second = groups.first { $0.count > 1 && $0[0] === column }?[1].name ?? order ?? unique
                let ranged: [BSONDocument] = second == name ? [] : [[name: 1, second: 1]]
                return [[name: 1, unique: "hashed"], [name: "hashed"]] + ranged + [[name: 1]]
            }
            return (0..<4).flatMap { round in lists.compactMap { $0.dropFirst(round).first } }
        }
        var candidates = Array((keysWithinUniqueIndexes + keys(startingWith: fields)).prefix(Self.maxProposals - 1))
        if let order, usable.contains(where: { $0.name == order }) { candidates.append([order: 1]) }
        candidates += [[unique: "hashed"]] + keys(startingWith: Array(others.prefix(3)))
        return Array(candidates.distinct.prefix(Self.maxProposals))
    }

    /// MongoDB accepts only a prefix of a unique index. The whole index can always be split, and hashing its last field
    /// spreads a counter.
    private var keysWithinUniqueIndexes: [BSONDocument] {
        options.unique.filter { $0.count > 1 }.map { fields in
            BSONDocument(fields.map { ($0, $0 == fields.last ? "hashed" : 1) })
        }.filter { (try? ShardKeyPattern($0)) != nil }
    }

    /// Points out fields such as a tenant, in which one of many values is far more frequent than the others.
    func noteFrequentValues() {
        let skewed = survey.filter {
            $0.arrays == 0 && $0.ranged.count >= 10 && 5 * $0.ranged.frequency($0.ranged.mostFrequent) > $0.values.count
        }
        for column in skewed.prefix(3).compactMap({ try? column($0.name) }) {
            let ranking = column.ranged
            let count = ranking.frequency(ranking.mostFrequent)
            let value = column.values[ranking.first(ranking.mostFrequent)]
            guard value.type != .null, count >= KeyReport.minOccurrences else { continue }
            note(
                "\(Figure.percent(Double(count) / Double(documents.count))) of the documents have \(column.name) "
                    + "\(value.excerpt). If your queries filter on \(column.name), add them, so that keys with it are compared."
            )
        }
    }
}

extension SampleColumn {
    fileprivate var isIdentifier: Bool {
        let endings = ["_id", ".id", " id", "uid", "key", "code", "number", "_no", "sku", "email", "username"]
        return type == .objectID || type == .binary || name.hasSuffix("Id") || name.hasSuffix("ID")
            || endings.contains(where: ("." + name.lowercased()).hasSuffix)
    }

    /// Whether to propose it although no query uses it: not a flag, a status, a phrase or a link.
    fileprivate var isPlausibleKey: Bool {
        isIdentifier
            || words < 3 && ranged.count >= min(20, values.count / 2) && !texts.contains { $0.hasPrefix("http") }
    }

    /// Identifiers come first, and dates last, because they only grow.
    fileprivate var appeal: Int {
        isIdentifier ? 20 * ranged.count : type == .date || textDateDigits != nil ? 0 : variety
    }

    /// The number of values. A number counts less, because it is more often an amount than an identifier.
    private var variety: Int {
        examples.first?.isNumber == true && !name.lowercased().hasSuffix("id") ? ranged.count / 50 : ranged.count
    }
}
