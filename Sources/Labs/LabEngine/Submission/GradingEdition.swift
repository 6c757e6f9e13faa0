/// A lab that submissions may be graded by, and where it comes from.
package struct GradingEdition: Sendable {
    package let edition: LabEdition
    /// The lab's file, or the release that it came with.
    package let source: String
    /// The hash of what decides points.
    package let logic: String

    package init(_ edition: LabEdition, source: String) {
        self.edition = edition
        logic = edition.logic
        self.source = source
    }
}
