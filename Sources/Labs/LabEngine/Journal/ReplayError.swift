import Wording

/// Why a journal does not replay.
package enum ReplayError: Error, Sendable, Hashable, CustomStringConvertible {
    /// A newer engine recorded it.
    case laterBehaviour(journal: Int, engine: Int)
    /// The lines up to a switch to another behaviour replay correctly; the rest need that behaviour.
    case continuesElsewhere(lines: Int, passed: Int, points: Int, journal: Int, engine: Int)
    /// An input of another behaviour's journal cannot be repeated under this one.
    case notCarriedOver(line: Int, what: String)
    case unknownMode(String)
    case otherSeed(learner: String, lab: String)
    case otherLogic(lab: String, journal: String, current: String)
    case lab(SessionError)
    /// The first line whose effects are not the recorded ones.
    case differs(line: Int, what: String)

    package var description: String {
        switch self {
        case .laterBehaviour(let journal, let engine):
            "It was recorded by a newer shardlab (behaviour \(journal); this one has behaviour \(engine)). Update shardlab."
        case .continuesElsewhere(let lines, let passed, let points, let journal, _):
            "Only its first \(counted(lines, "line")) can be replayed (\(counted(passed, "step")) passed, \(counted(points, "point"))). The rest needs \(Release.name(withBehaviour: journal)). \(Release.versionHint)"
        case .notCarriedOver(let line, let what):
            "Line \(line) cannot be replayed by this version: \(what). Use the version that you started with, or start over with another --data-dir."
        case .unknownMode(let mode):
            "Its mode \"\(mode)\" does not exist. Hand in the file as shardlab submit wrote it."
        case .otherSeed(let learner, let lab):
            "Its seed does not belong to learner \"\(learner)\" in \(lab), so the name was changed. Hand in your own work."
        case .otherLogic(let lab, let journal, let current):
            "It was made with another edition of \(lab) (logic \(journal.prefix(12)), here \(current.prefix(12))), where its inputs give different results. If you distributed that edition, pass its folder with --labs."
        case .lab(let error): error.description
        case .differs(let line, let what):
            "Line \(line) does not replay: \(what). Hand in the file as shardlab submit wrote it."
        }
    }
}
