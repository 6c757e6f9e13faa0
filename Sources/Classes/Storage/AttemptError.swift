package import LabEngine

/// Why an attempt cannot be opened.
package enum AttemptError: Error, Sendable, Hashable, CustomStringConvertible {
    case progress(StoreError)
    case session(SessionError)
    case replay(ReplayError)
    /// It was recorded under another behaviour of the engine, and continues if it is opened with `replaying`.
    case offersReplay(ReplayOffer)
    case logicLost(lab: String)
    /// A `StopRequest` ended the replay.
    case interrupted

    package var description: String {
        switch self {
        case .progress(let error): error.description
        case .session(let error): error.description
        case .replay(.differs(let line, let what)):
            "Cannot replay your saved work: line \(line), \(what). Unless the stored work was edited, this is a bug in shardlab. Please report it with the output of shardlab learners export."
        case .replay(let error):
            "Cannot replay your saved work. \(error)"
        case .offersReplay(let offer): "\(offer) Nothing has changed yet."
        case .interrupted: "Interrupted. Nothing was changed."
        case .logicLost(let lab):
            "The edition of \(lab) that you started with is missing from the store. Restore a backup, or start over with another --data-dir or --store."
        }
    }

    /// Whether the engine does not reproduce its own recording, which is a bug.
    package var isInternalError: Bool {
        if case .replay(.differs) = self { true } else { false }
    }
}
