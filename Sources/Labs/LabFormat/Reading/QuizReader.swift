import DataFiles

extension BlockReader {
    func quiz(_ fence: Fence, _ info: BlockInfo) -> LabNode? {
        guard let fields = fields(fence, of: .quiz) else { return nil }
        if fields.alternatives.first?.key == "model" { return written(fields, fence, info).map(LabNode.written) }
        let ask = fields.text("ask")
        let predict = fields.flag("predict") ?? false
        let response = response(fields, fence)
        let experiment = experiment(fields, isPrediction: predict)
        let unit = fields.text("unit")
        let feedback = feedback(fields, for: response)
        let waits = fields.flag("waits") == true || !info.cases.isEmpty
        guard let ask, let response else { return nil }
        let block = QuizBlock(
            ask: ask.text, response: response, unit: unit?.text, feedback: feedback, predict: predict,
            experiment: experiment, points: info.points ?? 0, declaredPoints: info.points, line: fence.firstLine,
            waits: waits, cases: info.cases)
        return .quiz(block)
    }

    private func written(_ fields: Fields, _ fence: Fence, _ info: BlockInfo) -> WrittenBlock? {
        for entry in fields.declared.keys.compactMap({ fields.entry($0.name) })
        where !["ask", "model"].contains(entry.key) {
            findings.report(
                .unknownKey, at: entry.keyOffset, "`\(entry.key)` does not apply to a written answer", "Remove it")
        }
        if let position = info.cases.first?.position {
            findings.report(.unknownAttribute, at: position, "`case=` does not apply to a written answer", "Remove it")
        }
        let ask = fields.text("ask")
        let model = fields.text("model")
        guard let ask, let model else { return nil }
        return WrittenBlock(ask: ask.text, model: model.text, points: info.points ?? 0, line: fence.firstLine)
    }

    private func experiment(_ fields: Fields, isPrediction: Bool) -> QuizBlock.Experiment {
        for key in ["when", "after", "result", "explain"] where !isPrediction {
            guard let entry = fields.entry(key) else { continue }
            findings.report(
                .unknownKey, at: entry.keyOffset, "`\(key)` applies only to a prediction",
                "Add `predict: true`, or remove it")
        }
        return QuizBlock.Experiment(
            when: fields.text("when"), after: fields.text("after")?.text, result: fields.text("result")?.text,
            explanation: fields.text("explain")?.text)
    }

    private func response(_ fields: Fields, _ fence: Fence) -> QuizBlock.Response? {
        guard let entry = alternative(of: fields, named: "This `quiz` block") else {
            findings.report(
                .missingKey, at: fence.offset, "This `quiz` block has no `options`, `answer`, `text` or `model`",
                "Add `options` to choose from, `answer: expression`, `text: plain text` or `model: a model answer`")
            return nil
        }
        fields.reportKeys(notFor: entry)
        if entry.key == "options" { return options(fields, fence) }
        return typedAnswer(entry, fields, within: entry.key == "answer" ? within(fields) : nil)
    }

    /// The first of the keys that exclude each other. Further ones are reported.
    private func alternative(of fields: Fields, named name: String) -> YAMLEntry? {
        let entries = fields.alternatives
        for other in entries.dropFirst() {
            findings.report(
                .unknownKey, at: other.keyOffset, "\(name) has both `\(entries[0].key)` and `\(other.key)`",
                "Remove one of them")
        }
        return entries.first
    }

    private func feedback(_ fields: Fields, for response: QuizBlock.Response?) -> QuizBlock.Feedback {
        let within: Double? = if case .expression(_, let within)? = response { within } else { nil }
        let mistakes = fields.records("wrong")?.compactMap { mistake($0, within: within) }
        return QuizBlock.Feedback(mistakes: mistakes ?? [], why: fields.text("why")?.text)
    }

    private func mistake(_ fields: Fields, within: Double?) -> QuizBlock.Mistake? {
        let why = fields.text("why")
        guard let entry = alternative(of: fields, named: "This entry of `wrong`") else {
            fields.reportMissing(fields.declared.exactlyOne, "Add `answer: expression` or `text: plain text`")
            return nil
        }
        guard let response = typedAnswer(entry, fields, within: within), let why else { return nil }
        return QuizBlock.Mistake(
            response: response, why: why.text, line: findings.source.lineNumber(at: entry.keyOffset))
    }

    private func typedAnswer(_ entry: YAMLEntry, _ fields: Fields, within: Double?) -> QuizBlock.Response? {
        entry.key == "text" ? spellings(entry, fields) : fields.text("answer").map { .expression($0, within: within) }
    }

    /// One text, or a list of them.
    private func spellings(_ entry: YAMLEntry, _ fields: Fields) -> QuizBlock.Response? {
        let texts =
            if case .sequence = entry.value.content { fields.texts("text") } else { fields.text("text").map { [$0] } }
        guard let texts, !texts.isEmpty else { return nil }
        return .text(texts.map(\.text.trimmed))
    }

    private func options(_ fields: Fields, _ fence: Fence) -> QuizBlock.Response? {
        guard let records = fields.records("options") else { return nil }
        let read = records.compactMap(option)
        guard read.count == records.count else { return nil }
        if !read.contains(where: { $0.right || !$0.rightIn.isEmpty }) {
            findings.report(
                .quizRight, at: fence.offset, "This quiz has no right option",
                "Mark at least one with `right: true`")
        } else if read.count < 2 {
            findings.report(
                .quizRight, at: fence.offset, "This quiz has only one option",
                "Add another, or use `answer` or `text` instead")
        }
        reportRepeated(records)
        return .options(read)
    }

    private func option(_ fields: Fields) -> QuizBlock.Option? {
        let text = fields.text("text")
        let right = fields.flag("right") ?? false
        let last = fields.flag("last") ?? false
        let why = fields.text("why")
        let cases = fields.texts("rightIn")?.map(findings.reference) ?? []
        if let text { reportCodeLines(in: text) }
        if let text, !last { reportPosition(in: text) }
        return text.map {
            QuizBlock.Option(text: $0.text, right: right, why: why?.text ?? "", last: last, rightIn: cases)
        }
    }

    /// Wrapped prose is fine, but the line breaks and indentation of code would be lost.
    private func reportCodeLines(in option: Excerpt) {
        let lines = option.text.trimmed.split(separator: "\n")
        let isCode = lines.dropFirst().contains { $0.hasPrefix(" ") || $0.hasPrefix("\t") || $0.hasPrefix("```") }
        guard isCode || lines.dropLast().contains(where: { $0.count { $0 == "`" } % 2 == 1 }) else { return }
        findings.report(
            Rule.value.asWarning, at: option.offset, "An option is shown on one line, without its indentation",
            "Put the code into `ask`, in labelled code blocks, and name a label in each option")
    }

    private func reportPosition(in option: Excerpt) {
        guard option.text.containsBytes(of: "bove") else { return }
        let words = option.text.lowercased().split { !$0.isLetter }.filter { $0 != "of" && $0 != "the" }
        guard words.dropFirst().first == "above",
            ["all", "any", "both", "either", "neither", "none"].contains(words[0])
        else { return }
        findings.report(
            .optionOrder, at: option.offset, "This option refers to those above it, but options are shuffled",
            "Add `last: true`")
    }

    private func reportRepeated(_ records: [Fields]) {
        var seen: Set<String> = []
        for record in records {
            guard let entry = record.entry("text"), case .scalar(let text, _) = entry.value.content else { continue }
            if !seen.insert(text.trimmed).inserted {
                findings.report(
                    .duplicateTitle, at: entry.value.offset, "Duplicate option", "Remove one of them")
            }
        }
    }

    private func within(_ fields: Fields) -> Double? {
        guard let text = fields.text("within") else { return nil }
        if let number = fields.number(text, of: "within") { return number }
        findings.report(
            .value, at: text.offset, "`within` must be a non-negative number, not `\(text.text)`",
            "Set it to the largest error that is accepted")
        return nil
    }
}
