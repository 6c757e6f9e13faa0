/// Monitors a step's `keep` checks. One that was false once stays broken, until undo restores an earlier state.
package struct InvariantMonitor: Sendable {
    let keeps: [CheckPlan]
    /// Why each keep broke, by index; nil while it holds.
    private(set) var broken: [[Reason]?]

    init(_ keeps: [CheckPlan]) {
        self.keeps = keeps
        broken = keeps.map { _ in nil }
    }

    func isUnchanged(since earlier: InvariantMonitor) -> Bool { broken == earlier.broken }

    /// Whether no keep is left that could break.
    var isIdle: Bool { broken.allSatisfy { $0 != nil } }

    /// Evaluates every keep that still holds; `reasons` returns why one is false, nothing if it holds.
    mutating func evaluate(_ reasons: (CheckPlan) -> [Reason]) {
        for index in keeps.indices where broken[index] == nil {
            let found = reasons(keeps[index])
            if !found.isEmpty { broken[index] = found }
        }
    }

    package func reasons(of title: String) -> [Reason] {
        for (keep, reasons) in zip(keeps, broken) where keep.title == title { return reasons ?? [] }
        return []
    }
}
