import DataFiles

/// Substitutes `$NAME` and `${NAME:-default}` in a Compose file. Values come from `.env`, never from the environment.
struct ComposeVariables {
    struct Value {
        let text: String
        var entry: VariableEntry?
    }

    /// What substitutions have looked up.
    private struct Lookups {
        var entries: Set<VariableEntry> = []
        /// The variables that had neither a value nor a default.
        var unset: Set<String> = []
    }

    static let defaultFile: String = ".env"
    private static let maxDepth: Int = 8

    var values: [String: Value] = ["PWD": Value(text: ".")]
    /// The entries that containers get from an `env_file`, and the paths of those files.
    var passed: Set<VariableEntry> = []
    var passedFiles: Set<String> = []
    private var lookups: Lookups = Lookups()
    private var lookupsByEntry: [VariableEntry: Lookups] = [:]
    private var bytes: Int = 0

    /// The entries that were substituted or that containers use, and those that their values refer to.
    func neededEntries(_ shared: SharedVariables) -> Set<VariableEntry> {
        var needed = lookups.entries.union(passed.filter { shared.contains($0.name) })
        var pending = Array(needed)
        while let entry = pending.popLast() {
            pending += (lookupsByEntry[entry]?.entries ?? []).filter { needed.insert($0).inserted }
        }
        return needed
    }

    /// Leaves out those of unneeded entries, where the name after a `$` can be a part of a password.
    var unset: Set<String> {
        lookups.unset.union(neededEntries(SharedVariables(usedIn: [])).flatMap { lookupsByEntry[$0]?.unset ?? [] })
    }

    mutating func value(of name: String) -> String? {
        if let entry = values[name]?.entry { lookups.entries.insert(entry) }
        return values[name]?.text
    }

    /// The last entry of a name wins. A `$NAME` in one is looked up in the project, in `own`, and in the earlier entries.
    ///
    /// - Parameter own: The `environment` of the service whose files these are.
    mutating func values(of entries: [VariableEntry], own: [String: String] = [:]) throws(DataProblem)
        -> [String: Value]
    {
        let outer = (values: values, lookups: lookups)
        defer {
            values = outer.values
            lookups = outer.lookups
        }
        for (name, text) in own where values[name] == nil { values[name] = Value(text: text) }
        var found: [String: Value] = [:]
        for entry in entries {
            lookups = Lookups()
            let text: String?
            do throws(DataProblem) {
                text =
                    if let template = entry.template { try substituted(template, line: 1) } else {
                        value(of: entry.name)
                    }
            } catch {
                throw entry.problem(error.message, remedy: error.remedy)
            }
            guard let text else { continue }
            lookupsByEntry[entry, default: Lookups()].entries.formUnion(lookups.entries)
            lookupsByEntry[entry]?.unset.formUnion(lookups.unset)
            let value = Value(text: text, entry: entry)
            found[entry.name] = value
            if outer.values[entry.name] == nil, own[entry.name] == nil { values[entry.name] = value }
        }
        return found
    }

    /// Counts a value or a file of variables against the limit.
    mutating func count(_ text: String, line: Int) throws(DataProblem) {
        bytes += text.utf8.count
        guard bytes > YAMLFile.maxExpandedBytes else { return }
        throw DataProblem(
            line: line, "The variables exceed the limit of \(YAMLFile.maxExpandedBytes >> 20) MiB", "Use shorter values"
        )
    }

    mutating func substituted(_ text: String, line: Int) throws(DataProblem) -> String {
        var rest = text[...]
        return try substitute(&rest, depth: 0, line: line, isUsed: true)
    }

    /// Inside of braces, stops before the closing one.
    ///
    /// - Parameter isUsed: False for a default that does not apply, whose variables are not looked up.
    private mutating func substitute(_ rest: inout Substring, depth: Int, line: Int, isUsed: Bool) throws(DataProblem)
        -> String
    {
        var result = ""
        var openBraces = 0
        while let next = rest.first, depth == 0 || next != "}" || openBraces > 0 {
            rest.removeFirst()
            if next == "$", let start = rest.first, start == "{" || isNamePart(start) && !start.isNumber {
                result += try variable(&rest, depth: depth, line: line, isUsed: isUsed)
            } else {
                if next == "$", rest.first == "$" { rest.removeFirst() }
                if next == "{" { openBraces += 1 }
                if next == "}" { openBraces -= 1 }
                result.append(next)
            }
        }
        return result
    }

    private func isNamePart(_ character: Character) -> Bool {
        (character.isLetter || character.isNumber || character == "_") && character.isASCII
    }

    private mutating func variable(_ rest: inout Substring, depth: Int, line: Int, isUsed: Bool) throws(DataProblem)
        -> String
    {
        func take(_ mark: Character) -> Bool { rest.first == mark && rest.popFirst() != nil }
        let invalid = DataProblem(line: line, "Invalid interpolation format", "Write ${NAME}, or $$ for a dollar sign")
        let hasBraces = take("{")
        let word = rest.prefix(while: isNamePart)
        rest = rest[word.endIndex...]
        let name = String(word)
        let found = isUsed ? value(of: name) : nil
        try count(found ?? "", line: line)
        guard !name.isEmpty, depth < Self.maxDepth else { throw invalid }
        if !hasBraces || take("}") {
            if found == nil, isUsed { lookups.unset.insert(name) }
            return found ?? ""
        }
        let value = take(":") && found == "" ? nil : found
        let operation = rest.popFirst()
        let usesOperand = operation == (value == nil ? "-" : "+")
        let operand = try substitute(&rest, depth: depth + 1, line: line, isUsed: isUsed && usesOperand)
        guard take("}") else { throw invalid }
        switch operation {
        case "-": return value ?? operand
        case "+": return value == nil ? "" : operand
        case "?":
            guard value == nil, isUsed else { return value ?? "" }
            throw DataProblem(line: line, "The required variable \(name) has no value", "Set it in `.env`")
        default: throw invalid
        }
    }
}
