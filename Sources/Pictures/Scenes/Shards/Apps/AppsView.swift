import CloudPlatform
import LabViews
import ShardCluster
import Wording

/// The applications of the `shards` scene, in words and figures.
struct AppsView: Sendable, Equatable {
    let all: [AppSnapshot]

    private static let maxDrawn = 2

    /// Nil if none runs, and none has failed since the step began.
    init?(_ apps: [AppSnapshot]) {
        all = apps.filter { $0.isRunning || $0.hasProblems }
        if all.isEmpty { return nil }
    }

    /// Those with problems get a box first. The table has all.
    var drawn: [AppSnapshot] {
        let names = (all.filter(\.hasProblems) + all.filter { !$0.hasProblems }).prefix(Self.maxDrawn).map(\.name)
        return all.filter { names.contains($0.name) }
    }

    /// What is going wrong right now.
    var trouble: String? { all.lazy.compactMap { $0.recentLoss ?? $0.recentFailure }.first }

    var summary: String { drawn.map(\.route).joined(separator: " ") }

    var headlines: [Headline] {
        let failed = all.reduce(0) { $0 + $1.failed }
        let lost = all.reduce(0) { $0 + $1.lost }
        return [
            Headline(Figure.whole(failed), "Failed requests", isFailure: failed > 0, measure: "failed"),
            Headline(Figure.whole(lost), "Lost writes", isFailure: lost > 0, measure: "lost"),
        ]
    }

    var level: Level {
        let count = all.reduce(0) { $0 + $1.failed + $1.lost }
        return Level("Failed requests and lost writes", Double(count), isFailing: trouble != nil)
    }

    var table: SceneTable {
        SceneTable(
            "Applications", columns: ["application", "connected to", "failed", "lost", "last error"],
            rows: all.map { app in
                var target = app.target.hosts.joined(separator: ", ")
                if case .replicaSet(let name, _) = app.target { target = "\(name) (\(target))" }
                if !app.isRunning || target.isEmpty { target = app.destination }
                return [app.name, target, "\(app.failed)", "\(app.lost)", app.lastFailure?.cause ?? ""]
            })
    }

    /// The inserts that routers have sent to a shard in the last seconds.
    func recentInserts(into name: Namespace, on shard: String) -> Int {
        all.reduce(0) { $0 + ($1.recentInserts[name]?[shard] ?? 0) }
    }

    /// A series of failures is one event.
    func events(since earlier: AppsView?) -> [SceneEvent] {
        var failures: [SceneEvent] = []
        var changes: [SceneEvent] = []
        for app in all {
            guard let before = earlier?.all.first(where: { $0.name == app.name }) else { continue }
            if app.lost > before.lost, before.recentLoss == nil {
                failures.append(SceneEvent(app.lossSentence, isFailure: true, name: "write lost"))
            }
            if app.failed > before.failed, before.recentFailure == nil {
                failures.append(SceneEvent(app.failureSentence, isFailure: true, name: "\(app.name) fails"))
            }
            if app.destination != before.destination { changes.append(SceneEvent(app.route)) }
        }
        return failures + changes
    }
}

extension AppSnapshot {
    var hasProblems: Bool { failed + lost > 0 }

    /// "2 routers", "rs0"
    var destination: String {
        guard isRunning else { return "stopped" }
        switch target {
        case .routers(let hosts):
            return hosts.count == 1 ? String(hosts[0].prefix { $0 != ":" && $0 != "." }) : "\(hosts.count) routers"
        case .replicaSet(let name, _): return name
        case .server(let host): return String(host.prefix { $0 != ":" && $0 != "." })
        case .none: return "no server"
        }
    }

    fileprivate var route: String {
        guard isRunning else { return "\(name) has stopped." }
        switch target {
        case .routers: return "\(name) connects to \(destination)."
        case .none(let reason): return TerminalText.cleanLine("\(name) finds no server. \(reason)")
        case .replicaSet, .server:
            return "\(name) connects directly to \(directShard == nil ? "" : "the shard ")\(destination)."
        }
    }

    var recentFailure: String? { lastFailure?.isRecent == true ? failureSentence : nil }
    var recentLoss: String? { lastLoss?.isRecent == true ? lossSentence : nil }

    fileprivate var failureSentence: String {
        guard let lastFailure else { return "" }
        let request = "The request \"\(lastFailure.request)\" of \(name)"
        return lastFailure.isMiss
            ? "\(request) does not find its document, although that exists."
            : "\(request) fails with \(lastFailure.cause ?? "an error")."
    }

    fileprivate var lossSentence: String {
        "A write of \(name) was acknowledged, but the shard that owns the document does not have it."
    }
}
