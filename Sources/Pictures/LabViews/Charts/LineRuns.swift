extension ChartData.Line {
    private static let maxRuns = 50

    /// Splits a time series at gaps without samples, such as minutes without load.
    ///
    /// A gap is longer than eight times the median distance between points. A line with very many gaps is not split.
    var runs: [ChartData.Line] {
        let distances = zip(points, points.dropFirst()).map { $1.x - $0.x }.filter { $0 > 0 }.sorted()
        guard distances.count >= 3 else { return [self] }
        let maxGap = 8 * distances[distances.count / 2]
        var runs: [[ChartData.Point]] = []
        for point in points {
            if let last = runs.last?.last, point.x - last.x <= maxGap {
                runs[runs.count - 1].append(point)
            } else {
                runs.append([point])
            }
        }
        guard runs.count <= Self.maxRuns else { return [self] }
        return runs.map { ChartData.Line(cleanName: name, sortedPoints: $0) }
    }
}
