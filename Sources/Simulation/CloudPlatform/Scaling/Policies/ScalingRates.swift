import SimKernel

/// A HorizontalPodAutoscaler's rate limits in one direction: its `behavior.scaleUp` or `scaleDown`.
struct ScalingRates: Sendable, Hashable {
    struct Limit: Sendable, Hashable {
        enum Kind: String, Sendable, CaseIterable {
            case pods = "Pods"
            case percent = "Percent"
        }

        let kind: Kind
        let value: Int
        let period: Micros
    }

    /// Which of several limits applies.
    enum Choice: String, Sendable, CaseIterable {
        /// The limit that allows the largest change.
        case most = "Max"
        case least = "Min"
        case disabled = "Disabled"
    }

    var window: Micros
    var limits: [Limit]
    var choice = Choice.most

    static let defaultScaleUp = ScalingRates(
        window: 0,
        limits: [
            Limit(kind: .pods, value: 4, period: .seconds(15)), Limit(kind: .percent, value: 100, period: .seconds(15)),
        ])
    static let defaultScaleDown = ScalingRates(
        window: .seconds(300), limits: [Limit(kind: .percent, value: 100, period: .seconds(15))])

    /// The largest size allowed now, based on the size at the start of each period. Fractions are rounded up.
    func scaleUpLimit(of size: Int, _ past: ScalingHistory, now: Micros) -> Int {
        pick(size) { limit, start in
            switch limit.kind {
            case .pods: start + limit.value
            case .percent: (start * (100 + limit.value) + 99) / 100
            }
        } better: {
            choice == .most ? $0 > $1 : $0 < $1
        } start: {
            start(size, past, after: now - $0.period)
        }
    }

    /// The smallest size allowed now. Fractions are rounded down.
    func scaleDownLimit(of size: Int, _ past: ScalingHistory, now: Micros) -> Int {
        pick(size) { limit, start in
            switch limit.kind {
            case .pods: start - limit.value
            case .percent: start * max(0, 100 - limit.value) / 100
            }
        } better: {
            choice == .most ? $0 < $1 : $0 > $1
        } start: {
            start(size, past, after: now - $0.period)
        }
    }

    private func start(_ size: Int, _ past: ScalingHistory, after time: Micros) -> Int {
        let moved = past.moved(after: time)
        return max(0, size - moved.added + moved.removed)
    }

    private func pick(
        _ size: Int, _ value: (Limit, Int) -> Int, better: (Int, Int) -> Bool, start: (Limit) -> Int
    ) -> Int {
        guard choice != .disabled else { return size }
        var best: Int?
        for limit in limits {
            let proposed = value(limit, start(limit))
            if let other = best, !better(proposed, other) { continue }
            best = proposed
        }
        return best ?? size
    }
}
