import Foundation
import TestSupport
import Testing

@testable import LabShell

@Suite struct ResultReferenceTests {
    @Test func thePageHasTheResultOfEveryOwnMethod() throws {
        let page = try ResultsPage()
        try Golden.expect(page.text, in: Checkout.root.appending(path: ResultsPage.path))
        try Golden.expect(
            page.swiftSource,
            in: Checkout.root.appending(path: "Sources/Labs/LabShell/Help/ResultFields+Recorded.swift"))
        let methods = sandboxTables.filter { $0.name != "global" }.flatMap { table in
            table.methods.filter { $0.name != "help" }.map { "\(table.name).\($0.name)" }
        }
        #expect(methods.filter { page.paths[$0] == nil } == [])
    }

    @Test(arguments: [
        ("cluster.members", "stateStr"), ("cluster.chunks", "jumbo"), ("cluster.rollbacks", "in files: ns, path"),
        ("cluster.where", "any key"), ("risks", "id, subject, message"),
    ])
    func helpListsTheFields(method: String, fields: String) throws {
        let help = try #require(HelpText.topic(method))
        let list = try #require(help.split(separator: "Fields of the result:").dropFirst().first)
        #expect(list.contains(fields))
    }
}
