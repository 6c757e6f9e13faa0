import Foundation
import TestSupport
import Testing

/// Checks Package.swift against the diagram of the layers in Architecture.md.
@Suite struct LayerTests {
    /// The row of each group in the diagram, from the top.
    private func rowsByGroup() throws -> [String: Int] {
        let blocks = try Checkout.root.read("Docs/internals/Architecture.md").components(separatedBy: "```\n")
        let diagram = blocks.first { $0.hasPrefix("+-") } ?? ""
        var rows: [String: Int] = [:]
        for (row, line) in diagram.components(separatedBy: "\n").enumerated() {
            for group in line.split(whereSeparator: { !$0.isLetter }) { rows[String(group)] = row }
        }
        return rows
    }

    @Test func modulesDependOnlyOnTheirOwnGroupAndLowerLayers() throws {
        let modules = try Manifest.loaded.get().modules
        let rows = try rowsByGroup()
        let groups = Set(modules.map(\.group))
        try #require(Set(rows.keys) == groups)
        for module in modules {
            for other in modules where other.group != module.group && module.dependencyNames.contains(other.name) {
                let isLower = rows[other.group, default: 0] > rows[module.group, default: 0]
                #expect(isLower, "\(module.path) must not depend on \(other.path)")
            }
        }
    }
}
