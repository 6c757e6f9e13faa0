package import BSON

extension ChartData {
    /// From samples `[{ts, value, shard}]`, one line per value of the label, such as "shard". `epochMs` is the date at
    /// which virtual time began.
    package init(
        metric name: String, title: String, samples: [BSONValue], epochMs: Int64, label: String?, unit: String = "",
        form: Form = .line
    ) {
        var lines = NamedPoints()
        for sample in samples {
            guard case .document(let fields) = sample, case .date(let ms)? = fields["ts"],
                let value = fields["value"]?.double
            else { continue }
            lines.add(Point(x: Double(ms - epochMs) / 1_000, y: value), to: label.flatMap { fields[$0]?.string } ?? "")
        }
        self.init(
            title: title, form: form, xTitle: "time", yTitle: unit.isEmpty ? name : unit, axis: .time,
            lines: lines.lines)
        self.unit = unit
    }

    /// From a learner's chart `{title, type, x, y, points: [{x, y, series?}]}`.
    ///
    /// Dates become virtual time, unless those of documents lie outside of its first week.
    package init(chart: BSONDocument, epochMs: Int64) {
        let points = chart["points"]?.array ?? []
        // If any x value is a string, all of them are treated as names.
        let isStacked = chart["type"]?.string == "stacked"
        let isNamed = isStacked || points.contains { $0.document?["x"]?.string != nil }
        let names = isNamed ? Self.names(of: points) : []
        let places = Dictionary(zip(names, 0...)) { first, _ in first }
        var axis = Axis.number
        let firstWeek = epochMs..<epochMs + 7 * 86_400_000
        let hasOtherDates =
            chart["metric"] == nil
            && points.contains { point in
                if case .date(let ms)? = point.document?["x"] { !firstWeek.contains(ms) } else { false }
            }
        var lines = NamedPoints()
        for point in points {
            guard case .document(let fields) = point, let y = fields["y"]?.double, let x = fields["x"] else { continue }
            let place: Double
            if isNamed {
                place = Double(places[Self.name(x)] ?? 0)
            } else if case .date(let ms) = x {
                axis = hasOtherDates ? .date : .time
                place = (Double(ms) - (hasOtherDates ? 0 : Double(epochMs))) / 1_000
            } else {
                guard let number = x.double else { continue }
                place = number
            }
            lines.add(Point(x: place, y: y), to: fields["series"].map(Self.name) ?? "")
        }
        self.init(
            title: chart["title"]?.string ?? "",
            form: isStacked ? .bar : Form(rawValue: chart["type"]?.string ?? "") ?? .line,
            xTitle: (chart["xLabel"] ?? chart["x"])?.string ?? "", yTitle: (chart["unit"] ?? chart["y"])?.string ?? "",
            axis: names.isEmpty ? axis : .names(names), lines: lines.lines)
        self.isStacked = isStacked
        goal = chart["goal"]?.double.flatMap { ChartScale.holds($0) ? Goal($0, side: nil) : nil }
        if chart["unit"] != nil || chart["metric"] != nil { unit = String(yTitle.unicodeScalars.prefix(20)) }
    }

    /// In the order of the points. If that is the order of text, numbers count by their values: 3 h, 18 h, 24 h.
    private static func names(of points: [BSONValue]) -> [String] {
        var seen: Set<String> = []
        let drawn = points.compactMap(\.document).filter { $0["y"]?.double != nil }
        let names = drawn.compactMap { $0["x"].map(name) }.filter { seen.insert($0).inserted }
        guard names == names.sorted() else { return names }
        return names.map { (name: $0, key: paddingNumbers(in: $0)) }.sorted { $0.key < $1.key }.map(\.name)
    }

    private static func paddingNumbers(in name: String) -> String {
        var padded = ""
        var rest = name.prefix(120)
        while let first = rest.first {
            let run = rest.prefix { $0.isNumber == first.isNumber }
            if first.isNumber, padded.last != "." { padded += String(repeating: "0", count: max(12 - run.count, 0)) }
            padded += run
            rest = rest.dropFirst(run.count)
        }
        return padded
    }

    private static func name(_ value: BSONValue) -> String {
        value.string ?? ExtendedJSON.relaxed(value)
    }

    /// Points by name, in order of first appearance.
    private struct NamedPoints {
        private var names: [String] = []
        private var indices: [String: Int] = [:]
        private var points: [[Point]] = []

        mutating func add(_ point: Point, to name: String) {
            if let index = indices[name] {
                points[index].append(point)
            } else {
                indices[name] = names.count
                names.append(name)
                points.append([point])
            }
        }

        var lines: [Line] { zip(names, points).map { Line(name: $0, points: $1) } }
    }
}
