extension ChartData {
    /// Series that a picture or a table shows. Exported data has them all.
    static let maxSeries = 20
    /// Characters of a name or a title, which tooltips repeat for every bar.
    private static let maxNameLength = 120

    /// The chart as it is shown: its first series, with names of bounded length.
    package var limited: ChartData {
        let short = { (name: String) in String(name.prefix(Self.maxNameLength + 1)).cut(to: Self.maxNameLength) }
        let shown = lines.prefix(Self.maxSeries)
        var axis = axis
        if case .names(let names) = axis { axis = .names(names.map(short)) }
        var data = ChartData(
            title: short(title), form: form, xTitle: short(xTitle), yTitle: short(yTitle), axis: axis,
            lines: shown.map { Line(cleanName: short($0.name), sortedPoints: $0.points) })
        data.marks = marks
        data.omittedSeries = omittedSeries + lines.count - shown.count
        return data
    }

    /// Says that series are missing; nil if none is.
    package var omissionNote: String? {
        guard omittedSeries > 0 else { return nil }
        return "Showing \(lines.count) of \(Figure.grouped(Double(lines.count + omittedSeries))) series."
    }
}
