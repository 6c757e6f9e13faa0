import BSON
import QueryLanguage

/// The fields of an index for a query, by the rule "equality, sort, range".
struct IndexCandidate {
    private(set) var equalities: [String] = []
    /// Fields with a short `$in`, whose scans the server merges in sort order.
    private var lists: [String] = []
    private var ranges: [String] = []
    /// Conditions such as `$ne`, which rarely exclude much.
    private var others: [String] = []
    private var branches: [MatchNode] = []
    private let sort: BSONDocument

    private static let maxMergedScans: Int = 200
    private static let maxBranches: Int = 8
    private static let maxFields: Int = 32

    /// One index, or one for each branch of an `$or` that has no equality beside it.
    static func all(for find: SampleFind) throws(CommandError) -> [IndexCandidate] {
        var common = IndexCandidate(sort: find.sort)
        common.add(try Matcher(find.filter).root)
        guard common.equalities.isEmpty, (1...maxBranches).contains(common.branches.count) else { return [common] }
        return common.branches.map { branch in
            var candidate = common
            candidate.add(branch)
            return candidate
        }
    }

    /// - Parameter uses: How many queries fix each field. Common ones come first, so that queries can share an index.
    func key(on sample: KeySample, uses: [String: Int]) -> BSONDocument {
        let fixed = equalities.sorted { uses[$0, default: 0] > uses[$1, default: 0] }
        let names = [fixed, lists.filter { !sort.contains($0) }, sort.keys, ranges, others].joined()
        var key = BSONDocument()
        var array: String?
        for name in names where !key.contains(name) && key.count < Self.maxFields {
            guard let column = try? sample.column(name) else { continue }
            if column.arrays > 0 {
                // An index cannot have two parallel arrays.
                let parts = FieldPath(name).parts
                let path = parts.indices.map { parts[...$0].joined(separator: ".") }.first {
                    (try? sample.column($0))?.arrays != 0
                }
                guard array == nil || array == path else { continue }
                array = path
            }
            key.append(name, fixed.contains(name) ? 1 : sort[name] ?? 1)
        }
        return key
    }

    /// Whether an index can be read forwards or backwards in the query's order.
    func canSort(by key: BSONDocument) -> Bool {
        Set(sort.filter { !equalities.contains($0.key) }.map { key[$0.key] == $0.value }).count <= 1
    }

    private mutating func add(_ node: MatchNode, prefix: String = "") {
        switch node {
        case .all(let nodes): for node in nodes { add(node, prefix: prefix) }
        case .any(let nodes) where prefix.isEmpty: branches = nodes
        case .field(let path, let predicate):
            let name = prefix + path.text
            switch predicate {
            case .equal: equalities.append(name)
            case .isIn(let values, let patterns) where patterns.isEmpty && values.count <= Self.maxMergedScans:
                lists.append(name)
            case .less, .lessOrEqual, .greater, .greaterOrEqual, .isIn, .pattern, .elementSatisfies: ranges.append(name)
            case .not, .type, .exists: others.append(name)
            case .elementMatches(let inner): add(inner, prefix: name + ".")
            default: break
            }
        default: break
        }
    }
}
