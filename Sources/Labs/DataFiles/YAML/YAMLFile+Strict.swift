/// Where the parser of Docker Compose and Prometheus differs from libyaml's events.
extension YAMLFile {
    /// That parser refuses the escape `\/` and the directive `%YAML 1.2`. Whether they occur as syntax shows when they
    /// are replaced with forms that libyaml refuses too.
    static func refuseVersion12(in text: String) throws(DataProblem) {
        guard text.firstRange(of: "\\/") != nil || text.firstRange(of: "%YAML") != nil else { return }
        _ = try root(of: text.replacing("\\/", with: "\\q").replacing("1.2", with: "1.3"))
    }

    /// Accepts `!!str`, and the tags that change nothing in a single file.
    static func checkTag(of node: YAMLNode) throws(DataProblem) {
        guard let tag = node.tag else { return }
        switch (tag, node.content) {
        case ("!!str", .scalar), ("!!seq", .sequence), ("!!map", .mapping), ("!!merge", .scalar("<<", true)): break
        case ("!override", _): break
        default:
            throw DataProblem(
                line: node.mark.line, column: node.mark.column, "The tag `\(tag)` is not supported",
                "Remove it, or put the value in quotes")
        }
    }

    static func resolved(_ text: String, isPlain: Bool, tag: String?) -> YAMLValue.Content {
        guard isPlain, tag != "!!str" else { return .scalar(text, isPlain: false) }
        return .scalar(["Null", "NULL"].contains(text) ? "null" : text, isPlain: true)
    }

    static func checkIsString(key: YAMLValue) throws(DataProblem) {
        guard key.isPlain, let name = key.text else { return }
        let isBoolean = ["true", "True", "TRUE", "false", "False", "FALSE"].contains(name)
        let isNumber = Double(name) != nil && name.contains(where: \.isNumber)
        guard key.isNull || isBoolean || isNumber else { return }
        throw DataProblem(line: key.offset, column: key.column, "The key `\(name)` is not a string", "Put it in quotes")
    }
}
