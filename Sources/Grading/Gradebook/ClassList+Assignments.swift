import Foundation
import Wording

/// Finds the columns of assignments. Canvas titles them "Lab 1 (4711)", and Moodle "Assignment: Lab 1 (Real)".
extension ClassList {
    /// The columns that can hold points.
    ///
    /// Moodle may export an item as points, percentage, letter and feedback, in this order and in the exporter's language.
    var gradeColumns: [Int] {
        var items: Set<String> = []
        return titles.indices.filter { index in
            guard !identityColumns.contains(index), index != exportTimeColumn else { return false }
            guard platform == .moodle else { return true }
            let isOtherFormat =
                titles[index].contains(/\((Percentage|Letter|Feedback)\)$/)
                || people.contains { $0.row[index].hasSuffix("%") }
            // Two items with the same name both stay.
            let isRepeated = titles[..<index].contains(titles[index])
            return !isOtherFormat && (items.insert(Self.stem(titles[index])).inserted || isRepeated)
        }
    }

    /// Moodle's "Last downloaded from this course". With it, the import refuses to overwrite grades that changed since.
    var exportTimeColumn: Int? {
        guard platform == .moodle else { return nil }
        if let index = titles.firstIndex(of: "Last downloaded from this course") { return index }
        guard let last = titles.indices.last, !identityColumns.contains(last), !people.isEmpty else { return nil }
        return people.allSatisfy { $0.row[last].wholeMatch(of: /[12][0-9]{9}/) != nil } ? last : nil
    }

    /// The column of a lab: the one with `title`, or else the one named after the lab. Nil if there is none.
    ///
    /// - Throws: an error if several columns fit equally well, or if none has `title`.
    func column(of lab: String, titled title: String?) throws(GradingError) -> Int? {
        let found = candidates(for: title ?? lab)
        let quoted = { (columns: [Int]) in listed(columns.map { "\"\(titles[$0])\"" }) }
        if found.count > 1 {
            throw GradingError(
                "Several columns of the class list match \(title ?? lab): \(quoted(found)). Choose one with --column '\(lab)=TITLE'."
            )
        }
        if found.isEmpty, let title {
            throw GradingError(
                "The class list has no column \"\(title)\" for points. Available columns: \(quoted(gradeColumns)).")
        }
        return found.first
    }

    /// The columns that match best: by the whole title, without its parentheses, or by what follows a colon.
    private func candidates(for name: String) -> [Int] {
        let readings: [(String) -> Substring?] = [
            { $0[...] }, { Self.stem($0)[...] },
            { Self.stem($0).split(separator: ":", maxSplits: 1).last },
            { Self.stem($0).split(separator: ":").last },
        ]
        let columns = gradeColumns
        for reading in readings {
            let found = columns.filter { reading(titles[$0]).map(Self.key) == Self.key(name[...]) }
            if !found.isEmpty { return found }
        }
        return []
    }

    private static func stem(_ title: String) -> String {
        title.precomposedStringWithCompatibilityMapping.replacing(/\s*\([^()]*\)$/, with: "")
    }

    private static func key(_ text: Substring) -> String {
        String(text).precomposedStringWithCompatibilityMapping.split(whereSeparator: \.isWhitespace).joined(
            separator: " "
        ).lowercased()
    }
}
