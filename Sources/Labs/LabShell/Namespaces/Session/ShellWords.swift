import BSON
import CloudPlatform
import ShardCluster
import ShellSyntax
import Wording

extension Machine {
    static let showTopics: [String] = ["dbs", "databases", "collections", "tables", "users", "roles", "profile"]

    /// `use NAME` and `show WHAT`.
    mutating func run(_ word: ShellWord, at span: SourceSpan) throws(Interruption) {
        switch word {
        case .commandLine(let script): try run(commandLine: script, at: span)
        case .use(let name):
            guard Namespace.isDatabaseName(name) else {
                throw .error(
                    ShellError(
                        "", "\(name) is not a valid database name.", at: span, remedy: "Use letters, digits, - and _."))
            }
            let wasThere = name == state.client.database
            state.client.database = name
            completion = .string(wasThere ? "already on db \(name)" : "switched to db \(name)")
        case .show("users"):
            let reply = try command(["usersInfo": 1], on: state.client.database, at: span)
            completion = value(of: reply["users"] ?? .array([]))
        case .show("roles"):
            let reply = try command(["rolesInfo": 1, "showBuiltinRoles": true], on: state.client.database, at: span)
            completion = value(of: reply["roles"] ?? .array([]))
        case .show("profile"): completion = try recentProfile(at: span)
        case .show(let what): completion = .string(try show(what, at: span))
        }
    }

    private mutating func show(_ what: String, at span: SourceSpan) throws(Interruption) -> String {
        switch what {
        case "dbs", "databases":
            let reply = try command(["listDatabases": 1], on: "admin", at: span)
            let databases = (reply["databases"]?.array ?? []).compactMap(\.document)
            let names = databases.map { $0["name"]?.string ?? "" }
            let width = names.map(\.count).max() ?? 0
            return zip(names, databases).map { name, database in
                name + String(repeating: " ", count: width - name.count + 2)
                    + Self.size(database["sizeOnDisk"]?.double ?? 0)
            }.joined(separator: "\n")
        case "collections", "tables":
            let infos = try visibleCollections(on: state.client.database, span)
            let names = infos.map { $0["name"]?.string ?? "" }
            let width = names.map(\.count).max() ?? 0
            return zip(names, infos).sorted { $0.0 < $1.0 }.map { name, info in
                guard info["type"]?.string == "view" else { return name }
                return name + String(repeating: " ", count: width - name.count + 2) + "[view]"
            }.joined(separator: "\n")
        default:
            let near = nearest(what, in: Self.showTopics)
            throw .error(
                ShellError(
                    "", "show does not support \(what).", at: span,
                    remedy: near.map { "Did you mean show \($0)?" } ?? "Use dbs, collections, users, roles or profile.")
            )
        }
    }

    /// As mongosh shows sizes: `40.00 KiB`.
    private static func size(_ bytes: Double) -> String {
        var size = bytes / 1024
        for unit in ["KiB", "MiB", "GiB"] {
            if size < 1024 { return NumberText.fixed(size, 2) + " " + unit }
            size /= 1024
        }
        return NumberText.fixed(size, 2) + " TiB"
    }
}
