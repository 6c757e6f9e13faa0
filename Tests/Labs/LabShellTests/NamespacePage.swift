import Signatures

@testable import LabShell

/// A page of Docs/shell: a namespace's methods, each under a heading of its own.
struct NamespacePage {
    let name: String
    /// Usually one. The page of several has a section for each.
    private let tables: [MemberTable]
    /// The options that several methods have. Of those with the same name, only the most frequent is shared.
    private let shared: [String: OptionRows]

    /// An option and those nested in it, as rows of a table.
    private typealias OptionRows = String

    static let database = pages(of: databaseTables)
    static let sandbox = pages(of: sandboxTables)
    static let language = NamespacePage("language", languageTables)
    static let all = database + sandbox + [language]

    /// `mongo` and `Mongo` share a page, because some file systems ignore letter case.
    private static func pages(of tables: [MemberTable]) -> [NamespacePage] {
        tables.compactMap { table in
            let alike = tables.filter { $0.name.lowercased() == table.name.lowercased() }
            return alike[0].name == table.name ? NamespacePage(table.title.lowercased(), alike) : nil
        }
    }

    private init(_ name: String, _ tables: [MemberTable]) {
        self.name = name
        self.tables = tables
        let options = tables.flatMap(\.members).flatMap(\.parameters).flatMap { $0.options ?? [] }
        shared = Dictionary(grouping: options, by: \.name).compactMapValues { alike in
            let uses = alike.map(Self.rows)
            let counts = uses.map { rows in uses.count { $0 == rows } }
            return zip(uses, counts).first { $1 > 1 && $1 == counts.max() }?.0
        }
    }

    /// Its sections of Shell.md.
    var indexEntries: String {
        tables.enumerated().map { index, table in
            let earlier = tables[..<index].count { $0.name.lowercased() == table.name.lowercased() }
            let anchor = "#" + table.name.lowercased() + (earlier > 0 ? "-\(earlier)" : "")
            let link = "../shell/\(name).md" + (tables.count > 1 ? anchor : "")
            return "### \(table.title)\n\n\(table.summary). [Methods](\(link))\n\n"
        }.joined()
    }

    func text(with results: ResultsPage) -> String {
        var text = "# \(tables.count == 1 ? tables[0].title : "Shell: " + name)\n\n"
        for table in tables {
            if tables.count > 1 { text += "## \(table.name)\n\n" }
            text +=
                "\(table.summary).\(tables.count == 1 ? " It is part of [the shell](../reference/Shell.md)." : "")\n\n"
            if let constructor = table.constructor { text += body(of: constructor, prefix: "") }
            let prefix = Tables.namespaces.contains(table.name) && table.name != "Mongo" ? table.name + "." : ""
            for method in table.methods {
                text += tables.count == 1 ? "## \(method.name)\n\n" : "### \(table.name).\(method.name)\n\n"
                text += body(of: method, prefix: prefix)
                text += results.section(of: table.name == "global" ? method.name : "\(table.name).\(method.name)")
            }
        }
        if !shared.isEmpty {
            let rows = shared.sorted { $0.key.lowercased() < $1.key.lowercased() }.map(\.value)
            text += "## Shared options\n\n| option | what it is |\n|---|---|\n\(rows.joined())\n"
        }
        return String(text.dropLast())
    }

    private func body(of method: Method, prefix: String) -> String {
        let effect = method.isProperty ? "property" : method.effect.rawValue
        var text = "`\(prefix)\(method.signature)` (\(effect)). \(method.summary)\n\n"
        if !method.example.isEmpty { text += "```js\n\(method.example)\n```\n\n" }
        for parameter in method.parameters {
            let options = (parameter.options ?? []).filter { !$0.isHidden }
            let own = options.filter { shared[$0.name] != Self.rows($0) }
            let others = options.filter { shared[$0.name] == Self.rows($0) }.map { "`\($0.name)`" }
            if !own.isEmpty {
                text += "| in `\(parameter.name)` | what it is |\n|---|---|\n\(own.map(Self.rows).joined())\n"
            }
            if !others.isEmpty {
                text +=
                    "[Shared options](#shared-options) in `\(parameter.name)`: \(others.joined(separator: ", ")).\n\n"
            }
        }
        guard !method.fields.isEmpty else { return text }
        let fields = method.fields.map { "| `\($0.key)` | \($0.value) |\n" }
        return text + "| in the result | what it is |\n|---|---|\n\(fields.joined())\n"
    }

    private static func rows(_ option: MethodOption) -> OptionRows {
        [option].listed.map { "| `\($0.name)` | \($0.text.replacing("|", with: "\\|")) |\n" }.joined()
    }
}

extension MemberTable {
    fileprivate var title: String { name == "global" ? "Functions" : name }
    fileprivate var members: [Method] { (constructor.map { [$0] } ?? []) + methods }
}
