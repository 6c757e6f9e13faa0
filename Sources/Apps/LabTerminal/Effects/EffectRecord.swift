import LabEngine
import LabFormat
import LabShell

/// An effect as a JSON object: `{"type": "output", "text": "..."}`.
struct EffectRecord: Encodable {
    let effect: Effect
    var values = Substitution.empty

    enum Key: String, CodingKey {
        case type, text, cost, number, of, step, points, verdicts, solutions, blank, file, quiz, right, why, title
        case reasons, inputs, predicted, risks, result, expected, changes
    }

    private struct ReasonRecord: Encodable {
        let assertion: String
        let details: [String]
        let message: String?

        init(_ reason: Reason) {
            assertion = reason.assertion
            details = reason.details
            message = reason.terminalAdvice.map(ProseLiteral.unquoted)
        }
    }

    private struct QuantityRecord: Encodable {
        let value: Double?
        let unit: String
        let atLeast: Double?
        let atMost: Double?
        let text: String

        init(_ quantity: Quantity) {
            value = quantity.value
            unit = quantity.unit
            atLeast = quantity.isMinimum ? quantity.limit : nil
            atMost = quantity.isMinimum ? nil : quantity.limit
            text = quantity.sentence
        }
    }

    private struct Part: Encodable {
        let part: String
        let title: String
        let holds: Bool
        let points: Int
        let of: Int
        let reasons: [ReasonRecord]
        let quantity: QuantityRecord?

        init(_ verdict: Verdict) {
            part = verdict.part.rawValue
            title = verdict.title
            holds = verdict.holds
            points = verdict.points
            of = verdict.of
            reasons = verdict.reasons.map(ReasonRecord.init)
            quantity = verdict.quantity.map(QuantityRecord.init)
        }
    }

    func encode(to encoder: any Encoder) throws {
        var fields = encoder.container(keyedBy: Key.self)
        switch effect {
        case .output(let text, _): try text.put("output", &fields)
        case .error(let error, let source): try error.rendered(source: source).put("error", &fields)
        case .failed(let text): try text.put("failed", &fields)
        case .refused(let refusal): try refusal.terminalText.put("refused", &fields)
        case .echo(let text): try text.put("echo", &fields)
        case .verdicts(let verdicts):
            try fields.encode("verdicts", forKey: .type)
            try fields.encode(verdicts.map(Part.init), forKey: .verdicts)
        case .points(let points):
            try fields.encode("points", forKey: .type)
            try fields.encode(points, forKey: .points)
        case .hint(let number, let of, let text, let cost):
            try values.source(of: text).put("hint", &fields)
            try fields.encode(number, forKey: .number)
            try fields.encode(of, forKey: .of)
            try fields.encode(cost, forKey: .cost)
        case .solution(let solutions):
            try fields.encode("solution", forKey: .type)
            try fields.encode(solutions, forKey: .solutions)
        default: try encodeProgress(in: &fields)
        }
    }

    private func encodeProgress(in fields: inout KeyedEncodingContainer<Key>) throws {
        switch effect {
        case .filled(let blank, let text, let file):
            try text.put("filled", &fields)
            try fields.encode(blank, forKey: .blank)
            try fields.encodeIfPresent(file, forKey: .file)
        case .revealed(let blank, let answer, let cost):
            try answer.put("revealed", &fields)
            try fields.encode(blank, forKey: .blank)
            try fields.encode(cost, forKey: .cost)
        case .answered(let quiz, let right, let why):
            try fields.encode("answered", forKey: .type)
            try fields.encode(quiz, forKey: .quiz)
            try fields.encodeIfPresent(right, forKey: .right)
            try fields.encode(why.map(values.source), forKey: .why)
        case .settled(let result):
            try values.source(of: result.actual).put("settled", &fields)
            try fields.encode(result.quiz, forKey: .quiz)
            try fields.encodeIfPresent(result.predicted.map(values.source), forKey: .predicted)
            try fields.encode(result.isRight, forKey: .right)
            try fields.encode(result.explanations.map(values.source), forKey: .why)
        case .tried(let result, let verdicts):
            try result.settings.input.line().put("tried", &fields)
            try fields.encode(result.number, forKey: .number)
            try fields.encode(verdicts.map(Part.init), forKey: .verdicts)
        case .exercised(let result):
            try result.summary.put("exercised", &fields)
            try fields.encode(result.number, forKey: .number)
            try fields.encode(result.isCorrect, forKey: .right)
            try fields.encode([result.advice, result.hint].compactMap(\.self) + result.notes, forKey: .why)
            try fields.encodeIfPresent(result.actual, forKey: .result)
            try fields.encodeIfPresent(result.expected, forKey: .expected)
            if !result.changes.isEmpty { try fields.encode(result.changes, forKey: .changes) }
        case .broken(let title, let reasons):
            try fields.encode("broken", forKey: .type)
            try fields.encode(title, forKey: .title)
            try fields.encode(reasons.map(ReasonRecord.init), forKey: .reasons)
        case .scenarioChanged(let warning):
            try warning.message.put("scenarioChanged", &fields)
            if case .restoreScenario(let count) = warning.remedy { try fields.encode(count, forKey: .inputs) }
        case .undone(let inputs):
            try fields.encode("undone", forKey: .type)
            try fields.encode(inputs.count, forKey: .inputs)
            try fields.encode(inputs.joined(separator: "\n"), forKey: .text)
        case .passed(let step, let words, let review):
            try fields.encode("passed", forKey: .type)
            try fields.encode(step, forKey: .step)
            try fields.encode(words.map(values.source), forKey: .why)
            try fields.encode(review, forKey: .risks)
        case .gaveUp(let step):
            try fields.encode("gaveUp", forKey: .type)
            try fields.encode(step, forKey: .step)
        case .entered(let step):
            try fields.encode("entered", forKey: .type)
            try fields.encode(step, forKey: .step)
        case .finished(let points, let of):
            try fields.encode("finished", forKey: .type)
            try fields.encode(points, forKey: .points)
            try fields.encode(of, forKey: .of)
        default: break
        }
    }
}

extension String {
    fileprivate func put(
        _ type: String, _ fields: inout KeyedEncodingContainer<EffectRecord.Key>
    ) throws {
        try fields.encode(type, forKey: .type)
        try fields.encode(self, forKey: .text)
    }
}
