import BSON
import LabEngine
import LabShell

/// Mistakes that often have no effect. They are not reported, but a variant is proposed if one exposes them.
extension NearMiss {
    private static let similarOperators: [String: String] = ["$all": "$in", "$push": "$addToSet", "$addToSet": "$push"]
    private static let dayMilliseconds: Int64 = 86_400_000

    static func rarerRewrites(of command: BSONDocument) -> [QueryTrace.Rewrite] {
        rarer(in: .document(command), isFilter: false).compactMap(\.value.document).map { changed in
            { $0 == command ? changed : $0 }
        }
    }

    private static func rarer(in value: BSONValue, isFilter: Bool) -> [NearMiss] {
        guard let document = value.document else { return inElements(of: value) { rarer(in: $0, isFilter: isFilter) } }
        let own = document.flatMap { key, operand in
            replacements(for: key, operand: operand, isFilter: isFilter).map { fields in
                var changed = document.setting(key, nil)
                changed.append(fieldsOf: fields)
                return NearMiss(name: "", mistake: "", value: .document(changed))
            }
        }
        return own
            + inFields(of: document) { key, inner in
                rarer(in: inner, isFilter: isFilter || ["filter", "query", "q", "$match"].contains(key))
            }
    }

    /// Each document has the fields that replace this one.
    private static func replacements(for key: String, operand: BSONValue, isFilter: Bool) -> [BSONDocument] {
        if key == "pipeline", let stages = operand.array {
            return stages.indices.dropFirst().map { index in
                var swapped = stages
                swapped.swapAt(index - 1, index)
                return [key: .array(swapped)]
            }
        }
        if boundaries[key] != nil { return shifted(operand).map { [key: $0] } }
        if let similar = similarOperators[key] { return [[similar: operand]] }
        if ["$ceil", "$floor"].contains(key) { return [["$round": operand]] }
        if key == "$pull", let field = operand.document?.firstKey {
            return [["$pop": [field: 1]], ["$pop": [field: -1]]]
        }
        guard isFilter, !key.hasPrefix("$") else { return [] }
        if let size = operand.document?["$size"]?.int64 {
            return [["\(key).\(size &+ 1)": ["$exists": false]], ["\(key).\(size &- 1)": ["$exists": true]]]
        }
        if operand.string != nil { return [["\(key).0": operand]] }
        if let elements = operand.document?["$all"] { return [[key: elements]] }
        if let conditions = operand.document?["$elemMatch"]?.document {
            if conditions.keys.allSatisfy({ $0.hasPrefix("$") }) { return [[key: .document(conditions)]] }
            return [BSONDocument(conditions.map { ("\(key).\($0.key)", $0.value) })]
        }
        return shifted(operand).isEmpty ? [] : [[key: ["$lte": operand]], [key: ["$gte": operand]]]
    }

    private static func shifted(_ constant: BSONValue) -> [BSONValue] {
        if let date = constant.date { return [.date(date &- dayMilliseconds), .date(date &+ dayMilliseconds)] }
        return constant.double.map { [.double($0 - 1), .double($0 + 1)] } ?? []
    }
}
