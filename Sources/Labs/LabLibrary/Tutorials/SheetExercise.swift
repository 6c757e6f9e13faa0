import LabEngine
import Wording

/// Decides how a question of a sheet is graded, from what its answer does.
struct SheetExercise {
    /// The first is the expected one.
    private(set) var answers: [String]
    private(set) var warnings: [String] = []
    private(set) var variant: String?
    let facts: AnswerFacts
    private let question: SheetQuestion

    /// - Parameter statements: Those of the first answer.
    /// - Returns: A failure says why the question cannot be graded.
    static func make(_ statements: [String], for question: SheetQuestion, on session: Session)
        -> Result<SheetExercise, AnswerFacts.Problem>
    {
        session.examine(answer: statements, comparingID: question.mentions("_id")).map { facts in
            var exercise = SheetExercise(answers: [facts.code], facts: facts, question: question)
            exercise.findWarnings()
            return exercise
        }
    }

    /// Another answer is kept only if it passes, because a lab with a failing one fails its test.
    mutating func addAlternative(_ statements: [String], line: Int) {
        if let code = facts.accepted(statements) {
            answers.append(code)
        } else {
            warnings.append(
                "The other answer on line \(line) has a different result, so it would fail. It was left out.")
        }
    }

    /// Call it after the last alternative, which must pass on the variant too.
    mutating func addVariant() {
        variant = facts.variantWithNewIDs(for: answers)
        guard variant == nil, facts.allowsIDList else { return }
        warnings.append("A query that lists the right ids passes. Add an `exercise variant`.")
    }

    var attributes: [String] {
        var order = facts.order + (facts.dependsOnStorageOrder ? ["$natural"] : [])
        if order.isEmpty, facts.sortsNeedlessly { order = ["any"] }
        let lists = [
            ("order", order), ("unordered", facts.unordered),
            ("ignore", facts.ignored), ("anyname", facts.renamable),
        ]
        return (facts.writes ? ["keep"] : [])
            + lists.filter { !$1.isEmpty }.map { "\($0)=\($1.joined(separator: ","))" }
            + ["points=\(question.points)"]
    }

    var description: String {
        var parts = [facts.writes ? "Graded by the change to the data" : "Graded by the result"]
        if facts.rowCount > 1 {
            parts.append(facts.order.isEmpty ? "in any order" : "in the answer's order")
        }
        if !facts.ignored.isEmpty { parts.append("with or without \(listed(facts.ignored))") }
        if !facts.renamable.isEmpty { parts.append("with any name for \(listed(facts.renamable))") }
        return parts.joined(separator: ", ") + (answers.count > 1 ? "; \(answers.count) answers." : ".")
    }

    private mutating func findWarnings() {
        let unasked = facts.projectedFields.filter { !question.mentions($0) }
        if !unasked.isEmpty {
            warnings.append(
                "The answer's projection has \(listed(unasked)), which the question does not name, so right answers can fail. "
                    + "Name the fields in the question, or remove the projection.")
        }
        if facts.ungradedQueries > 0 {
            warnings.append(
                "The answer has \(facts.ungradedQueries + 1) queries, and only the last is graded. Split the question.")
        }
        if facts.hasHiddenTies {
            warnings.append(
                "The answer sorts by a field that its result lacks, and that has ties. Another order of those fails.")
        }
    }
}
