extension PostgresError {
    package static let missingPassword: String = "no password supplied"

    /// libpq has no error codes for connecting. Its report has a line for each address that it has tried, and indented
    /// hints. This takes the attempt that got furthest, without its address, which the caller's message has already.
    init(connecting report: String) {
        let lines: [Substring] = report.split(separator: "\n").filter { !$0.hasPrefix("\t") }
        let reasons: [String] = lines.map { (line: Substring) -> String in
            let start: String.Index = line.firstRange(of: " failed: ")?.upperBound ?? line.startIndex
            let reason: Substring = line.hasPrefix("connection to server") ? line[start...] : line
            return reason.split(separator: " ").joined(separator: " ")
        }
        if let refusal = reasons.first(where: Self.isRefusal) {
            self = .refused(refusal)
        } else {
            self = .unreachable(reasons.first { $0.contains("FATAL:") } ?? reasons.first ?? "")
        }
    }

    /// A server that is starting or stopping also answers with FATAL.
    private static func isRefusal(_ reason: String) -> Bool {
        let signs: [String] = ["FATAL:", "certificate", "SSL was required"]
        return signs.contains { reason.contains($0) } && !reason.contains("the database system is")
    }
}
