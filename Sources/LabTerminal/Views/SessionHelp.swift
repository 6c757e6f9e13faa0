import LabEngine
import LabFormat
import LabViews

/// `:help`: the session's own words, one per line, and the terms of the lab.
struct SessionHelp {
    let session: Session
    let surface: Surface

    private static let words: [(call: String, what: String)] = [
        (":1", "run the first shown command; :2 the second ..."),
        (":check", "see what holds; the step passes when all of it does"),
        (":next", "enter the next step, once this one has passed"),
        (":hint", "the next hint, at a cost"),
        (":fill N VALUE", "put a text into blank N"),
        (":reveal N", "fill in the answer of blank N, at a cost"),
        (":answer N", "answer the question; :answer 2 1,3 where there are several"),
        (":solution", "see a solution: it halves the step's points; :solution run also does it"),
        (":undo [N]", "take the last changes back: data and time, not points"),
        (":text [NAME]", "read the step again; :text 1 step 1, :text intro the introduction, or what NAME says more"),
        (":status", "points, steps, time"),
        (":chart NAME", "a chart; :chart NAME table shows its figures; :chart lists them"),
        (":topology", "the cluster: shards, ranges, moves"),
        (":replication", "the replica sets: members, states, who lags"),
        (":timeline [SPAN]", "elections, faults and migrations; :timeline 10m shows the last ten minutes"),
        (":explain READ", "the plan of a read such as db.items.find({ _id: 1 })"),
        (":svg FILE VIEW", "write a view into a file: :svg week.svg timeline 1h"),
        (":help [NAME]", "this, or help on a term such as shard key, or a name of the shell such as load.start"),
        (":quit", "leave, as exit does; everything is kept"),
    ]

    /// Without a lab, only what concerns the cluster.
    func lines() -> [String] {
        let hasLab = session.hasLab
        let words = Self.words
            .filter { hasLab || !ClusterShell.labWords.contains($0.call.prefix { $0 != " " }.dropFirst()) }
            .map { hasLab ? $0 : (call: $0.call, what: $0.what.replacing("; everything is kept", with: "")) }
        let width = words.map(\.call.count).max() ?? 0
        let rows = words.map { "\($0.call.padded(to: width))  \($0.what)" }
        return HelpLines.broken(rows, on: surface)
            + [
                "Everything else is a command for the shell: help lists its namespaces.",
                "Ctrl-C stops a running command, and drops an input that is still open.",
            ].flatMap { surface.sentence($0) } + (hasLab ? lab : [])
    }

    private var lab: [String] {
        let terms = TermHelp.terms(of: session).joined(separator: ", ")
        let id = session.plan.lab.id
        let modes = session.plan.lab.modes.filter { $0 != session.plan.mode }.map {
            "--mode \($0.rawValue) \($0.summary)"
        }
        let other = modes.isEmpty ? "" : "Other modes: \(modes.joined(separator: "; "))."
        return (terms.isEmpty ? [] : surface.sentence("Terms of this lab, for :help: \(terms)."))
            + surface.invitation("To begin the lab again, with other values:", "shardlab run \(id) --again")
            + (other.isEmpty ? [] : surface.sentence(other))
    }
}
