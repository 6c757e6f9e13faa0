package import LabViews
import Wording

/// Formats results as a table, with each result's peers below it.
package enum BenchTable {
    package static func lines(_ results: [BenchResult], on surface: Surface) -> [String] {
        var table = TextTable([
            .init("name"), .init("value", isNumeric: true), .init("wanted", isNumeric: true), .init("unit"),
            .init("conditions and peers"),
        ])
        let used: Int = 26 + (results.map(\.name.count).max() ?? 0) + (results.map(\.unit.count).max() ?? 0)
        for result in results {
            let conditions = TextWrapping.wrap(result.conditions, width: max(surface.width - used, 20))
            table.append([
                result.name, figure(result.value), result.wanted.map(figure) ?? "", result.unit, conditions.first ?? "",
            ])
            for rest in conditions.dropFirst() { table.append(["", "", "", "", rest]) }
            for peer in result.peers { table.append(["", figure(peer.value), "", result.unit, "  \(peer.name)"]) }
        }
        return table.lines(on: surface)
    }

    static func figure(_ value: Double) -> String {
        value < 1 ? Figure.decimal(value, places: 5) : value < 100 ? Figure.decimal(value) : Figure.compact(value)
    }
}
