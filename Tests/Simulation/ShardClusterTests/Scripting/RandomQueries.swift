import BSON
import ShardCluster
import ShardStorage
import SimKernel

/// Random documents, indexes and filters over a few fields and values, so that filters often match.
///
/// Null, missing fields, empty and nested arrays are frequent: there matching and index keys differ most.
struct RandomQueries {
    private var generator: Generator
    /// The paths that both indexes and filters use.
    private var paths: [String] = []

    init(seed: UInt64) {
        generator = Generator(seed: seed)
        let all = ["a", "a", "a.b", "a.b", "a.c", "a.b.c", "a.0", "a.0.b", "c", "c.b"]
        for _ in 0..<3 { paths.append(one(of: all)) }
    }

    mutating func number(below bound: Int) -> Int { Int(generator.below(UInt64(bound))) }

    private mutating func one<Element>(of elements: [Element]) -> Element { elements[number(below: elements.count)] }

    private mutating func scalar() -> BSONValue {
        one(of: [.null, .null, .null, 1, 1, 2, 3, 2.5, .double(.nan), .int64(2), "x", "xy", true, .date(5)])
    }

    private mutating func value(depth: Int = 2) -> BSONValue {
        guard depth > 0 else { return scalar() }
        switch number(below: 7) {
        case 0, 1: return .document(fields(["b", one(of: ["c", "c", "c", "0"])], depth: depth - 1))
        case 2, 3: return .array((0..<number(below: 3)).map { _ in value(depth: depth - 1) })
        default: return scalar()
        }
    }

    private mutating func fields(_ names: [String], depth: Int) -> BSONDocument {
        var document = BSONDocument()
        for name in names where number(below: 4) > 0 { document.append(name, value(depth: depth)) }
        return document
    }

    mutating func document(id: Int) -> BSONDocument {
        var document: BSONDocument = ["_id": .integer(id)]
        document.append(fieldsOf: fields(["a", "c"], depth: 3))
        return document
    }

    mutating func path() -> String { one(of: paths) }

    mutating func indexes() -> [IndexSpec] {
        (0...number(below: 2)).map { place in
            var key = BSONDocument()
            for _ in 0...number(below: 2) {
                let path = one(of: paths)
                if key[path] == nil { key.append(path, one(of: [1, 1, -1])) }
            }
            if number(below: 8) == 0 { key = [key.keys[0]: "hashed"] }
            var index = IndexSpec(name: "i\(place)", key: key)
            switch number(below: 5) {
            case 0: index.sparse = true
            case 1:
                let conditions: [BSONValue] = [["$exists": true], ["$gte": 2], ["$type": "number"], 1, .null]
                index.partialFilter = [one(of: paths): one(of: conditions)]
            default: break
            }
            return index
        }
    }

    mutating func filter(depth: Int = 2) -> BSONDocument { filter(on: paths, depth: depth) }

    private mutating func filter(on paths: [String], depth: Int) -> BSONDocument {
        if depth > 0, number(below: 5) == 0 {
            let branches = (0...number(below: 2)).map { _ in BSONValue.document(filter(on: paths, depth: depth - 1)) }
            return [one(of: ["$or", "$or", "$and", "$nor"]): .array(branches)]
        }
        var result = BSONDocument()
        for _ in 0...number(below: 2) {
            let path = one(of: paths)
            guard result[path] == nil else { continue }
            result.append(path, number(below: 4) == 0 ? value(depth: 1) : .document(condition(depth)))
        }
        return result
    }

    private mutating func condition(_ depth: Int) -> BSONDocument {
        var condition = operation(depth)
        guard number(below: 4) == 0 else { return condition }
        for (name, operand) in operation(depth) where condition[name] == nil { condition.append(name, operand) }
        return condition
    }

    private mutating func operation(_ depth: Int) -> BSONDocument {
        switch number(below: depth > 0 ? 12 : 9) {
        case 0, 1, 2: return [one(of: ["$eq", "$ne", "$ne"]): value(depth: 1)]
        case 3, 4: return [one(of: ["$gt", "$gte", "$lt", "$lte"]): value(depth: 1)]
        case 5, 6: return [one(of: ["$in", "$nin"]): .array((0..<number(below: 3)).map { _ in value(depth: 1) })]
        case 7: return ["$exists": .bool(number(below: 2) == 0)]
        case 8:
            let others: [BSONDocument] = [
                ["$size": 0], ["$size": 1], ["$mod": [2, 0]], ["$regex": "^x"], ["$all": [1, 2]], ["$all": [[1]]],
                ["$type": "array"], ["$type": "null"], ["$type": "int"], ["$type": "object"], ["$type": "number"],
            ]
            return one(of: others)
        case 9, 10: return ["$not": .document(condition(depth - 1))]
        default:
            guard number(below: 2) == 0 else { return ["$elemMatch": .document(condition(depth - 1))] }
            return ["$elemMatch": .document(filter(on: ["b", "b", "c", "b.c", "0"], depth: depth - 1))]
        }
    }
}
