import BSON
import CloudPlatform
import LabViews
import Wording

/// Each region's value of the key that was written last, above the writes that the region has accepted.
struct StoresByRegion: RegionContent {
    let all: [RegionalStore]
    let snapshot: RegionsSnapshot
    let focus: Focus
    /// Those of the current store.
    let vectors: VersionVectors?

    static let maxStores = 3

    let hasArcs = true

    /// The name of the store that the step is going to create.
    var planned: String? { focus.names.first }
    var merge: MergedCounts? { focus.names.contains(MergedCounts.part) ? current.flatMap(MergedCounts.init) : nil }

    var current: RegionalStore? { all.lastWritten }

    var stores: [RegionalStore] {
        let others = all.filter { $0.name != current?.name }.suffix(Self.maxStores - 1).map(\.name)
        return all.filter { $0.name == current?.name || others.contains($0.name) }
    }

    var lost: [RegionalStore.Update] { current?.updates.filter(\.isLost) ?? [] }
    var failingRegions: Set<Int> { Set(lost.map(\.region)) }
    private var siblings: Int { current?.policy == .versionVectors ? current?.leaders.first?.values.count ?? 0 : 0 }
    private var isCut: Bool { snapshot.links.contains(where: \.isCut) }

    var caption: String {
        guard let current else { return "Each region will accept writes and send them to the others." }
        guard let key = current.key else { return "Nothing has been written to \(current.name) yet." }
        if let merge { return "The merge of \(key) \(merge.text)." }
        guard current.leadersAgree else {
            let reason = isCut ? "a link is cut" : "a write has not reached them all"
            return "The regions disagree about \(key), because \(reason)."
        }
        if siblings > 1 { return "Every region keeps \(siblings) siblings of \(key)." }
        guard let write = lost.last else { return "All regions agree about \(key)." }
        if case .lost(_, byClock: true) = write.fate {
            return
                "The write from \(snapshot.regions[write.region]) came later, but its timestamp is older, so it is lost."
        }
        return "All regions agree about \(key), but the write from \(snapshot.regions[write.region]) is lost."
    }

    var headlines: [Headline] {
        let losses = Headline(
            String(lost.count), "Acknowledged writes lost", isFailure: !lost.isEmpty,
            measure: "lost")
        guard let current, let key = current.key else { return [losses] }
        if siblings > 1, current.leadersAgree {
            return [losses, Headline(String(siblings), "Siblings of \(key)", measure: "siblings")]
        }
        let texts: [String] = current.leaders.map(current.text)
        let agreeing: Int = texts.map { text in texts.count { $0 == text } }.max() ?? 0
        return [losses, Headline("\(agreeing) of \(current.leaders.count)", "Regions that agree")]
    }

    /// Conflicts take milliseconds, which a chart over seconds cannot show.
    var level: Level? { nil }

    var tables: [SceneTable] {
        let values: [[String]] = all.flatMap { store in
            store.leaders.map {
                [store.name, snapshot.regions[$0.region], store.key ?? "-", store.text(of: $0), $0.clockText ?? ""]
            }
        }
        let writes: [[String]] = (current?.updates ?? []).map { update in
            [update.text, snapshot.regions[update.region], timeText(of: update), update.fateText]
        }
        let seen: [[String]] = (current?.leaders ?? []).compactMap { leader in
            vectors.map { [snapshot.regions[leader.region], $0.text(of: leader.region)] }
        }
        return [
            SceneTable("Values", columns: ["Store", "Region", "Key", "Value", "Clock"], rows: values),
            SceneTable("Latest writes", columns: ["Write", "Region", "Time", "Outcome"], rows: writes),
            SceneTable("Version vectors", columns: ["Region", "Writes seen from each region"], rows: seen),
        ]
    }

    /// The time of a write relative to the first of the latest writes. Uses its timestamp if it has one.
    func timeText(of update: RegionalStore.Update, stamp noun: String = "timestamp") -> String {
        let offset: Double = (update.stampSeconds ?? update.seconds) - (current?.updates.first?.seconds ?? 0)
        // Conflicting writes may be only milliseconds apart.
        let size = abs(offset)
        let length = size >= 1 && size < 10 ? "\(Figure.decimal(size, places: 3)) s" : Figure.span(seconds: size)
        let span = size < 0.000_5 ? "0 s" : (offset < 0 ? "\u{2212}" : "+") + length
        guard let stamp = update.stampSeconds else { return "at " + span }
        // A hybrid clock that is behind increments a counter on the latest timestamp that it has seen.
        let counts = current?.updates.contains { $0.stampSeconds == stamp && $0.seconds < update.seconds } == true
        return noun + " " + span + (counts ? " + tick" : "")
    }

    func commands(region: Int) -> [SceneCommand] {
        let name = snapshot.regions[region]
        let links = snapshot.links.filter { $0.from == region || $0.to == region }
        if links.contains(where: \.isCut) { return [SceneCommand("Restore all links", "regions.heal()")] }
        return [SceneCommand("Cut it off", "regions.partition(\(name))")]
    }

    func commands(link: RegionsSnapshot.Link) -> [SceneCommand] {
        let (from, to) = (snapshot.regions[link.from], snapshot.regions[link.to])
        return [
            link.isCut
                ? SceneCommand("Restore all links", "regions.heal()")
                : SceneCommand("Cut it", "regions.partition(\(from), \(to))"),
            SceneCommand("Show the round trip", "regions.roundTrip(\(from), \(to))"),
        ]
    }

    func events(since earlier: RegionsSnapshot) -> [SceneEvent] {
        guard case .stores(let stores) = earlier.subject, let current, let key = current.key else { return [] }
        let old = stores.first { $0.name == current.name }
        let known: [Int] = old?.updates.filter(\.isLost).map(\.number) ?? []
        // Report only the first few losses, because a probe's conflicts would cause an event every second.
        if known.count < 3, let write = lost.last(where: { !known.contains($0.number) }),
            case .lost(let winner, let byClock) = write.fate
        {
            let (region, other) = (snapshot.regions[write.region], snapshot.regions[winner])
            let reason = byClock ? "it came later, but its timestamp is older than" : "its timestamp is older than"
            return [SceneEvent("The write from \(region) is dropped: \(reason) that from \(other).", isFailure: true)]
        }
        if isCut != earlier.links.contains(where: \.isCut) {
            let cut = "The network is cut. Each side still accepts writes."
            return [
                SceneEvent(isCut ? cut : "The network is back, and the regions compare their data.", isFailure: isCut)
            ]
        }
        guard current.leadersAgree, old?.leadersAgree == false, current.updates.count < 8 else { return [] }
        return [SceneEvent("Every region has received every write to \(key).")]
    }
}

extension [RegionalStore] {
    var lastWritten: RegionalStore? { last { $0.updates.last?.seconds == compactMap(\.updates.last?.seconds).max() } }
}

extension RegionalStore {
    func text(of leader: Leader) -> String {
        guard !leader.values.isEmpty else { return "\u{2013}" }
        let texts: [String] = leader.values.prefix(8).map(\.storedText)
        return policy == .set ? Set(texts).sorted().joined(separator: ", ") : texts.joined(separator: " | ")
    }

    var shortPolicyText: String { policy == .lastWriterWins && hasWallClock ? "wall clock" : policyText }

    var policyText: String {
        switch policy {
        case .lastWriterWins: hasWallClock ? "last writer, wall clock" : "last writer wins"
        case .versionVectors: "version vectors"
        case .counter, .set: policy.rawValue
        }
    }
}

extension BSONValue {
    /// A document is written as "milk 1, jam 2", since its JSON would not fit a region's box.
    var storedText: String {
        guard let document, !document.isEmpty else { return ValueText.of(self) }
        return document.map { "\($0.key) \(ValueText.of($0.value))" }.joined(separator: ", ")
    }
}

extension RegionalStore.Leader {
    var clockText: String? { skewText.map { "clock \($0)" } }

    var skewText: String? {
        guard skewSeconds != 0 else { return nil }
        return "\(Figure.span(seconds: abs(skewSeconds))) " + (skewSeconds < 0 ? "behind" : "ahead")
    }
}

extension RegionalStore.Update {
    var isLost: Bool { if case .lost = fate { true } else { false } }
    var fateText: String { isLost ? "lost" : fate == .overwritten ? "replaced" : "kept" }

    var text: String {
        let shown = value.storedText
        switch kind {
        case .put: return shown
        case .increment: return shown.hasPrefix("-") ? shown : "+" + shown
        case .add, .remove: return "\(kind.rawValue) \(shown)"
        }
    }
}
