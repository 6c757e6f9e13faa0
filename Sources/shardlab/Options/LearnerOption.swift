import ArgumentParser
import LabEngine
import Progress
import SystemIO

/// The option `--learner`: a name is taken in one normal form, so that two ways to type it are one learner.
struct LearnerOption: ParsableArguments {
    @Option(name: .customLong("learner"), help: "Whose work it is; by default yours, by the name that you gave.")
    var name: String?

    func validate() throws {
        if let name, LearnerName.normalized(name) == nil {
            throw ValidationError("--learner needs a name of 1 to \(LearnerName.longest) characters.")
        }
    }

    /// The learner whose stored work is meant.
    func stored(in store: ProgressStore?) throws -> String {
        try Problem.wrapping { () throws(ProgressError) -> String in
            guard let name = name.flatMap(LearnerName.normalized) else {
                return try store?.rememberedName() ?? SessionIdentity.unnamed
            }
            return try store?.knownName(name) ?? name
        }
    }

    /// The learner who begins or continues a lab. At a terminal a name is asked for once.
    func player(in store: ProgressStore, canAsk: Bool) throws -> String {
        guard name == nil, canAsk else { return try stored(in: store) }
        let isAsked = try Problem.wrapping { () throws(ProgressError) -> Bool in
            let hasUnnamed = try store.learners().contains { $0.id == SessionIdentity.unnamed }
            return try store.rememberedName() == nil && !hasUnnamed
        }
        guard isAsked else { return try stored(in: store) }
        let name =
            try Self.ask("What is your name? It goes into the work that you hand in. ") ?? SessionIdentity.unnamed
        return try Problem.wrapping { () throws(ProgressError) -> String in
            let known = try store.knownName(name)
            try store.remember(name: known)
            return known
        }
    }

    /// Nil if the learner gives no name.
    static func ask(_ question: String) throws -> String? {
        while true {
            try Console.write(question)
            guard let answer = readLine(strippingNewline: true), !answer.allSatisfy(\.isWhitespace) else { return nil }
            if let name = LearnerName.normalized(answer) { return name }
            try Console.print("A name has at most \(LearnerName.longest) characters.")
        }
    }
}
