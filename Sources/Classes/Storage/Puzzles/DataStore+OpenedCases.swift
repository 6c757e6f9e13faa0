import LabEngine
package import LabFormat
import SQLDatabase

extension DataStore {
    /// How often a learner has opened each case of a lab, by its id. Cases that they have not opened are left out.
    ///
    /// Every stored attempt counts, in any class and mode, also practice. The demonstration counts as the first case.
    package func openedCases(of lab: Lab, by learner: String) throws(StoreError) -> [String: Int] {
        try read { db in
            let cases = "SELECT lab_case FROM attempt WHERE learner = ? AND lab = ? AND lab_case IS NOT NULL"
            var opened = try String.fetchAll(db, sql: cases, arguments: [learner, lab.id])
            let demo = "SELECT 1 FROM demo_view JOIN learner USING (person) WHERE learner.id = ? AND lab = ?"
            if try Int.fetchOne(db, sql: demo, arguments: [learner, lab.id]) != nil {
                opened += lab.cases.prefix(1).map(\.id)
            }
            return Dictionary(opened.map { ($0, 1) }, uniquingKeysWith: +)
        }
    }

    /// The identity of a new attempt at an exam, with a case that the learner has seen least.
    func drawingUnseenCase(of lab: Lab, _ new: SessionIdentity) throws(StoreError) -> SessionIdentity {
        let opened = try openedCases(of: lab, by: new.owner ?? new.learner)
        guard !opened.isEmpty else { return new }
        return try drawing(lab.leastSeenCase(opened: opened, seed: new.seed), of: lab, new)
    }
}

extension Lab {
    /// The id of the case that was opened least often; nil without cases. The seed breaks ties.
    ///
    /// A lab that hides its case gets one of the two least seen, so that nobody can find the cause by elimination.
    package func leastSeenCase(opened: [String: Int], seed: UInt64) -> String? {
        guard !cases.isEmpty else { return nil }
        let start = Int(seed % UInt64(cases.count))
        let ranked = (cases[start...] + cases[..<start]).map(\.id).sorted { opened[$0] ?? 0 < opened[$1] ?? 0 }
        let takesSecond = hidesCases && ranked.count > 1 && (seed / UInt64(cases.count)).isMultiple(of: 2)
        return ranked[takesSecond ? 1 : 0]
    }
}
