/// Elections, downtimes, faults and migrations over virtual time, independent of how they are drawn.
package struct TimelinePicture: Sendable, Hashable {
    package enum Group: Int, Sendable, Hashable, CaseIterable {
        case elections, members, faults, migrations, events

        package var title: String {
            switch self {
            case .elections: "Elections"
            case .members: "Processes down"
            case .faults: "Faults"
            case .migrations: "Migrations"
            case .events: "Events"
            }
        }
    }

    /// An interval. `end` is nil while it is ongoing.
    package struct Bar: Sendable, Hashable {
        /// A phase; it begins where the previous one ended.
        package struct Phase: Sendable, Hashable {
            package let name: String
            package let end: Double
            /// Whether clients are blocked, as in a critical section.
            package let isCritical: Bool

            package init(name: String, end: Double, isCritical: Bool = false) {
                self.name = name
                self.end = end
                self.isCritical = isCritical
            }
        }

        /// Seconds of virtual time.
        package let start: Double
        package let end: Double?
        package let text: String
        package let phases: [Phase]
        package let hasFailed: Bool

        package init(start: Double, end: Double?, text: String, phases: [Phase] = [], hasFailed: Bool = false) {
            self.start = start
            self.end = end
            self.text = TerminalText.cleanLine(text)
            self.phases = phases
            self.hasFailed = hasFailed
        }
    }

    /// A single event.
    package struct Mark: Sendable, Hashable {
        package enum Kind: Sendable, Hashable, CaseIterable {
            case elected, lost, steppedDown, rollback, membership, notice
        }

        package let time: Double
        package let kind: Kind
        package let text: String

        package init(time: Double, kind: Kind, text: String) {
            self.time = time
            self.kind = kind
            self.text = TerminalText.cleanLine(text)
        }
    }

    package struct Lane: Sendable, Hashable {
        package let group: Group
        package let name: String
        package internal(set) var bars: [Bar]
        package internal(set) var marks: [Mark]

        package init(_ group: Group, _ name: String, bars: [Bar] = [], marks: [Mark] = []) {
            self.group = group
            self.name = TerminalText.cleanLine(name)
            self.bars = bars
            self.marks = marks
        }

        var count: Int { bars.count + marks.count }
        /// When its newest item began.
        var newest: Double { max(bars.last?.start ?? 0, marks.last?.time ?? 0) }
    }

    /// Lanes that are not empty, ordered by group.
    package let lanes: [Lane]
    package let start: Double
    package let now: Double
    /// The number of bars and marks left out: older ones, and lanes past the limit.
    package let omittedCount: Int

    package static let maxItems = 400
    package static let maxLanes = 12

    /// Keeps the newest `maxItems`, and in each group the `maxLanes` most recently active lanes.
    package init(
        lanes: [Lane], now: Double, from: Double? = nil, maxItems: Int = Self.maxItems,
        maxLanes: Int = Self.maxLanes
    ) {
        let given = lanes.reduce(0) { $0 + $1.count }
        var kept = Self.newest(of: lanes, limit: max(maxItems, 1)).filter { $0.count > 0 }
        for group in Group.allCases {
            let own = kept.enumerated().filter { $0.element.group == group }
            guard own.count > maxLanes else { continue }
            let late = own.sorted { ($0.element.newest, $0.offset) > ($1.element.newest, $1.offset) }
            let dropped = Set(late.dropFirst(max(maxLanes, 1)).map(\.offset))
            kept = kept.enumerated().filter { !dropped.contains($0.offset) }.map(\.element)
        }
        kept = Group.allCases.flatMap { group in kept.filter { $0.group == group } }
        self.lanes = kept
        omittedCount = given - kept.reduce(0) { $0 + $1.count }
        let first = kept.flatMap { $0.bars.map(\.start) + $0.marks.map(\.time) }.min()
        let last = kept.flatMap { $0.bars.map { $0.end ?? now } + $0.marks.map(\.time) }.max() ?? now
        self.now = max(now, last)
        start = min(from ?? first ?? 0, self.now)
    }

    package var isEmpty: Bool { lanes.isEmpty }
    package var span: Double { max(now - start, 1) }

    /// A time's position between the start (0) and now (1).
    package func share(_ time: Double) -> Double { min(max((time - start) / span, 0), 1) }

    private static func newest(of lanes: [Lane], limit: Int) -> [Lane] {
        let times = lanes.flatMap { $0.bars.map(\.start) + $0.marks.map(\.time) }.sorted(by: >)
        guard times.count > limit else { return lanes }
        let border = times[limit - 1]
        // Of several items exactly at the cutoff time, keep only as many as fit.
        var available = limit - times.prefix { $0 > border }.count
        return lanes.map { lane in
            var lane = lane
            let stays = { (time: Double) in
                if time == border, available > 0 {
                    available -= 1
                    return true
                }
                return time > border
            }
            lane.bars = lane.bars.filter { stays($0.start) }
            lane.marks = lane.marks.filter { stays($0.time) }
            return lane
        }
    }

    /// The maximum number of events marked in a chart.
    private static let maxMarks = 40

    /// The events that explain changes in a chart: shards that joined, faults, elections, and those named in `names`.
    ///
    /// If there are too many, they are kept in this order of priority.
    package func marks(joined: [Event], others names: Set<String>) -> [ChartData.Mark] {
        let faults = lanes.filter { $0.group == .faults }.flatMap { lane in
            lane.bars.map { Fact(time: $0.start, text: Self.words(of: $0, in: lane)) }
        }
        let elections = lanes.filter { $0.group == .elections }.flatMap { lane in
            lane.marks.filter { $0.kind == .elected }.map { Fact(time: $0.time, text: "\(lane.name): \($0.text)") }
        }
        let others = lanes.filter { $0.group == .events && names.contains($0.name) }.flatMap { lane in
            lane.marks.map { Fact(time: $0.time, text: "\(lane.name): \($0.text)") }
        }
        let found = joined.map { Fact(time: $0.time, text: $0.text) } + faults + elections + others
        return found.prefix(Self.maxMarks).enumerated()
            .sorted { ($0.element.time, $0.offset) < ($1.element.time, $1.offset) }
            .map { ChartData.Mark(time: $0.element.time, text: $0.element.text) }
    }
}

extension TimelinePicture {
    /// An event with its time, name and text.
    package struct Event: Sendable, Hashable {
        /// Seconds of virtual time.
        package let time: Double
        package let name: String
        package let text: String

        package init(time: Double, name: String, text: String) {
            self.time = time
            self.name = name
            self.text = text
        }
    }

    /// Overlapping marks are drawn as one, so there may be many.
    private static let maxEvents = 20_000

    /// Adds one lane per event name, in order of first appearance.
    package func adding(_ events: [Event], now: Double) -> TimelinePicture {
        let added = events.grouped(by: \.name).map { name, events in
            Lane(.events, name, marks: events.map { Mark(time: $0.time, kind: .notice, text: $0.text) })
        }
        return TimelinePicture(lanes: lanes + added, now: max(now, self.now), maxItems: Self.maxItems + Self.maxEvents)
    }
}

extension Array {
    /// The groups are in order of first appearance.
    func grouped(by name: (Element) -> String) -> [(name: String, elements: [Element])] {
        let groups = Dictionary(grouping: indices) { name(self[$0]) }.sorted { $0.value[0] < $1.value[0] }
        return groups.map { group in (group.key, group.value.map { self[$0] }) }
    }
}
