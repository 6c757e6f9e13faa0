import BSON
import LabEngine
import SimKernel

/// A field of a collection's documents, with the values that it can take without making the data unrealistic.
struct DocumentField {
    enum Step: Hashable {
        case key(String)
        /// In arrays that all have the same length, each position is a field of its own.
        case position(Int)
        case anyElement
    }

    private enum Trait { case distinct, ascending, descending }

    let path: [Step]
    /// All stored values.
    private let values: [BSONValue]
    /// Whether some documents lack it.
    private let isOptional: Bool
    /// What holds for its values within each document.
    private var traits: Set<Trait> = [.distinct, .ascending, .descending]

    /// The dotted path, as a query names it.
    var name: String { path.compactMap { if case .key(let key) = $0 { key } else { nil } }.joined(separator: ".") }
    var isUnique: Bool { Set(values).count == values.count }
    var isConstant: Bool { Set(values).count == 1 && !isOptional }

    static func all(in documents: [BSONDocument]) -> [DocumentField] {
        fields(of: documents.map(BSONValue.document), at: [], isOptional: false).map { field in
            var field = field
            for document in documents { field.traits.formIntersection(field.traits(in: document)) }
            return field
        }
    }

    /// Whether its values in the document are distinct or sorted, if they are so in all others.
    func isTypical(in document: BSONDocument) -> Bool { traits.isSubset(of: traits(in: document)) }

    /// Gives the field a value that it has elsewhere, or one at or beside a constant.
    func changed(in document: BSONDocument, constants: [BSONValue], using generator: inout Generator) -> BSONDocument {
        let sample = generator.pick(from: values)
        let near = constants.filter { Self.isSameKind($0, sample) }.flatMap { [$0] + neighbours(of: $0) }
        let changed = Self.replacing(at: path[...], in: .document(document), using: &generator) { old, generator in
            if isOptional, generator.below(8) == 0 { return nil }
            if let elements = old?.array { return changedArray(elements, using: &generator) }
            return near.isEmpty || generator.below(3) == 0 ? sample : generator.pick(from: near)
        }
        return changed?.document ?? document
    }

    private func changedArray(_ elements: [BSONValue], using generator: inout Generator) -> BSONValue {
        let stored = values.compactMap(\.array)
        let other = generator.pick(from: stored)
        switch generator.below(4) {
        case 0 where stored.contains { $0.count < elements.count }: return .array(elements.dropLast())
        case 1 where !other.isEmpty: return .array(elements + [generator.pick(from: other)])
        case 2: return .array(elements.reversed())
        default: return .array(other)
        }
    }

    /// The values one step below and above. The step is the precision of the stored values.
    private func neighbours(of constant: BSONValue) -> [BSONValue] {
        if let date = constant.date {
            let dates = values.compactMap(\.date)
            let step = [86_400_000, 60_000].first { unit in dates.allSatisfy { $0.isMultiple(of: unit) } } ?? 1_000
            return [.date(date &- step), .date(date &+ step)]
        }
        guard let number = constant.double else { return [] }
        let numbers = values.compactMap(\.double)
        let scale =
            [1.0, 10, 100].first { scale in numbers.allSatisfy { ($0 * scale).rounded() / scale == $0 } } ?? 1_000
        let steps = [-1, 1].map { ((number * scale).rounded() + $0) / scale }
        return steps.filter { $0 >= 0 || numbers.contains { $0 < 0 } }.map(BSONValue.double)
    }

    private static func isSameKind(_ first: BSONValue, _ second: BSONValue) -> Bool {
        first.type == second.type || first.isNumber && second.isNumber
    }

    func values(in document: BSONDocument) -> [BSONValue] {
        path.reduce([BSONValue.document(document)]) { values, step in
            switch step {
            case .key(let key): values.compactMap { $0.document?[key] }
            case .position(let index): values.compactMap { $0.array?.dropFirst(index).first }
            case .anyElement: values.flatMap { $0.array ?? [] }
            }
        }
    }

    private func traits(in document: BSONDocument) -> Set<Trait> {
        let found = values(in: document)
        let signs = zip(found, found.dropFirst()).map(BSONValue.compare)
        let holds: [(Trait, Bool)] = [
            (.distinct, Set(found).count == found.count), (.ascending, signs.allSatisfy { $0 <= 0 }),
            (.descending, signs.allSatisfy { $0 >= 0 }),
        ]
        return Set(holds.filter(\.1).map(\.0))
    }

    private static func fields(of values: [BSONValue], at path: [Step], isOptional: Bool) -> [DocumentField] {
        let documents = values.compactMap(\.document)
        let arrays = values.compactMap(\.array)
        let own = [DocumentField(path: path, values: values, isOptional: isOptional)]
        if !documents.isEmpty {
            return Set(documents.flatMap(\.keys)).sorted().flatMap { key in
                let inner = documents.compactMap { $0[key] }
                return fields(of: inner, at: path + [.key(key)], isOptional: inner.count < documents.count)
            }
        }
        guard let length = arrays.first?.count else { return values.isEmpty ? [] : own }
        guard length > 1, arrays.allSatisfy({ $0.count == length }) else {
            return own + fields(of: arrays.flatMap(\.self), at: path + [.anyElement], isOptional: false)
        }
        return (0..<length).flatMap { index in
            fields(of: arrays.map { $0[index] }, at: path + [.position(index)], isOptional: false)
        }
    }

    private static func replacing(
        at path: ArraySlice<Step>, in value: BSONValue?, using generator: inout Generator,
        with change: (BSONValue?, inout Generator) -> BSONValue?
    ) -> BSONValue? {
        guard let step = path.first else { return change(value, &generator) }
        if case .key(let key) = step {
            guard let document = value?.document else { return value }
            let inner = replacing(at: path.dropFirst(), in: document[key], using: &generator, with: change)
            return .document(document.setting(key, inner))
        }
        guard var elements = value?.array, !elements.isEmpty else { return value }
        let index = if case .position(let index) = step { index } else { generator.pick(from: Array(elements.indices)) }
        guard elements.indices.contains(index) else { return value }
        elements[index] = replacing(at: path.dropFirst(), in: elements[index], using: &generator, with: change) ?? .null
        return .array(elements)
    }
}
