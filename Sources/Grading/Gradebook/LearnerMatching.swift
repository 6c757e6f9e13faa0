import Foundation
import Progress

/// Finds the person on a class list who a learner is.
struct LearnerMatching {
    enum Match: Equatable {
        /// The person's place on the list.
        case one(Int)
        case none
        case several
    }

    /// From the strictest strategy to compare to the loosest; each gives a person's keys.
    private let strategies: [(key: (String) -> String, people: [String: Set<Int>])]

    init(_ people: [ClassList.Person]) {
        let keys: [((String) -> String, (ClassList.Person) -> [String])] = [
            (LearnerName.key, { $0.identifiers }), (Self.words, { [$0.name] }), (Self.plainWords, { [$0.name] }),
        ]
        strategies = keys.map { key, texts in
            var found: [String: Set<Int>] = [:]
            for (index, person) in people.enumerated() {
                for text in texts(person) where !key(text).isEmpty { found[key(text), default: []].insert(index) }
            }
            return (key, found)
        }
    }

    func match(_ learner: String) -> Match {
        for strategy in strategies {
            guard let found = strategy.people[strategy.key(learner)], let first = found.first else { continue }
            return found.count == 1 ? .one(first) : .several
        }
        return .none
    }

    /// The words of a name in one order: "Lovelace, Ada" is "Ada Lovelace".
    private static func words(_ name: String) -> String {
        LearnerName.key(name).split { !$0.isLetter && !$0.isNumber && $0 != "-" && $0 != "'" }.sorted()
            .joined(separator: " ")
    }

    /// Also without accents, for those who type their name on another keyboard.
    private static func plainWords(_ name: String) -> String {
        words(name.folding(options: .diacriticInsensitive, locale: nil))
    }
}
