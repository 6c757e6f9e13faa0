extension ChartData.Line {
    /// Downsamples to at most `limit` points: the first, the last, and the minimum and maximum of each equal-sized
    /// bucket between them, so that peaks are kept.
    package func thinned(to limit: Int) -> ChartData.Line {
        let groups = max((limit - 2) / 2, 1)
        guard points.count > limit, points.count > 2 else { return self }
        let inner = points.count - 2
        var kept = [points[0]]
        for group in 0..<groups {
            let range = (1 + group * inner / groups)..<(1 + (group + 1) * inner / groups)
            guard let low = range.min(by: { points[$0].y < points[$1].y }),
                let high = range.max(by: { points[$0].y < points[$1].y })
            else { continue }
            kept.append(points[min(low, high)])
            if low != high { kept.append(points[max(low, high)]) }
        }
        kept.append(points[points.count - 1])
        return ChartData.Line(cleanName: name, sortedPoints: kept)
    }
}
