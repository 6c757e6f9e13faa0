import SimKernel
import TrafficModel
import Wording

/// A traced request as lines of a waterfall.
struct RequestRow {
    let request: TracedRequest
    let now: Micros
    /// The timeouts that the learner has set.
    let ownSettings: Set<TracedLimit.Setting>
    let title: String
    /// The limit of a goal for the latency that is missed.
    var maxSeconds: Double = .infinity

    /// Work that goes on after the answer is drawn up to this multiple of the latency, or twice that if it ends.
    private static let maxOverrun: Int64 = 4

    private static let budgetNote = "not retried: budget spent"

    var attempts: [TracedAttempt] { request.attempts }
    private var isRetried: Bool { request.latest > 0 }

    /// The time that its lines need.
    var extent: Micros {
        let whole = (request.ended ?? now) - request.began
        let latency = request.latency(at: now)
        return latency > 0 ? min(whole, latency * (request.ended == nil ? 1 : 2) * Self.maxOverrun) : whole
    }

    /// The client's attempts, each up to the start of the next.
    var summary: WaterfallLine {
        var line = line(of: request.latest)
        let place = attempts[request.latest].server ?? attempts[request.latest].target
        line.label = "\(title) \u{2192} \(place)"
        if TextStyle.bold.width(of: line.label) > WaterfallDrawing.maxLabelWidth {
            line.label = title
            if line.note.isEmpty { line.note = "to \(place)" }
            if let index = line.bars.firstIndex(where: { $0.style == .network }) {
                line.bars[index].labels = line.bars[index].labels.map { "\($0) to \(place)" } + line.bars[index].labels
            }
        }
        if request.outcome == .ok {
            line.outcomeText = successText(of: request.latest, since: request.began) + (flaw.map { ", " + $0 } ?? "")
            line.isFlawed = flaw != nil
        }
        guard isRetried else { return line }
        let earlier = calls(of: nil).dropLast()
        let hasOneServer = earlier.allSatisfy { attempts[$0].server == attempts[request.latest].server }
        line.label = "\(hasOneServer ? line.label : title), \(counted(earlier.count + 1, "attempt"))"
        line.depth = 0
        line.start = 0
        line.bars = earlier.flatMap { bars(of: $0, until: attempts[$0].answered) } + line.bars
        line.brackets = earlier.flatMap(brackets(of:)).filter(\.isDeciding) + line.brackets
        return line
    }

    /// The target of a call of which no attempt has succeeded.
    var failedTarget: String? {
        let own: [TracedAttempt] = calls(of: request.latest).map { attempts[$0] }
        let failed: TracedAttempt? = own.first { call in
            call.outcome != nil && !own.contains { $0.target == call.target && $0.outcome == .ok }
        }
        return failed?.target
    }

    /// What is wrong with a request that was answered.
    private var flaw: String? {
        if let failedTarget { return "no \(failedTarget)" }
        return !request.isMessage && request.latency(at: now).inSeconds > maxSeconds ? "slow" : nil
    }

    var openLine: WaterfallLine {
        var line = summary
        if line.note.isEmpty, attempts[request.latest].isOverBudget { line.note = Self.budgetNote }
        return line
    }

    /// The summary, which also says what a cache did for it.
    var closedLine: WaterfallLine {
        var line = summary
        let lookup = attempts.last { $0.lookup != nil }?.lookup
        if line.note.isEmpty, let lookup { line.note = RequestWords.text(of: lookup) }
        return line
    }

    /// The positions of the attempts that get a line below the summary, parents before their calls.
    var details: [Int] { isRetried ? calls(of: nil).flatMap(subtree) : Array(subtree(of: 0).dropFirst()) }

    /// The same, the most telling first: the path to the cause, the client's other attempts, and then failed calls.
    var detailsByImportance: [Int] {
        let all = details
        var seen: Set<Int> = isRetried ? [] : [0]
        let failed = all.filter { attempts[$0].outcome != .ok }
        return (pathToCause + calls(of: nil) + failed + all).filter { seen.insert($0).inserted }
    }

    /// From the client's last attempt, always the last call that failed, or else the slowest.
    var pathToCause: [Int] {
        Array(
            sequence(first: request.latest) { index in
                let calls = calls(of: index)
                let failed = attempts[index].outcome == .ok ? nil : calls.last { attempts[$0].outcome != .ok }
                return failed ?? calls.max { duration(of: $0) < duration(of: $1) }
            })
    }

    func calls(of parent: Int?) -> [Int] { attempts.indices.filter { attempts[$0].parent == parent } }

    private func subtree(of index: Int) -> [Int] { [index] + calls(of: index).flatMap(subtree) }

    private func ancestors(of index: Int) -> [Int] { Array(sequence(first: index) { attempts[$0].parent }.dropFirst()) }

    func duration(of index: Int) -> Micros { (attempts[index].answered ?? now) - attempts[index].began }

    func line(of index: Int) -> WaterfallLine {
        let attempt = attempts[index]
        let isNumbered = attempt.number > 1 || attempt.parent == nil
        let place = attempt.server ?? attempt.target
        var notes: [String] = []
        if let stall = attempt.stalledFor { notes.append("no worker free for \(RequestWords.time(stall))") }
        if let lookup = attempt.lookup, lookup != .hit { notes.append(RequestWords.text(of: lookup)) }
        let isDropped = attempt.reply == .overloaded && attempt.spans.contains { BarStyle($0.kind) == .waiting }
        if attempt.isOverBudget, attempt.parent != nil { notes.append(Self.budgetNote) }
        if isDropped { notes.append("dropped at its turn") }
        return WaterfallLine(
            label: isNumbered ? "attempt \(attempt.number): \(place)" : place,
            depth: ancestors(of: index).count + (isRetried ? 1 : 0), start: attempt.began - request.began,
            bars: bars(of: index, until: nil),
            brackets: brackets(of: index), note: notes.joined(separator: ", "), outcome: attempt.outcome,
            outcomeText: outcomeText(of: index),
            isUnused: attempt.outcome == .ok && abandonment(of: ancestors(of: index)) < attempt.answered ?? 0)
    }

    /// When the first of the callers of these attempts stopped waiting.
    private func abandonment(of indices: [Int]) -> Micros { indices.compactMap { attempts[$0].answered }.min() ?? .max }

    private func bars(of index: Int, until cut: Micros?) -> [WaterfallLine.Bar] {
        let attempt = attempts[index]
        let end = cut ?? attempt.ended ?? now
        let abandoned = abandonment(of: [index] + ancestors(of: index))
        var spans: [TracedSpan] = []
        // A driver that waits for a member looks for one again and again.
        for span in attempt.spans where span.start < end && span.kind != spans.last?.kind { spans.append(span) }
        var bars: [WaterfallLine.Bar] = []
        for (span, next) in zip(spans, spans.dropFirst().map(\.start) + [end]) {
            let style = BarStyle(span.kind)
            let split = style == .working ? min(max(abandoned, span.start), next) : next
            let targets = span.kind == .call ? calls(of: index).map { attempts[$0].target } : []
            let isOpen = cut == nil && attempt.ended == nil && next == end
            let words = RequestWords.phrases(for: span, lasting: next - span.start, isOpen: isOpen, targets: targets)
            for (style, start, end) in [(style, span.start, split), (.wasted, split, next)] where start < end {
                var bar = WaterfallLine.Bar(
                    style: style, start: start - request.began, end: end - request.began, activity: words.activity)
                bar.labels = words.labels
                bars.append(bar)
            }
            // Work that is split has its duration on the longer part.
            if span.start < split, split < next {
                bars[bars.count - (split - span.start < next - split ? 2 : 1)].labels = []
            }
        }
        if cut == nil, attempt.ended == nil, !bars.isEmpty { bars[bars.count - 1].isOpen = true }
        return bars
    }

    /// The limits that expired, and the learner's own where the attempt failed in spite of them.
    private func brackets(of index: Int) -> [WaterfallLine.Bracket] {
        let attempt = attempts[index]
        return attempt.limits.filter { $0.hasExpired || ownSettings.contains($0.setting) && attempt.outcome != .ok }.map
        { limit in
            let label = RequestWords.label(
                of: limit.setting, isOwn: ownSettings.contains(limit.setting),
                isOfUser: attempt.parent == nil && !request.isMessage)
            let isDeciding = limit.hasExpired && (attempt.outcome != .timeout || limit == attempt.limits.first)
            return WaterfallLine.Bracket(
                limit: limit, isDeciding: isDeciding, start: limit.start - request.began, label: label)
        }
    }

    private func outcomeText(of index: Int) -> String {
        let attempt = attempts[index]
        switch attempt.outcome {
        case nil: return "no answer yet"
        case .ok?: return successText(of: index, since: attempt.began)
        case .dependencyFailed?:
            let failed = calls(of: index).last { attempts[$0].outcome != .ok }
            return "\(failed.map { attempts[$0].target } ?? "a call") failed"
        case let failure?: return RequestWords.text(of: failure, in: attempt)
        }
    }

    private func successText(of index: Int, since start: Micros) -> String {
        let attempt = attempts[index]
        if attempt.isPublication { return "message sent" }
        if attempt.lookup == .hit { return "from the cache" }
        return RequestWords.time((attempt.answered ?? now) - start) + (attempt.isStale ? ", but stale" : "")
    }
}
