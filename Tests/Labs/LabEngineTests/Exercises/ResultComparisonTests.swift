import BSON
import SimKernel
import Testing

@testable import LabEngine

@Suite struct ResultComparisonTests {
    private struct Rows {
        var generator: Generator

        mutating func below(_ limit: Int) -> Int { Int(generator.next() % UInt64(limit)) }

        mutating func shuffled<T>(_ items: [T]) -> [T] {
            items.map { (generator.next(), $0) }.sorted { $0.0 < $1.0 }.map(\.1)
        }

        mutating func value(depth: Int = 0) -> BSONValue {
            switch below(depth < 2 ? 6 : 4) {
            case 0: .int32(Int32(below(4)))
            case 1: .double(Double(below(30) + 1) / 7)
            case 2: .string("s\(below(3))")
            case 3: .null
            case 4: .array((0..<below(3)).map { _ in value(depth: depth + 1) })
            default: ["x": value(depth: depth + 1), "y": value(depth: depth + 1)]
            }
        }

        /// Three groups of rows that tie on `rank`.
        mutating func groups() -> [[BSONValue]] {
            (0..<3).map { rank in (0...below(3)).map { _ in ["rank": .int32(rank), "a": value(), "b": value()] } }
        }

        mutating func equivalent(_ value: BSONValue) -> BSONValue {
            switch value {
            case .int32(let number): return [.int64(Int64(number)), .double(Double(number)), value][below(3)]
            case .double(let number): return .double(number * (1 + Double(below(9) - 4) * 1e-10))
            case .array(let values): return .array(values.map { equivalent($0) })
            case .document(let fields):
                let pairs = fields.map { ($0.key, equivalent($0.value)) }
                return .document(BSONDocument(shuffled(pairs)))
            default: return value
            }
        }

        /// Adds, removes or changes one value.
        mutating func changed(_ value: BSONValue) -> BSONValue {
            switch value {
            case .array(var values) where !values.isEmpty:
                let index = below(values.count)
                switch below(5) {
                case 0: values.append(values[index])
                case 1: values.remove(at: index)
                default: values[index] = changed(values[index])
                }
                return .array(values)
            case .document(let fields):
                let key = (fields.keys + ["new"])[below(fields.count + 1)]
                guard let old = fields[key] else { return .document(fields.setting(key, BSONValue.null)) }
                return .document(fields.setting(key, below(4) == 0 ? Optional.none : changed(old)))
            case .double(let number): return .double(number * (1 + 1e-8))
            case .int32(let number): return .string("\(number)")
            default: return .bool(false)
            }
        }
    }

    @Test("Only a change of the data changes the verdict")
    func properties() {
        for seed in UInt64(0)..<300 {
            var rows = Rows(generator: Generator(seed: seed))
            let groups = rows.groups()
            let expected = BSONValue.array(groups.flatMap(\.self))
            let tied = BSONValue.array(groups.flatMap { rows.shuffled($0) })
            let reversed = BSONValue.array(tied.rows.reversed())
            let changed = rows.changed(tied)
            let verdicts = [(tied, ["rank"]), (reversed, []), (reversed, ["rank"]), (changed, [])].map {
                ResultComparison(rows.equivalent($0), expected: expected, options: .init(order: $1)).isEqual
            }
            #expect(verdicts == [true, true, false, false], "seed \(seed)")
        }
    }

    @Test("Large integers are exact, and a rounding error is not a difference")
    func numbers() {
        #expect(!ResultComparison(.double(1_700_000_000_001), expected: .int64(1_700_000_000_000)).isEqual)
        #expect(!ResultComparison(.int64(1 << 60 + 1), expected: .int64(1 << 60)).isEqual)
        #expect(ResultComparison(.double(0.1 + 0.2), expected: .double(0.3)).isEqual)
        #expect(ResultComparison(0, expected: .double(0.1 + 0.2 - 0.3)).isEqual)
        #expect(!ResultComparison(0, expected: .double(1e-10)).isEqual)
        #expect(ResultComparison(.double(.nan), expected: .double(.nan)).isEqual)
    }

    @Test("A nested array keeps its order unless it is named")
    func nestedArrays() {
        let (first, second): (BSONValue, BSONValue) = (["a": [["b": [1, 2]]]], ["a": [["b": [2, 1]]]])
        #expect(!ResultComparison(first, expected: second, options: .init(unordered: ["a"])).isEqual)
        #expect(ResultComparison(first, expected: second, options: .init(unordered: ["a.b"])).isEqual)
    }

    @Test("Feedback names fields, then documents, then the order")
    func feedback() {
        let expected: BSONValue = [["_id": 1, "n": 5], ["_id": 2, "n": 6]]
        func problem(_ value: BSONValue) -> String? {
            ResultComparison(value, expected: expected, options: .init(order: ["n"])).problem
        }
        #expect(problem([["_id": 1, "m": 5]]) == "Missing field: n. Extra field: m.")
        #expect(
            problem([["_id": 1, "n": 4], ["_id": 3, "n": 6]])
                == "1 different document, 1 missing document and 1 extra document.")
        #expect(
            problem([["_id": 2, "n": 6], ["_id": 1, "n": 5]])
                == "The documents are right, but they are not sorted correctly by n."
        )
        #expect(problem([]) == "Expected 2 documents, but the query found nothing.")
        #expect(problem(2) == "Expected 2 documents, but got 1 plain value.")
    }

    @Test("A shortened table keeps the row that differs, and tells a string from a number")
    func longTable() {
        let rows = (0..<200).map { id -> BSONValue in ["_id": .int32(id), "n": 1] }
        let table = ResultTable(
            ResultComparison(.array(rows.dropLast() + [["_id": 199, "n": "1"]]), expected: .array(rows)).actual)
        #expect(table.size == "50 of 200 documents")
        #expect(table.rows.last?.cells == [.init(text: "199", isWrong: false), .init(text: "\"1\"", isWrong: true)])
    }
}
