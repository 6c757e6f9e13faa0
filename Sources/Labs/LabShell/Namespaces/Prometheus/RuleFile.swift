import BSON
import DataFiles
import PromQL
import QueryLanguage
import SimKernel
import Wording

/// The rules of a file in Prometheus's format. It accepts nothing that `promtool check rules` rejects.
struct RuleFile {
    private static let maxBytes: Int = 64 << 10
    private static let maxLabels: Int = 30

    private let source: SourceFile
    private(set) var rules: [PrometheusRule] = []
    /// The `expr` of each rule.
    private var expressions: [YAMLValue] = []
    /// The name and the labels of each rule, as they are written.
    private var identities: Set<[String: String]> = []

    init(_ source: SourceFile, as dialect: YAMLFile.Dialect) throws(CommandError) {
        guard source.text.utf8.count <= Self.maxBytes else {
            throw .inFile(source.name, line: 1, "A rule file can have at most \(Self.maxBytes >> 10) KiB.")
        }
        self.source = source.withoutFinalDocumentMarker
        WorkMeter.spend(source.text.utf8.count)
        do {
            try readGroups(as: dialect)
        } catch {
            let line = error.extra?["line"]?.double.map { Int($0) }
            throw YAMLFile.invisibleCharacter(in: source.text, upTo: line).map(source.locate) ?? error
        }
    }

    private mutating func readGroups(as dialect: YAMLFile.Dialect) throws(CommandError) {
        let root: YAMLValue?
        do {
            root = try YAMLFile.parse(source.text, as: dialect)
        } catch {
            throw source.locate(error)
        }
        guard let root, !root.isNull else { return }
        try checkQuestionMarks()
        try checkKeys(of: root, "A rule file", known: ["groups"])
        var names: Set<String> = []
        for group in try list("groups", in: root) {
            try checkKeys(
                of: group, "A group", known: ["name", "interval", "rules"],
                unsupported: ["limit", "query_offset", "labels"])
            let name = try required("name", in: group, "A group")
            guard names.insert(name.text).inserted else {
                throw problem("Two groups have the name \(name.text).", at: name.value)
            }
            let interval = try milliseconds("interval", in: group, named: "A group")
            for rule in try list("rules", in: group) { try read(rule, intervalMs: interval == 0 ? nil : interval) }
        }
    }

    /// An error of the evaluation, at its place in the file.
    func locate(_ error: PromQLError) -> CommandError { source.locate(error, in: error.rule.map { expressions[$0] }) }

    /// Inside braces or brackets, Prometheus's YAML parser ends an unquoted value at `?`. Ours only does so at `[`.
    private func checkQuestionMarks() throws(CommandError) {
        guard source.text.contains("?") else { return }
        do {
            _ = try YAMLFile.parse(source.text.replacing("?", with: "?["), as: .lenient)
        } catch {
            throw .inFile(
                source.name, line: error.line ?? 1, "Prometheus does not accept a question mark here.",
                hint: "Put the value in quotes.")
        }
    }

    private mutating func read(_ rule: YAMLValue, intervalMs: Int64?) throws(CommandError) {
        guard rules.count < PromQLLimits.rules else {
            throw problem("A file can have at most \(PromQLLimits.rules) rules.", at: rule)
        }
        let isRecord = rule["record"] != nil
        if isRecord {
            try checkKeys(of: rule, "A recording rule", known: ["record", "expr", "labels"])
        } else {
            try checkKeys(
                of: rule, "A rule", known: ["alert", "expr", "for", "labels", "annotations"],
                unsupported: ["keep_firing_for"])
        }
        let name = try required(isRecord ? "record" : "alert", in: rule, "A rule")
        if isRecord, !LabelSet.isName(name.text.replacing(":", with: "_")) {
            throw invalidName(name.text, line: name.value.offset, characters: "letters, digits, underscores and colons")
        }
        let expr = try required("expr", in: rule, "A rule")
        let expression = try parse(expr) { text throws(PromQLError) in
            let expression = try PromQLExpression(parsing: text)
            try expression.requireValidInRule()
            return expression
        }
        let kind: PrometheusRule.Kind =
            isRecord ? .record : .alert(holdMs: try milliseconds("for", in: rule, named: "A rule"))
        _ = try pairs("annotations", in: rule, areTemplates: true)
        let labels = try pairs("labels", in: rule, areTemplates: !isRecord)
        var identity = [LabelSet.metricName: name.text]
        for entry in rule["labels"]?.entries ?? [] where !entry.value.isNull { identity[entry.key] = entry.value.text }
        guard identities.insert(identity.filter { !$0.value.isEmpty }).inserted else {
            throw problem(
                "Another rule has the name \(name.text) and the same labels.", at: name.value,
                hint: "Give this rule a name of its own.")
        }
        rules.append(
            PrometheusRule(kind, name: name.text, expression: expression, labels: labels, intervalMs: intervalMs))
        expressions.append(expr.value)
    }

    /// A missing duration is 0.
    private func milliseconds(_ key: String, in parent: YAMLValue, named what: String) throws(CommandError) -> Int64 {
        guard let value = parent[key], value.text != "0" else { return 0 }
        return try parse(try required(key, in: parent, what)) { text throws(PromQLError) in
            try PromQLDuration.milliseconds(text)
        }
    }

    private func parse<Result>(
        _ scalar: (text: String, value: YAMLValue), with body: (String) throws(PromQLError) -> Result
    ) throws(CommandError) -> Result {
        do {
            return try body(scalar.text)
        } catch {
            throw source.locate(error, in: scalar.value)
        }
    }

    private func checkKeys(of value: YAMLValue, _ what: String, known: [String], unsupported: [String] = [])
        throws(CommandError)
    {
        let keys = "\(what) has the \(inflected("key", for: known.count)) \(listed(known))."
        guard value.isMapping else {
            throw problem("Expected lines of `key: value`, but found \(value.kindName).", at: value, hint: keys)
        }
        guard let entry = value.entries.first(where: { !known.contains($0.key) || unsupported.contains($0.key) }) else {
            return
        }
        if unsupported.contains(entry.key) {
            throw .inFile(
                source.name, line: entry.keyOffset,
                "\(entry.key) is valid in Prometheus, but ShardLab does not support it.")
        }
        let advice = nearest(entry.key, in: known).map { "Did you mean \($0)?" } ?? keys + " Check the indentation."
        throw .inFile(source.name, line: entry.keyOffset, "\(what) has no key \(entry.key).", hint: advice)
    }

    private func list(_ key: String, in parent: YAMLValue) throws(CommandError) -> [YAMLValue] {
        guard let value = parent[key] else { return [] }
        guard let items = value.items else {
            throw problem("\(key) must be a list.", at: value, hint: "Begin each entry with a dash and a space.")
        }
        return items
    }

    private func required(_ key: String, in parent: YAMLValue, _ what: String) throws(CommandError)
        -> (text: String, value: YAMLValue)
    {
        guard let value = parent[key], value.text != "" else { throw problem("\(what) needs \(key).", at: parent) }
        guard let text = value.text else { throw notText(key, value) }
        return (text, value)
    }

    private mutating func pairs(_ key: String, in rule: YAMLValue, areTemplates: Bool) throws(CommandError) -> [(
        name: String, value: PrometheusRule.Label
    )] {
        guard let value = rule[key] else { return [] }
        guard value.isMapping else { throw problem("\(key) must be lines of `name: value`.", at: value) }
        guard value.entries.count <= Self.maxLabels else {
            throw problem("A rule can have at most \(Self.maxLabels) \(key).", at: value)
        }
        return try value.entries.map { entry throws(CommandError) in
            guard entry.key != LabelSet.metricName else {
                throw .inFile(source.name, line: entry.keyOffset, "\(entry.key) is not a valid name in \(key).")
            }
            guard LabelSet.isName(entry.key) else {
                throw invalidName(entry.key, line: entry.keyOffset, characters: "letters, digits and underscores")
            }
            guard let text = entry.value.text else { throw notText(entry.key, entry.value) }
            guard areTemplates, text.unicodeScalars.contains("{{".unicodeScalars),
                let template = try template(text, of: entry, isLabel: key == "labels")
            else { return (entry.key, .text(entry.value.isNull ? "" : text)) }
            return (
                entry.key,
                .template(bytes: text.utf8.count, usesValue: template.usesValue) {
                    template.expanded(labels: $0, value: $1)
                }
            )
        }
    }

    /// Nil if the template is valid, but is not expanded.
    private mutating func template(_ text: String, of entry: YAMLEntry, isLabel: Bool) throws(CommandError)
        -> AlertTemplate?
    {
        let tokens = try parse((text, entry.value), with: TemplateLexer.tokens)
        try parse((text, entry.value)) { _ throws(PromQLError) in try TemplateGrammar.check(tokens) }
        guard isLabel else { return nil }
        do {
            return try AlertTemplateParser.parse(tokens)
        } catch {
            throw source.locate(error, in: entry.value)
        }
    }

    private func invalidName(_ name: String, line: Int, characters: String) -> CommandError {
        .inFile(
            source.name, line: line, "A name such as \"\(name)\" needs Prometheus 3, and ShardLab does not support it.",
            hint: "Use \(characters), and do not begin with a digit.")
    }

    private func notText(_ key: String, _ value: YAMLValue) -> CommandError {
        problem("\(key) must be text, not \(value.kindName).", at: value, hint: "Put the value in quotes.")
    }

    private func problem(_ message: String, at value: YAMLValue, hint: String? = nil) -> CommandError {
        .inFile(source.name, line: value.offset, column: value.column, message, hint: hint)
    }
}
