import BSON
import QueryLanguage
import SimKernel

/// What a command or one of its statements has done on one shard.
struct ShardWork: Sendable {
    let shard: ShardID
    var figures: BSONDocument = [:]
    var plan: QueryProfile.Plan?
    var examined: ReadStatistics = ReadStatistics()
    var statement: BSONDocument?
    /// Without queueing; nil for the time of the whole command.
    var cost: Micros?
    var returned: Int?
    var matched: Int = 0
    var modified: Int = 0
    var upserted: Int = 0
    var deleted: Int = 0
}

/// The work of the running command.
struct CommandWork: Sendable {
    /// The shards that the router has asked last.
    var targets: [ShardID] = []
    /// The command that opened the cursor of a `getMore`.
    var originatingCommand: BSONDocument?
    /// Empty if the command is too fast to be recorded.
    private(set) var shards: [ShardWork] = []
    private(set) var statement: BSONDocument?
    private var statementStart: Int = 0

    mutating func begin(statement: BSONDocument) {
        self.statement = statement
        statementStart = shards.count
    }

    /// Ignores a statement's further searches on the same shard, such as those of `$merge`.
    mutating func add(_ work: ShardWork) { if place(of: work.shard) == nil { shards.append(work) } }

    mutating func add(inserts batch: WriteBatch) {
        for (slot, count) in batch.written.enumerated() where count > 0 {
            add(
                ShardWork(
                    shard: ShardID(slot), figures: ["ninserted": .integer(count)], cost: DocumentCosts.write(count)))
        }
    }

    mutating func update(_ shard: ShardID, _ change: (inout ShardWork) -> Void) {
        if let place = place(of: shard) { change(&shards[place]) }
    }

    private func place(of shard: ShardID) -> Int? {
        (statementStart..<shards.count).first { shards[$0].shard == shard }
    }
}

extension Cluster {
    /// A search of more keys and documents is not repeated for the log.
    private static let maxRepeatedWork: Int = 50_000

    func mayRecord(_ request: CommandRequest, cost: Micros) -> Bool {
        mayRecord(duration: cost + request.delay)
    }

    /// Notes the plan and the figures of a search on each shard, if it is slow enough to be recorded.
    ///
    /// Reads take shortcuts and read ahead, so a small search is repeated as explain runs it.
    ///
    /// - Parameter statistics: What the search itself has counted, for each part of the source.
    /// - Parameter stopsEarly: Whether a later stage, which the plan does not include, may have ended the search.
    mutating func noteSearch(
        _ query: FindQuery, of name: Namespace, in source: ReadSource, _ request: CommandRequest, cost: Micros,
        statistics: @autoclosure () -> [ReadStatistics], batchSize: Int = .max,
        stopsEarly: @autoclosure () -> Bool = false
    ) {
        guard mayRecord(request, cost: cost) else { return }
        let counted = statistics() + source.parts.map { _ in ReadStatistics() }
        let total = counted.reduce(0) { $0 + $1.keysExamined + $1.documentsExamined }
        let isRepeated = total <= Self.maxRepeatedWork && !query.matcher.root.isRandom && !stopsEarly()
        let slowest = counted.map { DocumentCosts.read([$0]) }.max() ?? 1
        let statement = running.work.statement
        let write = ExplainedWrite(
            CommandRequest(
                calledAs: request.name, document: statement ?? request.document, database: name.database,
                node: request.node))
        let key = request.isOnRouter && write == nil ? filteredKey(of: name, for: query.matcher) : nil
        for (part, own) in zip(source.parts, counted) {
            let planner = TrialPlanner(
                query: query.sent(to: source), write: write, command: request.document, part: part, source: source,
                filteredKey: key)
            guard let plan = planner.loggedPlan() else { continue }
            let exact = isRepeated ? planner.statistics(of: plan, batchSize, workLimit: 5_000 + 10 * total) : nil
            let figures: BSONDocument = ["queryHash": .string(PlanCacheHash.shape(of: query))]
            let share = Double(DocumentCosts.read([own])) / Double(slowest)
            running.work.add(
                ShardWork(
                    shard: part.shard, figures: figures, plan: QueryProfile.Plan(plan), examined: exact ?? own,
                    statement: statement, cost: Micros(Double(cost) * share),
                    returned: request.name == "find" ? min((exact ?? own).returned, batchSize) : nil))
        }
    }
}

/// These have their own work meters, so that profiling cannot make an input exceed its limit.
extension TrialPlanner {
    fileprivate func loggedPlan() -> PlanStage? {
        // Another trial would consume the command's random numbers.
        if query.matcher.root.isRandom { return part.plan.map(stages) }
        return WorkMeter(limit: .max).measure { try? plans().winner }
    }

    fileprivate func statistics(of plan: PlanStage, _ batchSize: Int, workLimit: Int) -> ReadStatistics? {
        let run = WorkMeter(limit: workLimit).measure {
            try? PlanRun(plan, on: part, of: source, StepBudget(workLimit), maxResults: batchSize)
        }
        guard let figures = run?.figures else { return nil }
        return ReadStatistics(
            keysExamined: figures.totalKeys, documentsExamined: figures.totalDocuments, returned: figures.returned)
    }
}
