import Foundation
import TestSupport
import Testing

@testable import ShardCluster

/// A definition states all that the system must know of a command.
@Suite struct CommandDefinitionTests {
    private static let names = Set(CommandTable.all.flatMap { [$0.name] + $0.aliases })

    @Test func noNameIsTakenTwice() {
        #expect(Self.names.count == CommandTable.all.reduce(0) { $0 + 1 + $1.aliases.count })
    }

    @Test(arguments: CommandTable.all.map(\.name)) func requiresAnActionThatRolesCanAllow(_ name: String) throws {
        let actions: [String]
        switch try #require(CommandTable.definition(of: name)).privilege {
        case .anybody, .login: return
        case .onCollection(let own), .onDatabase(let own), .onNamespace(let own), .onCluster(let own),
            .onConfig(_, let own):
            actions = own
        }
        #expect(!actions.isEmpty && actions.allSatisfy(ActionNames.isKnown), "\(actions)")
        let allowed = BuiltInRoles.privileges(of: AccountName("root", "admin"))?.flatMap(\.actions) ?? []
        #expect(actions == ["internal"] || actions.allSatisfy(allowed.contains), "root lacks \(actions)")
    }

    /// Unlike a trait, a list of names can miss an alias or a new command.
    @Test func commandsAreListedInOnePlace() throws {
        let sources = Checkout.root.appending(path: "Sources")
        let paths = try FileManager.default.subpathsOfDirectory(atPath: sources.path)
        // Many privilege actions have the same name as the command that they allow, and so have some Unix programs.
        let exempt = ["BuiltInRoles.swift", "TutorialLine.swift"]
        for path in paths where path.hasSuffix(".swift") && !exempt.contains(where: path.hasSuffix) {
            let text = try String(contentsOf: sources.appending(path: path), encoding: .utf8)
            for line in text.split(separator: "\n") where !line.contains("///") && !line.contains("requires:") {
                #expect(!Self.listsCommands(line), "\(path): \(line)")
            }
        }
    }

    /// Whether two adjacent literals are both command names.
    private static func listsCommands(_ line: Substring) -> Bool {
        let literals = line.split(separator: "\"", omittingEmptySubsequences: false)
        return literals.indices.dropFirst(3).contains { index in
            index % 2 == 1 && literals[index - 1].allSatisfy { $0 == "," || $0 == " " }
                && literals[index] != literals[index - 2] && names.contains(String(literals[index]))
                && names.contains(String(literals[index - 2]))
        }
    }
}
