import LabFormat
import TestSupport

@testable import LabEngine

/// A lab with one of everything, on a collection of items.
enum Shop {
    static let text: String = SampleLab.everyBlock

    static func session(
        learner: String = "ann", mode: Mode = .lab, seed: UInt64? = nil, options: OptionOrder = .file
    ) throws -> Session {
        let identity = SessionIdentity(
            lab: "sample/sample", learner: learner, practiceSeed: seed, optionOrder: options)
        return try Session(Sample.lab(text), identity: identity, mode: mode)
    }

    /// The drawn size of the session's learner.
    static func size(_ session: Session) -> String {
        session.plan.variables.first { $0.name == "size" }?.value ?? ""
    }

    /// The inputs that solve the first step, except its question.
    static let items: [Input] = [
        .command("db.items.insertOne({ _id: 1 })"), .command("db.items.insertOne({ _id: 2 })"),
    ]
}

extension Session {
    /// Types inputs one after the other; gives the effects of the last.
    @discardableResult
    mutating func type(_ inputs: Input...) -> [Effect] {
        type(inputs)
    }

    @discardableResult
    mutating func type(_ inputs: [Input]) -> [Effect] {
        var effects: [Effect] = []
        for input in inputs { effects = handle(input) }
        return effects
    }

    /// Verdicts of a check as "title: points" or "title: -" where false.
    mutating func checked() -> [String] {
        verdictsOfCheck().map { "\($0.title): \($0.holds ? "\($0.points)" : "- \($0.points)")" }
    }
}

extension [Effect] {
    var refusals: [Refusal] {
        compactMap { if case .refused(let refusal) = $0 { refusal } else { nil } }
    }
}
