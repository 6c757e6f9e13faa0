import BSON
import CloudPlatform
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
}
