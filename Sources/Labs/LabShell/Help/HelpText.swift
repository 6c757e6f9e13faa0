import ShardCluster
import ShellSyntax
import Signatures

/// The shell's help, generated from the method tables.
package enum HelpText {
    /// Names that `help(...)` knows.
    static let topics: [String] =
        Tables.all.map(\.name) + Array(aliases.keys) + CommandHelp.examples.keys.sorted() + guides.keys.sorted()

    /// Help on tasks that are not one method.
    private static let guides: [String: String] = [
        "hosts": HostHelp.overview,
        "import": """
        Loading your own data
          From a CSV or JSON file: shardlab shell --load FILE
          In the browser: choose "Try shard keys" on the home page.
          Pasted Extended JSON: db.orders.insertMany(EJSON.deserialize([...]))
        """,
        "shard key": """
        The shard key's values decide which shard stores a document.
          Compare keys: cluster.compareKeys("shop.orders")
          Examine an indexed key: db.orders.analyzeShardKey({ customer: 1 })
          Set it: sh.shardCollection("shop.orders", { customer: 1 })
          Change it: sh.reshardCollection("shop.orders", { customer: "hashed" })
        """,
    ]

    private static let aliases = [
        "db": "database", "db.collection": "collection", "wait": "global", "functions": "global",
    ]

    static let overview: String = {
        var lines = ["Type an expression, or one of these. help(\"sh\") lists the methods of sh.", ""]
        lines += columns(
            [
                ("db", "the current database; db.orders is a collection"), ("use NAME", "changes the database"),
                ("show dbs", "lists databases"),
                ("show collections", "lists the collections of the database"), ("it", "shows more of the last result"),
                ("exit", "exits; your work is saved"),
                ("help hosts", "lists the command lines of a sandbox with hosts, such as mongod"),
            ])
        lines.append("")
        lines += columns(databaseTables.filter { Tables.namespaces.contains($0.name) }.map { ($0.name, $0.summary) })
        lines += columns(sandboxTables.filter { $0.name != "global" }.map { ($0.name, $0.summary) })
        lines.append("")
        lines += columns(timeFunctions.map { ($0.signature, $0.summary) })
        return lines.joined(separator: "\n")
    }()

    /// The methods of a namespace or a kind of value; nil for an unknown name.
    package static func topic(_ name: String) -> String? {
        guard let table = Tables.byName[aliases[name] ?? name] else {
            return method(name) ?? CommandHelp.text(name) ?? guides[name] ?? HostProgram(name: name).map(HostHelp.text)
        }
        var lines = ["\(table.name): \(table.summary)", ""]
        lines += columns(table.methods.map { ($0.signature, $0.summary) })
        return lines.joined(separator: "\n")
    }

    /// The help for one method, such as `sh.addShard`.
    private static func method(_ path: String) -> String? {
        let parts = path.split(separator: ".").map(String.init)
        let owner = parts.count > 1 ? parts.dropLast().joined(separator: ".") : "global"
        guard let last = parts.last, let table = Tables.byName[aliases[owner] ?? owner], let method = table.method(last)
        else { return nil }
        let prefix = table.name == "global" ? "" : owner + "."
        var text = "\(prefix)\(method.signature)\n  \(method.summary)"
        if !method.example.isEmpty { text += "\n  For example: \(method.example)" }
        for parameter in method.parameters {
            guard let options = parameter.options else { continue }
            text += "\n\n" + options.listed.map { "  \($0.name): \($0.text)" }.joined(separator: "\n")
        }
        let fields =
            ResultFields.help(for: prefix + method.name) + method.fields.map { "\($0.key): \($0.value)" }
        if !fields.isEmpty { text += "\n\n  Fields of the result:" }
        for line in fields { text += "\n  \(line)" }
        return text
    }

    static func columns(_ rows: [(String, String)]) -> [String] {
        let width = min(34, rows.map(\.0.count).max() ?? 0)
        return rows.map { name, text in
            "  " + name + String(repeating: " ", count: max(1, width - name.count + 2)) + text
        }
    }
}

/// Help on the database commands, which are run through `runCommand` and `adminCommand`.
enum CommandHelp {
    /// The arguments of the sharding commands that learners type most often.
    static let examples: [String: String] = [
        "addShard": #""shard-03""#,
        "balancerCollectionStatus": #""shop.orders""#,
        "clearJumboFlag": #""shop.orders", find: { customer: 5 }"#,
        "listShards": "1",
        "movePrimary": #""shop", to: "shard-02""#,
        "moveRange": #""shop.orders", min: { customer: MinKey }, toShard: "shard-02""#,
        "refineCollectionShardKey": #""shop.orders", key: { customer: 1, order: 1 }"#,
        "removeShard": #""shard-02""#,
        "split": #""shop.orders", middle: { customer: 100 }"#,
    ]

    /// Nil if there is no such command.
    static func text(_ name: String) -> String? {
        guard let command = CommandTable.definition(of: name) else { return nil }
        let method =
            switch command.scope {
            case .everywhere, .router: "db.runCommand"
            case .admin, .adminOnRouter, .adminOnMember: "db.adminCommand"
            }
        let call = "\(method)({ \(command.name): \(examples[command.name] ?? "...") })"
        let usage =
            examples[command.name] == nil ? "Run it with \(call), as in MongoDB's manual." : "For example: \(call)"
        return "\(command.name), a database command\n  \(command.help)\n  \(usage)"
    }
}

extension [MethodOption] {
    /// All options including nested ones, each named by its path: `behavior.scaleUp.policies[].type`.
    var listed: [(name: String, text: String)] {
        filter { !$0.isHidden }.flatMap { option in
            let prefix = if case .documents = option.kind { option.name + "[]." } else { option.name + "." }
            return [(option.name, option.text)] + option.inner.listed.map { (prefix + $0.name, $0.text) }
        }
    }
}

extension MethodOption {
    /// The option's summary, type, range and default.
    fileprivate var text: String {
        let type = kind.inWords
        let rest = standard.isEmpty ? "" : " Default: \(standard)."
        return "\(summary) \(type.prefix(1).uppercased() + type.dropFirst())." + rest
    }
}
