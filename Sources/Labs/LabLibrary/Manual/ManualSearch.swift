import Foundation
import LabFormat

/// Ranks the sections of the manual with BM25.
package enum ManualSearch {
    package struct Hit: Sendable {
        package let section: ManualSection
        /// The paragraph, item or table row that matches best, as plain text.
        package let excerpt: String
    }

    private struct Document {
        let section: ManualSection
        let length: Int
        var counts: [String: Double] = [:]
        let titleTerms: Set<String>

        init(_ section: ManualSection) {
            self.section = section
            let body = section.blocks.flatMap(\.passages).flatMap(terms)
            length = body.count
            titleTerms = Set(terms(in: section.title.plainText))
            for term in body + terms(in: section.fullTitle) { counts[term, default: 0] += 1 }
        }

        func weight(of term: String) -> Double {
            guard let count = counts[term] else { return 0 }
            let saturated = 2.2 * count / (count + 0.6 + 0.6 * min(Double(length), 1_000) / 200)
            return saturated + (titleTerms.contains(term) ? 1.2 : 0)
        }
    }

    private static let maxHits: Int = 10
    private static let maxTerms: Int = 20
    private static let maxExcerptLength: Int = 240
    private static let stopWords: Set<Substring> = Set(
        """
        a an and are be can do does don for from get how i in is it m me my of on one s t that the their to vs what when \
        where which why with
        """.split(separator: " "))
    /// The stems of everyday words, and of the manual's words for them.
    private static let synonyms: [String: String] = Dictionary(
        uniqueKeysWithValues: [
            "learner": "student pupil participant", "instructor": "teacher lecturer professor", "grade": "mark score",
            "csv": "excel spreadsheet", "copying": "plagiarism cheat", "due": "deadline", "extra": "extend extension",
            "assignment": "homework coursework", "lost": "forgot forgotten lose", "quiz": "quizzes question",
            "continue": "resume", "delete": "erase", "restart": "reset",
        ].flatMap { word, others in others.split(separator: " ").map { (stem($0), stem(word[...])) } })
    private static let documents: [Document] = Manual.entries.flatMap(Manual.sections).map(Document.init)

    package static func hits(for query: String) -> [Hit] {
        let wanted = terms(in: query).prefix(maxTerms).map { term in
            (
                term: term,
                rarity: log(1 + Double(documents.count) / Double(1 + documents.count { $0.counts[term] != nil }))
            )
        }
        let scored = documents.map { document in
            let matches = wanted.map { $0.rarity * document.weight(of: $0.term) }.filter { $0 > 0 }
            // Most questions are answered by a guide, and few by the pages for contributors.
            let id = document.section.page.id
            // A definition answers only a query that is mostly its term.
            let shared = wanted.count { document.titleTerms.contains($0.term) }
            let isDefined = shared * 2 > wanted.count && shared * 2 > document.titleTerms.count
            let priority =
                id == Manual.termsPage
                ? (isDefined ? 1.3 : 0.5) : id.hasPrefix("internals/") ? 0.6 : id.hasPrefix("reference/") ? 0.85 : 1
            return (
                section: document.section, score: matches.reduce(0, +) * Double(matches.count).squareRoot() * priority
            )
        }
        return scored.filter { $0.score > 0 }.sorted { $0.score > $1.score }.prefix(maxHits).map { section, _ in
            let passages = section.blocks.flatMap(\.passages).map { text in
                let own = Set(terms(in: text))
                return (text: text, score: wanted.reduce(0) { $0 + (own.contains($1.term) ? $1.rarity : 0) })
            }
            let best = passages.max { $0.score < $1.score }?.text ?? ""
            return Hit(
                section: section,
                excerpt: best.count > maxExcerptLength ? best.prefix(maxExcerptLength) + "\u{2026}" : best)
        }
    }

    /// Word stems in lower case. A hyphenated name also counts as a whole, and "back up" as "backup".
    private static func terms(in text: String) -> [String] {
        let words = text.lowercased().utf8.split { $0 != UInt8(ascii: "-") && isalnum(Int32($0)) == 0 }.map(
            Substring.init)
        var terms: [String] = []
        for word in words {
            let parts = word.split(separator: "-")
            if parts.count > 1 { terms.append(stem(parts.joined()[...])) }
            if word == "up", let last = terms.last { terms.append(last + "up") }
            terms += parts.filter { !stopWords.contains($0) }.map(stem).map { synonyms[$0] ?? $0 }
        }
        return terms
    }

    private static func stem(_ word: Substring) -> String {
        var stem = word
        for suffix in ["s", "ing", "ion", "ed", "e"]
        where stem.utf8.count > suffix.utf8.count + 2 && stem.hasSuffix(suffix) && !stem.hasSuffix("ss") {
            stem.removeLast(suffix.count)
        }
        return String(stem)
    }
}

extension ProseBlock {
    fileprivate var passages: [String] {
        switch self {
        case .paragraph(let texts), .heading(_, let texts): [texts.plainText]
        case .code(_, let text): text.split(separator: "\n").map(String.init)
        case .quote(let inner), .alert(_, let inner), .details(_, _, let inner): inner.flatMap(\.passages)
        case .list(_, _, let items): items.joined().flatMap(\.passages)
        case .table(let table):
            table.rows.map { $0.map(\.plainText).filter { !$0.isEmpty }.joined(separator: " \u{B7} ") }
        case .footnotes, .rule: []
        }
    }
}
