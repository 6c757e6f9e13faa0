import LabViews
import PromQL

extension Graph {
    /// The lines with the test's events. A lane for each rule shows when it was pending and firing.
    var chart: TimeChart {
        let drawn = zip(lines, shortNames).map { line, name in
            let points = line.values.enumerated().compactMap { step, value in
                value.map { ChartData.Point(x: seconds(grid[step]), y: $0) }
            }
            return ChartData.Line(name: lines.count == 1 ? ruleName ?? name : name, points: points)
        }
        var data = ChartData(title: ruleName ?? "Series", axis: .time, lines: drawn)
        data.goal = threshold.map { ChartData.Goal($0, side: nil, name: "threshold") }
        data.marks = shownEvents.map { event in
            ChartData.Mark(
                time: seconds(event.start), text: event.name, kind: event.paging == .must ? .alert : .event,
                end: seconds(event.end))
        }
        var chart = TimeChart(data, size: .stage, axis: axis)
        chart.scale = scale(steps: 4)
        chart.lanes = lanes.map { TimeChart.Lane(name: $0.name, bars: bars(of: $0.states)) }
        chart.verdicts = verdicts
        chart.remark = hints.first ?? ""
        if lines.count < seriesCount { chart.notes.append("Showing \(lines.count) of \(seriesCount) series.") }
        if let highest = lines.flatMap(\.values).compactMap(\.self).max(), chart.scale.share(highest) > 1 {
            chart.notes.append("Peaks up to \(Self.text(of: highest)) are cut off.")
        }
        if !chart.lanes.isEmpty {
            chart.notes.append("A rule's bar is thin while it is pending, and thick while it fires.")
        }
        return chart
    }

    /// Several labels do not fit beside a line, so it gets only their values, as in "500, shop-1".
    private var shortNames: [String] {
        let names = lines.map { line -> String in
            guard line.name != "{}" else { return "value" }
            let labels = line.name.dropLast(#""}"#.count).split(separator: #"", "#)
            guard labels.count > 1 else { return line.name }
            return labels.map { $0.drop { $0 != "\"" }.dropFirst() }.joined(separator: ", ")
        }
        return Set(names).count == names.count ? names : lines.map(\.name)
    }

    /// A recording that begins at a round time has its first evaluation up to two steps later.
    var axis: ChartAxis { ChartAxis(seconds(grid[-2])...seconds(grid[grid.count]), labels: .hours) }

    private func seconds(_ ms: Int64) -> Double { Double(ms) / 1_000 }

    private func bars(of states: [RuleTest.State]) -> [TimeChart.Lane.Bar] {
        let inks: [(RuleTest.State, Ink)] = [
            (.pending, .dim), (.ignored, .dim), (.firing, .good), (.falsePage, .failure),
        ]
        return inks.flatMap { state, ink in
            states.split { $0 != state }.map { run in
                let span = seconds(grid[run.startIndex])...seconds(grid[run.endIndex])
                return TimeChart.Lane.Bar(span: span, ink: ink, isThin: state == .pending)
            }
        }
    }

    private var verdicts: [ChartData.Mark] {
        guard let test, !test.expectation.events.isEmpty, !lanes.isEmpty else { return [] }
        let events = shownEvents
        let incidents = test.incidents.filter { events.contains($0.event) }.map { incident in
            ChartData.Mark(
                time: seconds(incident.event.start), text: (incident.isInTime ? "✓ " : "× ") + incident.verdict,
                kind: incident.isInTime ? .passed : .failed, end: seconds(incident.event.end))
        }
        return incidents
            + test.falsePages.prefix(100).map {
                ChartData.Mark(time: seconds($0.start), text: "× false page", kind: .failed)
            }
    }
}
