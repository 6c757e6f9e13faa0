package import BSON

extension CommandTable {
    /// Whether a command may change data or settings. Logins and session management do not count.
    package static func mayWrite(_ command: BSONDocument) -> Bool {
        guard let definition = definition(of: command) else { return false }
        if definition.isWrite || definition.traits.contains(.changesDocuments) { return true }
        if definition.traits.onlyReads {
            let stage: String? = command["pipeline"]?.array?.last?.document?.firstKey
            return stage == "$out" || stage == "$merge"
        }
        return definition.privilege != .anybody && definition.privilege != .login
    }
}
