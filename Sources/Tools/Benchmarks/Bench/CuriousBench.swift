import LabEngine
import LabFormat
import LabLibrary
import LabSandbox
import LabShell
import ShardCluster
import ShardStorage
import SystemIO

extension Benchmark {
    /// Runs the commands of a learner who explores the largest collection of each bundled lab.
    static let curious = Benchmark(name: "curious") { () throws -> BenchResult in
        var times: [(seconds: Double, name: String)] = []
        for lab in LabsFolder.bundled.ids() {
            guard let (name, sandbox) = try largestCollection(of: lab) else { continue }
            let setup = """
                const c = db.getCollection("\(name.collection)")
                const key = Object.keys(c.findOne())[1] ?? "_id"
                """
            for command in curiousCommands {
                var (shell, copy) = (Shell(database: name.database), sandbox)
                var error = shell.run(setup, on: &copy).error
                let seconds = Stopwatch.cpuSeconds { error = error ?? shell.run(command, on: &copy).error }
                if let error { throw PlainError("\(command) failed in \(lab): \(error.text)", kind: .bug) }
                times.append((seconds, "\(lab), \(command)"))
            }
        }
        times.sort { $0.seconds > $1.seconds }
        let median = BenchTable.figure(times[times.count / 2].seconds)
        return .time(
            "curious", seconds: times[0].seconds, wanted: 1,
            conditions: Conditions.with(
                "CPU time of the slowest of \(times.count) commands (\(times[0].name)), p50 \(median) s"))
    }

    private static let curiousCommands = [
        "c.findOne({ typo: 5 })",
        "c.countDocuments({ typo: 'paid' })",
        "c.countDocuments({ [key]: { $gt: 5 }, typo: { $exists: false } })",
        "c.find({ typo: 5 }).sort({ _id: -1 })",
        "c.find().sort({ typo: -1 }).limit(3)",
        "c.find().sort({ $natural: -1 }).limit(1)",
        "c.find({ typo: 5 }).explain('executionStats')",
        "c.updateMany({ typo: 5 }, { $set: { seen: true } })",
        "c.distinct(key).length",
        "c.distinct('typo')",
        "c.aggregate([{ $sample: { size: 2 } }])",
        "c.aggregate([{ $sortByCount: '$' + key }])",
        "c.aggregate([{ $group: { _id: '$' + key, n: { $sum: 1 } } }])",
        "c.aggregate([{ $group: { _id: '$typo', mean: { $avg: '$typo' } } }])",
        "c.analyzeShardKey({ _id: 1 })",
        "c.analyzeShardKey({ [Object.keys(c.getIndexes().at(-1).key)[0]]: 1 })",
    ]

    /// The collection with the most documents after any solved step, and the sandbox at that time.
    private static func largestCollection(of lab: String) throws -> (Namespace, Sandbox)? {
        let edition = try PlayableLab.edition(LabsFolder.bundled.texts(ofLab: lab))
        let identity = SessionIdentity(lab: lab, learner: "bench")
        var session = try Session(edition.lab, enhancements: edition.enhancements, identity: identity, mode: .lab)
        var largest: (Namespace, Sandbox)?
        var maxCount = 0
        try solve(&session) { session in
            let cluster = session.state.sandbox.cluster
            var counts: [Namespace: Int] = [:]
            for (name, stored) in cluster.activeShards.flatMap({ cluster[$0].collections }) {
                counts[name, default: 0] += stored.count
                if let count = counts[name], count > maxCount {
                    largest = (name, session.state.sandbox)
                    maxCount = count
                }
            }
        }
        return largest
    }
}
