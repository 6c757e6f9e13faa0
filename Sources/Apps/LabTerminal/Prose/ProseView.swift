import LabEngine
import LabFormat
import LabScenes
import LabViews
import ShellSyntax

/// Renders Markdown for a terminal: wrapped text, code with a gutter, indented lists.
struct ProseView {
    let surface: Surface
    var values = Substitution.empty
    var links = LinkHints()

    /// Lines longer than this are hard to read, however wide the terminal is.
    private static let maxWidth = 92

    private var width: Int { min(surface.width, Self.maxWidth) }
    private var line: ProseLine { ProseLine(surface: surface, links: links) }

    /// A copy that resolves links relative to the enhancement's file.
    func reading(_ enhancement: Enhancement) -> ProseView {
        var view = self
        view.links.file = enhancement.file
        return view
    }

    func lines(_ markdown: String) -> [String] {
        lines(values.blocks(of: markdown).withoutSceneSentences)
    }

    /// Renders the prose between a file's blocks. Its footnotes are left to `footnotes(of:)`.
    func lines(_ text: Prose) -> [String] {
        lines(values.blocks(of: text.markdown).withoutFootnotes.withoutSceneSentences)
    }

    func footnotes(of texts: [Prose]) -> [String] { lines([.footnotes(values.footnotes(of: texts))]) }

    func lines(_ blocks: [ProseBlock]) -> [String] { self.blocks(blocks, width: width, isTight: false) }

    /// A short text as one line, still to be wrapped.
    func inline(_ markdown: String, _ paint: Paint? = nil) -> String { line.text(values.texts(of: markdown), paint) }

    /// A short text, wrapped. `first` begins its first line and `rest` the others.
    func wrapped(_ markdown: String, first: String = "", rest: String = "") -> [String] {
        TextWrapping.wrap(inline(markdown), width: width, first: first, rest: rest)
    }

    /// The title of a task, as one line.
    func title(_ markdown: String) -> String { line.text(values.title(of: markdown)).replacing("\n", with: " ") }

    func question(_ markdown: String, first: String, rest: String = "") -> [String] {
        let (lead, body) = values.question(markdown)
        let head = TextWrapping.wrap(line.text(lead), width: width, first: first, rest: rest)
        return head + (body.isEmpty ? [] : [""] + lines(body) + [""])
    }

    /// A term and what it means.
    func lines(_ concept: Concept, note: String = "") -> [String] {
        let text = inline(concept.means) + TerminalText.cleanLine(note)
        return TextWrapping.wrap(text, width: width, first: inline(concept.term, .bold) + ": ", rest: "  ")
    }

    private func blocks(_ blocks: [ProseBlock], width: Int, isTight: Bool) -> [String] {
        var lines: [String] = []
        for block in blocks {
            if !lines.isEmpty && !isTight { lines.append("") }
            lines += self.lines(block, width: width)
        }
        return lines
    }

    private func lines(_ block: ProseBlock, width: Int) -> [String] {
        switch block {
        case .paragraph(let texts): TextWrapping.wrap(line.text(texts), width: width)
        case .heading(_, let texts): TextWrapping.wrap(line.text(texts, .bold), width: width)
        case .code(let language, let text): code(text, language: language)
        case .quote(let inner): quoted(blocks(inner, width: width - 2, isTight: false), .dim)
        case .alert(let kind, let inner): alert(kind, inner, width: width)
        case .details(let summary, _, let inner): details(summary, inner, width: width)
        case .footnotes(let notes): notes.flatMap { footnote($0, width: width) }
        case .list(let start, let isTight, let items): list(items, start: start, isTight: isTight, width: width)
        case .table(let table): ProseTableView(table, line: line).lines(width: width)
        case .rule: [surface.isPlain ? "" : surface.paint(String(repeating: rule, count: min(width, 24)), .dim)]
        }
    }

    private func quoted(_ lines: [String], _ paint: Paint) -> [String] {
        lines.map { surface.paint(quoteMark, paint) + ($0.isEmpty ? "" : " " + $0) }
    }

    private func alert(_ kind: ProseAlert, _ inner: [ProseBlock], width: Int) -> [String] {
        box(kind.rawValue, kind.paint, blocks(inner, width: width - 2, isTight: false))
    }

    func box(_ title: String, _ paint: Paint, markdown: String) -> [String] {
        box(title, paint, blocks(values.blocks(of: markdown), width: width - 2, isTight: false))
    }

    private func box(_ title: String, _ paint: Paint, _ body: [String]) -> [String] {
        if surface.isPlain { return ["\(title):"] + Self.indented(body, first: "  ") }
        return quoted([surface.paint(surface.paint(title, .bold), paint)] + body, paint)
    }

    /// A terminal cannot expand a section, so the content is always shown.
    private func details(_ summary: [ProseText], _ inner: [ProseBlock], width: Int) -> [String] {
        let title = line.text(summary.isEmpty ? [.text("Details")] : summary, .bold)
        let mark = surface.isPlain ? "" : isDrawn ? "▾ " : "+ "
        return TextWrapping.wrap(title, width: width, first: mark, rest: "  ")
            + Self.indented(blocks(inner, width: width - 2, isTight: false), first: "  ")
    }

    private func footnote(_ note: ProseFootnote, width: Int) -> [String] {
        let mark = surface.isPlain ? "Footnote \(note.number): " : surface.paint("[^\(note.number)]", .dim) + " "
        return Self.indented(blocks(note.blocks, width: width - TextWidth.of(mark), isTight: false), first: mark)
    }

    /// A line of code is never broken: it may be copied, and its language is not known.
    func code(_ text: String, language: String = "") -> [String] {
        let pieces = CodePiece.all(in: TerminalText.clean(text), language: surface.hasColour ? language : "")
        var rows = pieces.map(painted).joined().split(separator: "\n", omittingEmptySubsequences: false)
        while rows.last?.isEmpty == true { rows.removeLast() }
        return rows.map { surface.isPlain ? "    \($0)" : surface.paint(gutter, .dim) + " \($0)" }
    }

    /// Paints each line separately, so that a colour does not spread to the gutter.
    private func painted(_ piece: CodePiece) -> String {
        guard let paint = piece.kind?.paint else { return piece.text }
        return piece.text.split(separator: "\n", omittingEmptySubsequences: false)
            .map { surface.paint(String($0), paint) }.joined(separator: "\n")
    }

    /// Shell commands. In a window, lines are broken only where they still work when pasted.
    func commands(_ text: String) -> [String] { code(surface.command(text, indent: 4).joined(separator: "\n")) }

    private func list(_ items: [[ProseBlock]], start: Int?, isTight: Bool, width: Int) -> [String] {
        var lines: [String] = []
        for (offset, item) in items.enumerated() {
            let mark = start.map { "\($0 &+ offset). " } ?? (item.startsWithCheckbox ? "" : bullet)
            if !lines.isEmpty && !isTight { lines.append("") }
            let hanging = mark.isEmpty ? 4 : mark.count
            let body = blocks(item, width: width - hanging, isTight: isTight)
            lines += Self.indented(body, first: mark, by: hanging)
        }
        return lines
    }

    /// `first` begins the first line. The others are indented by `columns`, or else by its width.
    static func indented(_ lines: [String], first: String, by columns: Int? = nil) -> [String] {
        let indent = String(repeating: " ", count: columns ?? TextWidth.of(first))
        return lines.enumerated().map { row, text in row == 0 ? first + text : text.isEmpty ? "" : indent + text }
    }

    private var isDrawn: Bool { surface.glyphs == .unicode }
    private var gutter: String { isDrawn ? "  │" : "  |" }
    private var quoteMark: String { isDrawn ? "▏" : ">" }
    private var bullet: String { isDrawn ? "• " : "- " }
    private var rule: String { isDrawn ? "─" : "-" }
}

extension ProseView {
    /// For the texts of a session's lab.
    init(_ session: Session, surface: Surface) {
        self.init(session.plan, currentStep: session.stepNumber, surface: surface)
    }

    init(_ plan: LabPlan, currentStep: Int, surface: Surface) {
        let links = LinkHints(file: plan.lab.id, plan: plan, currentStep: currentStep)
        self.init(surface: surface, values: plan.values, links: links)
    }

    /// For a lab outside a session, whose variables have no values.
    init(_ lab: Lab, surface: Surface) {
        self.init(surface: surface, values: lab.ellipsisSubstitution, links: LinkHints(file: lab.id))
    }
}

extension [ProseBlock] {
    fileprivate var startsWithCheckbox: Bool {
        if case .paragraph(let texts)? = first, case .checkbox? = texts.first { true } else { false }
    }
}
