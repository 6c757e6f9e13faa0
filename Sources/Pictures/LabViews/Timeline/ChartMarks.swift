extension TimelinePicture {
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
            .sorted { ($0.element.time, $0.offset) < ($1.element.time, $1.offset) }.enumerated()
            .map { ChartData.Mark(number: $0 + 1, time: $1.element.time, text: $1.element.text) }
    }
}
