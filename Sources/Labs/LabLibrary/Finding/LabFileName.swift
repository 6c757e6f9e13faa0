package import SystemIO

/// The rule for the names of files that are given as labs.
package enum LabFileName {
    /// Files found by their topic must end in `.md`, so one that is named by its path must too. A pipe may have any name.
    package static func check(_ path: String) throws(PlainError) {
        guard !path.hasSuffix(".md"), FileFacts(path)?.kind == .file else { return }
        throw PlainError("\(path) is not a lab: its name does not end in .md. Rename it.")
    }
}
