import LabEngine
import LabFormat
import LabHosting
import LabMarkup
import LabScenes
import LabShell
import LabViews

/// The reply to a line of the current step, below that line.
struct ReplyBox {
    let page: LabPage
    /// 0 for a form.
    let line: Int

    /// The characters that fit on a line of a card.
    private static let width = 46

    func markup() -> Markup? {
        let shown: Workspace = page.live.shown
        // A line that was refused, or has failed because of its blanks, does not count as run.
        if let last = shown.exchanges.last, last.text == Input.runShown(line).line(),
            shown.session.reply(toLine: line)?.input != last.number
        {
            return box(last.effects, input: last.number)
        }
        guard let reply = shown.session.reply(toLine: line) else { return nil }
        if reply.hasFailed, case .command(let typed) = shown.session.journal.lines[reply.input - 1].input {
            // It may differ from the card's line, for example in its quotes.
            let code = typed.excerpt(maxLines: 4, maxCharacters: 300)
            return """
                <p class="dim typed-line">You typed <code translate="no">\(code)</code></p>\(box(reply.effects, input: reply.input))
                """
        }
        let advice: Markup = #"<p class="dim">If an earlier command caused this, undo it and run this line again.</p>"#
        return "\(box(reply.effects, input: reply.input))\(if: reply.hasFailed && !page.isReadOnly, advice)"
    }

    func box(_ effects: [Effect], input: Int) -> Markup? {
        let parts: [Markup] = effects.compactMap { effect in
            switch effect.abridged {
            case .output(let text, let briefs): output(text, briefs: briefs, input: input)
            case .error(let error, _): failure(error.text)
            case .failed(let text): failure(text)
            case .refused(let refusal): failure(refusal.pageText)
            default: nil
            }
        }
        guard !parts.isEmpty else { return nil }
        return """
            <div class="line-reply\(if: page.live.shown.playable?.number == input, " played")" id="reply-\(line)-\(input)"
              role="group" aria-label="Reply\(if: line > 0, " to line \(line)")" tabindex="0" translate="no">\(parts)</div>
            """
    }

    private func failure(_ text: String) -> Markup {
        "<p class=\"failure\">\(text.excerpt(maxLines: 8, maxCharacters: 600))</p>"
    }

    private func output(_ text: String, briefs: [Brief], input: Int) -> Markup {
        if let printed = PrintedDocuments(text, briefs: briefs),
            let table = ReplyTable(printed: printed, mentioned: mentioned).markup
        {
            return table
        }
        let path: String = URLPrefix.applied(to: page.address.path("output", [("n", String(input))]))
        return OutputMarkup(fullOutputPath: path, width: Self.width).markup(text, briefs: briefs)
    }

    /// The names that the text of the line's card has as code, such as `remaining` in `remaining.chunks`.
    private var mentioned: Set<Substring> {
        var names: Set<Substring> = []
        let card: Card? = page.preparedStep.cards.first { $0.commands.contains { $0.number == line } }
        for case .prose(let blocks) in card?.pieces ?? [] {
            for case .paragraph(let texts) in blocks {
                for case .code(let code) in texts { names.insert(code.prefix { $0 != "." && $0 != ":" }) }
            }
        }
        return names
    }
}

extension PrintedDocuments {
    /// Reads what a person is shown of an output.
    fileprivate init?(_ text: String, briefs: [Brief]) {
        switch briefs.first {
        case nil, .table: self.init(text)
        case .text(let brief, hasCut: false) where briefs.count == 1: self.init(brief)
        case .text: return nil
        }
    }
}

extension LineReply {
    private static let acknowledgements: Set<String> = [
        "ok", "acknowledged", "insertedId", "insertedIds", "collectionsharded", "shardAdded",
    ]

    /// Whether it says more than that the command has worked.
    var isToRead: Bool {
        effects.contains { effect in
            guard case .output(let text, let briefs) = effect.abridged else { return true }
            guard let printed = PrintedDocuments(text, briefs: briefs), !printed.isList else {
                return !text.hasPrefix("{\n  acknowledged: true,\n  insertedIds:")
            }
            return !printed.documents[0].allSatisfy { Self.acknowledgements.contains($0.name) }
        }
    }

    var isOneLine: Bool {
        guard effects.count == 1, case .output(let text, _) = effects[0] else { return false }
        return text.utf8.count <= 120 && !text.utf8.contains(UInt8(ascii: "\n"))
    }
}
