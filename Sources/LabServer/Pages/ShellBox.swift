import LabEngine
import LabHosting
import LabViews

/// The shell: what was typed with its answers, and the field for the next command.
struct ShellBox {
    let page: LabPage

    private var session: Session { page.live.trial?.session ?? page.live.session }
    private var exchanges: [Exchange] { page.live.trial?.exchanges ?? page.live.exchanges }

    func markup() -> Markup {
        let log = Markup.element(
            "div", ["id": "log", "role": "log", "aria-label": "Shell", "tabindex": "0"],
            [
                .element(
                    "ol", ["role": "list"],
                    exchanges.filter(Self.isShown).map(entry) + [aside, running].compactMap(\.self))
            ])
        return .element(
            "section", ["id": "shell", "aria-labelledby": "shell-head"],
            [.element("h2", ["id": "shell-head"], "Shell"), log, command])
    }

    /// A filled blank is seen in the command that follows.
    private static func isShown(_ exchange: Exchange) -> Bool {
        !exchange.effects.allSatisfy { if case .filled(_, _, nil) = $0 { true } else { false } }
    }

    private func entry(_ exchange: Exchange) -> Markup {
        let effects = EffectMarkup(
            prose: page.prose, wholeOutput: page.address.path("output", [("n", "\(exchange.number)")]))
        // A shown command is its text, not its number.
        var shown = exchange.effects
        var text = exchange.text
        if case .echo(let command)? = shown.first {
            text = command
            shown.removeFirst()
        }
        return .element(
            "li", ["id": "exchange-\(exchange.number)"],
            [.element("pre", ["class": "typed"], text)] + effects.parts(shown))
    }

    private var aside: Markup? {
        page.reply.map { aside in
            let typed = aside.text.isEmpty ? [] : [Markup.element("pre", ["class": "typed"], aside.text)]
            let lines = aside.output.lines.joined(separator: "\n")
            return .element(
                "li", [:], typed + [.element("pre", ["class": aside.output.hasFailed ? "error" : "output"], lines)])
        }
    }

    private var running: Markup? {
        page.running.map { text in
            .element(
                "li", [:],
                [
                    .element("pre", ["class": "typed"], text),
                    .element("p", ["class": "dim"], "It is running. This page shows its answer when it is there."),
                ])
        }
    }

    private var command: Markup {
        let waits = page.live.session.predictionToMake != nil && page.live.trial == nil
        let field = Markup.element(
            "textarea",
            [
                "id": "command", "name": "line", "rows": "1", "autocomplete": "off", "autocapitalize": "off",
                "spellcheck": "false", "aria-describedby": "command-help",
            ])
        return page.form(
            [
                .element("label", ["for": "command"], "Command"),
                .element("div", ["class": "command"], [field, .button("Run", does: "line", style: "main")]),
                .element(
                    "p", ["id": "command-help", "class": "dim"],
                    waits
                        ? "You can look around. Answer the question before you change anything."
                        : "On \(session.state.database). Try help, or sh.status()."),
            ], style: "prompt")
    }
}
