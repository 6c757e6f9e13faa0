import LabEngine
import LabHosting
import LabViews

/// The shell: what was typed with its output, and the field for the next command.
struct ShellBox {
    let page: LabPage

    func markup() -> Markup {
        """
        <section id="shell" aria-labelledby="shell-head">
          <h2 id="shell-head">Shell</h2>
          <div id="log" role="log" aria-label="Shell" tabindex="0">
            <ol role="list">
              \(listed.map(entry))
              \(page.reply.map(reply))
              \(page.running.map(running))
            </ol>
          </div>
          \(prompt)
        </section>
        """
    }

    /// Every input, except for blanks whose values are visible in the line that was run right after them.
    private var listed: [Exchange] {
        var precedesLine = false
        return page.live.shown.exchanges.reversed().filter { exchange in
            if exchange.effects.count == 1, case .filled(_, _, nil) = exchange.effects[0] { return !precedesLine }
            precedesLine = exchange.echo != nil
            return true
        }.reversed()
    }

    private func entry(_ exchange: Exchange) -> Markup {
        // A line of the step is listed with its text, not as `:run 2`.
        let echo = exchange.echo
        let effects = exchange.effects.dropFirst(echo == nil ? 0 : 1)
        return """
            <li id="exchange-\(exchange.number)">
              <pre class="typed">\(echo ?? exchange.text)</pre>
              \(effects.map(EffectMarkup(page: page, inputNumber: exchange.number).markup))
            </li>
            """
    }

    private func reply(_ reply: UnrecordedReply) -> Markup {
        """
        <li>
          \(if: !reply.text.isEmpty, "<pre class=\"typed\">\(reply.text)</pre>")
          <pre class="\(reply.output.hasFailed ? "error" : "output")">\(reply.output.lines.joined(separator: "\n"))</pre>
        </li>
        """
    }

    private func running(_ text: String) -> Markup {
        """
        <li>
          <pre class="typed">\(text)</pre>
          <p class="dim">Running. The output will appear here.</p>
        </li>
        """
    }

    private var prompt: Markup {
        let help =
            page.live.session.predictionToMake != nil && !page.isOnCopy
            ? "You can run read-only commands. Answer the question before you change anything."
            : "Database: \(page.live.shown.session.state.database). Try help or sh.status()."
        return page.form(
            style: "prompt",
            """
            <label for="command">Command</label>
            <div class="command">
              <textarea id="command" name="line" rows="1" autocomplete="off" autocapitalize="off" spellcheck="false"
                aria-describedby="command-help"></textarea>
              <button name="do" value="line" class="main">Run</button>
            </div>
            <p id="command-help" class="dim">\(help)</p>
            """)
    }
}

extension Exchange {
    /// The text of the step's line that this input ran.
    fileprivate var echo: String? { if case .echo(let command)? = effects.first { command } else { nil } }
}
