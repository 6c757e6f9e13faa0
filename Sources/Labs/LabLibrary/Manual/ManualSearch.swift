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
        a about am an and any are as at be but by can could did do does doesn don for from get has have how i if in \
        into is isn it its m many me mean meaning means much my of on one or our s should so t that the their there \
        they this to vs want was we what when where which why will with won would you your
        """.split(separator: " "))
    private static let compounds: Set<String> = [
        "backup", "handin", "login", "logout", "setup", "signin", "signout", "signup",
    ]
    private static let synonyms: [[String]] = """
        administrator admin, application app, assignment homework coursework, assistant ta tutor, bundled builtin, \
        change edit modify customise customize adapt, chart graph plot, comment feedback advice, continue resume, \
        copying plagiarism cheat, correct right, create add new, csv excel spreadsheet, delete erase remove wipe, \
        difficulty harder easier, docker container kubernetes, due deadline, exit quit, export download, \
        extra extend extension accommodation, fail failure fault crash outage, folder directory, format syntax, \
        grade mark score points, hide hidden disable withhold, image picture diagram screenshot, import upload, \
        instructor teacher lecturer professor staff, join enrol enroll invite signup, language translate, \
        learner student pupil participant, licence license, limit maximum max, lint validate, \
        lost forgot forgotten lose, machine computer laptop device, memory ram, mistake error wrong, \
        phone mobile tablet ipad, playback animation, postgresql postgres, practice practise, \
        present lecture projector, quiz quizzes question, random randomise randomize, restart reset redo retake, \
        save store keep retain, security secure safe, options configuration configure config, \
        several multiple, share publish distribute, show see view display, signin login authentication auth sso, \
        signout logout, simulate emulate mock, solution answer, stop shutdown shut cancel interrupt, \
        submit submission handin, term semester year, tls ssl https, undo revert, upgrade update
        """.split(separator: ",").map { $0.split(separator: " ").map(stem) }
    /// These pages use many everyday words, but their sections answer few questions.
    private static let specialistPaths: [String] = [
        "internals/", "Changelog#", "reference/Models#", "reference/ServiceModels#", "reference/Scenes#",
        "reference/Shell#",
    ]
    private static let documents: [Document] = Manual.entries.flatMap(Manual.sections).map(Document.init)
    /// These are too many and too short to count in a word's rarity.
    private static let methods: [Document] = Manual.shellPages.flatMap(Manual.sections).map(Document.init)

    package static func hits(for query: String) -> [Hit] {
        let wanted = terms(in: query).prefix(maxTerms).map(alternatives)
        let scored = (documents + methods).map { document in
            let matches = wanted.compactMap { $0.map { $0.value * document.weight(of: $0.key) }.max() }
                .filter { $0 > 0 }
            let score = matches.reduce(0, +) * Double(matches.count).squareRoot()
            return (section: document.section, score: score * priority(of: document, for: query, wanted))
        }
        return scored.filter { $0.score > 0 }.sorted { $0.score > $1.score }.prefix(maxHits).map { section, _ in
            let passages = section.blocks.flatMap(\.passages).map { text in
                let own = Set(terms(in: text))
                let weights = wanted.compactMap { $0.filter { own.contains($0.key) }.values.max() }
                return (text: text, score: weights.reduce(0, +))
            }
            let best = passages.max { $0.score < $1.score }?.text ?? ""
            return Hit(
                section: section,
                excerpt: best.count > maxExcerptLength ? best.prefix(maxExcerptLength) + "\u{2026}" : best)
        }
    }

    private static func priority(of document: Document, for query: String, _ wanted: [[String: Double]]) -> Double {
        let section = document.section
        if section.page.id.hasPrefix(Manual.shellFolder) { return section.isMethod(calledBy: query) ? 100 : 0.45 }
        guard section.page.id == Manual.termsPage else {
            return specialistPaths.contains(where: section.path.hasPrefix) ? 0.6 : 1
        }
        // A definition answers only a query that is mostly its term.
        let shared = wanted.count { !document.titleTerms.isDisjoint(with: $0.keys) }
        return shared * 2 > wanted.count && shared * 2 > document.titleTerms.count ? 1.3 : 0.7
    }

    /// The weights of a term and its synonyms. The reader's own word counts most.
    private static func alternatives(to term: String) -> [String: Double] {
        let own = rarity(of: term)
        let others = synonyms.filter { $0.contains(term) }.joined().map { ($0, 0.8 * min(own, rarity(of: $0))) }
        return [term: own].merging(others) { first, _ in first }
    }

    private static func rarity(of term: String) -> Double {
        log(1 + Double(documents.count) / Double(1 + documents.count { $0.counts[term] != nil }))
    }

    /// Word stems in lower case. A hyphenated name also counts as a whole, and "back up" as "backup".
    private static func terms(in text: String) -> [String] {
        let words = text.lowercased().utf8.split { $0 != UInt8(ascii: "-") && isalnum(Int32($0)) == 0 }.map(
            Substring.init)
        var terms: [String] = []
        for (index, word) in words.enumerated() {
            let parts = word.split(separator: "-")
            if parts.count > 1 { terms.append(stem(parts.joined()[...])) }
            if let last = terms.last, compounds.contains(last + String(word)) {
                // "logs in" may also be about logs.
                if !words[index - 1].hasSuffix("s") { terms.removeLast() }
                terms.append(last + String(word))
            } else {
                terms += parts.filter { !stopWords.contains($0) }.map(stem)
            }
        }
        return terms
    }

    private static func stem(_ word: Substring) -> String {
        var stem = word
        for suffix in ["s", "ing", "ion", "ed", "e"]
        where stem.utf8.count > suffix.utf8.count + 2 && stem.hasSuffix(suffix) && !stem.hasSuffix("ss") {
            stem.removeLast(suffix.count)
        }
        // "logging" matches "log", and "retry" matches "retries". But "setting" does not match "set".
        if stem.count > 3, stem != "sett", ["dd", "gg", "nn", "pp", "tt"].contains(stem.suffix(2)) {
            stem.removeLast()
        }
        return stem.hasSuffix("y") ? "\(stem.dropLast())i" : String(stem)
    }
}

extension ManualSection {
    /// Whether a query is code that names this method, such as `insertMany`, `sh.status` or `db.orders.find()`.
    /// A plain word, such as "hint", is more likely to be a topic.
    fileprivate func isMethod(calledBy query: String) -> Bool {
        let path = query.prefix { $0 != "(" }.split(separator: ".")
        guard let name = path.last, title.plainText.split(separator: ".").last == name else { return false }
        guard path.count > 1 else { return query.dropFirst().contains { $0.isUppercase || $0 == "(" } }
        if path[0] == "db" { return page.title == (path.count == 2 ? "database" : "collection") }
        return page.title == path[0] || title.plainText == path.joined(separator: ".")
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
