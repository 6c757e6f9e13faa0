import LabEngine
import LabFormat
import LabViews
import Storage
import SystemIO

/// Opens a learner's attempt. If it was recorded under another engine behaviour, a replay is offered.
struct AttemptOpening {
    let edition: LabEdition
    let texts: LogicTexts
    let identity: SessionIdentity
    let mode: Mode
    let store: DataStore
    let scope: AttemptScope?
    /// Whether the session is interactive, so that the learner can be prompted.
    let canAsk: Bool

    /// Nil if the learner declines the replay; the stored work is then unchanged.
    ///
    /// - Parameter moving: Whether to accept the offer of a new edition without asking.
    func attempt(replaying: Bool, moving: Bool) throws -> Attempt? {
        // Leaving this block releases the attempt's lock before it is opened again.
        do {
            let opened: Attempt? = try attempt(replaying: replaying)
            guard let offer = opened?.editionOffer else { return opened }
            guard try moving || canAsk && Console.confirm("\(offer) Move your work there?") else { return opened }
            try offer.accept(in: store)
        }
        return try attempt(replaying: replaying)
    }

    func attempt(replaying: Bool) throws -> Attempt? {
        do {
            return try open(replaying: replaying)
        } catch {
            guard case .offersReplay(let offer) = error else { throw problem(error) }
            guard canAsk else {
                throw PlainError("\(error.description) Add --replay to continue.")
            }
            guard try accepts(offer) else {
                try Console.print("Nothing was changed. Run the same command to be asked again.")
                return nil
            }
        }
        do {
            return try open(replaying: true)
        } catch {
            throw problem(error)
        }
    }

    private func problem(_ error: AttemptError) -> PlainError {
        PlainError(error.description, kind: error.isInternalError ? .bug : .invalidInput)
    }

    private func open(replaying: Bool) throws(AttemptError) -> Attempt {
        try Attempt(
            edition, texts: texts, identity: identity, mode: mode, store: store, clock: WallTime.now(),
            replaying: replaying, scope: scope)
    }

    private func accepts(_ offer: ReplayOffer) throws -> Bool {
        try Console.print(TerminalText.clean(offer.description))
        return try Console.confirm("Replay it and continue?")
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
