import BSON
import LabShell
import SimKernel
import Wording

/// What leaves each stage of a learner's pipeline. It comes from running the pipeline's prefixes.
package struct PipelineStages: Sendable {
    package struct Stage: Sendable {
        /// From 1; the collection is 0.
        package let number: Int
        let name: String
        /// Nil if the stage has failed or has not run.
        fileprivate(set) var count: Int?
        fileprivate(set) var error: ShellError?
        /// The first documents; nil if there are none.
        package fileprivate(set) var table: ResultTable?
        package fileprivate(set) var newFields: [String] = []

        package var title: String { number == 0 ? name : "\(number) \(name)" }
        package var hasFailed: Bool { error != nil }
        package var outcome: String {
            guard let count else { return hasFailed ? "fails" : "not run" }
            if name == "$group" { return counted(count, "group") }
            guard let first = newFields.first, ["$lookup", "$graphLookup", "$set", "$addFields"].contains(name) else {
                return counted(count, "document")
            }
            return "\(count), adds \(newFields.count == 1 ? first : counted(newFields.count, "field"))"
        }
    }

    static let maxStages: Int = 20
    static let maxDocuments: Int = 10
    /// For all prefixes together, in units of a `WorkMeter`.
    private static let maxWork: Int = 2_000_000
    /// These add no field, but can bring documents with other fields to the front.
    private static let selecting: Set<String> = ["$match", "$sort", "$skip", "$sample", "$unwind"]

    package private(set) var all: [Stage]

    /// - Parameter failure: The error with which the learner's code has ended.
    init(_ pipeline: SentPipeline, failure: ShellError?) {
        let names = [pipeline.collection] + pipeline.stages.map { $0.document?.firstKey ?? "?" }
        all = names.enumerated().map { Stage(number: $0, name: ResultTable.shortened($1)) }
        let meter = WorkMeter(limit: Self.maxWork)
        var known: Set<String> = []
        for number in all.indices {
            let writes = number > 0 && ["$out", "$merge"].contains(names[number])
            let result = meter.measure { Self.run(first: number, of: pipeline, writes: writes) }
            if meter.isExhausted { return }
            switch result {
            case .failure(let error):
                // A prefix can fail where the whole does not, such as on a document that a later `$limit` skips.
                guard error.code == failure?.code, number > 0 else { continue }
                all[number].error = error
                return
            case .success where writes:
                all[number].count = all[number - 1].count
                all[number].table = all[number - 1].table
            case .success(let summary):
                let count = Int(summary?["count"]?.array?.first?.document?["n"]?.int64 ?? 0)
                let first = ResultComparison.Side(summary?["first"] ?? .array([]))
                let added =
                    number == 0 || Self.selecting.contains(names[number])
                    ? [] : first.fields.filter { !known.contains($0) }
                known = Set(first.fields)
                all[number].count = count
                all[number].newFields = added.map(ResultTable.shortened)
                if count > 0 { all[number].table = ResultTable(first, of: count, keeping: added) }
            }
        }
    }

    private static func run(first count: Int, of pipeline: SentPipeline, writes: Bool) -> Result<
        BSONDocument?, ShellError
    > {
        let facets: BSONValue = [
            "first": .array([["$limit": .integer(maxDocuments)]]), "count": .array([["$count": "n"]]),
        ]
        var stages = Array(pipeline.stages.prefix(count))
        if !writes { stages.append(["$facet": facets]) }
        return Result { () throws(ShellError) in try pipeline.firstResult(of: stages) }
    }

    /// The stage that has failed, or that has lost the last document.
    package var problem: Stage? { all.first(where: \.hasFailed) ?? all.reversed().prefix { $0.count == 0 }.last }

    /// The stage to show first.
    package var initial: Stage { problem ?? all.last { $0.count != nil } ?? all[0] }

    /// A caption for a stage, and the stage whose documents go with it: its input, if it has no output.
    package func detail(of stage: Stage) -> (caption: String, source: Stage) {
        if stage.count == nil, !stage.hasFailed {
            let reason =
                problem?.hasFailed == true ? "the pipeline has an error" : "it is too large, or fails on its own"
            return ("This stage cannot be shown, because \(reason).", stage)
        }
        guard stage.number > 0 else {
            return (
                "The collection \(stage.name)" + (stage.count == 0 ? " has no documents. Check its name." : ""), stage
            )
        }
        guard stage.table == nil else { return ("Output of stage \(stage.number)", stage) }
        let input = all[stage.number - 1]
        let event = stage.hasFailed ? "fails" : input.count == 0 ? "gets no documents" : "leaves no documents"
        return ("Stage \(stage.number) \(event)." + (input.table == nil ? "" : " This is its input"), input)
    }
}
