import LabEngine

/// One quantity across all tries: a column of their table, and an axis of their chart.
struct TryScale {
    /// The last try's quantity, which provides the label and the limit.
    let goal: Quantity
    private let index: Int
    private let low: Double
    private let high: Double

    /// Nil if no try has this quantity.
    init?(_ index: Int, of results: [TryResult]) {
        let quantities: [Quantity] = results.compactMap { $0.quantities[index] }
        guard let last = quantities.last else { return nil }
        let values: [Double] = quantities.compactMap(\.value) + [last.limit, 0]
        let largest: Double = values.max() ?? 0
        goal = last
        self.index = index
        low = values.min() ?? 0
        // One overloaded try must not squeeze all others into a corner.
        high = last.limit > 0 ? min(max(largest, last.limit * 1.25), last.limit * 5) : largest
    }

    func quantity(of result: TryResult) -> Quantity? { result.quantities[index] }

    /// The value's position on the axis, from 0 to 100.
    func percent(_ value: Double) -> Int {
        let share: Double = (value - low) / (high - low)
        return share.isFinite ? Int((min(max(share, 0), 1) * 100).rounded()) : 0
    }

    var limitPercent: Int { percent(goal.limit) }

    /// The part of the axis that meets the goal.
    var goalPercents: ClosedRange<Int> { goal.isMinimum ? limitPercent...100 : 0...limitPercent }
}
