import QueryLanguage

/// Everything that the system needs to know about a command.
///
///     CommandDefinition(
///         "moveChunk", aliases: ["movechunk"], scope: .adminOnRouter, requires: .onNamespace(["moveChunk"]),
///         traits: [.changesCatalog, .waitsForFsyncUnlock], help: "move a chunk to another shard"
///     ) { … }
package final class CommandDefinition: Sendable {
    package enum Scope: Sendable {
        /// Any database, any node.
        case everywhere
        /// The admin database of a router.
        case adminOnRouter
        /// The admin database, any node.
        case admin
        /// Any database, routers only.
        case router
        /// The admin database of a replica set's member.
        case adminOnMember
    }

    typealias Handler = @Sendable (inout Cluster, CommandRequest) throws(CommandError) -> CommandOutcome

    package let name: String
    /// Other spellings that the server accepts.
    package let aliases: [String]
    package let scope: Scope
    let privilege: RequiredPrivilege
    package let traits: CommandTraits
    /// Nil for a command that targets no documents.
    let target: DocumentTarget?
    package let help: String
    let run: Handler

    init(
        _ name: String, aliases: [String] = [], scope: Scope = .everywhere, requires privilege: RequiredPrivilege,
        traits: CommandTraits = [], target: DocumentTarget? = nil, help: String, run: @escaping Handler
    ) {
        self.name = name
        self.aliases = aliases
        self.scope = scope
        self.privilege = privilege
        self.traits = traits
        self.target = target
        self.help = help
        self.run = run
    }

    var isWrite: Bool { traits.contains(.write) }

    /// Rejects a command on a node or database outside its scope, as the server does.
    func check(_ request: CommandRequest) throws(CommandError) {
        switch scope {
        case .router where !request.isOnRouter, .adminOnRouter where !request.isOnRouter,
            .adminOnMember where request.isOnRouter:
            throw request.noSuchCommand
        case .everywhere, .router: return
        case .admin, .adminOnRouter, .adminOnMember: try request.requireAdmin()
        }
    }
}
