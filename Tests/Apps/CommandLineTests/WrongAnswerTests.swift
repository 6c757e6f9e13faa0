import Foundation
import LabFormat
import TestSupport
import Testing

@testable import LabEngine

extension CommandLineTests {
    /// Each `shell wrong` of each lab, typed by a learner who has solved the steps before it.
    ///
    /// `shardlab test` checks the verdicts of all of them. This test adds what the learner is told.
    @Suite("Wrong answers explain themselves")
    struct WrongAnswerTests {
        private static let seed: UInt64 = 7

        @Test(
            "A wrong answer fails the checks that it names, with an explanation",
            arguments: sampled(["scale-out/overview"], full: labs)
        )
        func wrongAnswers(lab id: String) throws {
            let path = Checkout.root.appending(path: "labs").appending(path: id + ".md")
            let lab = try #require(
                parseLab(text: try Recording.read(path), path: path.path, files: LabFiles(besideFile: path.path)).lab)
            // The advice of an `exercise wrong` block is its title, which `shardlab test` checks.
            if lab.steps.allSatisfy(\.checks.isEmpty) { return }
            let seeds: [UInt64] = lab.cases.compactMap { lab.seed(drawing: $0.id, from: Self.seed) }
            var told: [String] = []
            for seed in seeds.isEmpty ? [Self.seed] : seeds {
                guard let lines = try play(lab, as: id, seed: seed) else { return }
                told += lines
            }
            #expect(!told.isEmpty)
            let file = Recording.url(id.replacingOccurrences(of: "/", with: "."), in: "WrongAnswers")
            try Golden.expect(told.joined(separator: "\n"), in: file)
        }

        /// What the learner is told after each wrong answer; nil if a verdict is not the expected one.
        private func play(_ lab: Lab, as id: String, seed: UInt64) throws -> [String]? {
            let labCase: String = lab.drawnCase(seed: seed).map { ", case \($0.id)" } ?? ""
            let shardlab = try Shardlab()
            try shardlab.copyLabs("labs")
            let (script, wrongs) = try Self.script(of: lab, as: id, seed: seed)
            let result = try shardlab("run", id, "--seed", "\(seed)", "--script", "-", input: script)
            let parts = result.output.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
                .split { $0.hasSuffix("> " + Self.mark) }
            try #require(parts.count == 2 * wrongs.count + 1, "\(result.error)")
            var told: [String] = []
            var isRight = true
            for (index, (step, wrong)) in wrongs.enumerated() {
                let lines = Array(parts[2 * index + 1].dropFirst())
                let checks = step.checks.map { Self.shownTitle($0.title, in: step) }
                let builtIn = step.builtInConstraints.map { Self.shownTitle($0.id, in: step) }
                let open = Self.open(checks + builtIn, in: lines)
                let held = Self.held(checks, in: lines)
                let changesScenario = lines.contains { $0.contains("You changed the lab's scenario") }
                let named = wrong.fails.filter { !step.goals.map(\.title).contains($0) }
                var fails = Set(named.map { Self.shownTitle($0, in: step) }).union(
                    changesScenario ? step.taskChecks.map(\.title) : [])
                if wrong.fails.isEmpty, !changesScenario {
                    #expect(!open.isEmpty, "\(id): \(wrong.name)")
                    fails = open
                }
                #expect(open == fails, "\(id): \(wrong.name)")
                #expect(held == Set(checks).subtracting(fails), "\(id): \(wrong.name)")
                isRight = isRight && open == fails && open.union(held).isSuperset(of: checks)
                told += ["# Step \(step.number)\(labCase), \(wrong.name)"] + lines + [""]
            }
            return isRight ? told : nil
        }

        static var labs: [String] {
            let root = Checkout.root.appending(path: "labs")
            let topics = (try? FileManager.default.contentsOfDirectory(atPath: root.path)) ?? []
            return topics.filter { $0 != "courses" }.flatMap { topic in
                let files =
                    (try? FileManager.default.contentsOfDirectory(atPath: root.appending(path: topic).path)) ?? []
                return files.filter { $0.hasSuffix(".md") && $0 != "enhancements.md" && !$0.hasSuffix(".test.md") }
                    .map { "\(topic)/\($0.dropLast(3))" }
            }.sorted()
        }

        /// Typed before and after each wrong answer; it prints one line and changes nothing.
        private static let mark = "'mark'"

        /// Plays, checks and undoes each wrong answer of a step, then solves the step.
        private static func script(
            of lab: Lab, as id: String, seed: UInt64
        ) throws -> (text: String, wrongs: [(StepPlan, Route)]) {
            var session = try Session(
                lab, identity: SessionIdentity(lab: id, learner: "me", practiceSeed: seed), mode: .lab)
            var text = ""
            func type(_ inputs: Input...) {
                for input in inputs {
                    text += input.line(isOnlyQuestion: session.step.quizzes.count == 1) + "\n"
                    _ = session.handle(input)
                }
            }
            for step in session.plan.steps {
                for wrong in step.wrongs {
                    type(.command(mark))
                    for move in step.moves(wrong) {
                        guard let input = session.input(for: move) else { continue }
                        if case .answer(let quiz, _) = input, session.answers[quiz - 1] == .right { continue }
                        type(input)
                    }
                    type(.check, .command(mark))
                    if session.undoHistory.count > 0 { type(.undo(session.undoHistory.count)) }
                }
                type(.solution(run: true), .check, .next)
                try #require(session.hasPassed(step: step.number), "\(id): step \(step.number) is not solved")
            }
            return (text, session.plan.steps.flatMap { step in step.wrongs.map { (step, $0) } })
        }

        /// How the terminal shows what `fails=` names.
        private static func shownTitle(_ name: String, in step: StepPlan) -> String {
            if step.taskChecks.contains(where: { $0.title == name }) { return name }
            return "constraint: " + (step.builtInConstraints.first { $0.id == name }?.title ?? name)
        }

        private static func open(_ titles: [String], in lines: [String]) -> Set<String> {
            Set(titles.filter { title in lines.contains { $0 == "[ ] \(title)" || $0.hasPrefix("[ ] \(title)  ") } })
        }

        private static func held(_ titles: [String], in lines: [String]) -> Set<String> {
            Set(titles.filter { title in lines.contains { $0.contains("[x] \(title)") } })
        }
    }
}
