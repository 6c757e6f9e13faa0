package import LabFormat
import SimKernel

/// A lab with the enhancements of its topic.
package struct LabEdition: Sendable {
    package var lab: Lab {
        _read { yield labBox.value }
        _modify { yield &labBox.value }
    }
    private var labBox: CopyOnWrite<Lab>
    package var enhancements: [Enhancement]

    package init(lab: Lab, enhancements: [Enhancement]) {
        labBox = CopyOnWrite(lab)
        // A file that is needed for one enhancement may also define one that an earlier file replaces.
        var seen: Set<String> = []
        self.enhancements = enhancements.filter { seen.insert($0.id).inserted }
    }

    /// The hash of what decides verdicts and points.
    package var logic: String { LabDigest.logic(lab) }

    /// The short hash that identifies the edition to users.
    package var name: String { String(logic.prefix(12)) }
}
