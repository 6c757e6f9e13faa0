import Foundation
import LabFormat
import TestSupport
import Testing

@testable import Authoring
@testable import LabEngine

/// Properties of the bundled labs as a set; `shardlab test --strict` tests each lab.
@Suite("The labs leave their decisions to learners")
struct TeachingLabsTests {
    static let labs: [Lab] = {
        let folder = Checkout.root.appending(path: "labs")
        let files = FileManager.default.enumerator(atPath: folder.path)?.compactMap { $0 as? String } ?? []
        return files.sorted().filter {
            $0.hasSuffix(".md") && !$0.hasPrefix("courses/") && !$0.hasSuffix("/enhancements.md")
        }.compactMap { file in
            let url = folder.appending(path: file)
            return (try? String(contentsOf: url, encoding: .utf8))
                .flatMap { parseLab(text: $0, path: "labs/\(file)", files: LabFiles(besideFile: url.path)).lab }
        }
    }()

    /// A lab with cases counts as its first case.
    private static let steps: [Step] = labs.flatMap { lab in (lab.cases.first.map(lab.narrowed) ?? lab).steps }

    private static let choices: [[QuizBlock.Option]] = steps.flatMap(\.quizzes).compactMap { quiz in
        if case .options(let options) = quiz.response { options } else { nil }
    }

    @Test("Shown lines and default controls solve at most one step of a lab, and five in all", .slow)
    func shownCommandsOnly() throws {
        #expect(Self.labs.count >= 27)
        var guided: [(lab: String, step: Int)] = []
        for lab in Self.labs {
            var session = try Session(lab, identity: SessionIdentity(lab: lab.id, learner: "learner-1"))
            for step in session.plan.steps {
                try session.solveSteps(before: step.number)
                if StepProof(entry: session).shownCommandsSolveTasks { guided.append((lab.id, step.number)) }
            }
        }
        #expect(guided.count <= 5 && Set(guided.map(\.lab)).count == guided.count, "\(guided)")
    }

    @Test("Every lab with points fixes its scenario, so a shortcut or a noisy control fails its strict test")
    func scenarios() {
        let open: [Lab] = Self.labs.filter { lab in !lab.fixesScenario && lab.steps.contains { $0.points > 0 } }
        #expect(open.map(\.id) == [])
    }

    @Test("The right option is the longest in at most 2 of 5 questions")
    func lengths() {
        let longest = Self.choices.count { options in
            let most = options.map(\.text.count).max() ?? 0
            return options.contains { $0.right && $0.text.count == most }
        }
        #expect(Self.choices.count >= 40)
        #expect(longest * 5 <= Self.choices.count * 2, "\(longest) of \(Self.choices.count)")
    }

    @Test("The first option is right about as often as the others")
    func places() {
        var right = 0
        var expected = 0.0
        for seed in 0..<40 {
            for (index, options) in Self.choices.enumerated() where !options.contains(where: \.last) {
                let drawn = OptionDraw.order(options, seed: UInt64(seed), step: index, quiz: 1)
                if drawn[0].right { right += 1 }
                expected += Double(options.count { $0.right }) / Double(options.count)
            }
        }
        #expect(abs(Double(right) - expected) < expected / 5, "\(right), expected \(Int(expected))")
    }
}
