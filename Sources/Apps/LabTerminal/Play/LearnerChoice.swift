import LabEngine
package import Storage
import SystemIO

/// Finds the learner that `--learner` names. Names are normalized, so that equivalent spellings match.
package struct LearnerChoice {
    /// Nil to use the remembered name.
    let name: String?

    package init(_ name: String?) { self.name = name }

    /// The `Person.learner` of the named person, or the name of a new learner.
    package func stored(in store: DataStore) throws -> String {
        guard let name else { return try store.rememberedName() ?? SessionIdentity.unnamed }
        // Earlier versions stored some names that are not valid any more.
        if let stored = try store.person(named: name)?.learner { return stored }
        guard let normalized = LearnerName.normalized(name) else {
            throw PlainError("--learner needs a name of 1 to \(LearnerName.maxLength) visible characters.")
        }
        return normalized
    }

    /// The learner who begins or continues a lab. At a terminal a name is asked for once.
    func player(in store: DataStore, canAsk: Bool) throws -> String {
        guard name == nil, canAsk, try store.person(learner: SessionIdentity.unnamed) == nil,
            try store.rememberedName() == nil
        else { return try stored(in: store) }
        let name = try Self.ask("What is your name? It will appear in your submissions. ") ?? SessionIdentity.unnamed
        let known = try store.knownName(name)
        try store.remember(name: known)
        return known
    }

    /// The learner whose work is submitted. At a terminal, a missing name is asked for.
    package func submitter(in store: DataStore) throws -> String {
        let stored = try stored(in: store)
        let facts = TerminalFacts.now()
        guard try store.displayName(of: stored) == SessionIdentity.unnamed, facts.isInputTerminal,
            facts.isOutputTerminal, let name = try Self.ask("What is your name? It will appear in the submission. ")
        else { return stored }
        return try store.knownName(name)
    }

    /// Nil if the learner gives no name.
    private static func ask(_ question: String) throws -> String? {
        while true {
            try Console.write(question)
            guard let answer = readLine(strippingNewline: true), !answer.allSatisfy(\.isWhitespace) else { return nil }
            if let name = LearnerName.normalized(answer) { return name }
            try Console.print("A name can have at most \(LearnerName.maxLength) characters.")
        }
    }
}
