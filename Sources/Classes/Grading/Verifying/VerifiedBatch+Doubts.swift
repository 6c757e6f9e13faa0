import LabEngine
package import SystemIO

/// Finds the work whose grade only staff can decide. `verify` writes no such grade.
extension VerifiedBatch {
    package mutating func findDoubts(roster: Roster?, options: GradebookOptions) throws(PlainError) {
        let submitters = Submitter.all(in: results, rosterKeys: try options.rosterKeys(in: roster))
        let matches = roster.map { RosterMatching($0, people: submitters.map(\.person)).matches }
        let entries = submitters.indices.map { matches?[$0].entry?.key }
        doubtCopies(among: submitters, entries: entries)
        doubtNamesakes(among: submitters, entries: entries)
        for index in results.indices where results[index].hasUnreliableClock && results[index].due != nil {
            doubt(index, because: "The deadline cannot be applied, because its times are unreliable.")
        }
        for index in results.indices where results[index].hasUnconfirmedClaim {
            doubt(index, because: "Its replay does not confirm its points.")
        }
    }

    /// One attempt must not earn a grade for two people.
    private mutating func doubtCopies(among submitters: [Submitter], entries: [String?]) {
        var copies: [String: [(file: Int, submitter: Int)]] = [:]
        for (number, submitter) in submitters.enumerated() {
            for index in submitter.indices {
                for origin in results[index].attempts.compactMap(\.origin) {
                    copies[origin, default: []].append((index, number))
                }
            }
        }
        let owner = { (submitter: Int) in entries[submitter] ?? "submitter \(submitter)" }
        for group in copies.values {
            guard let second = group.first(where: { owner($0.submitter) != owner(group[0].submitter) }) else {
                continue
            }
            for (index, submitter) in group where submitters[submitter].rosterKey == nil {
                let other = owner(submitter) == owner(group[0].submitter) ? second : group[0]
                doubt(index, because: "Somebody else handed in the same attempt: \(results[other.file].file).")
            }
        }
    }

    /// A platform's archive can show that two people have a name that the roster has once.
    private mutating func doubtNamesakes(among submitters: [Submitter], entries: [String?]) {
        let namesakes = Uploader.namesakes(among: submitters.compactMap(\.uploader))
        for (submitter, entry) in zip(submitters, entries) where entry != nil && submitter.rosterKey == nil {
            guard submitter.uploader?.isAmong(namesakes) == true else { continue }
            for index in submitter.indices { doubt(index, because: "Two people with this name have uploaded files.") }
        }
    }

    private mutating func doubt(_ index: Int, because reason: String) {
        guard !results[index].isAccepted, !results[index].isInClass else { return }
        results[index].addDoubt(reason)
    }
}
