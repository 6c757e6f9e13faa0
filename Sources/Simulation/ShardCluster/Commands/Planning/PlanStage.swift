import BSON
import QueryLanguage

/// A stage of a shard's plan, with the stages that it reads from. `PlanRun` executes it.
struct PlanStage {
    enum Action {
        case nothing
        case scanCollection(Matcher)
        case scanIndex(IndexScan)
        /// One key for each distinct value of this many leading fields.
        case scanDistinct(IndexScan, fields: Int)
        case countKeys(IndexScan)
        /// Finds and fetches one document in a single stage.
        case lookUp(IndexScan, fetches: Bool, dropsOrphans: Bool)
        case branches(BranchScan)
        case fetch(Matcher?)
        case dropOrphans
        case sort(limit: Int?)
        case skip(Int)
        case limit(Int)
        /// A projection or SUBPLAN, which does not affect the statistics.
        case pass
        case count(skip: Int, limit: Int)
        case write(ExplainedWrite)
    }

    let name: String
    let action: Action
    /// What explain shows of the stage, besides its statistics.
    var details = BSONDocument()
    var inputs: [PlanStage] = []
    /// Whether explain shows the inputs. A fast path shows only itself.
    var showsInputs = true

    init(_ name: String, _ action: Action, _ details: BSONDocument = [:], inputs: [PlanStage] = []) {
        (self.name, self.action, self.details, self.inputs) = (name, action, details, inputs)
    }

    static var empty: PlanStage { PlanStage("EOF", .nothing) }

    /// Makes this stage the input of a new one.
    mutating func wrap(_ name: String, _ action: Action, _ details: BSONDocument = [:]) {
        self = PlanStage(name, action, details, inputs: [self])
    }

    func contains(_ name: String) -> Bool { self.name == name || inputs.contains { $0.contains(name) } }

    var fetches: Bool {
        switch action {
        case .scanCollection, .fetch, .lookUp(_, fetches: true, _): true
        default: inputs.contains(where: \.fetches)
        }
    }

    var detailBytes: Int { inputs.reduce(details.bytes.count) { $0 + $1.detailBytes } }

    /// The index scans, from left to right.
    var scans: [IndexScan] {
        if case .scanIndex(let scan) = action { [scan] } else { inputs.flatMap(\.scans) }
    }

    /// Includes execution statistics if the plan was run.
    func document(_ figures: StageStatistics?) -> BSONDocument {
        var document: BSONDocument = ["stage": .string(name)]
        if let filter = details["filter"] { document.append("filter", filter) }
        if let figures {
            document.append("nReturned", .integer(figures.returned))
            document.append("works", .integer(figures.works))
        }
        document.append(fieldsOf: BSONDocument(details.filter { $0.key != "filter" }))
        if let figures { document.append(fieldsOf: shown(figures)) }
        guard showsInputs else { return document }
        let inner = inputs.indices.map { BSONValue.document(inputs[$0].document(figures?.inputs[$0])) }
        if inner.count > 1 { document.append("inputStages", .array(inner)) }
        if inner.count == 1 { document.append("inputStage", inner[0]) }
        return document
    }

    private func shown(_ figures: StageStatistics) -> BSONDocument {
        let keys = ("keysExamined", BSONValue.integer(figures.totalKeys))
        switch action {
        case .scanCollection, .fetch: return ["docsExamined": .integer(figures.documents)]
        case .scanIndex, .scanDistinct, .countKeys: return BSONDocument([keys])
        case .lookUp: return BSONDocument([keys, ("docsExamined", .integer(figures.documents))])
        case .dropOrphans: return ["chunkSkips": .integer(figures.inputs[0].returned - figures.returned)]
        case .count(let skip, let limit):
            return [
                "nCounted": .integer(min(max(0, figures.matched - skip), limit)),
                "nSkipped": .integer(min(figures.matched, skip)),
            ]
        case .write(let write):
            guard !showsInputs else { return write.figures(figures, isExpress: false) }
            var express = BSONDocument([keys, ("docsExamined", .integer(figures.totalDocuments))])
            express.append(fieldsOf: write.figures(figures, isExpress: true))
            return express
        case .nothing, .branches, .sort, .skip, .limit, .pass: return [:]
        }
    }
}

/// What a stage and its inputs have done.
final class StageStatistics {
    let inputs: [StageStatistics]
    var returned = 0
    var works = 0
    var keys = 0
    var documents = 0
    /// The documents that a count or a write received.
    var matched = 0

    init(_ stage: PlanStage) { inputs = stage.inputs.map(StageStatistics.init) }

    var totalKeys: Int { inputs.reduce(keys) { $0 + $1.totalKeys } }
    var totalDocuments: Int { inputs.reduce(documents) { $0 + $1.totalDocuments } }
}
