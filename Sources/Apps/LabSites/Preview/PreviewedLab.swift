package import LabEngine
package import LabFormat
import LabLibrary

/// The state of a lab that is being edited.
package struct PreviewedLab: Sendable {
    /// The last playable version of the lab; nil if there has been none.
    package private(set) var edition: LabEdition?
    var images = LabImages()
    /// The edition's number, which grows with each playable save.
    package private(set) var number = 0
    /// Whether the file as last saved cannot be played.
    package private(set) var isBroken = false
    /// Mistakes in the lab and in the enhancements beside it.
    package private(set) var findings: [Diagnostic] = []
    /// Whether `findings` has the lint results for the current file.
    package private(set) var isLinted = false
    /// The result of the lab test; nil while it runs.
    package private(set) var report: LabReport?

    package init() {}

    /// Records a saved file that can be played.
    package mutating func note(_ edition: LabEdition) {
        self.edition = edition
        number += 1
        isBroken = false
        isLinted = false
        report = nil
    }

    /// Records a saved file that cannot be played, with its errors.
    package mutating func note(mistakes: [Diagnostic]) {
        isBroken = true
        findings = mistakes
        isLinted = false
        report = nil
    }

    package mutating func note(findings: [Diagnostic]) {
        self.findings = findings
        isLinted = true
    }

    package mutating func note(_ report: LabReport) {
        self.report = report
    }
}
