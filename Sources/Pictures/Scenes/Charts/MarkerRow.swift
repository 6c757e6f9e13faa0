import LabViews

/// The names of markers in one row. Names lose whole words, and then neighbours of one kind are merged, until all fit
/// near their places.
struct MarkerRow {
    private struct Group {
        let marks: [ChartData.Mark]
        let share: Double
        /// From the longest to the shortest.
        let names: [(text: String, width: Double)]

        init(_ marks: [ChartData.Mark], share: Double) {
            self.marks = marks
            self.share = share
            let isCommand = marks[0].kind == .command
            var texts = (isCommand ? [.max, 2, 1] : [.max]).map { Self.list(marks, maxWords: $0) }
            if marks.count > 1 {
                let kind = marks[0].kind
                let rest = marks.count - 1
                texts.append("\(marks[0].text) and \(rest) more")
                switch kind {
                case .command: texts.append("\(marks.count) commands")
                case .passed, .failed: texts.append("\(marks.count) \(kind.rawValue)")
                case .event, .alert: texts.append("\(ChartLabel.fitting(marks[0].text, in: 80)) +\(rest)")
                }
            }
            texts.append(ChartLabel.fitting(texts[texts.count - 1], in: 150))
            names = texts.map { isCommand ? "You: " + $0 : $0 }.map { ($0, ChartLabel.width(of: $0) + 11) }
        }

        private static func list(_ marks: [ChartData.Mark], maxWords: Int) -> String {
            var seen: Set<String> = []
            let names = marks.map { mark -> String in
                let words: ArraySlice<Substring> = mark.text.split(separator: " ").prefix(maxWords)
                let endsWithKey: Bool = words.count > 1 && words.last?.last == ":"
                return words.dropLast(endsWithKey ? 1 : 0).joined(separator: " ")
            }
            let list = names.filter { seen.insert($0).inserted }.joined(separator: ", ")
            return seen.count == 1 && marks.count > 1 ? "\(list) (\(marks.count)\u{D7})" : list
        }
    }

    private var groups: [Group]
    private var placed: [(text: String, middle: Double)] = []
    private let plotWidth: Double
    private let room: ClosedRange<Double>

    /// - Parameter room: In pixels from the left edge of the plot.
    init(_ marks: [ChartData.Mark], axis: ChartAxis, plotWidth: Double, room: ClosedRange<Double>) {
        self.plotWidth = plotWidth
        self.room = room
        groups = marks.filter { !$0.text.isEmpty }.map { mark in
            Group([mark], share: (axis.share(mark.time) + axis.share(mark.end ?? mark.time)) / 2)
        }.sorted { $0.share < $1.share }
        repeat {
            let maxWidths = stride(from: 300.0, through: 100, by: -20)
            for maxWidth in maxWidths where place(maxWidth: maxWidth, maxDistance: 80) { return }
        } while mergeClosest()
        while !place(maxWidth: 0, maxDistance: .infinity) { groups.removeLast() }
    }

    /// Returns whether the names fit, with no edge further than `maxDistance` from its marker.
    private mutating func place(maxWidth: Double, maxDistance: Double) -> Bool {
        let names = groups.map { group in
            group.names.first { $0.width <= maxWidth } ?? group.names[group.names.count - 1]
        }
        guard names.reduce(0, { $0 + $1.width }) <= room.upperBound - room.lowerBound else { return false }
        let items = zip(groups, names).map { (place: $0.share * plotWidth, size: $1.width) }
        let middles = ChartLabel.spread(items, in: room)
        placed = zip(names, middles).map { ($0.text, $1) }
        return zip(items, middles).allSatisfy { abs($0.place - $1) - $0.size / 2 <= maxDistance }
    }

    /// Returns false if each kind has only one group left.
    private mutating func mergeClosest() -> Bool {
        let pairs: [(first: Int, second: Int)] = groups.indices.compactMap { index in
            groups[(index + 1)...].firstIndex { $0.marks[0].kind == groups[index].marks[0].kind }.map { (index, $0) }
        }
        let distances = pairs.map { groups[$0.second].share - groups[$0.first].share }
        guard let closest = pairs.indices.min(by: { distances[$0] < distances[$1] }) else { return false }
        let (first, second) = pairs[closest]
        let merged = groups.remove(at: second)
        groups[first] = Group(groups[first].marks + merged.marks, share: groups[first].share)
        return true
    }

    /// - Parameter edge: 0 for a row above the plot, and 1 for one below it.
    func labels(edge: Double, offset: Double, axis: ChartAxis) -> [ChartLabel] {
        zip(groups, placed).map { group, name in
            let details = group.marks.prefix(8).map { "\(axis.label($0.time)) \($0.detail)" }
            return ChartLabel(
                text: name.text, share: Point(group.share, edge),
                offset: Point(name.middle - group.share * plotWidth, offset), shape: .marker,
                style: "marker mark-\(group.marks[0].kind.rawValue)", tooltip: details.joined(separator: "\n"))
        }
    }
}
