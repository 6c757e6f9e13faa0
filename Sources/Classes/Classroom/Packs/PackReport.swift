import LabFormat

/// The progress of a pack's check.
package struct PackProgress: Sendable, Hashable, Codable {
    /// The number of labs that have been checked.
    package var done: Int
    package var total: Int
    /// The file of the lab that is being tested; nil during lint.
    package var file: String?

    package init(done: Int = 0, total: Int = 0, file: String? = nil) {
        (self.done, self.total, self.file) = (done, total, file)
    }
}

/// The results of a pack's check.
package struct PackReport: Sendable, Hashable, Codable {
    /// A diagnostic, a failed test, or an id that is taken.
    package struct Finding: Sendable, Hashable, Codable {
        /// Its path in the pack; nil for the pack as a whole.
        package var file: String?
        package var line: Int?
        /// Whole sentences.
        package var message: String
        /// The name of the lint rule, or of the kind of test.
        package var source: String?
        /// The text of the line.
        package var excerpt: String?
        package var isError: Bool

        package init(_ message: String, file: String? = nil, line: Int? = nil, isError: Bool = true) {
            (self.message, self.file, self.line, self.isError) = (message, file, line, isError)
        }
    }

    /// The ids of its labs and courses.
    package var labs: [String] = []
    package var courses: [String] = []
    /// By lab: the hash of its logic.
    package var logics: [String: String] = [:]
    /// How many tests were run.
    package var tests = 0
    /// The release that checked it; nil in the reports of 0.14.0 and earlier.
    private(set) var origin: LabOrigin? = .current
    /// Errors first.
    package private(set) var findings: [Finding] = []
    /// The number of findings beyond the limit.
    package private(set) var omitted = 0

    package static let maxFindings = 100
    private static let maxMessageLength = 2_000

    package init(_ findings: [Finding] = []) { add(findings) }

    package var hasErrors: Bool { findings.first?.isError == true }

    package mutating func add(_ more: [Finding]) {
        let all = findings + more
        findings = Array((all.filter(\.isError) + all.filter { !$0.isError }).prefix(Self.maxFindings))
        omitted += all.count - findings.count
        for index in findings.indices where findings[index].message.unicodeScalars.count > Self.maxMessageLength {
            let start = findings[index].message.unicodeScalars.prefix(Self.maxMessageLength - 1)
            findings[index].message = String(start) + "\u{2026}"
        }
    }
}
