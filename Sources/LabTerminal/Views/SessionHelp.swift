import LabEngine
import LabFormat
import LabViews

/// `:help`: the session's own words, one per line, and the terms of the lab.
struct SessionHelp {
    let session: Session
    let surface: Surface

    private static let words: [(call: String, what: String)] = [
        (":1", "run the step's first command (:2 the second, and so on)"),
        (":check", "run the checks; the step passes when all of them do"),
        (":next", "go to the next step once this one has passed"),
        (":hint", "show the next hint (costs points)"),
        (":fill N VALUE", "fill in blank N"),
        (":reveal N", "fill in the answer to blank N (costs points)"),
        (":answer N", "answer the question; :answer 2 1,3 picks options 1 and 3 of question 2"),
        (":solution", "show a solution (halves the step's points); :solution run also runs it"),
        (":undo [N]", "undo the last N changes to data and time; points are not restored"),
        (":text [NAME]", "show this step again, or step 1, intro or the further reading NAME"),
        (":status", "show points, steps and time"),
        (":chart NAME", "show a chart; add table for its values, or omit NAME for a list"),
        (":topology", "show shards, ranges and migrations"),
        (":replication", "show replica set members, their states and lag"),
        (":timeline [SPAN]", "show elections, faults and migrations; :timeline 10m for the last ten minutes"),
        (":explain QUERY", "show the plan of a query such as db.items.find({ _id: 1 })"),
        (":svg FILE VIEW", "save a view to a file: :svg week.svg timeline 1h"),
        (":help [NAME]", "show this list, or explain a term (shard key) or a method (load.start)"),
        (":quit", "exit; your work is saved"),
    ]

    /// Without a lab, only what concerns the cluster.
    func lines() -> [String] {
        let hasLab = session.hasLab
        let words = Self.words
            .filter { hasLab || !ClusterShell.labWords.contains($0.call.prefix { $0 != " " }.dropFirst()) }
            .map { hasLab ? $0 : (call: $0.call, what: $0.what.replacing("; your work is saved", with: "")) }
        let width = words.map(\.call.count).max() ?? 0
        let rows = words.map { "\($0.call.padded(to: width))  \($0.what)" }
        return HelpLines.broken(rows, on: surface)
            + [
                "Anything else is run in the shell. Type help to list its namespaces.",
                "Ctrl-C interrupts a running command or discards an incomplete input.",
            ].flatMap { surface.sentence($0) } + (hasLab ? lab : [])
    }

    private var lab: [String] {
        let terms = TermHelp.terms(of: session).joined(separator: ", ")
        let id = session.plan.lab.id
        let modes = session.plan.lab.modes.filter { $0 != session.plan.mode }.map {
            "--mode \($0.rawValue) \($0.summary)"
        }
        let other = modes.isEmpty ? "" : "Other modes: \(modes.joined(separator: "; "))."
        return (terms.isEmpty ? [] : surface.sentence("Terms that :help explains: \(terms)."))
            + surface.invitation("To start over with different values:", "shardlab run \(id) --again")
            + (other.isEmpty ? [] : surface.sentence(other))
    }
}
