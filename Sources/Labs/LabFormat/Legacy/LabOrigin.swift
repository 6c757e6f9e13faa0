/// The release that stored, packed or archived a lab, by its behaviour number. An edition keeps the meaning that its
/// text had then.
///
/// A lab file is always `current`, and neither a journal nor a submission can state another origin.
package struct LabOrigin: RawRepresentable, Sendable, Hashable, Codable {
    package let rawValue: Int

    package init(rawValue: Int) { self.rawValue = rawValue }

    /// Stores and packs do not say which release before 0.14.0 wrote them.
    package static let before14: LabOrigin = LabOrigin(rawValue: 22)
    /// That of a stored edition or a pack of format 2 that states no origin.
    package static let release14: LabOrigin = LabOrigin(rawValue: 23)
    /// Raise it to the present behaviour number when a correction gives the same text another meaning or hash.
    package static let current: LabOrigin = LabOrigin(rawValue: 24)

    package var isCurrent: Bool { rawValue >= Self.current.rawValue }

    /// Whether it gets `LegacySettings`, and its files need not be in UTF-8.
    package var isLegacy: Bool { rawValue <= Self.before14.rawValue }

    /// Whether YAML with only comments is skipped like a block with an error, which leaves its step without points.
    /// That decides the maximum of the edition's attempts.
    var skipsYAMLWithoutKeys: Bool { rawValue <= Self.release14.rawValue }

    /// Whether a Compose file may have YAML that Docker Compose refuses or reads differently.
    var hasLenientYAML: Bool { rawValue <= Self.release14.rawValue }

    /// Whether given variables are read-only. Correct work in earlier editions may change them, as by sorting an array.
    package var protectsGivenVariables: Bool { rawValue > Self.release14.rawValue }

    /// Whether the texts of written questions are part of the logic hash, by which stored work names its edition.
    package var hashesWrittenQuestions: Bool { rawValue > Self.release14.rawValue }
}
