import BSON
import LabEngine
import LabShell

/// A command, or a part of one, with one small mistake.
struct NearMiss {
    /// What `equivalent=` calls it. It has no value in it, so it is the same for all seeds and variants.
    private(set) var name: String
    /// Completes the sentence "The answer still passes …".
    let mistake: String
    let value: BSONValue

    static let boundaries: [String: String] = ["$gt": "$gte", "$gte": "$gt", "$lt": "$lte", "$lte": "$lt"]
    /// These keys of a filter are not conditions of their own.
    private static let modifiers: Set<String> = ["$options", "$comment", "$and"]

    /// Makes this mistake in every command that allows it.
    var rewrite: QueryTrace.Rewrite {
        { [name] command in Self.all(of: command).first { $0.name == name }?.value.document ?? command }
    }

    /// The second near miss with a name gets the suffix `-2`, and so on.
    static func all(of command: BSONDocument) -> [NearMiss] {
        var counts: [String: Int] = [:]
        return inStatement(command).map { miss in
            var miss = miss
            miss.name = String(miss.name.map { $0.isWhitespace || $0 == "," ? "-" : $0 })
            counts[miss.name, default: 0] += 1
            if let count = counts[miss.name], count > 1 { miss.name += "-\(count)" }
            return miss
        }
    }

    /// A statement is a command, or one of its updates or deletes.
    private static func inStatement(_ statement: BSONDocument) -> [NearMiss] {
        var misses = inFields(of: statement) { key, value in
            switch key {
            case "filter", "query", "q": inFilter(value)
            case "pipeline", "u", "update": inPipeline(value)
            case "updates", "deletes": inElements(of: value) { inStatement($0.document ?? [:]) }
            case "arrayFilters": inElements(of: value) { inFilter($0) }
            default: []
            }
        }
        // The limit of findOne() and deleteOne() is not the author's.
        let isCursor = statement.firstKey == "find" && !statement.contains("singleBatch")
        for key in isCursor ? ["sort", "skip", "limit"] : ["sort"] where statement.contains(key) {
            misses.append(
                NearMiss(
                    name: "no-\(key)", mistake: "without its \(key)", value: .document(statement.setting(key, nil))))
        }
        let findsMany = isCursor && !statement.contains("limit") && statement.value(at: ["filter", "_id"]) == nil
        let isMulti = statement["multi"]?.truthy == true
        if isMulti || findsMany || statement["limit"]?.int64 == 0 {
            let single = isMulti ? statement.setting("multi", false) : statement.setting("limit", 1)
            misses.append(NearMiss(name: "one", mistake: "if it stops after one document", value: .document(single)))
        }
        return misses
    }

    private static func inPipeline(_ pipeline: BSONValue) -> [NearMiss] {
        let removed = removingElements(of: pipeline) { stage in
            // A `$match` loses its conditions one at a time instead.
            guard let name = stage.document?.firstKey, name != "$match" else { return nil }
            return (name, "the stage `\(name)`")
        }
        return removed
            + inElements(of: pipeline) { stage in
                inFields(of: stage.document) { name, body in
                    switch name {
                    case "$match": inFilter(body)
                    case "$facet": inFields(of: body.document) { inPipeline($1) }
                    case "$lookup", "$unionWith": inStatement(body.document ?? [:])
                    default: swappingBoundaries(in: body)
                    }
                }
            }
    }

    private static func inFilter(_ filter: BSONValue) -> [NearMiss] {
        removingConditions(of: filter) + swappingBoundaries(in: filter)
    }

    /// - Parameter prefix: The path of the field that the conditions apply to, with a final dot.
    private static func removingConditions(of filter: BSONValue, prefix: String = "") -> [NearMiss] {
        guard let filter = filter.document else { return [] }
        let keys = filter.keys.filter { !modifiers.contains($0) }
        // A field's only operator is removed along with the field.
        let removed = (prefix.isEmpty || keys.count > 1 ? keys : []).map { key in
            NearMiss(
                name: "no-\(prefix)\(key)", mistake: "without the condition `\(prefix)\(key)`",
                value: .document(filter.setting(key, nil)))
        }
        return removed
            + inFields(of: filter) { key, value in
                guard ["$and", "$or", "$nor"].contains(key) else {
                    return removingConditions(of: value, prefix: key.hasPrefix("$") ? prefix : "\(prefix)\(key).")
                }
                let branches = removingElements(of: value) { branch in
                    key == "$and"
                        ? nil : branch.document?.firstKey.map { ("\(key).\($0)", "a branch of `\(key)` on `\($0)`") }
                }
                return branches + inElements(of: value) { removingConditions(of: $0, prefix: prefix) }
            }
    }

    private static func swappingBoundaries(in value: BSONValue, field: String? = nil) -> [NearMiss] {
        guard let document = value.document else {
            return inElements(of: value) { swappingBoundaries(in: $0, field: field) }
        }
        let swapped = document.compactMap { old, operand -> NearMiss? in
            guard let new = boundaries[old] else { return nil }
            return NearMiss(
                name: field.map { "\($0).\(new)" } ?? new,
                mistake: "with `\(new)` instead of `\(old)`" + (field.map { " for `\($0)`" } ?? ""),
                value: .document(document.setting(old, nil).setting(new, operand)))
        }
        return swapped + inFields(of: document) { swappingBoundaries(in: $1, field: $0.hasPrefix("$") ? field : $0) }
    }

    private static func removingElements(of list: BSONValue, _ describe: (BSONValue) -> (name: String, words: String)?)
        -> [NearMiss]
    {
        let elements = list.array ?? []
        return elements.indices.compactMap { index in
            var rest = elements
            guard let (name, words) = describe(rest.remove(at: index)) else { return nil }
            return NearMiss(name: "no-\(name)", mistake: "without \(words)", value: .array(rest))
        }
    }

    /// Turns the near misses of each field into those of the whole document.
    static func inFields(of document: BSONDocument?, _ derive: (String, BSONValue) -> [NearMiss]) -> [NearMiss] {
        guard let document else { return [] }
        return document.flatMap { key, value in
            derive(key, value).map {
                NearMiss(name: $0.name, mistake: $0.mistake, value: .document(document.setting(key, $0.value)))
            }
        }
    }

    /// Only the first elements are used, because a generated bulk write repeats the same statement.
    static func inElements(of list: BSONValue, _ derive: (BSONValue) -> [NearMiss]) -> [NearMiss] {
        let elements = list.array ?? []
        return elements.indices.prefix(20).flatMap { index in
            derive(elements[index]).map { miss in
                var changed = elements
                changed[index] = miss.value
                return NearMiss(name: miss.name, mistake: miss.mistake, value: .array(changed))
            }
        }
    }
}
