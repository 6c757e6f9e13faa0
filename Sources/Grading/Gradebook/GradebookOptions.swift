/// How labs are mapped to the assignments of a gradebook.
package struct GradebookOptions: Sendable {
    /// The title of a lab's column in the class list, by lab.
    private(set) var columns: [String: String] = [:]
    private var maxPointsByLab: [String: Double] = [:]
    private var defaultMaxPoints: Double?
    /// Whether higher grades in the class list, and those that are not numbers, are replaced.
    let overwritesGrades: Bool

    /// - Parameters:
    ///   - columns: Each is `LAB=TITLE`.
    ///   - maxPoints: Each is `LAB=POINTS`, or `POINTS` for all other labs.
    package init(columns: [String] = [], maxPoints: [String] = [], overwritesGrades: Bool = false) throws(GradingError)
    {
        self.overwritesGrades = overwritesGrades
        for text in columns {
            guard case (let lab?, let title) = Self.split(text), !title.isEmpty else {
                throw GradingError(
                    "--column \"\(text)\" is not valid. Use LAB=TITLE, such as \"scale-out/overview=Lab 1\".")
            }
            self.columns[lab] = title
        }
        for text in maxPoints {
            let (lab, number) = Self.split(text)
            guard let points = Points.value(number), (0.01...1_000_000).contains(points) else {
                throw GradingError("--max-points \"\(text)\" is not valid. Use a positive number, or LAB=NUMBER.")
            }
            if let lab { maxPointsByLab[lab] = points } else { defaultMaxPoints = points }
        }
    }

    func maxPoints(of lab: String) -> Double? { maxPointsByLab[lab] ?? defaultMaxPoints }

    /// The labs that the options mention, sorted.
    var labs: [String] { Set(columns.keys).union(maxPointsByLab.keys).sorted() }

    private static func split(_ text: String) -> (lab: String?, value: String) {
        guard let match = text.wholeMatch(of: #/\s*([^=]+?)\s*=\s*(.*?)\s*/#) else { return (nil, text) }
        return (String(match.1), String(match.2))
    }
}
