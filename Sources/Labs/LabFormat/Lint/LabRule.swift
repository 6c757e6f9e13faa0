import ShellSyntax

/// A rule that checks a whole lab after it has been parsed.
protocol LabRule: SendableMetatype {
    static func check(_ lab: LintedLab)
}

/// A lab under lint, with the context that rules need.
struct LintedLab {
    let lab: Lab
    var findings: Findings
    /// What the shell knows; nil leaves names unchecked.
    let vocabulary: Vocabulary?
    let spelling: MemberSpelling?
    /// What else is in the labs folder; nil leaves references to it unchecked.
    let index: LibraryIndex?
    /// The names of the scenes; nil leaves them unchecked.
    var scenes: [String]?
    /// The metrics that pictures can show; nil leaves them unchecked.
    var metrics: [KnownMetric]?
    var files = LabFiles.empty
    /// The lab's texts, collected once for all rules.
    var texts: [LabText] = []

    var source: LabSource { findings.source }
}

/// The ids that a lab may refer to.
package struct LibraryIndex: Sendable {
    package let labs: [String]
    /// Only those of the linted folder; an id is repeated if several files define it.
    package let enhancements: [String]
    package var outer = OuterFolders.empty
    /// The anchors by file: `topic/name`, `topic/enhancements` or `courses/name`. Nil leaves links to other files
    /// unchecked.
    package var anchors: [String: FileAnchors]?

    /// The anchors of a file such as `topic/name` in the linted folder, or else in the rest of the search path.
    func anchors(of file: String) -> FileAnchors? {
        anchors?[file] ?? outer.file(file + ".md").flatMap { Library([$0]).anchors[file] }
    }
}
