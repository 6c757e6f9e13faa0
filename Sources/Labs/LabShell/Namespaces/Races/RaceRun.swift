import BSON
import LabSandbox
import ShardCluster
import ShellSyntax
import SimKernel
import Wording

/// The state of one order while it runs, and the history that it records.
final class RaceRun {
    static let maxCommands: Int = 50
    /// The commands and waits after which a request counts as stuck. Polling for a few minutes fits.
    static let maxActions: Int = 4_000
    static let maxTextBytes: Int = 400
    private static let maxSteps: Int = 200
    private static let maxChanges: Int = 20

    let test: RaceCase
    let order: RaceOrder
    let call: Call
    var history: RaceHistory = RaceHistory()
    /// An error of the test itself, which a request must not be able to catch.
    var error: Interruption?
    /// For each command of A so far, whether it writes or commits.
    var writes: [Bool] = []
    var results: [RaceHistory.Lane: Value] = [:]
    var oplogEnds: [OpTime] = []
    var pause: Micros = 0
    /// Whether the server has aborted A's latest transaction.
    private(set) var hasLostTransaction: Bool = false

    var lane: RaceHistory.Lane = .a
    /// The commands and waits of the running request.
    var actions: Int = 0
    private(set) var isStuck: Bool = false
    /// The input that declared the running function; nil in the lab's own code.
    var source: [UInt8]?
    /// The method that was called last.
    var method: (name: String, span: SourceSpan)?
    private var lastFailure: (step: RaceHistory.Step, index: Int, time: Micros)?

    init(_ test: RaceCase, _ order: RaceOrder, _ call: Call) {
        self.test = test
        self.order = order
        self.call = call
    }

    var isOver: Bool { history.problem != nil || error != nil }

    func note(_ action: String, _ kind: RaceHistory.Step.Kind = .note) {
        append(RaceHistory.Step(lane, kind, action.abridged(maxBytes: Self.maxTextBytes)))
        lastFailure = nil
    }

    /// Fails this order, and keeps only the first round of the request's loop.
    func failAsStuck() {
        let start = history.steps.lastIndex { $0.lane != lane || $0.kind == .note }.map { $0 + 1 } ?? 0
        var seen: Set<String> = []
        let round = history.steps[start...].filter { seen.insert("\($0.action) \($0.line ?? 0)").inserted }
        history.steps.replaceSubrange(start..., with: round)
        note("keeps waiting")
        let reason = lane == .b && results[.a] == nil ? " while A was paused" : ""
        history.problem = "Request \(lane.rawValue) kept waiting\(reason), and never finished."
        isStuck = true
    }

    /// Nil in the lab's own code.
    func line(at span: SourceSpan?) -> Int? {
        guard let source, let span = span ?? method?.span else { return nil }
        return source.prefix(span.start).count { $0 == 10 } + 1
    }

    private func append(_ step: RaceHistory.Step) {
        if history.steps.count == Self.maxSteps { history.steps.removeLast() }
        history.steps.append(step)
    }

    func record(_ command: BSONDocument, _ reply: RaceReply, at span: SourceSpan?, during time: Range<Micros>) {
        let name = command.firstKey ?? ""
        let called = method.flatMap { collectionTable.method($0.name)?.name } ?? name
        let action = command[name]?.string.map { "\($0.abridged(maxBytes: Self.maxTextBytes)).\(called)" } ?? name
        var step = RaceHistory.Step(lane, reply.isError ? .failedCommand : .command, action)
        step.line = line(at: span)
        // Retries of a transaction end when the other one times out.
        if reply.isTransient { actions = 0 }
        step.reply = reply.text
        if lane == .a, reply.isTransient || name == "commitTransaction" { hasLostTransaction = reply.isTransient }
        if lastFailure?.step.lane != lane { lastFailure = nil }
        // A transaction that waits for another one is retried many times, which becomes one step.
        if let first = lastFailure, first.step == step, first.index < history.steps.count {
            history.steps.removeSubrange((first.index + 1)...)
            let wait = Figure.span(seconds: (time.upperBound - first.time).inSeconds)
            history.steps[first.index].reply = "\(reply.text) for \(wait)"
            return
        }
        if reply.isError { lastFailure = (step, history.steps.count, time.lowerBound) }
        let seconds = (time.upperBound - time.lowerBound).inSeconds
        if seconds >= 1 { step.reply = "waits \(Figure.span(seconds: seconds.rounded())), \(reply.text)" }
        append(step)
    }

    /// Adds the new writes to the last step, and returns whether there were any.
    func collectChanges(in cluster: Cluster) -> Bool {
        let changes = cluster.documentChanges(after: oplogEnds)
        oplogEnds = cluster.oplogEnds
        guard !changes.isEmpty, let last = history.steps.indices.last else { return false }
        history.steps[last].changes += changes.prefix(Self.maxChanges)
        lastFailure = nil
        return true
    }
}
