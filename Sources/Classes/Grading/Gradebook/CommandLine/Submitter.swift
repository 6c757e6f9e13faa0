import LabEngine
import Storage

/// One person's accepted files. Without a class, people are told apart by name, by who uploaded the file, and by `--match`.
struct Submitter {
    /// Positions in the list of all results.
    let indices: [Int]
    let name: String
    let rosterKey: String?
    let uploader: Uploader?
    /// Whether somebody else with the uploader's name has uploaded a file too.
    let hasNamesake: Bool

    var person: RosterMatching.Person { .init(name: name, rosterKey: rosterKey, uploader: uploader) }

    /// Sorted by name. Work without a name, and that of a class, is left out.
    ///
    /// - Parameter rosterKeys: By `NameWords.identifier` of a name or a file.
    static func all(in results: [VerifiedFile], rosterKeys: [String: String]) -> [Submitter] {
        let uploaders = results.map { Uploader(path: $0.file) }
        let namesakes = Uploader.namesakes(among: zip(uploaders, results).map { ($0, $1.lab) })
        let hasNamesake = uploaders.map { $0?.isAmong(namesakes) == true }
        let keys = zip(results, hasNamesake).map { file, hasNamesake in
            let byName = hasNamesake ? nil : rosterKeys[NameWords.identifier(file.learner)]
            return rosterKeys[NameWords.identifier(file.file)] ?? byName
        }
        let named = results.indices.filter { index in
            let file = results[index]
            return file.verification.accepted && !file.isInClass && file.learner != SessionIdentity.unnamed
        }
        let byName = Dictionary(grouping: named) { LearnerName.key(results[$0].learner) }.sorted { $0.key < $1.key }
        let groups = byName.flatMap { _, indices -> [[Int]] in
            let byIdentity = Dictionary(grouping: indices) { keys[$0] ?? uploaders[$0]?.identity(among: namesakes) }
            let isSeveral = indices.contains { keys[$0] != nil } || byIdentity.keys.compactMap(\.self).count > 1
            return isSeveral ? byIdentity.values.sorted { $0[0] < $1[0] } : [indices]
        }
        return groups.map { indices in
            Submitter(
                indices: indices, name: results[indices[0]].learner, rosterKey: keys[indices[0]],
                uploader: indices.lazy.compactMap { uploaders[$0] }.first, hasNamesake: hasNamesake[indices[0]])
        }
    }
}
