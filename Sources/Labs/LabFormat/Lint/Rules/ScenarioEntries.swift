import ShellSyntax
import Signatures
import Wording

/// Checks that each entry of a step's `allow` and `fixed` names something.
enum ScenarioEntries: LabRule {
    private typealias Problem = (message: String, remedy: String)

    static func check(_ linted: LintedLab) {
        let lab: Lab = linted.lab
        for step in lab.steps {
            let others = step.allowed.filter { !checkIfAboutDocuments($0, in: linted) }
            for (key, entries) in [("allow", others), ("fixed", step.fixed)] {
                guard let first = entries.first, !lab.isFrontMatterUnread else { continue }
                if !lab.fixesScenario {
                    linted.findings.report(
                        .scenarioEntry, at: first.position, "`\(key)` has no effect in this lab",
                        "Remove `scenario: open` from the front matter")
                }
                for entry in entries {
                    guard let (message, remedy) = problem(with: entry.name, linted) else { continue }
                    linted.findings.report(.scenarioEntry, at: entry.position, message, remedy)
                }
            }
        }
    }

    /// Returns whether the entry is an exception to `documents: fixed`, or a misspelling of one.
    private static func checkIfAboutDocuments(_ entry: LabReference, in linted: LintedLab) -> Bool {
        let text = linted.lab.sampleValues.shell(entry.name)
        let word = String(text.prefix(while: \.isLetter))
        guard word == ScenarioEntry.documents || nearest(word, in: [ScenarioEntry.documents]) != nil else {
            return false
        }
        if !linted.lab.isFrontMatterUnread, let (message, remedy) = DocumentEntries.problem(with: text, in: linted.lab)
        {
            linted.findings.report(.scenarioEntry, at: entry.position, message, remedy)
        }
        return true
    }

    private static func problem(with text: String, _ linted: LintedLab) -> Problem? {
        guard let entry = ScenarioEntry(linted.lab.sampleValues.shell(text)) else {
            return (
                "`\(text)` is not a namespace, a method or an option",
                "Write it like `scaler`, `traffic.rate(visits)` or `traffic.configure(api).timeout`"
            )
        }
        guard let types = linted.vocabulary?.types, entry.path != [ScenarioEntry.failPoint] else { return nil }
        func methods(of namespace: String) -> [String: Vocabulary.Member] {
            types[namespace]?.members.filter { $0.value.change != nil } ?? [:]
        }
        let namespace: String = entry.path[0]
        let known: [String: Vocabulary.Member] = methods(of: namespace)
        guard !known.isEmpty else {
            let names: [String] = types.keys.filter { !methods(of: $0).isEmpty } + [ScenarioEntry.failPoint]
            return unknown(
                namespace, among: names,
                types[namespace] == nil || namespace == ScenarioEntry.failPoint
                    ? "Unknown namespace `\(namespace)`" : "The methods of `\(namespace)` cannot be allowed or fixed")
        }
        guard entry.path.count > 1 else { return nil }
        let call: String = entry.path.prefix(2).joined(separator: ".")
        guard let method = known[entry.path[1]] else {
            let exists: Bool = types[namespace]?.members[entry.path[1]] != nil
            if exists { return ("`\(call)` changes nothing", "Remove it") }
            return unknown(entry.path[1], among: Array(known.keys), "Unknown method `\(call)`")
        }
        let options: [String] = method.parameters.flatMap { $0.options ?? [] }.map(\.name)
        if let option = entry.path.dropFirst(2).first, !options.contains(option) {
            if options.isEmpty { return ("`\(call)` has no options", "Remove `.\(option)`") }
            return unknown(option, among: options, "`\(call)` has no option `\(option)`")
        }
        guard let subject = entry.subject else { return nil }
        guard method.hasSubject, method.parameters.first?.options == nil || options.contains("name") else {
            return ("`\(call)` cannot be limited to one subject", "Remove the part in parentheses")
        }
        return text.containsBytes(of: "${") ? nil : problem(withSubject: subject, in: linted.lab)
    }

    private static func unknown(_ name: String, among names: [String], _ message: String) -> Problem {
        let sorted: [String] = Set(names).sorted()
        let remedy = didYouMean(name, in: sorted)
        return (message, remedy ?? "Use \(listed(sorted.map { "`\($0)`" }, "or"))")
    }

    /// A subject must be a string in the lab's code, apart from a number at its end: `web-2` is a server of `web`.
    private static func problem(withSubject subject: String, in lab: Lab) -> Problem? {
        func stem(_ name: String) -> String {
            String(name.prefix { $0 != "$" }.reversed().drop { $0.isNumber || $0 == "-" }.reversed())
        }
        let sources = lab.setup.map(\.fragment.filled) + lab.steps.flatMap(\.code)
        for code in sources {
            let pieces = Array(code.utf8).split(separator: UInt8(ascii: "\""))
            if pieces.contains(ArraySlice(subject.utf8)) { return nil }
        }
        var names: Set<String> = []
        for code in sources {
            let pieces: [Substring] = code.split { "\"'`".contains($0) }
            names.formUnion(pieces.filter { $0.allSatisfy { !$0.isNewline && $0 != "(" } }.map(String.init))
        }
        for control in lab.steps.flatMap({ $0.controls?.controls ?? [] }) {
            names.formUnion(control.options.map(\.value))
        }
        for case .pick(let texts) in lab.variables.map(\.domain) { names.formUnion(texts) }
        guard !stem(subject).isEmpty, !names.contains(where: { stem($0) == stem(subject) }) else { return nil }
        return (
            "The lab's code never mentions `\(subject)`",
            didYouMean(subject, in: names.sorted())
                ?? "Use the name that the method's first argument has"
        )
    }
}

extension Lab {
    /// The first value of each variable.
    var sampleValues: Substitution {
        Substitution(Dictionary(variables.map { ($0.name, $0.value(at: 0) ?? "") }) { first, _ in first })
    }
}

extension Step {
    /// The commands that can run in the step.
    var code: [String] {
        var texts: [String] = (setup + given + shells).map(\.fragment.filled)
        texts += solutions.map(\.source.text) + wrongs.map(\.source.text)
        texts += exercises.flatMap(\.parts).map(\.fragment.filled)
        return texts + (controls?.code ?? [])
    }
}
