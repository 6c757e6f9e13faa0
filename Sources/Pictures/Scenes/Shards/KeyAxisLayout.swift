import ShardCluster

/// The positions of the key axis and its labels. A chunk is as wide as its share of the documents.
struct KeyAxisLayout {
    let bar: Rect
    /// One for each segment.
    private(set) var boxes: [Rect] = []
    /// The y of the labels beside the new keys, of the bounds, and of the query's label.
    let dotLine: Double
    let boundLine: Double
    let queryLine: Double

    static let maxTitleWidth: Double = 130

    /// - Parameter titleWidth: The room that the wide layout needs to the left of the axis.
    init(_ segments: [KeyAxis.Segment], titleWidth: Double, layout: SceneLayout) {
        var left: Double = layout.pick(min(max(titleWidth, 36), Self.maxTitleWidth) + 10, narrow: 0)
        bar = layout.pick(Rect(left, 244, 720 - left, 20), narrow: Rect(0, 199, 352, 13))
        dotLine = layout.pick(231, narrow: 191)
        boundLine = layout.pick(276, narrow: 224.5)
        queryLine = layout.pick(293, narrow: boundLine)
        let count = Double(segments.count)
        let total = Double(segments.reduce(0) { $0 + $1.documents })
        let minWidth: Double = total == 0 ? bar.width / count : min(14, bar.width / count / 3)
        for segment in segments {
            let width: Double = minWidth + (bar.width - minWidth * count) * Double(segment.documents) / max(total, 1)
            boxes.append(Rect(left, bar.y, width, bar.height))
            left += width
        }
    }

    func x(of place: KeyAxis.Place) -> Double { boxes[place.segment].x + boxes[place.segment].width * place.share }
}
