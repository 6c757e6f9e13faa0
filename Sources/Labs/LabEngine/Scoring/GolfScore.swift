import LabFormat

/// Points for a value at a goal.
enum GolfScore {
    /// All points at par or better; otherwise in proportion to the ratio of value and par, rounded down.
    ///
    /// Ratios need positive numbers: worse than par, a zero or negative value or par earns nothing.
    static func points(_ points: Int, value: Double, par: Double, better: GoalBlock.Better) -> Int {
        let reached = better == .lower ? value <= par : value >= par
        if reached { return points }
        guard value > 0, par > 0, value.isFinite, par.isFinite else { return 0 }
        let ratio = better == .lower ? par / value : value / par
        return Int((Double(points) * ratio).rounded(.down))
    }
}
