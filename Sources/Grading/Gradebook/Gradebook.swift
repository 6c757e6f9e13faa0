import LabEngine
import LabViews
import Progress

/// Points of learners: a row for each, and a column for each lab.
package struct Gradebook {
    struct Row {
        /// As handed in.
        let learner: String
        let file: String
        /// The best of several attempts, by lab.
        var points: [String: Int] = [:]

        mutating func add(_ others: [String: Int]) { points.merge(others, uniquingKeysWith: max) }
    }

    /// The labs' ids, sorted, and the points that can be reached in each.
    let labs: [(id: String, of: Int)]
    private(set) var rows: [Row] = []
    /// Who has no row, and why; and who has handed in nothing.
    package private(set) var remarks: [String] = []

    /// Takes the accepted submissions.
    package init(_ results: [VerifiedFile]) {
        var possible: [String: Int] = [:]
        var places: [String: Int] = [:]
        var unnamed: [String] = []
        for result in results where result.verification.accepted {
            guard let lab = result.verification.lab, let learner = result.verification.learner else { continue }
            possible[lab] = max(possible[lab] ?? 0, result.verification.of ?? 0)
            guard learner != SessionIdentity.unnamed else {
                unnamed.append(result.file)
                continue
            }
            let place = places[LearnerName.key(learner)] ?? rows.count
            if place == rows.count { rows.append(Row(learner: learner, file: result.file)) }
            places[LearnerName.key(learner)] = place
            rows[place].add([lab: result.points])
        }
        labs = possible.sorted { $0.key < $1.key }.map { (id: $0.key, of: $0.value) }
        rows.sort { LearnerName.key($0.learner) < LearnerName.key($1.learner) }
        note("Handed in without a name, so without a row", unnamed)
    }

    private mutating func note(_ what: String, _ names: [String]) {
        if !names.isEmpty { remarks.append("\(what): \(names.joined(separator: "; ")).") }
    }

    /// Without a class list.
    package var table: [[String]] {
        [["learner"] + labs.map { CSVText.plain($0.id) }]
            + rows.map { row in [CSVText.plain(row.learner)] + labs.map { row.points[$0.id].map(String.init) ?? "" } }
    }
}

/// For the import into a learning platform.
extension Gradebook {
    /// Rows for the people on the list who have handed in, in the list's order.
    package mutating func table(for list: ClassList) -> [[String]] {
        let matching = LearnerMatching(list.people)
        var points: [Int: Row] = [:]
        var missing: [String] = []
        var ambiguous: [String] = []
        var unidentified: [String] = []
        for row in rows {
            let name = "\(row.learner) (\(row.file))"
            switch matching.match(row.learner) {
            case .none: missing.append(name)
            case .several: ambiguous.append(name)
            case .one(let person) where list.people[person].identifiers.isEmpty: unidentified.append(name)
            case .one(let person): points[person, default: row].add(row.points)
            }
        }
        note("Not on the class list, so without a row", missing)
        note("Several people on the class list have this name, so there is no row", ambiguous)
        note("Without an id, a login or an e-mail address on the class list, so without a row", unidentified)
        note(
            "On the class list, but without accepted work",
            list.people.indices.filter { points[$0] == nil }.map { list.people[$0].name })
        let columns = labs.map { Column($0, in: list) }
        var table = [list.header.map(CSVText.plain) + columns.map(\.title)]
        if list.gradebook == .canvas {
            let cells = ["    Points Possible"] + Array(repeating: "", count: list.header.count - 1)
            table.append(cells + columns.map(\.possible))
        }
        for (index, person) in list.people.enumerated() {
            guard let row = points[index] else { continue }
            table.append(person.cells.map(CSVText.plain) + columns.map { $0.cell(person, row) })
        }
        return table
    }

    /// A lab's column: that of the export if it has one, so that the points go there, or a new one.
    private struct Column {
        let lab: String
        let title: String
        let possible: String
        /// Its place in the export.
        let exported: Int?

        init(_ lab: (id: String, of: Int), in list: ClassList) {
            self.lab = lab.id
            exported = list.titles.firstIndex { Self.assignment($0).lowercased() == lab.id.lowercased() }
            title = exported.map { list.titles[$0] } ?? Self.safe(lab.id)
            let old = exported.flatMap { list.possible?[$0] } ?? ""
            possible = old.isEmpty ? "\(lab.of)" : old
        }

        /// An exported title without what Canvas and Moodle add: "overview (4711)", "Assignment: overview (Real)".
        private static func assignment(_ title: String) -> String {
            let name = title.replacing(#/\s*\([^()]*\)$/#, with: "")
            return name.firstRange(of: ": ").map { String(name[$0.upperBound...]) } ?? name
        }

        /// Canvas drops columns such as "Final Score", and reads a number in parentheses as an assignment's id.
        private static func safe(_ title: String) -> String {
            CSVText.plain(title.lowercased().replacing("(", with: "[").replacing(")", with: "]"))
        }

        /// Without points, what the gradebook has already: an empty cell would delete it.
        func cell(_ person: ClassList.Person, _ row: Row) -> String {
            if let points = row.points[lab] { return String(points) }
            let old = exported.map { person.row[$0] } ?? ""
            return old == "N/A" || CSVText.isFormula(old) ? "" : old
        }
    }
}
