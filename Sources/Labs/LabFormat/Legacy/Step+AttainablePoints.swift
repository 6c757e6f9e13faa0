extension Step {
    /// The most that a journal may record for this step. It exceeds `points` only if the origin
    /// `skipsYAMLWithoutKeys`: the blocks of such a step still earn the points that they declare.
    package var attainablePoints: Int {
        guard isIncomplete else { return points }
        let declared: [Int] = nodes.compactMap { $0.scored?.declaredPoints }
        return max(points, declared.reduce(0, +))
    }
}
