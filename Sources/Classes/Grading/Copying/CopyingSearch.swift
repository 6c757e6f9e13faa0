/// Compares the fingerprints of one lab.
///
/// Only inputs that few learners share are followed up, so the time is linear in the size of the class.
struct CopyingSearch {
    private struct Occurrence {
        let learner: Int
        let work: Int
        let entry: Fingerprint.Entry

        var place: CopyingSign.Place { .init(work: work, input: entry.input) }
    }

    /// Each learner's first occurrence of each input.
    private struct Index {
        var byHash: [UInt64: [Occurrence]] = [:]
        var byLearner: [[Occurrence]] = []
    }

    private static let minSharedCommands = 3
    private static let minFinishers = 5

    private let fingerprints: [Fingerprint]
    /// The indices of each learner's fingerprints.
    private let learners: [[Int]]
    /// An input that more learners share is an obvious one, or was shown to the class.
    private let maxSharing: Int

    init<Owner: Hashable>(_ work: [(owner: Owner, fingerprint: Fingerprint)]) {
        fingerprints = work.map(\.fingerprint)
        learners = Dictionary(grouping: work.indices) { work[$0].owner }.values.sorted { $0[0] < $1[0] }
        maxSharing = min(max(learners.count / 5, 3), 10)
    }

    /// The strongest kinds come first.
    var signs: [CopyingSign] { sameRecordings + sameCommands + othersAnswers + fastWork }

    private func index(_ entries: (Fingerprint) -> [Fingerprint.Entry]) -> Index {
        var index = Index()
        for (learner, works) in learners.enumerated() {
            index.byLearner.append([])
            for work in works {
                for entry in entries(fingerprints[work]) where index.byHash[entry.hash]?.last?.learner != learner {
                    let occurrence = Occurrence(learner: learner, work: work, entry: entry)
                    index.byHash[entry.hash, default: []].append(occurrence)
                    index.byLearner[learner].append(occurrence)
                }
            }
        }
        return index
    }

    private var sameRecordings: [CopyingSign] {
        let recordings = index { $0.recording.map { [Fingerprint.Entry(hash: $0, input: 1, text: "")] } ?? [] }
        return recordings.byHash.values.filter { $0.count > 1 }.sorted { $0[0].work < $1[0].work }
            .map { CopyingSign(kind: .sameRecording, places: $0.map(\.place)) }
    }

    /// Pairs each learner with their closest match only, so that a group of ten does not give 45 pairs.
    private var sameCommands: [CopyingSign] {
        let commands = index(\.commands)
        // If many learners try numbers in the same command, some pick the same ones.
        var users: [UInt64?: Int] = [:]
        for occurrences in commands.byLearner {
            for shape in Set(occurrences.map(\.entry.shape)) { users[shape, default: 0] += 1 }
        }
        let unusual = commands.byLearner.map {
            $0.filter { users[$0.entry.shape, default: 0] <= maxSharing }
        }
        var listed: Set<Set<Int>> = []
        var found: [(count: Int, sign: CopyingSign)] = []
        for (learner, occurrences) in unusual.enumerated() {
            var shared: [Int: (count: Int, own: Occurrence, other: Occurrence)] = [:]
            for own in occurrences {
                for other in commands.byHash[own.entry.hash, default: []] where other.learner != learner {
                    shared[other.learner, default: (0, own, other)].count += 1
                }
            }
            // Two learners who both try many things share a few of them by chance.
            let matches = shared.filter { other, match in
                match.count >= Self.minSharedCommands && 3 * match.count >= min(occurrences.count, unusual[other].count)
            }
            guard let (other, match) = matches.max(by: { ($0.value.count, $1.key) < ($1.value.count, $0.key) }),
                listed.insert([learner, other]).inserted
            else { continue }
            let sign = CopyingSign(
                kind: .sameCommands(count: match.count), places: [match.own.place, match.other.place],
                excerpt: match.own.entry.text)
            found.append((match.count, sign))
        }
        return found.sorted { $0.count > $1.count }.map(\.sign)
    }

    private var othersAnswers: [CopyingSign] {
        let (right, wrong) = (index(\.rightAnswers), index(\.wrongAnswers))
        return zip(right.byLearner, wrong.byLearner).flatMap { accepted, rejected -> [CopyingSign] in
            // A learner may repeat what was right in their own earlier attempt.
            let own = Set(accepted.map(\.entry.hash))
            let matches = rejected.filter {
                let hash = $0.entry.hash
                return right.byHash[hash] != nil && !own.contains(hash)
                    && wrong.byHash[hash, default: []].count <= maxSharing
            }
            return matches.compactMap { answer in
                let (sources, text) = (right.byHash[answer.entry.hash, default: []], answer.entry.text)
                let isRare = sources.count <= maxSharing
                let isHardToGuess = text.count { ("1"..."9").contains($0) } >= 3
                guard isHardToGuess || isRare && text.count > 1 || matches.count > 1 else { return nil }
                return CopyingSign(
                    kind: .othersAnswer(learners: sources.count),
                    places: [answer.place] + (isRare ? sources.map(\.place) : []), excerpt: text)
            }
        }
    }

    /// Only a learner's earliest attempt is timed, because repeating a lab is quick.
    private var fastWork: [CopyingSign] {
        let earliest = learners.compactMap {
            $0.min { fingerprints[$0].began ?? .max < fingerprints[$1].began ?? .max }
        }
        let times = earliest.compactMap { work in fingerprints[work].seconds.map { (work: work, seconds: $0) } }
            .sorted { $0.seconds < $1.seconds }
        guard times.count >= Self.minFinishers else { return [] }
        let median = times[times.count / 2].seconds
        return times.filter { $0.seconds < min(median / 5, fingerprints[$0.work].estimatedSeconds / 10) }.map {
            CopyingSign(kind: .fast(seconds: $0.seconds, median: median), places: [.init(work: $0.work)])
        }
    }
}
