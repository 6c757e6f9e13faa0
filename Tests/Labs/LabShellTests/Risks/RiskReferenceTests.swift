import Foundation
import Signatures
import TestSupport
import Testing

@Suite struct RiskReferenceTests {
    @Test func theTableOfRisksMatchesTheirDeclaration() throws {
        let file = Checkout.root.appending(path: "Docs/format/Constraints.md")
        let page = try String(contentsOf: file, encoding: .utf8)
        let table = try #require(page.firstMatch(of: /\| risk \| holds if \|\n\|---\|---\|\n((?:\|.*\n)*)/)).1
        let rows = RiskKind.allCases.map {
            "| [`\($0.rawValue)`](\($0.definition.source)) | \($0.definition.condition) |\n"
        }
        try Golden.expect(
            page.replacingCharacters(in: table.startIndex..<table.endIndex, with: rows.joined()), in: file)
    }
}
