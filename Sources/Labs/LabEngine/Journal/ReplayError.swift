/// Why a journal does not replay.
package enum ReplayError: Error, Sendable, Hashable, CustomStringConvertible {
    /// A newer engine recorded it.
    case laterBehaviour(journal: Int, engine: Int)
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
