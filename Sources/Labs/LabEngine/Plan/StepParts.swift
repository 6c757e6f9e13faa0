package import LabFormat
package import ShellSyntax

/// A `shell` block, with its commands as shown and as they solve the step.
package struct ShellPlan: Sendable, Hashable {
    /// Empty in expert mode, which hides the commands.
    package let commands: [ShownCommand]
    package let blanks: [OpenBlank]
    /// The block's commands with every blank filled.
    package let solution: [String]
    /// Nil if there is no `output` block.
    package let expectedOutput: ExpectedOutput?

    package static let outputLabel = "Expected output:"

    /// The `output` block, which is hidden together with the commands.
    package var shownOutput: String? { commands.isEmpty ? nil : expectedOutput?.text }
}

/// A check of a step, parsed.
package struct CheckPlan: Sendable {
    package let kind: CheckBlock.Kind
    package let title: String
    package let points: Int
    package let script: CheckScript
    package let line: Int
    var quantity: QuantityPlan?
    package internal(set) var shows: [ShowBlock] = []
    /// Whether it uses a secret variable, which its assertions and their values would show.
    package internal(set) var isSecret = false
    package internal(set) var isConstraint: Bool = false

    package var holdsFromStart: Bool { kind == .keep || isConstraint }
    package var hasQuantity: Bool { quantity != nil }

    /// The points of each assertion of a `check each`.
    var shares: [Int] { PointShares.even(points, over: script.assertions.count) }

    /// A plain check with the same kind, title and points, and another script.
    package func replacingScript(with script: CheckScript) -> CheckPlan {
        CheckPlan(kind: kind, title: title, points: points, script: script, line: line)
    }
}

package struct GoalPlan: Sendable, Hashable {
    package let title: String
    package let points: Int
    package let value: String
    package let better: GoalBlock.Better
    package let par: Double?
    let unit: String
}

/// A quiz of a step with its variables replaced.
package struct QuizPlan: Sendable, Hashable {
    package enum Response: Sendable, Hashable {
        case options([QuizOption])
        case expression(String, within: Double?)
        /// The accepted spellings.
        case text([String])
    }

    /// The question's number in its step, from 1.
    package let number: Int
    /// The question without its tables.
    package let ask: String
    /// The question as it is shown; the front end replaces its variables.
    package let text: QuestionText
    package let points: Int
    package let predict: Bool
    package let response: Response
    let unit: String?
    /// Its variables are not replaced yet.
    package let feedback: QuizBlock.Feedback
    package let experiment: Experiment
    package let waits: Bool

    /// What is shown in its place while it waits.
    package var waitingNote: String { "Answer question \(number - 1) first." }

    /// See `QuizBlock.Experiment`.
    package struct Experiment: Sendable, Hashable {
        let when: String?
        package let after: String?
        let result: String?
        let explanation: String?

        /// Whether the author specified what settles the prediction.
        package var isNamed: Bool { when != nil || after != nil }
    }

    /// Whether the right answer is an expression other than a literal.
    package var hasComputedAnswer: Bool {
        if case .expression(let source, _) = response { AnswerLiteral.value(of: source) == nil } else { false }
    }

    /// A prediction without points can be skipped.
    package var isOptional: Bool { predict && points == 0 }

    /// A prediction with points must be made before any command changes the sandbox.
    package var locksShell: Bool { predict && points > 0 }

    /// The numbers of the right options, from 1.
    var rightOptions: [Int] {
        guard case .options(let options) = response else { return [] }
        return options.indices.filter { options[$0].right }.map { $0 + 1 }
    }

    /// Options often exclude each other, so several can only be selected if several are correct.
    package var isSingleChoice: Bool { rightOptions.count == 1 }

    var predictsValue: Bool {
        if case .expression = response { predict } else { false }
    }
}

package struct QuizOption: Sendable, Hashable {
    package let text: String
    package let right: Bool
    /// Markdown in which the front end replaces variables.
    package let why: String
}

/// A fill block: a file that is written to the sandbox once its open blanks are filled.
package struct FillPlan: Sendable, Hashable {
    package let file: String
    package let points: Int
    package let pieces: [Piece]
    package let blanks: [OpenBlank]

    package enum Piece: Sendable, Hashable {
        case text(String)
        case blank(Int)
        /// The value of an expression in the sandbox when the file is written.
        case value(String)
    }

    /// The file's text; nil while a blank is empty or an expression has no value.
    func text(entered: [Int: String], value: (String) -> String?) -> String? {
        var text = ""
        for piece in pieces {
            let next: String? =
                switch piece {
                case .text(let literal): literal
                case .blank(let number): entered[number]
                case .value(let expression): value(expression)
                }
            guard let next else { return nil }
            text += next
        }
        return text
    }
}

/// The `quantity` of a check, parsed and with its variables replaced.
struct QuantityPlan: Sendable {
    /// The value and the limit.
    let expressions: [Expression]
    private let isMinimum: Bool
    private let label: String
    private let block: QuantityBlock

    /// Nil if neither the block nor its check has a limit.
    init?(_ block: QuantityBlock, of script: CheckScript, words: Substitution) throws(SyntaxDiagnostic) {
        let value = words.shell(block.value.text)
        let written = block.limit.map { (words.shell($0.expression.text), $0.isMinimum) }
        guard let (limit, isMinimum) = written ?? script.impliedLimit(of: value).map({ ($0.source, $0.isMinimum) })
        else { return nil }
        expressions = [try Parser.expression(value).get(), try Parser.expression(limit).get()]
        self.isMinimum = isMinimum
        label = words.text(block.label)
        self.block = block
    }

    /// Takes the results of `expressions`; nil if the limit has no value.
    func quantity(from numbers: [Double?]) -> Quantity? {
        guard numbers.count == expressions.count, let limit = numbers[1] else { return nil }
        return Quantity(
            value: numbers[0], unit: block.unit, label: label, limit: limit, isMinimum: isMinimum,
            measure: block.measure)
    }
}
