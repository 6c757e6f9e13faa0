import ArgumentParser
import LabEngine
import Storage
import SystemIO

/// The option `--learner`: names are normalized, so that two ways to type it are one learner.
struct LearnerOption: ParsableArguments {
    @Option(name: .customLong("learner"), help: "The learner's name. Defaults to the name that you gave earlier.")
    var name: String?

    /// The `Person.learner` of the person who is meant, or the name of a new learner.
    func stored(in store: ProgressStore?) throws -> String { try Self.stored(name, in: store) }

    static func stored(_ name: String?, in store: ProgressStore?) throws -> String {
        guard let name else {
            return try Problem.wrapping { () throws(ProgressError) in try store?.rememberedName() }
                ?? SessionIdentity.unnamed
        }
        // Earlier versions stored some names that are not valid any more.
        if let stored = try Problem.wrapping({ () throws(ProgressError) in try store?.person(named: name)?.learner }) {
            return stored
        }
        guard let normalized = LearnerName.normalized(name) else {
            throw Problem("--learner needs a name of 1 to \(LearnerName.maxLength) visible characters.")
        }
        return normalized
    }

    /// The learner who begins or continues a lab. At a terminal a name is asked for once.
    func player(in store: ProgressStore, canAsk: Bool) throws -> String {
        guard name == nil, canAsk else { return try stored(in: store) }
        let isAsked = try Problem.wrapping { () throws(ProgressError) -> Bool in
            let hasUnnamed = try store.person(learner: SessionIdentity.unnamed) != nil
            return try store.rememberedName() == nil && !hasUnnamed
        }
        guard isAsked else { return try stored(in: store) }
        let name =
            try Self.ask("What is your name? It will appear in your submissions. ") ?? SessionIdentity.unnamed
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
            try Console.print("A name can have at most \(LearnerName.maxLength) characters.")
        }
    }
}
