package import LabEngine
package import LabFormat
import LabLibrary

/// What is known of a lab that is being written.
package struct PreviewedLab: Sendable {
    /// The lab as it was when it could last be played; nil until then.
    package private(set) var edition: LabEdition?
    var images = LabImages()
    /// Counts the editions.
    package private(set) var number = 0
    /// Whether the file was saved since, and cannot be played as it is.
    package private(set) var isBroken = false
    /// Mistakes in the lab and in the enhancements beside it.
    package private(set) var findings: [Diagnostic] = []
    /// Whether the findings are those of the file as it is.
    package private(set) var isLinted = false
    /// What the lab test proves; nil while it runs.
    package private(set) var report: LabReport?

    package init() {}

    /// Notes a saved file that can be played.
    package mutating func note(_ edition: LabEdition) {
        self.edition = edition
        number += 1
        isBroken = false
        isLinted = false
        report = nil
    }

    /// Notes a saved file that cannot be played, and why.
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
