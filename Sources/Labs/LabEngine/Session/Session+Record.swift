import LabFormat
import SimKernel

extension Session {
    /// The journal's record of an input's effects.
    func record(of effects: [Effect]) -> Record {
        var verdicts: [RecordedVerdict]?
        var refused: Bool?
        var gaveUp: Bool?
        var fromSolution: Bool?
        for effect in effects {
            switch effect {
            case .verdicts(let found): verdicts = found.map(RecordedVerdict.init)
            case .refused: refused = true
            case .gaveUp: gaveUp = true
            case .entered where isDeferred: fromSolution = records[current].startsFromSolution
            default: break
            }
        }
        var record = Record(
            step: current + 1, points: points, passed: passedSteps, now: state.now,
            state: Hex64(stateHash()), verdicts: verdicts, refused: refused,
            undone: effects.contains(where: \.undoesInput) ? true : nil)
        record.gaveUp = gaveUp
        record.fromSolution = fromSolution
        return record
    }

    /// The sandbox's state hash combined with the learner's seed, so that equal inputs of two learners give different hashes.
    package func stateHash() -> UInt64 {
        var hash = TraceHash()
        hash.combine(identity.seed)
        hash.combine(state.stateHash())
        return hash.value
    }
}

extension Journal {
    /// Space that a line may need in addition to its input's text.
    private static let lineReserveBytes = 1 << 20
    /// Space that external commands leave free, so that a runaway program cannot keep a learner from finishing.
    private static let externalReserveBytes = 4 << 20

    /// Why an input is rejected before it is handled; nil if it is not. Rejected inputs are not recorded.
    func refusal(of input: Input, limitBytes: Int = Journal.limitBytes) -> Refusal? {
        let text: String =
            switch input {
            case .command(let text), .runTry(let text), .fill(_, let text), .answer(_, let text), .write(_, let text),
                .exercise(_, let text):
                text
            default: ""
            }
        if text.utf8.count > Self.inputLimitBytes {
            return Refusal("This input is longer than \(Self.inputLimitBytes >> 10) KiB. Split it into smaller inputs.")
        }
        if case .external(let events) = input,
            events.reduce(bytes, { $0 + $1.journalBytes }) + Self.externalReserveBytes > limitBytes
        {
            return Refusal(
                "The journal of this attempt (\(limitBytes >> 20) MiB) has no space for this command. "
                    + "You can continue in the lab's shell.")
        }
        if bytes + Self.lineReserveBytes > limitBytes {
            return Refusal(
                "The journal of this attempt is full (\(limitBytes >> 20) MiB). You can still submit it.",
                remedy: .startOver)
        }
        return nil
    }
}
