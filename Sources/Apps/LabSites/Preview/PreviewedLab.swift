import Authoring
import LabEngine
import LabFormat
import LabLibrary

/// The state of a lab that is being edited.
struct PreviewedLab: Sendable {
    /// The last playable version of the lab; nil if there has been none.
    private(set) var edition: LabEdition?
    var images = LabImages()
    /// The edition's number, which grows with each playable save.
    private(set) var number = 0
    /// Whether the file as last saved cannot be played.
    private(set) var isBroken = false
    /// Mistakes in the lab and in the enhancements beside it.
    private(set) var findings: [Diagnostic] = []
    /// Whether `findings` has the lint results for the current file.
    private(set) var isLinted = false
    /// The result of the lab test; nil while it runs.
    private(set) var report: LabReport?

    /// Records a saved file that can be played.
    mutating func note(_ edition: LabEdition) {
        self.edition = edition
        number += 1
        isBroken = false
        isLinted = false
        report = nil
    }

    /// Records a saved file that cannot be played, with its errors.
    mutating func note(mistakes: [Diagnostic]) {
        isBroken = true
        findings = mistakes
        isLinted = false
        report = nil
    }

    mutating func note(findings: [Diagnostic]) {
        self.findings = findings
        isLinted = true
    }

    mutating func note(_ report: LabReport) {
        self.report = report
    }
}
