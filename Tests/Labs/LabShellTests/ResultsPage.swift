import BSON
import Foundation
import LabSandbox
import TestSupport
import Testing

@testable import LabShell

/// Runs the examples of Results.md, and writes their results below them.
///
/// Each section starts in a new sandbox. A `js` block prepares it, a `text` block has one call after each `>`, and a
/// table lists the fields that the examples do not show.
struct ResultsPage {
    static let path: String = "Tests/Labs/LabShellTests/Results.md"

    private(set) var text = ""
    /// By method, in the order of the results.
    private(set) var paths: [String: [String]] = [:]
    private var bench = Bench(database: "shop")
    /// The first method of each shape of result.
    private var shapes: [String: String] = [:]
    private var declaredPaths: [String: [String]] = [:]
    /// By method: its calls, each followed by its result.
    private var examples: [String: String] = [:]

    init() throws {
        let source = try String(contentsOf: Checkout.root.appending(path: Self.path), encoding: .utf8)
        let lines = source.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
        for row in lines where row.hasPrefix("| `") {
            let cells = row.split(separator: "|").map { $0.matches(of: /`([^`]+)`/).map { String($0.1) } }
            for method in cells[0] {
                try #require(Self.method(named: method) != nil, "\(row)")
                declaredPaths[method, default: []] += cells[1]
            }
        }
        var output: [String] = []
        var rest = lines[...]
        while let line = rest.popFirst() {
            output.append(line)
            if line.hasPrefix("## ") { bench = Bench(database: "shop") }
            if let settings = line.wholeMatch(of: /In the sandbox `(.+)`:/)?.1 {
                let parameters = try #require(try value(of: "(\(settings))").document)
                bench.sandbox = Sandbox(try SandboxConfiguration(parameters: parameters), seed: 7)
            }
            guard line == "```js" || line == "```text" else { continue }
            let block = rest.prefix { $0 != "```" }
            rest.removeFirst(block.count)
            if line == "```js" {
                _ = try value(of: block.joined(separator: "\n"))
                output += block
            } else {
                for call in block where call.hasPrefix("> ") {
                    let reply = try result(of: call.dropFirst(2))
                    let method = String(call.dropFirst(2).prefix { $0 != "(" })
                    output += [call, reply]
                    examples[method, default: ""] += "\(call)\n\(reply)\n"
                }
            }
        }
        text = output.joined(separator: "\n")
        for (method, declared) in declaredPaths {
            for path in declared { add(path, to: method) }
        }
    }

    /// What a page of Docs/shell says about a method's result. Empty if the method has no example.
    func section(of method: String) -> String {
        guard let example = examples[method] else { return "" }
        let others = declaredPaths[method, default: []].map { "`\($0)`" }.joined(separator: ", ")
        let note = others.isEmpty ? "" : "Other fields: \(others).\n\n"
        return "It returns, for example:\n\n```text\n\(example)```\n\n\(note)"
    }

    /// The source of `ResultFields.recorded`.
    var swiftSource: String {
        let entries = paths.filter { !$0.value.isEmpty }.sorted { $0.key < $1.key }.map { method, paths in
            ResultText.filled([method] + paths, separator: "", indent: String(repeating: " ", count: 8))
        }
        return """
            // Written by `make record`, from Tests/Labs/LabShellTests/Results.md.
            extension ResultFields {
                static let recorded = \"""
            \(entries.joined(separator: ";\n"))
                    \"""
            }

            """
    }

    private static func method(named name: String) -> Method? {
        let parts = name.split(separator: ".").map(String.init)
        return Tables.byName[parts.count == 2 ? parts[0] : "global"]?.method(parts.last ?? "")
    }

    private mutating func value(of source: String) throws -> BSONValue {
        let result = bench.shell.run(source, on: &bench.sandbox, start: Bench.untouched)
        #expect(result.error?.text == nil, "\(source)")
        return result.value ?? .null
    }

    private mutating func result(of call: Substring) throws -> String {
        let method = String(call.prefix { $0 != "(" })
        try #require(Self.method(named: method) != nil, "\(call)")
        let value = try value(of: String(call))
        paths[method, default: []] += []
        addPaths(of: value, prefix: "", to: method)
        let text = ResultText.text(of: value)
        guard text.contains("\n") else { return text }
        let shape = ResultText.shape(of: value)
        let first = shapes[shape, default: method]
        shapes[shape] = first
        return first == method ? text : "(the same fields as \(first))"
    }

    private mutating func addPaths(of value: BSONValue, prefix: String, to method: String) {
        guard !declaredPaths[method, default: []].contains(prefix + "*") else { return }
        for element in value.array ?? [] { addPaths(of: element, prefix: prefix, to: method) }
        for (name, field) in value.document ?? [:] {
            add(prefix + name, to: method)
            addPaths(of: field, prefix: prefix + name + ".", to: method)
        }
    }

    /// Also adds the fields that lead to it.
    private mutating func add(_ path: String, to method: String) {
        if let dot = path.lastIndex(of: ".") { add(String(path[..<dot]), to: method) }
        if !paths[method, default: []].contains(path) { paths[method, default: []].append(path) }
    }
}

/// Formats a result compactly, and shortens its lists and strings.
private enum ResultText {
    private static let width = 110
    private static let maxStringLength = 70

    static func shape(of value: BSONValue) -> String {
        if let elements = value.array { return "[\(elements.first.map(shape) ?? "")]" }
        return value.document.map { "{" + $0.map { $0.key + shape(of: $0.value) }.joined(separator: ",") + "}" } ?? ""
    }

    static func text(of value: BSONValue, indent: String = "") -> String {
        let inner = indent + "  "
        if let document = value.document {
            let fields = document.map { "\(key($0.key)): \(text(of: $0.value, indent: inner))" }
            return enclosed(fields, in: ("{", "}"), indent: indent)
        }
        guard let elements = value.array.map(Array.init) else { return scalar(value) }
        let isShort = elements.allSatisfy { $0.document == nil && ($0.string ?? "").count <= 25 }
        let count = isShort ? 3 : 1
        let shown =
            elements.prefix(count).map { text(of: $0, indent: indent) } + (elements.count > count ? ["..."] : [])
        return "[" + shown.joined(separator: ", ") + "]"
    }

    /// Puts as many items on each line as fit. An item of several lines gets its own.
    static func filled(_ items: [String], separator: String, indent: String) -> String {
        var lines: [String] = []
        for item in items {
            if let last = lines.last, !(last + item).contains("\n"), last.count + item.count + 2 <= width {
                lines[lines.count - 1] += separator + " " + item
            } else {
                lines.append(indent + item)
            }
        }
        return lines.joined(separator: separator + "\n")
    }

    private static func enclosed(_ items: [String], in brackets: (String, String), indent: String) -> String {
        let line = items.joined(separator: ", ")
        if items.isEmpty { return brackets.0 + brackets.1 }
        if !line.contains("\n"), indent.count + line.count <= width - 20 {
            return "\(brackets.0) \(line) \(brackets.1)"
        }
        return "\(brackets.0)\n\(filled(items, separator: ",", indent: indent + "  "))\n\(indent)\(brackets.1)"
    }

    private static func key(_ name: String) -> String { name.wholeMatch(of: /\w+/) == nil ? "'\(name)'" : name }

    private static func scalar(_ value: BSONValue) -> String {
        if let string = value.string {
            let start = string.prefix(maxStringLength).prefix { $0 != "\n" }
            return "'\(start)\(start == string ? "" : "...")'"
        }
        var bench = Bench()
        bench.shell = Shell(database: "shop", constants: [("value", value)])
        return bench.run("printjson(value)")
    }
}
