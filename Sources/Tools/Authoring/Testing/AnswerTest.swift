import BSON
import LabEngine
import LabFormat
import LabSandbox
import LabShell
import ShardCluster
import SimKernel
import Wording

/// Finds the ways in which an exercise's first answer could reject correct code, or accept wrong code.
struct AnswerTest {
    /// How many orders of the stored documents an answer is tested with.
    private static let storageOrders: Int = 3

    static let updateAdvice: String = "Run `shardlab test --update` to add an `exercise variant` on which that fails"

    let grader: QueryGrader

    private var block: ExerciseBlock { grader.exercise.block }
    private var rows: [BSONValue] { grader.comparesValue ? grader.expected.value?.rows ?? [] : [] }

    /// A field that an attribute names, but that does not exist.
    var unknownField: String? {
        let rows = rows.map(\.asRow)
        for (attribute, fields) in [("order", block.sortedFields), ("anyname", block.renamable)]
        where !rows.isEmpty || !grader.comparesValue {
            for field in fields {
                let path = field.split(separator: ".").map(String.init)
                guard rows.allSatisfy({ $0.value(at: path) == nil }) else { continue }
                return "The answer's result has no field `\(field)`. Name fields of the result in `\(attribute)=`."
            }
        }
        guard block.ignored.contains(where: { $0 != "_id" }) else { return nil }
        // An ignored field may be one that the answer's projection leaves out.
        let cluster = grader.state.sandbox.cluster
        let stored = CollectionContents.names(in: cluster).flatMap {
            CollectionContents($0, in: cluster).documents ?? []
        }
        var known: Set<String> = ["_id"]
        for document in rows + (grader.expected.change?.documents ?? []) + stored {
            Self.collectPaths(in: .document(document), into: &known)
        }
        return block.ignored.first { !known.contains($0) }.map { field in
            "`ignore=` names `\(field)`, but neither the data nor the answer has that field."
                + (nearest(field, in: known.sorted()).map { " Did you mean `\($0)`?" } ?? "")
        }
    }

    var orderDependence: String? {
        guard !block.usesStorageOrder, (0..<Self.storageOrders).contains(where: differsInOrder) || cutsThroughTie else {
            return nil
        }
        return "The answer depends on the order in which the documents are stored, so a correct query could fail. "
            + (grader.writes ? "Make the filter of a single write match only one document. " : "")
            + "Sort before a limit, remove ties at the limit, or name collected arrays in `unordered=`. "
            + "If the task is about that order, add `order=$natural`."
    }

    /// A write that is not graded by its change, or whose change a correct answer may not repeat.
    var unreliableWrite: String? {
        if grader.writes {
            if grader.compare(DataChange(), with: grader.expected.change)?.isEqual == true {
                return "The answer's change is not graded, because code that changes nothing has the same effect. "
                    + "Check `ignore=` and `unordered=`. The order of fields never counts."
            }
            return grader.matches(grader.delayed(by: .seconds(Int64(1))).expected)
                ? nil
                : "The answer's change depends on when it runs, so correct code could fail. "
                    + "Name computed times in `ignore=`, and stop any load that writes."
        }
        guard grader.expected.result.trace?.mayHaveWritten == true else {
            return block.keepsChange ? "The answer only reads, so `keep` has no effect." : nil
        }
        guard !grader.expected.returnsData else { return ungradedChange }
        return "Only the answer's reply is compared, because it changes no data, "
            + "or a collection of more than \(Shell.maxResultRows) documents."
    }

    /// For an answer that writes, but of which only the last value is compared.
    private var ungradedChange: String? {
        let start = "The answer's write is not graded, only its last value"
        guard let change = DataChange(from: grader.state.sandbox, to: grader.sandboxAfterAnswer) else {
            return "\(start), because it changes a collection of more than \(Shell.maxResultRows) documents."
        }
        return change.edits.isEmpty ? nil : "\(start). Create the pack again with shardlab pack."
    }

    /// - Parameter text: What the learner reads about the task.
    func unmentionedID(in text: String) -> String? {
        guard !(block.ignored + block.renamable).contains("_id"), rows.first?.document?.contains("_id") == true,
            !text.contains(/(?:^|\W)_id\b/), let command = grader.expected.commands.last
        else { return nil }
        let stages = command["pipeline"]?.array?.compactMap(\.document) ?? []
        guard !stages.contains(where: { $0.contains("$group") }),
            let projection = (command["projection"] ?? stages.compactMap { $0["$project"] }.last)?.document,
            !projection.contains("_id"), projection.values.contains(where: \.truthy)
        else { return nil }
        return
            "The answer's projection returns `_id`, which the step does not mention. Add `ignore=_id` to accept `_id: 0` too."
    }

    /// Why a variant cannot tell any two answers apart.
    func problem(withVariant variant: QueryGrader) -> String? {
        let start = grader.state.sandbox
        guard grader.matches(variant.expected), let change = DataChange(from: start, to: variant.state.sandbox),
            !change.edits.keys.contains(where: { start.cluster.exists($0.namespace) })
        else { return nil }
        return "This variant changes nothing in the existing collections. Check its collection and its filter."
    }

    /// The answer sorts in a way that its result does not show, so no order counts.
    var ungradedOrder: String? {
        guard block.order.isEmpty, grader.options.order.isEmpty, rows.count > 1,
            !grader.expected.sortKeys.isEmpty || grader.exercise.answer.sortsArray
        else { return nil }
        let remedy =
            rows[0].document == nil ? "`order=value`" : "`order=` with fields of the result that show the order"
        return "The answer sorts, but the reverse order passes too. Add \(remedy), or `order=any`."
    }

    /// Code that passes on the data and on all variants, although it only repeats what the learner was shown.
    func hardcodedAnswer(variants: [QueryGrader]) -> String? {
        guard !block.allowsHardcoding else { return nil }
        let exception = "If that is acceptable, add `hardcoded=\"reason\"` to the exercise."
        if !grader.writes, variants.allSatisfy({ grader.matches($0.expected) }),
            let empty = grader.withoutData, grader.matches(empty.expected)
        {
            return "Typing the answer's result passes without a query. "
                + "Add data or an `exercise variant` that changes the result. \(exception)"
        }
        guard let list = grader.expected.commands.last.flatMap({ IDList($0, in: grader.state) }),
            ([grader] + variants).allSatisfy({ $0.passesAnswer(rewrite: list.rewrite) })
        else { return nil }
        return "Code that lists the ids of the expected documents passes. "
            + "\(Self.updateAdvice), or write one after which another document matches. \(exception)"
    }

    /// The wrong code that passes on the data and on all variants.
    func weaknesses(variants: [QueryGrader]) -> [String] {
        if !grader.writes, rows.allSatisfy(\.isNull) {
            return ["The answer finds nothing, so most wrong queries pass too."]
        }
        var findings: [String] = []
        var silenced = Set(block.equivalents)
        let answer = grader.exercise.answer
        if block.order.contains("any"), !answer.contains("limit") { silenced.formUnion(["no-sort", "no-$sort"]) }
        let misses = grader.expected.commands.flatMap(NearMiss.all)
        for miss in misses where silenced.insert(miss.name).inserted {
            let run = grader.run(answer, isAuthors: true, rewrite: miss.rewrite)
            guard grader.matches(run), run.excess == nil else { continue }
            if variants.allSatisfy({ $0.passesAnswer(rewrite: miss.rewrite) }) {
                findings.append(
                    "The answer still passes \(miss.mistake). \(Self.updateAdvice). "
                        + "If it finds none, write one, or allow the mistake with `equivalent=\(miss.name)`.")
            }
        }
        let unknown = Set(block.equivalents).subtracting(misses.map(\.name))
        return findings + unknown.sorted().map { "The answer has no near miss `\($0)`. Remove it from `equivalent=`." }
    }

    private func differsInOrder(round: Int) -> Bool {
        var state = grader.state
        state.reorderDocuments(shuffles: round)
        let reordered = grader.replacingState(with: state)
        guard reordered.expected.error == nil, !grader.matches(reordered.expected) else { return false }
        // Reordering takes time, which an answer with `$$NOW` notices.
        return !grader.delayed(by: reordered.state.now - grader.state.now).matches(reordered.expected)
    }

    /// Ties between groups or shards survive any storage order, so each sort also gets a tie-breaker.
    private var cutsThroughTie: Bool {
        [1, -1].contains { direction in
            let code = grader.exercise.answer.replacing(/(sort["']?\s*[:(]\s*\{[^{}]*?)[\s,]*\}/) { match in
                match.1.contains(/[{,\s"']_id["']?\s*:/) ? String(match.0) : "\(match.1), _id: \(direction) }"
            }
            guard code != grader.exercise.answer else { return false }
            let run = grader.run(code, isAuthors: true)
            return run.error == nil && !grader.matches(run)
        }
    }

    private static func collectPaths(in value: BSONValue, prefix: String = "", into paths: inout Set<String>) {
        for element in value.array ?? [] { collectPaths(in: element, prefix: prefix, into: &paths) }
        guard let document = value.document else { return }
        for (key, field) in document {
            paths.insert(prefix + key)
            collectPaths(in: field, prefix: prefix + key + ".", into: &paths)
        }
    }
}
