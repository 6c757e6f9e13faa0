import CloudPlatform
import ElasticModel

/// Possible places for the labels of a lane, the best first.
extension LaneShapes {
    var failureEdges: [Double] { columns.filter(\.sample.hasFailures).flatMap { [$0.left, $0.right] } }

    /// Positions on the side of the curve that faces away from the staircase.
    var demandLabels: [Point] {
        let loaded = columns.filter { $0.demand < chart.plot.maxY - 8 }
        return [12.0, 18].flatMap { distance in
            loaded.map { Point($0.middle, $0.demand + (isShort($0) ? -distance : distance)) }
        }
    }

    /// Positions to the left of the stripes that are wide enough to be seen.
    var startingLabels: [Point] {
        runs { $0.sample.starting > 0 }.compactMap { run in
            let left = run[run.startIndex].left
            guard run[run.endIndex - 1].right - left >= 4 else { return nil }
            return startingBoxes.first { $0.x == left }.map { Point(left - 5, $0.y + 6) }
        }
    }

    /// A position above the red area, on which red text would be hard to read.
    var missingLabels: [Point] {
        let widest = runs(where: isShort).max { $0.count < $1.count } ?? []
        guard let first = widest.first, let last = widest.last, last.right - first.left > min(116, chart.plot.width / 5)
        else { return [] }
        return [Point((first.left + last.right) / 2, (widest.map(\.demand).min() ?? 0) - 12)]
    }

    var unusedLabels: [Point] {
        let end = columns[columns.count - 1].right - 46
        return columns.filter { $0.demand - $0.capacity > 18 && $0.middle < end }
            .sorted { ($0.demand - $0.capacity).rounded() > ($1.demand - $1.capacity).rounded() }
            .map { Point($0.middle, ($0.demand + $0.capacity) / 2) }
    }

    /// Positions in the gap below the last stair, or else above it.
    var latestUnusedLabels: [Point] {
        let end = columns[columns.count - 1].right - 80
        let stair = columns.reversed().prefix { $0.sample.ready == lane.state.current.ready }.filter { $0.middle < end }
        return stair.map { Point($0.middle, ($0.demand + $0.capacity) / 2) }
            + stair.map { Point($0.middle, $0.capacity - 12) }
    }

    var expectedLabels: [Point] {
        let points = expectedPoints
        guard let first = points.first, let top = points.map(\.y).min() else { return [] }
        let peak = points.filter { $0.y < top + 1 }
        let x = max(peak[peak.count / 2].x, first.x + 60)
        return [Point(x, top - 11), Point(x, top + 15)]
    }

    var cooldownLabels: [Point] {
        cooldowns.filter { $0.width > 20 }.flatMap { [$0.top.moved(0, 10), $0.bottom.moved(0, -11)] }
    }
}
