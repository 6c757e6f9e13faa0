import Signatures

/// The settings of a legacy edition: one that was stored, packed or bundled before 0.14.0, when `shardlab` selected
/// the rules. Its tasks may need what is forbidden today, and the released samples are stored under the hash of these
/// settings.
///
/// The defaults are today's rules.
package struct LegacySettings: Sendable, Hashable {
    /// Whether constraints and realistic switches are on unless the lab turns them off.
    package var hasSafeDefaults = true
    /// False for the narrower conditions of 0.12.0.
    package var hasStrictRisks = true
    /// Whether an answer's change counts even if the answer ends with a read.
    package var gradesAllWrites = true
    /// Whether an answer's sort counts without `order=`, files with results are protected, and `test` fails for
    /// hard-coded answers and for any value of a variable.
    package var hasSafeGrading = true
    /// False for a lab for 0.11.0 or earlier. It changes only the hash.
    package var hashesComposeSpecification = true
    var hashedSandbox: [SandboxParameter]?
}

extension Lab {
    /// Replaces today's defaults with those of the release that the lab names.
    ///
    /// The obsolete keys still apply. The samples of operations/restore in 0.10.0 and 0.11.0 need an oplog without
    /// diffs, and those of scale-out/setup and scale-out/execute in 0.1.0 to 0.5.0 need version 1 of the script. That of
    /// on-call/full-disk in 0.6.0 needs a disk that deletions empty. That of mongodb/regional-reads in 0.2.0 needs an
    /// unlimited apply rate, which is all that `realisticProcesses: false` still changes.
    ///
    /// - Parameter rejected: The risks in the front matter's `rejects`.
    mutating func applyLegacySettings(frontMatter: Fields, rejected: [RiskKind]) {
        func isWritten(for version: [Int]) -> Bool { release?.lexicographicallyPrecedes(version) == false }
        let hasSafeDefaults = isWritten(for: [0, 13, 0])
        legacy = LegacySettings(
            hasSafeDefaults: hasSafeDefaults,
            hasStrictRisks: hasSafeDefaults || !rejected.isEmpty
                || steps.contains { $0.rejectedRisks.contains(.memberDown) },
            gradesAllWrites: isWritten(for: [0, 10, 0]), hasSafeGrading: false,
            hashesComposeSpecification: isWritten(for: [0, 12, 0]),
            hashedSandbox: hasSafeDefaults ? Self.addingRealisticSwitches(to: sandbox) : sandbox)
        var defaults = usesLoadScript ? [SandboxParameter(default: "1", for: "loadTest")] : []
        if !hasSafeDefaults {
            if frontMatter.entry("scenario") == nil { fixesScenario = false }
            if frontMatter.entry("documents") == nil { fixesDocuments = false }
            rejectedRisks = rejected
            defaults += Self.realisticSwitches.map { SandboxParameter(default: "false", for: $0) }
        }
        let written = Set(sandbox.map(\.key))
        sandbox += defaults.filter { !written.contains($0.key) }
    }
}
