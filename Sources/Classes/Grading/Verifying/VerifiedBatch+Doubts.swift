import LabEngine
import LabLibrary
package import SystemIO

/// Finds the work whose grade only staff can decide. `verify` writes no such grade.
extension VerifiedBatch {
    package mutating func findDoubts(roster: Roster?, options: GradebookOptions) throws(PlainError) {
        let submitters = Submitter.all(in: results, rosterKeys: try options.rosterKeys(in: roster))
        let matches = roster.map { RosterMatching($0, people: submitters.map(\.person)).matches }
        let entries = submitters.indices.map { matches?[$0].entry?.key }
        doubtCopies(among: submitters, entries: entries)
        doubtOlderEditions()
        if roster != nil { doubtNamesakes(among: submitters) }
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
            // A store knows who owns named work, even after a learner was renamed.
            for index in submitter.indices where !results[index].isStored || results[index].wasUnnamed {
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

    /// A learner can claim any release, and with it an easier edition. Only the other files show which one the class has.
    private mutating func doubtOlderEditions() {
        let submitted = results.indices.filter { results[$0].verification.accepted && !results[$0].isStored }
        for files in Dictionary(grouping: submitted, by: { results[$0].lab }).values {
            let editions = Dictionary(grouping: files) { results[$0].gradedBy }.values
            guard let usual = editions.first(where: { $0.count * 2 > files.count }),
                let oldest = usual.compactMap({ results[$0].verification.behaviour }).min(),
                let upgrade = usual.compactMap({ results[$0].verification.activity?.began }).min()
            else { continue }
            for index in files where results[index].verification.behaviour ?? oldest < oldest {
                guard results[index].verification.activity?.began ?? .min > upgrade else { continue }
                doubt(index, because: "It was begun in an older edition, when most files had that of a later release.")
            }
        }
    }

    /// Neither a name nor the roster tells which of two uploaders with one name is which.
    private mutating func doubtNamesakes(among submitters: [Submitter]) {
        for submitter in submitters where submitter.hasNamesake && submitter.rosterKey == nil {
            for index in submitter.indices {
                doubt(
                    index, because: "Two people with this name have uploaded files.",
                    option: "--match \(RunCall.quoted(results[index].file + "=ID"))")
            }
        }
    }

    private mutating func doubt(_ index: Int, because reason: String, option: String? = nil) {
        guard !results[index].isAcceptedByStaff, !results[index].isInClass else { return }
        results[index].addDoubt(reason, option: option)
    }
}
