import LabEngine
import LabFormat
import Storage
import SystemIO

/// Opens a learner's attempt.
struct AttemptOpening {
    let edition: LabEdition
    let texts: LogicTexts
    let identity: SessionIdentity
    let mode: Mode
    let store: DataStore
    let scope: AttemptScope?
    /// Whether the session is interactive, so that the learner can be prompted.
    let canAsk: Bool

    /// - Parameter moving: Whether to accept the offer of a new edition without asking.
    func attempt(moving: Bool) throws -> Attempt {
        // Leaving this block releases the attempt's lock before it is opened again.
        do {
            let opened = try attempt()
            guard let offer = opened.editionOffer else { return opened }
            guard try moving || canAsk && Console.confirm("\(offer) Move your work there?") else { return opened }
            try offer.accept(in: store)
        }
        return try attempt()
    }

    func attempt() throws -> Attempt {
        do {
            return try Attempt(
                edition, texts: texts, identity: identity, mode: mode, store: store, clock: WallTime.now(), scope: scope
            )
        } catch {
            throw PlainError(error.description, kind: error.isInternalError ? .bug : .invalidInput)
        }
    }
}

extension Console {
    /// Asks until the answer is yes or no.
    static func confirm(_ question: String) throws -> Bool {
        while true {
            try write("\(question) [y/n] ")
            switch readLine(strippingNewline: true)?.lowercased() {
            case "y", "yes": return true
            case "n", "no", nil: return false
            default: continue
            }
        }
    }
}
