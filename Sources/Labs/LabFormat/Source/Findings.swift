import Wording

/// Collects the diagnostics of one file.
final class Findings {
    let source: LabSource
    private(set) var diagnostics: [Diagnostic] = []
    /// The most diagnostics per file; further ones are dropped.
    static let maximum = 1_000
    var isFull: Bool { diagnostics.count >= Self.maximum }
    /// The last position, cached because the next one is usually on the same line.
    private var lastOffset = 0
    private var lastPlace = SourcePosition(line: 1, column: 1)

    init(source: LabSource) {
        self.source = source
    }

    /// Line and column of a byte; positions in file order take linear time in total.
    func position(of offset: Int) -> SourcePosition {
        let offset = min(max(offset, 0), source.bytes.count)
        if offset >= lastOffset, source.lineNumber(at: offset) == lastPlace.line {
            let column = lastPlace.column + source.text(lastOffset..<offset).count
            lastPlace = SourcePosition(line: lastPlace.line, column: column)
        } else {
            lastPlace = source.position(of: offset)
        }
        lastOffset = offset
        return lastPlace
    }

    func reference(_ excerpt: Excerpt) -> LabReference {
        LabReference(name: excerpt.text, position: position(of: excerpt.offset))
    }

    func report(_ rule: Rule, at offset: Int, _ message: String, _ remedy: String) {
        if isFull { return }
        report(rule, at: position(of: offset), message, remedy)
    }

    func report(_ rule: Rule, at place: SourcePosition, _ message: String, _ remedy: String) {
        if isFull { return }
        if let tests = source.testFile, let line = tests.line(place.line) {
            return add(.at(line, place.column, tests.path, message, remedy, rule))
        }
        diagnostics.append(.at(place.line, place.column, source.path, message, remedy, rule))
    }

    /// Adds a diagnostic of a data file, script or test file that this file uses.
    func add(_ diagnostic: Diagnostic) {
        var diagnostic = diagnostic
        diagnostic.origin = source.path
        if !isFull, !diagnostics.contains(diagnostic) { diagnostics.append(diagnostic) }
    }

    /// Reports at the first column of a line, as for something missing.
    func report(_ rule: Rule, atLine line: Int, _ message: String, _ remedy: String) {
        report(rule, at: SourcePosition(line: line, column: 1), message, remedy)
    }
}

/// The remedy for a misspelled word; nil if no candidate is close to it.
func didYouMean(_ word: String, in candidates: [String]) -> String? {
    nearest(word, in: candidates).map { "Did you mean `\($0)`?" }
}
