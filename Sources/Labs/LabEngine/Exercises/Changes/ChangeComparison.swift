import BSON
import ShardCluster

/// Compares two changes to the same data by the data that they leave behind.
package struct ChangeComparison {
    private static let maxTargetsShown: Int = 6

    private let actual: DataChange
    private let expected: DataChange
    private let options: ComparisonOptions
    /// The names that the answer gives its indexes. No other name counts.
    private let indexNames: Set<String>
    /// Collections of this database are named without it.
    private let database: String
    private var differing: Set<DataChange.Target> = []

    /// With only one side, nothing is compared, and the tables have no marks.
    init(
        actual: DataChange?, expected: DataChange?, options: ComparisonOptions, indexNames: Set<String>,
        database: String
    ) {
        self.actual = actual ?? DataChange()
        self.expected = expected ?? DataChange()
        self.options = options
        self.indexNames = indexNames
        self.database = database
        guard let actual, let expected else { return }
        differing = Set(actual.edits.keys).union(expected.edits.keys).filter {
            !hasSameValues(at: $0) || !hasSameTypes(at: $0)
        }
    }

    package var isEqual: Bool { differing.isEmpty }

    /// The first difference. Exams show it too, so it names no expected field or value.
    var problem: String? {
        guard let target = targets(startingWith: actual).first(where: differing.contains) else { return nil }
        guard !actual.edits.isEmpty else { return "Your code changed nothing." }
        let name = name(of: target)
        if hasSameValues(at: target) {
            return "Your code does not convert the numbers in \(name) to the expected type."
        }
        let noun = target.subject.plural
        for kind in ChangeTable.Kind.allCases {
            let own = edits(of: actual, at: target, kind)
            let other = edits(of: expected, at: target, kind)
            let isOnlyKind = own.count == actual.edits[target]?.count && other.count == expected.edits[target]?.count
            guard !own.isEmpty, isOnlyKind || !haveSameEffect(own, other, at: target) else { continue }
            let verb = kind.verb(for: target.subject)
            if target.subject == .collection {
                return other.isEmpty
                    ? "Your code should not have \(verb) the collection \(name)."
                    : "The collection \(name) needs other options."
            }
            let place = "\(kind.preposition(for: target.subject)) \(name)"
            if other.isEmpty { return "Your code should not have \(verb) \(noun) \(place)." }
            if own.count != other.count {
                return "Your code \(verb) too \(own.count > other.count ? "many" : "few") \(noun) \(place)."
            }
            let subject = own.count == 1 ? target.subject.rawValue : noun
            return kind == .changed && Set(own.map(\.old)) == Set(other.map(\.old))
                ? "Your code changed the right \(subject) \(place), but not in the expected way."
                : "Your code \(verb) the wrong \(subject) \(place)."
        }
        return "Your code makes only part of the expected change."
    }

    /// The tables that differ come first.
    var tables: [ChangeTable] {
        let all = targets(startingWith: expected)
        return (all.filter(differing.contains) + all.filter { !differing.contains($0) }).prefix(Self.maxTargetsShown)
            .flatMap { target in
                ChangeTable.Kind.allCases.compactMap { table(at: target, $0, isCompared: differing.contains(target)) }
            }
    }

    private func table(at target: DataChange.Target, _ kind: ChangeTable.Kind, isCompared: Bool) -> ChangeTable? {
        let own = edits(of: actual, at: target, kind)
        let other = edits(of: expected, at: target, kind)
        guard !own.isEmpty || !other.isEmpty else { return nil }
        func rows(_ edits: [DataChange.Edit]) -> BSONValue { Self.list(edits.map { $0.new ?? $0.old }) }
        let comparison =
            isCompared ? ResultComparison(rows(own), expected: rows(other), options: options(at: target)) : nil
        func table(_ edits: [DataChange.Edit], _ compared: ResultComparison.Side?) -> ResultTable? {
            guard isCompared || !edits.isEmpty else { return nil }
            var side = compared ?? ResultComparison.Side(rows(edits))
            if kind == .changed { side.previous = edits.compactMap(\.old) }
            return ResultTable(side, subject: target.subject)
        }
        return ChangeTable(
            collection: name(of: target), subject: target.subject, kind: kind, actual: table(own, comparison?.actual),
            expected: table(other, comparison?.expected))
    }

    private func targets(startingWith change: DataChange) -> [DataChange.Target] {
        let all = Set(actual.edits.keys).union(expected.edits.keys).sorted { $0.namespace < $1.namespace }
        let sorted = DataChange.Subject.allCases.flatMap { subject in all.filter { $0.subject == subject } }
        return sorted.filter { change.edits[$0] != nil } + sorted.filter { change.edits[$0] == nil }
    }

    private func name(of target: DataChange.Target) -> String {
        target.namespace.database == database ? target.namespace.collection : target.namespace.text
    }

    private func options(at target: DataChange.Target) -> ComparisonOptions {
        guard target.subject == .document else { return ComparisonOptions(unordered: options.unordered) }
        return ComparisonOptions(unordered: options.unordered, ignored: options.ignored)
    }

    private func edits(of change: DataChange, at target: DataChange.Target, _ kind: ChangeTable.Kind? = nil)
        -> [DataChange.Edit]
    {
        let edits = (change.edits[target] ?? []).filter { kind == nil || ChangeTable.Kind($0) == kind }
        guard target.subject == .index else { return edits }
        func significant(_ index: BSONDocument) -> BSONDocument {
            indexNames.contains(index["name"]?.string ?? "") ? index : index.setting("name", nil)
        }
        return edits.map { DataChange.Edit(old: $0.old.map(significant), new: $0.new.map(significant)) }
    }

    private func hasSameValues(at target: DataChange.Target) -> Bool {
        haveSameEffect(edits(of: actual, at: target), edits(of: expected, at: target), at: target)
    }

    private func hasSameTypes(at target: DataChange.Target) -> Bool {
        let (own, other) = (edits(of: actual, at: target), edits(of: expected, at: target))
        guard target.subject == .document, own != other else { return true }
        return NumberConversions(actual: own, expected: other, ignored: options.ignored).areMade
    }

    /// Each side leaves the data minus its old rows plus its new ones. Moving the old rows to the other side of that
    /// equation compares the results without reading any unchanged row.
    private func haveSameEffect(_ own: [DataChange.Edit], _ other: [DataChange.Edit], at target: DataChange.Target)
        -> Bool
    {
        if own == other { return true }
        let shared = Set(own.map(\.old)).intersection(other.map(\.old))
        func list(_ rows: [BSONDocument?]) -> BSONValue {
            let isDefinition = target.subject != .document
            return Self.list(isDefinition ? rows.map { $0.map(DefinitionForm.canonical) } : rows)
        }
        let left = list(own.map(\.new) + other.map(\.old).filter { !shared.contains($0) })
        let right = list(other.map(\.new) + own.map(\.old).filter { !shared.contains($0) })
        return ResultComparison.areEqual(left, right, options: options(at: target))
    }

    private static func list(_ rows: [BSONDocument?]) -> BSONValue {
        .array(rows.compactMap { $0.map(BSONValue.document) })
    }
}
