import Classroom
import LabEngine
package import LabHosting
import LabMarkup
package import LabViews
import Wording

/// The inputs of an attempt on the read-only page, with the controls that step through them.
struct InputList {
    let page: LabPage
    let review: Review

    /// The list shows one block of this many inputs: the block that contains the shown input.
    private static let blockSize = 200

    private var inputs: [ReviewedInput] { review.replay.inputs }
    private var position: Int { review.replay.position }

    /// With `data-source`, the page's script follows the learner's new inputs.
    func markup() -> Markup {
        let isFollowing = review.work.address.input == nil
        return """
            <nav id="inputs" class="card" aria-labelledby="inputs-head" data-position="\(position)"
              data-count="\(inputs.count)"\(if: isFollowing, " data-source=\"\(url: path(nil))\"")>
              <header>
                <h2 id="inputs-head">\(review.positionText)</h2>
                \(if: isFollowing, "<span class=\"tag good\" title=\"New inputs appear here\">Latest</span>")
                <div class="stepper">\(controls)</div>
              </header>
              <ol id="input-list" role="list">\(rows)</ol>
            </nav>
            """
    }

    private func path(_ input: Int?) -> String { page.address.at(input: input).path() }

    private var controls: [Markup] {
        let (isFirst, isLast) = (position == 0, position == inputs.count)
        let next: Int? = position + 1 < inputs.count ? position + 1 : nil
        return [
            control("first", "Start", "Home", to: 0, isAtEnd: isFirst, icon: "M3 2.5v9M11 2.5 6.5 7l4.5 4.5"),
            control(
                "previous", "Previous input", "ArrowLeft", to: max(position - 1, 0), isAtEnd: isFirst,
                icon: "M9 2.5 4.5 7 9 11.5"),
            control("next", "Next input", "ArrowRight", to: next, isAtEnd: isLast, icon: "M5 2.5 9.5 7 5 11.5"),
            control("last", "Latest input", "End", to: nil, isAtEnd: false, icon: "M11 2.5v9M3 2.5 7.5 7 3 11.5"),
        ]
    }

    /// A control stays a link at the end of the list, so that it keeps the focus.
    private func control(
        _ name: String, _ label: String, _ key: String, to input: Int?, isAtEnd: Bool, icon: String
    ) -> Markup {
        let keyName = ["ArrowLeft": "\u{2190}", "ArrowRight": "\u{2192}"][key] ?? key
        return """
            <a id="\(name)-input" class="button small" href="\(url: path(input))" aria-label="\(label)"
              title="\(label) (\(keyName))" aria-keyshortcuts="\(key)"\(if: isAtEnd, " aria-disabled=\"true\"")>
              <svg viewBox="0 0 14 14" aria-hidden="true"><path d="\(icon)"/></svg>
            </a>
            """
    }

    private var rows: [Markup] {
        let first = max(position - 1, 0) / Self.blockSize * Self.blockSize
        let block = inputs.dropFirst(first).prefix(Self.blockSize)
        let dates = review.work.dates
        var rows: [Markup] = first > 0 ? [note("<a href=\"\(url: path(first))\">Earlier inputs</a>")] : []
        if review.replay.live.session.journal.header.behaviour < Behaviour.current {
            rows.append(
                note(
                    "Started in an earlier release. The points are the recorded ones; the outputs were computed again.")
            )
        }
        var previous: ReviewedInput?
        for input in block where !isContinued(input, in: block) {
            let day = Self.day(of: input, dates)
            if input.step != previous?.step || day != previous.flatMap({ Self.day(of: $0, dates) }) {
                rows.append("<li class=\"group\"><b>Step \(input.step)</b> <span>\(day ?? "")</span></li>")
            }
            rows.append(row(input))
            previous = input
        }
        if block.endIndex < inputs.count {
            rows.append(note("<a href=\"\(url: path(block.endIndex + 1))\">Later inputs</a>"))
        } else if case let rest = review.replay.unreplayedInputs, !rest.isEmpty {
            rows.append(note("\(counted(rest.count, "further input")) cannot be replayed by this version:"))
            rows += rest.map { "<li class=\"unreplayed\"><p>\(summary(of: $0))</p>\(verdicts(of: $0))</li>" }
        } else if inputs.isEmpty {
            rows.append(note("The lab was opened, but nothing has been entered."))
        }
        return rows
    }

    /// Whether the input is omitted: a run of external commands is listed only by its last batch.
    private func isContinued(_ input: ReviewedInput, in block: ArraySlice<ReviewedInput>) -> Bool {
        input.isExternal && input.number != position && input.number < block.endIndex && block[input.number].isExternal
    }

    private static func day(of input: ReviewedInput, _ dates: ClassDate) -> String? {
        input.clock.map { String(dates.text($0).prefix { $0 != "," }) }
    }

    private func note(_ content: Markup) -> Markup { "<li class=\"remark\">\(content)</li>" }

    private func row(_ input: ReviewedInput) -> Markup {
        let mark: Markup = input.number == position ? " aria-current=\"true\"" : ""
        return """
            <li id="input-\(input.number)">
              <a href="\(url: path(input.number))"\(mark)>
                \(summary(of: input))
              </a>\(verdicts(of: input))
            </li>
            """
    }

    private func summary(of input: ReviewedInput) -> Markup {
        let change = (input.addedPoints > 0 ? "+" : "") + counted(input.addedPoints, "point")
        let showsPoints = input.addedPoints != 0 && !review.work.address.hidesName
        return """
            <span class="time">\(input.clock.map(review.work.dates.time) ?? "")</span> <code
              translate="no">\(HelpQuestion.excerpt(of: input.text))</code>\(if: showsPoints, " <span class=\"time\">\(change)</span>") \(input.outcome.map(\.tag))
            """
    }

    private func verdicts(of input: ReviewedInput) -> Markup? {
        let items: [Markup] = input.verdicts.map { "<li>\($0.holds ? "Passed" : "Failed"): \($0.title)</li>" }
        return items.isEmpty ? nil : "<ul class=\"recorded\" role=\"list\">\(items)</ul>"
    }
}

extension ReviewedInput.Outcome {
    package var tag: Markup {
        let (style, word): (String, String) =
            switch self {
            case .error: ("bad", "error")
            case .wrongAnswer: ("bad", "wrong")
            case .failedCheck: ("bad", "failed")
            case .hint: ("warn", "hint")
            case .revealedBlank: ("warn", "revealed")
            case .solution: ("warn", "solution")
            case .gaveUp: ("warn", "given up")
            case .passed: ("good", "passed")
            }
        return "<span class=\"tag \(style)\">\(word)</span>"
    }
}
