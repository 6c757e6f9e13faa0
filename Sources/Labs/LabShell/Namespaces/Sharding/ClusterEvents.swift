import BSON
import CloudPlatform
import PlatformCore
import QueryLanguage
import ShardCluster
import ShellSyntax
import SimKernel

extension Machine {
    /// Elections, step-downs and faults, oldest first.
    mutating func eventDocuments(_ call: Call) throws(Interruption) -> [BSONDocument] {
        try step(50, at: call.span)
        let (since, until) = try dateWindow(call)
        let cluster = try simulation(for: "cluster.events", at: call.span).cluster
        return cluster.timeline.entries.compactMap { entry in
            let date = VirtualDate.ms(entry.time)
            return date >= since && date < until ? cluster.document(of: entry) : nil
        }
    }

    /// The time bounds for `cluster.events` or `cluster.migrations`, in milliseconds since 1970.
    ///
    /// Unlike the platform's methods, these two ignore unknown fields and bounds that are not dates.
    mutating func dateWindow(_ call: Call) throws(Interruption) -> (since: Int64, until: Int64) {
        var window = try bsonDocument(call[0], at: call.span)
        for key in ["last", "for"] {
            if let duration = window[key] { window = window.setting(key, DurationSpelling.normalized(duration)) }
        }
        var since = Int64.min
        do throws(CommandError) {
            if window["for"] != nil {
                // A window counts from the start of virtual time, whichever clock the dates come from.
                let now = world.simulation?.cluster.now ?? (world.date - VirtualDate.ms(0)) * 1_000
                let exact = try Window(.document(window), now: now)
                return (VirtualDate.ms(exact.from), VirtualDate.ms(exact.to))
            }
            if let last = window["last"] { since = world.date - (try Span.parse(last, named: "last")) / 1000 }
        } catch {
            throw .error(ShellError(error, at: call.span))
        }
        return (window["since"]?.date ?? since, window["until"]?.date ?? .max)
    }
}
