import LabEngine
import Storage
import TestSupport

/// Values that several tests start from.
enum Samples {
    static func header(learner: String = "ann", lab: String = "scale-out/overview", mode: String = "lab")
        -> JournalHeader
    {
        JournalHeader(
            lab: lab, course: "", learner: learner, mode: mode, seed: Hex64(7), practice: false, behaviour: 1,
            logic: "0a", text: "0b")
    }

    static func line(_ n: Int, input: Input = .check, points: Int = 0) -> JournalLine {
        JournalLine(
            n: n, at: 0, clock: nil, input: input,
            record: Record(
                step: 1, points: points, passed: 0, now: 0, state: Hex64(UInt64(n)), verdicts: nil, refused: nil))
    }

    static let texts = LogicTexts(path: "labs/a/b.md", lab: "# text", enhancements: [])

    /// Runs `body` on several threads at once, however few cores there are, and returns the errors.
    static func onThreads(_ count: Int, _ body: @escaping @Sendable (Int) throws -> Void) -> [String] {
        (0..<count).map { number in Background { try body(number) } }.compactMap { thread in
            do { try thread.value() } catch { return "\(error)" }
            return nil
        }
    }
}
