import BSON
import SimKernel

/// `$sort`: collects all documents, then returns them in order.
final class SortRun: StageRun {
    private let pattern: SortPattern
    /// A sort by `_id` alone takes an array as one value, as the `_id` index would.
    private let isByWholeID: Bool
    private var documents: [BSONDocument] = []
    private var keys: [KeyString] = []
    private var bytes = 0
    private var memory: CollectedMemory

    /// As the server's `internalQueryMaxBlockingSortMemoryUsageBytes`.
    static let memoryLimit = 104_857_600
    static let tooLarge = CommandError.beyondLimit(
        .queryExceededMemoryLimitNoDiskUseAllowed,
        "cannot sort on disk, and has a memory limit of \(memoryLimit >> 20) MiB per $sort",
        advice: "Add a $match before it, or start the pipeline with $sort and $limit.")

    init(_ pattern: SortPattern, _ environment: PipelineEnvironment) {
        self.pattern = pattern.collated(by: environment.constants.collation)
        isByWholeID = pattern.fields.map(\.path.text) == ["_id"]
        memory = CollectedMemory(environment.budget)
    }

    func push(_ document: BSONDocument, to next: StageOutput) throws(CommandError) -> Bool {
        bytes += document.bytes.count
        guard bytes <= Self.memoryLimit else { throw Self.tooLarge }
        let key = isByWholeID ? pattern.key(values: [document["_id"] ?? .null]) : try pattern.key(document)
        try WorkMeter.charge(key.bytes.count / 256)
        try memory.add(key)
        try memory.add(document)
        keys.append(key)
        documents.append(document)
        return true
    }

    func finish(to next: StageOutput) throws(CommandError) -> Bool {
        defer {
            (documents, keys) = ([], [])
            memory.release()
        }
        for index in StableSort.order(of: keys) {
            guard try next(documents[index]) else { return false }
        }
        return true
    }
}

/// `$sample`: reservoir sampling, with the results shuffled.
final class SampleRun: StageRun {
    private let count: Int
    private var chance: Generator
    private var seen: UInt64 = 0
    private var kept: [BSONDocument] = []
    private var memory: CollectedMemory

    init(_ count: Int, _ environment: PipelineEnvironment) {
        self.count = count
        chance = environment.chance
        memory = CollectedMemory(environment.budget)
    }

    func push(_ document: BSONDocument, to next: StageOutput) throws(CommandError) -> Bool {
        seen += 1
        if kept.count < count {
            try memory.add(document)
            kept.append(document)
        } else {
            let place = chance.below(seen)
            guard place < UInt64(count) else { return true }
            try memory.add(document.bytes.count - kept[Int(place)].bytes.count)
            kept[Int(place)] = document
        }
        return true
    }

    func finish(to next: StageOutput) throws(CommandError) -> Bool {
        defer {
            kept = []
            memory.release()
        }
        chance.shuffle(&kept)
        for document in kept {
            guard try next(document) else { return false }
        }
        return true
    }
}

/// `$unionWith`: appends another collection's results.
final class UnionRun: StageRun {
    private let collection: String?
    private let pipeline: Pipeline
    private let environment: PipelineEnvironment

    init(_ collection: String?, _ pipeline: Pipeline, _ environment: PipelineEnvironment) {
        self.collection = collection
        self.pipeline = pipeline
        self.environment = environment
    }

    func push(_ document: BSONDocument, to next: StageOutput) throws(CommandError) -> Bool { try next(document) }

    func finish(to next: StageOutput) throws(CommandError) -> Bool {
        let found = try environment.budget.releasing { () throws(CommandError) in
            guard let collection, let joined = environment.join?(collection, .ordinary) else {
                return try pipeline.results(of: [], environment)
            }
            return try joined.results(of: JoinQuery(pipeline: pipeline, environment))
        }
        var memory = CollectedMemory(environment.budget)
        defer { memory.release() }
        for document in found { try memory.add(document) }
        for document in found {
            guard try next(document) else { return false }
        }
        return true
    }
}

/// `$facet`: runs several pipelines on the same documents and returns one document.
final class FacetRun: StageRun {
    private let facets: [(name: String, pipeline: Pipeline)]
    private let environment: PipelineEnvironment
    private var documents: [BSONDocument] = []
    private var memory: CollectedMemory

    init(_ facets: [(name: String, pipeline: Pipeline)], _ environment: PipelineEnvironment) {
        memory = CollectedMemory(environment.budget)
        self.facets = facets
        self.environment = environment
    }

    func push(_ document: BSONDocument, to next: StageOutput) throws(CommandError) -> Bool {
        try memory.add(document)
        documents.append(document)
        return true
    }

    func finish(to next: StageOutput) throws(CommandError) -> Bool {
        var result = BSONDocument()
        for facet in facets {
            let found = try facet.pipeline.results(of: documents, environment)
            try result.append(facet.name, computed: .array(found.map(BSONValue.document)))
        }
        documents = []
        memory.release()
        return try next(result)
    }
}
