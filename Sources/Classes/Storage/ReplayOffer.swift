import LabEngine
import Wording

/// Offers to replay an attempt that was recorded under another behaviour of the engine.
package struct ReplayOffer: Sendable, Hashable, CustomStringConvertible {
    package let lab: String
    package let recorded: Int
    package let inputs: Int
    package let passed: Int

    /// Nil if the journal ends with the present behaviour.
    init?(_ header: JournalHeader, _ lines: [JournalLine]) {
        guard let last = Journal.behaviours(header, lines).last, last != Behaviour.current else { return nil }
        lab = header.lab
        recorded = last
        inputs = lines.count
        passed = lines.last?.record.passed ?? 0
    }

    package var description: String {
        "Your work on \(lab) was recorded by \(Release.name(withBehaviour: recorded)), and some rules are different in \(Release.version). Your \(counted(inputs, "input")) can be replayed under the current rules. \(kept)"
    }

    private var kept: String {
        passed == 0
            ? "No step has passed yet; the points for the current step will be recalculated."
            : "You keep your \(counted(passed, "passed step")) and \(inflected("its", for: passed, plural: "their")) points."
    }
}
