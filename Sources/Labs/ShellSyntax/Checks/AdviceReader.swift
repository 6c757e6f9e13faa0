/// Sorts the comments of a check into advice and the author's notes.
///
/// Mistakes are collected instead of thrown, because a comment must never keep a check from running.
struct AdviceReader {
    private let source: SourceText
    private var comments: ArraySlice<Comment>
    private(set) var notes: [Comment] = []
    private(set) var problems: [SyntaxDiagnostic] = []

    init(_ comments: [Comment], in source: SourceText) {
        self.source = source
        self.comments = comments[...]
    }

    /// Reads the comments before an offset, which do not follow an assertion.
    mutating func skip(to end: Int) {
        let skipped = take(before: end)
        notes += skipped
        guard let stray = skipped.first(where: isAdviceLine) else { return }
        report(stray.span, "This advice does not follow an assertion.", "Move it directly below its assertion.")
    }

    /// The advice between the end of an assertion and the start of the next statement, if there is one.
    mutating func advice(after assertion: SourceSpan, before next: Int?) -> [Advice] {
        skip(to: assertion.end)
        var groups: [[Comment]] = []
        for comment in take(before: next ?? .max) {
            let isTrailing = comment.isLine && line(of: comment) == source.line(of: assertion.end)
            if !isTrailing, !isAdviceLine(comment) {
                notes.append(comment)
                if let above = groups.last?.last { check(comment, below: above, of: assertion, isLast: next == nil) }
            } else if let first = groups.last?.first, continues(comment, first) {
                groups[groups.count - 1].append(comment)
            } else {
                groups.append([comment])
            }
        }
        checkOrder(of: groups.map { $0[0] })
        return groups.compactMap { advice(from: $0) }
    }

    private mutating func take(before end: Int) -> [Comment] {
        let taken = comments.prefix { $0.span.start < end }
        comments.removeFirst(taken.count)
        return Array(taken)
    }

    /// A text that is indented further continues the advice, even if its first word is "if" or "else".
    private func continues(_ comment: Comment, _ first: Comment) -> Bool {
        let indent = { (comment: Comment) in
            source.slice(SourceSpan(start: comment.span.start, end: content(of: comment).start)).unicodeScalars.count
        }
        return !isElse(comment) && afterIf(in: comment) == nil
            || isAdviceLine(first) && indent(comment) >= indent(first) + 2
    }

    private mutating func advice(from lines: [Comment]) -> Advice? {
        let first = lines[0]
        var advice = Advice(line: line(of: first))
        var text = afterElse(in: first)
        if let rest = afterIf(in: first) {
            guard let (condition, end) = condition(at: rest) else { return nil }
            advice.condition = condition
            text = trimmed(end, rest.end)
        }
        advice.spans = ([text] + lines.dropFirst().map(content)).filter { $0.start < $0.end }
        guard advice.spans.isEmpty else { return advice }
        if isAdviceLine(first) { report(first.span, "This advice has no text.", "Say what is wrong.") }
        return nil
    }

    /// Parses `(condition)`, and stops at the closing parenthesis, because the text after it is not code.
    private mutating func condition(at span: SourceSpan) -> (Advice.Condition, end: Int)? {
        let remedy = "Write `//> if (condition) text`, with the whole condition on one line."
        guard source.slice(span).hasPrefix("(") else {
            report(span, "This condition is not in parentheses.", remedy)
            return nil
        }
        let offset = span.start + 1
        do throws(SyntaxDiagnostic) {
            var parser = try Parser(source.slice(SourceSpan(start: offset, end: span.end)))
            let expression = try parser.wholeExpression()
            if !parser.at(.rightParen) { try parser.expect(.rightParen, in: "the condition") }
            return (Advice.Condition(expression: expression, offset: offset), offset + parser.token.span.end)
        } catch {
            report(error.span.shifted(by: offset), error.message, remedy)
            return nil
        }
    }

    private mutating func checkOrder(of heads: [Comment]) {
        if let first = heads.first, isElse(first) {
            report(first.span, "This `else` has no `if` above it.", "Put the `if` lines first, or remove `else`.")
        } else if let general = heads.dropLast().firstIndex(where: { afterIf(in: $0) == nil }) {
            report(
                heads[general + 1].span, "This advice is never shown, because the one above has no condition.",
                "Put the `if` lines first, and end with one `//> else`.")
        }
    }

    /// Reports a note that seems meant as a further line of the advice above it.
    private mutating func check(_ note: Comment, below advice: Comment, of assertion: SourceSpan, isLast: Bool) {
        guard note.isLine, line(of: note) == line(of: advice) + 1, !note.text.contains(" ok:") else { return }
        let isIndented = source.position(of: note.span.start).column > source.position(of: assertion.start).column
        guard isLast || isIndented || note.text.first?.isLowercase == true else { return }
        report(
            note.span, "Learners do not see this comment.",
            "To continue the advice, start the line with `//>`. Otherwise, put a blank line above it.")
    }

    private mutating func report(_ span: SourceSpan, _ message: String, _ remedy: String) {
        problems.append(SyntaxDiagnostic(span, message, remedy: remedy))
    }

    private func line(of comment: Comment) -> Int { source.line(of: comment.span.start) }

    private func isAdviceLine(_ comment: Comment) -> Bool { source.slice(comment.span).hasPrefix("//>") }

    private func isElse(_ comment: Comment) -> Bool { afterElse(in: comment) != content(of: comment) }

    private func content(of comment: Comment) -> SourceSpan {
        trimmed(comment.span.start + (isAdviceLine(comment) ? 3 : 2), comment.span.end)
    }

    /// The content of a comment without a leading `else`.
    private func afterElse(in comment: Comment) -> SourceSpan {
        let content = content(of: comment)
        return isAdviceLine(comment) ? dropping("else", from: content) ?? content : content
    }

    /// What follows `if` or `else if`; nil if the comment starts with neither.
    private func afterIf(in comment: Comment) -> SourceSpan? {
        isAdviceLine(comment) ? dropping("if", from: afterElse(in: comment)) : nil
    }

    private func dropping(_ keyword: String, from span: SourceSpan) -> SourceSpan? {
        let word = source.slice(span).unicodeScalars.prefix { !$0.properties.isWhitespace && $0 != "(" }
        return word.elementsEqual(keyword.unicodeScalars) ? trimmed(span.start + word.count, span.end) : nil
    }

    /// Also removes no-break spaces, which some keyboard layouts type by accident.
    private func trimmed(_ start: Int, _ end: Int) -> SourceSpan {
        var text = source.slice(SourceSpan(start: start, end: end)).unicodeScalars.drop(
            while: \.properties.isWhitespace)
        let first = end - Substring(text).utf8.count
        while text.last?.properties.isWhitespace == true { text = text.dropLast() }
        return SourceSpan(start: first, end: first + Substring(text).utf8.count)
    }
}
